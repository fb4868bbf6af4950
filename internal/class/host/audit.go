package host

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/server"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// auditLog is the file with the audit log.
type auditLog struct {
	path string
	mu   sync.Mutex
	file *os.File
	// failure is the first error of a write. The class continues, and Close returns it.
	failure error
}

func openAudit(path string) (*auditLog, error) {
	file, err := os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, fmt.Errorf("open the audit log: %w", err)
	}
	return &auditLog{path: path, file: file}, nil
}

func (l *auditLog) Write(line []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()

	n, err := l.file.Write(line)
	if err == nil {
		return n, nil
	}
	l.failure = cmp.Or(l.failure, err)
	if info, statErr := l.file.Stat(); statErr == nil && n > 0 {
		_ = os.Truncate(l.path, info.Size()-int64(n)) // a part of a line would also ruin the next one
	}
	return 0, err
}

func (l *auditLog) Close() error {
	l.mu.Lock()
	defer l.mu.Unlock()

	if err := errors.Join(l.failure, l.file.Close()); err != nil {
		return hint.Wrap(fmt.Errorf("the audit log is incomplete: %w", err),
			"the class has kept its changes; free some space in %s before you make more", filepath.Dir(l.path))
	}
	return nil
}

// Forget removes the name and the addresses of a student from the log. The entries stay, with the student's ID.
func (l *auditLog) Forget(id, name string) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	closed := l.file.Close() // Windows cannot replace an open file
	written := atomicfile.Write(l.path, 0o600, func(w io.Writer) error { return copyWithout(w, l.path, id, name) })
	reopened, err := openAudit(l.path)
	if err == nil {
		l.file = reopened.file
	}
	return errors.Join(closed, written, err)
}

// copyWithout copies the log at a path without a student's name and addresses.
func copyWithout(w io.Writer, path, id, name string) error {
	old, err := os.Open(path)
	if err != nil {
		return err
	}
	defer func() { _ = old.Close() }()
	in := bufio.NewReader(old)
	for {
		line, err := in.ReadBytes('\n')
		if len(line) > 0 {
			if _, err := w.Write(without(line, id, class.Fold(name))); err != nil {
				return err
			}
		}
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
	}
}

// without returns a line of the log without a student's name and addresses.
func without(line []byte, id, folded string) []byte {
	var e server.Entry
	if !bytes.Contains(line, []byte(id)) && !bytes.Contains(line, []byte(`"join"`)) || json.Unmarshal(line, &e) != nil {
		return line
	}
	named := e.Action == "join" && (e.About == id || class.Fold(e.Detail) == folded)
	switch {
	case named:
		e.Address, e.Detail = "", ""
	case e.Actor == id:
		e.Address = ""
	case e.Action == "mark" && e.About == id: // its reason is about the student
		e.Detail = ""
	default:
		return line
	}
	out, err := json.Marshal(e)
	if err != nil {
		return line
	}
	return append(out, '\n')
}
