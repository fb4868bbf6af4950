services:
  front:
    image: ddsctl/root
    deploy: {replicas: 2}
    environment:
      SEGMENT_1: shard-a
      SEGMENT_2: shard-b
      SEGMENT_3: shard-c
      HEDGE_MS: 100
  shard-a: {image: ddsctl/small-leaf, environment: {SEGMENTS: 1}, deploy: {replicas: 2}}
  shard-b: {image: ddsctl/small-leaf, environment: {SEGMENTS: 2}, deploy: {replicas: 2}}
  shard-c: {image: ddsctl/small-leaf, environment: {SEGMENTS: 3}, deploy: {replicas: 2}}
