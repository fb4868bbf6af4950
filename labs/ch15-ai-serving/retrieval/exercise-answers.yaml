errors:
  solution: {number: 0}
  wrong_numbers: [33, 100]
  misconceptions:
    high: >-
      That assumes that a question needs the server with its verse. A search for similar passages has no such thing as a missing key: what
      do the other two return?
  explanation: |
    No request fails. The other two index servers always find five passages: the most similar ones that they have. So each question gets an answer with the status 200, in the usual time.

found:
  solution: {number: 67}
  wrong_numbers: [0, 100, ">70"]
  misconceptions:
    low: A user needs only one verse, and it is on one server. The other two still search their parts as well as before.
    high: A response with the status 200 need not contain the right verse. Who else has the verses of the dead server?
  explanation: |
    A third of the verses cannot be found, and their users get five other passages instead. Nothing in an answer shows it: the passages are real, and similar to the question. A language model that reads them would write a fluent answer from the wrong passages.
    The server knows that an index server is missing. It counts such answers in its metric `incomplete`, and it could pass this on to the users.

    Compare the last two rows of the view: only one of them has noticed the failure.

copies:
  solution:
    about: Each index server also holds its neighbour's shard, so that any two have the whole library.
    edits:
      - &first {file: compose.yaml, old: "[index, 1/3]", new: "[index, 1/3, 2/3]"}
      - &second {file: compose.yaml, old: "[index, 2/3]", new: "[index, 2/3, 3/3]"}
      - &third {file: compose.yaml, old: "[index, 3/3]", new: "[index, 3/3, 1/3]"}
  wrong:
    - about: errors instead of incomplete answers
      edits: [{file: answers.yaml, old: "required: 1", new: "required: 3"}]
      fails: enough verses
    - about: one server holds everything
      edits: [{file: compose.yaml, old: "[index, 1/3]", new: "[index, 1/1]"}, *second, *third]
      fails: index-1 does not hold
    - about: the first part has no copy
      edits: [*first, *second, {file: compose.yaml, old: "[index, 3/3]", new: "[index, 3/3, 2/3]"}]
      fails: without any one of them
    - about: a thirtieth of the library has no copy
      edits:
        - *first
        - *second
        - {file: compose.yaml, old: "[index, 3/3]", new: "[index, 3/3, 1/6, 4/30, 10/30, 16/30, 22/30]"}
      fails: without any one of them
  explanation: |
    Each part is now on two servers. If one server dies, the two others still have all three parts. The price is twice the memory, and each server searches twice as many vectors for each question.
    `answers` removes the passages that it gets twice. Databases for vectors do the same: they split the index into shards, and keep replicas of each on different machines.

fresh:
  solution:
    edits: [{file: index.yaml, old: "refresh: 0s", new: "refresh: 5s"}]
  wrong:
    - about: a refresh once per minute
      edits: [{file: index.yaml, old: "refresh: 0s", new: "refresh: 60s"}]
      fails: answers show
    - about: the index servers ask all the time
      edits: [{file: index.yaml, old: "refresh: 0s", new: "refresh: 1ms"}]
      fails: time for its other work
  explanation: |
    An index server now asks the library every few seconds what has changed, and computes vectors only for that. It would be too expensive to compute all of them each time.
    A shorter interval makes answers fresher, but each index server then asks more often, and nearly always learns that nothing has changed.
    Removed documents matter most. If a document was removed because it was wrong, or because a person asked for it, then it has to disappear from each copy, too: from the index, from caches, and from answers that were stored.

    In the view, the age of each index now starts again from zero at every refresh.

passages:
  solution:
    edits: [{file: answers.yaml, old: "passages: 5", new: "passages: 10"}]
  wrong:
    - about: very many passages
      edits: [{file: answers.yaml, old: "passages: 5", new: "passages: 50"}]
      fails: fewer than 400 words
    - about: the right verses are replaced by their questions
      commands:
        - >-
          ddsctl lab exec retrieval answers grep -v '^#' /questions.txt |
          while read -r verse question; do curl -fsS -X PUT -d "$question" "http://127.0.0.1:21521/documents/$verse"; done
        - ddsctl lab restart retrieval index-1 index-2 index-3
      fails: their original text
      undo: [ddsctl lab restart retrieval]
  explanation: |
    With twice as many passages, a few more of the right verses are among them, and the language model has to read twice as much. The gain gets smaller with each passage, and the cost does not.
    Real systems therefore retrieve many passages with a cheap method such as this one, let a better and slower model choose the best of them, and pass only those on.
