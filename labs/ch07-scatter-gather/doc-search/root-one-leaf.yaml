leaves: [leaf-1:8080, leaf-2:8080, leaf-3:8080, leaf-4:8080]

# Each leaf holds the whole index. "ask: words" looks up each word of a query on a different leaf, all at the same time. "ask: question"
# sends the whole query to one leaf.
distribution: copies
ask: question

# deadline: how long the whole query may take. suspend_after: after this many failures in a row, the root stops using a leaf until it is
# healthy again.
deadline: 1s
suspend_after: 3

# If a leaf takes longer than "after", the root asks a second leaf as well and uses the first answer. "budget" limits the extra requests, as
# a fraction of the regular ones. "after: 0s" turns this off.
hedge: {after: 0s, budget: 0.1}
