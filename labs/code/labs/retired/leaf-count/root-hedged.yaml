# The name "leaf" resolves to the addresses of all leaf containers.
leaves: [leaf:8080]
distribution: documents

# A query can ask for fewer leaves (?leaves=5). The documents are then divided among that many. Each part is held by two leaves.
divisions: [1, 2, 5, 10, 20]
copies: 2

deadline: 3s

# If a leaf takes longer than "after", the root also asks the other leaf that holds the same part, and uses the first answer. "budget"
# limits the extra requests, as a fraction of the regular ones. "after: 0s" turns this off.
hedge: {after: 150ms, budget: 0.1}
