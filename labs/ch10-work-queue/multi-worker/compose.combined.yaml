# One container does the work of both stages, under both names.
services:
  worker:
    command: [python3, /app/chain.py, tag]
  detect: {scale: 0}
  tag:
    entrypoint: [/program/ddsctl, node, workqueue, stage, --slots, "2", --, sh, /etc/lab/combined.sh]
    configs:
      - {source: detect, target: /etc/lab/detect.sh}
      - {source: combined, target: /etc/lab/combined.sh}
    networks:
      lab: {aliases: [detect]}

configs:
  combined: {file: ./combined.sh}
