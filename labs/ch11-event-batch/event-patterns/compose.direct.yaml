# A pipeline without topics: each stage calls the next one, and waits for its response. The stages are stand-ins that pass on every visit.
services:
  kafka-1: {scale: 0}
  kafka-2: {scale: 0}
  kafka-3: {scale: 0}
  topics: {scale: 0}
  visits: {scale: 0}
  copier:
    image: ddsctl/node
    command: [node, tier]
    depends_on: !reset {}
    configs: !override [{source: copier, target: /etc/tier.yaml}]
  filter:
    image: ddsctl/node
    command: [node, tier]
    depends_on: !reset {}
    configs: !override [{source: filter, target: /etc/tier.yaml}]
  splitter:
    image: ddsctl/node
    command: [node, tier]
    depends_on: !reset {}
    configs: !override [{source: splitter, target: /etc/tier.yaml}]
  merger:
    image: ddsctl/node
    command: [node, tier]
    depends_on: !reset {}
    configs: !override [{source: merger, target: /etc/tier.yaml}]
  sharder:
    image: ddsctl/node
    command: [node, tier]
    depends_on: !reset {}
    configs: !override [{source: sharder, target: /etc/tier.yaml}]

configs:
  copier: {file: ./direct/copier.yaml}
  filter: {file: ./direct/filter.yaml}
  splitter: {file: ./direct/splitter.yaml}
  merger: {file: ./direct/merger.yaml}
  sharder: {file: ./direct/sharder.yaml}
