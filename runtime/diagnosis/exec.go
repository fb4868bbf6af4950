package diagnosis

import (
	"bytes"
	"io"
	"strconv"
	"strings"
	"sync"
)

// execFailed begins the text that Docker sends as the output of a command that it cannot start.
const execFailed = "OCI runtime exec failed"

// ExecRefusal recognizes that an engine could not start a command because its program is missing. Docker reports this
// in the command's output, and other engines in an error.
type ExecRefusal struct {
	mu      sync.Mutex
	printed bool      // the command has printed something
	held    []byte    // its first output, if that looks like a refusal
	heldFor io.Writer // where held belongs
}

// Watch returns a writer for a stream of the command. It holds back a refusal, until Flush.
func (r *ExecRefusal) Watch(out io.Writer) io.Writer { return watchedStream{r, out} }

type watchedStream struct {
	refusal *ExecRefusal
	out     io.Writer
}

func (s watchedStream) Write(p []byte) (int, error) {
	r := s.refusal
	r.mu.Lock()
	isRefusal := !r.printed && bytes.HasPrefix(p, []byte(execFailed))
	r.printed = true
	if isRefusal {
		r.held, r.heldFor = bytes.Clone(p), s.out
	}
	r.mu.Unlock()

	if isRefusal {
		return len(p), nil
	}
	if err := r.Flush(); err != nil { // it goes on, so that was its own output
		return 0, err
	}
	return s.out.Write(p)
}

// Flush writes what was held back.
func (r *ExecRefusal) Flush() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.held == nil {
		return nil
	}

	_, err := r.heldFor.Write(r.held)
	r.held = nil
	return err
}

// LacksProgram reports whether the program was missing, given the result of the command.
func (r *ExecRefusal) LacksProgram(program string, code int, err error) bool {
	r.mu.Lock()
	defer r.mu.Unlock()

	said := string(r.held)
	switch {
	case err != nil:
		said = err.Error()
	case code == 0:
		return false
	}

	noSuchPath := strings.Contains(said, "exec: "+strconv.Quote(program)) && strings.Contains(said, "no such file")
	notInPath := strings.Contains(said, "executable file") && strings.Contains(said, "not found")
	return noSuchPath || notInPath
}
