# A pipeline without topics: each stage calls the next one, and waits for its response. The stages are stand-ins that pass on every visit.
services:
  kafka-1: {scale: 0}
  kafka-2: {scale: 0}
  kafka-3: {scale: 0}
  topics: {scale: 0}
  visits: {scale: 0}
  copier:
    command: [node, tier]
    depends_on: !reset {}
    configs: [{source: copier, target: /etc/tier.yaml}]
  filter:
    command: [node, tier]
    depends_on: !reset {}
    configs: [{source: filter, target: /etc/tier.yaml}]
  splitter:
    command: [node, tier]
    depends_on: !reset {}
    configs: [{source: splitter, target: /etc/tier.yaml}]
  merger:
    command: [node, tier]
    depends_on: !reset {}
    configs: [{source: merger, target: /etc/tier.yaml}]
  sharder:
    command: [node, tier]
    depends_on: !reset {}
    configs: [{source: sharder, target: /etc/tier.yaml}]

configs:
  copier: {file: ./direct/copier.yaml}
  filter: {file: ./direct/filter.yaml}
  splitter: {file: ./direct/splitter.yaml}
  merger: {file: ./direct/merger.yaml}
  sharder: {file: ./direct/sharder.yaml}
