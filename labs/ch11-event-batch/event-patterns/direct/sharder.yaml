# The last stage.
calls: []
