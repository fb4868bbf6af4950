# The consumers never give up on an order.
services:
  billing:
    environment: {MAX_ATTEMPTS: "inf"}
