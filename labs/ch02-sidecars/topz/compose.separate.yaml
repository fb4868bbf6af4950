services:
  topz:
    pid: !reset null
