package helper

import (
	"context"
	"errors"
	"path"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire/journal"
)

// Files is implemented by engines that can look at a container's files without starting a process in it.
type Files interface {
	// FileSize returns the size of a file in bytes, or engine.ErrNotFound.
	FileSize(ctx context.Context, id, name string) (int64, error)
}

// NoFaults reports whether the journal of a project's wire is known to be empty. It only asks for sizes, because
// reading a file or connecting to the wire starts a process, which takes about fifty times as long.
func NoFaults(ctx context.Context, e Files, state engine.State) bool {
	wire, err := Find(state, engine.HelperWire)
	if err != nil {
		return false
	}
	size, err := e.FileSize(ctx, wire.ID, path.Join(StateFolder, journal.File))
	if errors.Is(err, engine.ErrNotFound) {
		// The first fault creates the journal. The file next to it proves that the engine can see the volume.
		_, err = e.FileSize(ctx, wire.ID, path.Join(StateFolder, journal.TopologyFile))
		return err == nil
	}
	return err == nil && size <= journal.MaxEmptySize
}
