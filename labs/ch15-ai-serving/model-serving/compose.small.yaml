# Both servers run the small model.
services:
  model-1:
    command: [model, small]
  model-2:
    command: [model, small]
