package shell

import (
	"io"
	"os"
	"sync"
)

// serialize returns writers that the programs of a pipeline can use at the same time. Files stay as they are, so that
// programs inherit them.
func serialize(stdout, stderr io.Writer) (out, errOut io.Writer) {
	mu := new(sync.Mutex)
	guard := func(w io.Writer) io.Writer {
		if _, ok := w.(*os.File); ok {
			return w
		}
		return lockedWriter{mu, w}
	}
	return guard(stdout), guard(stderr)
}

type lockedWriter struct {
	mu *sync.Mutex
	w  io.Writer
}

func (l lockedWriter) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.w.Write(p)
}
