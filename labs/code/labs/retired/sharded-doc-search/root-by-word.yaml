leaves: [leaf-1:8080, leaf-2:8080, leaf-3:8080, leaf-4:8080]

# documents: each leaf holds the index of a quarter of the documents, and gets the whole query. words: each leaf holds the index of a
# quarter of the words, for all documents, and gets only the words that it holds.
distribution: words

# How many leaves hold each part.
copies: 1

# deadline: how long the root waits for the leaves. partial: what it does if some have not answered by then. "serve" answers without them,
# "refuse" returns an error.
deadline: 400ms
partial: serve

# After this many failures in a row, the root stops using a leaf until it is healthy again.
suspend_after: 3
