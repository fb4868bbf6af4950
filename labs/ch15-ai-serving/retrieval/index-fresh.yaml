# How often an index server reads what has changed in the library. 0s: only when it starts.
refresh: 5s
