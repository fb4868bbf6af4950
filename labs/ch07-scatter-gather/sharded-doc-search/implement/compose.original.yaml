# The root of the lab sharded-doc-search takes the place of your program.
services:
  root:
    image: ddsctl/python
    command: [python3, /app/root.py]
    environment:
      # It makes one shard for each of these leaves, so it assigns the same halves as the tester.
      LEAVES: leaf-1:8080 leaf-3:8080
    configs: [{source: root, target: /app/root.py}]

configs:
  root: {file: ./original.py}
