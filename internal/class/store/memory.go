package store

import (
	"fmt"
	"os"
	"sync"

	"go.etcd.io/etcd/server/v3/storage/backend"

	"github.com/ddsctl/ddsctl/lib/hint"
)

// etcd maps as much address space as its quota allows, and panics in a goroutine of its own if a limit (ulimit -v)
// forbids that. Under a limit, it therefore gets no quota, and a small map that grows with the database.
const (
	noQuota  = -1
	smallMap = 64 << 20
	// workingMemory is the address space for the class itself, and for the threads that the process still starts.
	workingMemory = 512 << 20
)

var useSmallMap = sync.OnceFunc(func() { backend.InitialMmapSize = smallMap })

// fitIntoMemory prepares etcd for a limit on memory. It returns an error if a database, which need not exist yet, does
// not fit. Go cannot recover from running out of memory, so this must be known before.
func fitIntoMemory(database string) error {
	left, limited := addressSpaceLeft()
	if !limited {
		return nil
	}
	useSmallMap()
	needed := int64(workingMemory)
	if info, err := os.Stat(database); err == nil {
		needed += 2 * info.Size() // the size of a map is a power of two
	}
	if left >= needed {
		return nil
	}
	return hint.Wrap(fmt.Errorf("the class needs %d MiB of memory, but the limit of this process leaves %d MiB",
		needed>>20, max(0, left)>>20), "raise the limit that `ulimit -v` or `ulimit -d` shows")
}
