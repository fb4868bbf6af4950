package node

import "os"

// reloadSignals are the signals that make a service reload its configuration. Windows has none.
var reloadSignals []os.Signal
