services:
  front:
    image: ddsctl/root
    deploy: {replicas: 2}
    environment:
      SEGMENT_1: leaf-a,leaf-c
      SEGMENT_2: leaf-a,leaf-b
      SEGMENT_3: leaf-b,leaf-c
      HEDGE_MS: 100
  leaf-a: {image: ddsctl/large-leaf, environment: {SEGMENTS: "1,2"}}
  leaf-b: {image: ddsctl/large-leaf, environment: {SEGMENTS: "2,3"}}
  leaf-c: {image: ddsctl/large-leaf, environment: {SEGMENTS: "3,1"}}
