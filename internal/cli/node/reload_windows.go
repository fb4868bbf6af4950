package node

import "os"

// reloadSignals are the signals that make a service reload its configuration. Windows has none.
var reloadSignals []os.Signal

// tellSignals maps names to the signals that notify a process of a change. On Windows there is only the one that asks
// it to end.
var tellSignals = map[string]os.Signal{"INT": os.Interrupt}
