services:
  exporter:
    scale: 0
