# A consumer that has not polled for six seconds leaves its group. The default is five minutes.
services:
  billing:
    environment: {MAX_POLL_INTERVAL_MS: "6000"}
