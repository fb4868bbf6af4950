package live

import (
	"reflect"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// maxTellings ends the attempts while a lab keeps changing. Whoever changes it tells the wire, too.
const maxTellings = 4

// tellUntilCurrent tells the wire a topology, and again if that has changed meanwhile. Several processes tell it, so a
// slow one may have replaced newer addresses, and faults would then miss their nodes.
func tellUntilCurrent(t wire.Topology, read func() (wire.Topology, error), tell func(wire.Topology) error) error {
	for range maxTellings {
		if err := tell(t); err != nil {
			return err
		}
		now, err := read()
		if err != nil || reflect.DeepEqual(now, t) {
			return err
		}
		t = now
	}
	return nil
}
