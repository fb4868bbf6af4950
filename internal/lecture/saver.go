package lecture

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
)

// saver writes a lecture's file in the background, so that a busy disk delays no key.
type saver struct {
	revision int               // of the last lecture that was put
	pending  chan savedLecture // only the newest one waits
	writing  sync.WaitGroup
	failure  atomic.Pointer[error]
}

func newSaver(file string) *saver {
	s := &saver{pending: make(chan savedLecture, 1)}
	s.writing.Go(func() {
		for saved := range s.pending {
			s.failure.Store(new(saved.write(file)))
		}
	})
	return s
}

// write makes the file private, because it has the voters' cookies.
func (s savedLecture) write(file string) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}
	return atomicfile.Write(file, 0o600, func(w io.Writer) error { return json.NewEncoder(w).Encode(s) })
}

func (s *saver) put(saved savedLecture, revision int) {
	select {
	case <-s.pending:
	default:
	}
	s.pending <- saved
	s.revision = revision
}

// close waits for the last write.
func (s *saver) close() {
	close(s.pending)
	s.writing.Wait()
}

// problem returns a warning if the last write has failed, and "" otherwise. s may be nil.
func (s *saver) problem() string {
	if s == nil {
		return ""
	}
	if err := s.failure.Load(); err != nil && *err != nil {
		return fmt.Sprintf("Votes are not saved (w exports them): %v", *err)
	}
	return ""
}
