services:
  topz:
    scale: 0
