package outbox

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gofrs/flock"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// This file keeps submissions on the student's disk until the server has them.
//
// Each submission is a file that is written atomically and synced before Add returns. It is deleted when the server has
// acknowledged it. After any interruption, the file is sent again with the same key, and the server counts it once.

const (
	suffix     = ".json"
	refusedDir = "refused"
	sentFile   = "sent"
	lastFile   = "last"
)

// Queue is a folder of submissions.
type Queue struct{ dir string }

// OpenQueue returns the queue in a folder. It creates the folder if necessary.
func OpenQueue(dir string) (Queue, error) {
	if err := os.MkdirAll(filepath.Join(dir, refusedDir), 0o700); err != nil {
		return Queue{}, hint.Wrap(fmt.Errorf("open the queue of submissions: %w", err), "set XDG_STATE_HOME to a writable folder")
	}
	return Queue{dir: dir}, nil
}

// Add adds a submission to the queue. It is on disk when Add returns.
func (q Queue) Add(s class.Submission) error {
	if err := s.Check(); err != nil {
		return err
	}
	text, err := json.Marshal(s)
	if err != nil {
		return err
	}
	// The files are ordered by time for people. The server does not depend on the order.
	name := s.Time.UTC().Format("20060102T150405.000000000") + "-" + s.Key + suffix
	if err := atomicfile.Put(filepath.Join(q.dir, name), 0o600, text); err != nil {
		return fmt.Errorf("add the submission to the queue: %w", err)
	}
	return nil
}

// Len returns the number of queued submissions.
func (q Queue) Len() (int, error) {
	files, err := q.files()
	return len(files), err
}

// Waiting returns the queued submissions, oldest first. They stay in the queue.
func (q Queue) Waiting() ([]class.Submission, error) {
	names, err := q.files()
	if err != nil {
		return nil, err
	}
	var all []class.Submission
	for _, name := range names {
		s, err := q.read(name)
		switch {
		case errors.Is(err, fs.ErrNotExist): // another process has sent it
		case err != nil:
			return nil, hint.Wrap(fmt.Errorf("read the queue of submissions: %w", err),
				"delete %s, and run `ddsctl class submit --all`", filepath.Join(q.dir, name))
		default:
			all = append(all, s)
		}
	}
	return all, nil
}

func (q Queue) files() ([]string, error) {
	entries, err := os.ReadDir(q.dir)
	if err != nil {
		return nil, fmt.Errorf("read the queue of submissions: %w", err)
	}
	var names []string
	for _, e := range entries {
		if e.Type().IsRegular() && strings.HasSuffix(e.Name(), suffix) && !strings.HasPrefix(e.Name(), ".") {
			names = append(names, e.Name())
		}
	}
	slices.Sort(names)
	return names, nil
}

// Sent is the result of sending a submission.
type Sent struct {
	Receipt class.Receipt
	// Refused is the reason if the server will never accept the submission. It was then set aside.
	Refused error
	File    string
}

// Sender sends a submission to the server. Its error reports Later if the submission should be kept and sent again.
type Sender func(context.Context, class.Submission) (class.Receipt, error)

// Send sends the queued submissions, oldest first. It stops when the queue is empty or the server accepts no more for
// now. In that case it returns the server's error with the results so far. Only one process sends at a time.
func (q Queue) Send(ctx context.Context, send Sender, later func(error) bool) (sent []Sent, err error) {
	guard := flock.New(filepath.Join(q.dir, "lock"))
	if err := guard.Lock(); err != nil {
		return nil, fmt.Errorf("lock the queue of submissions: %w", err)
	}
	defer func() { _ = guard.Unlock() }()
	names, err := q.files()
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		s, err := q.read(name)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		var one Sent
		if err == nil {
			one.Receipt, err = send(ctx, s)
			if err != nil && (later(err) || ctx.Err() != nil) {
				return sent, err
			}
		}
		if err != nil {
			one.Refused, one.File = err, filepath.Join(q.dir, refusedDir, name)
			err = os.Rename(filepath.Join(q.dir, name), one.File)
		} else if err = atomicfile.Put(filepath.Join(q.dir, lastFile), 0o600, []byte(s.Key)); err == nil {
			err = os.Remove(filepath.Join(q.dir, name))
		}
		if err == nil {
			err = atomicfile.SyncFolder(q.dir)
		}
		sent = append(sent, one)
		if err != nil {
			return sent, fmt.Errorf("remove a submission from the queue: %w", err)
		}
	}
	return sent, nil
}

func (q Queue) read(name string) (s class.Submission, err error) {
	text, err := os.ReadFile(filepath.Join(q.dir, name))
	if err != nil {
		return s, err
	}
	if err := json.Unmarshal(text, &s); err != nil {
		return s, fmt.Errorf("read %s: %w", name, err)
	}
	return s, s.Check()
}

// Last returns the key of the last submission that the server has acknowledged, or "" if it is unknown. A server that
// has it also has everything before it.
func (q Queue) Last() string {
	text, _ := os.ReadFile(filepath.Join(q.dir, lastFile)) // without it, everything is submitted again, which does no harm
	return string(text)
}

// Memory records what was queued before, by lab, so that unchanged work is not queued again.
type Memory map[string]Remembered

// Remembered is what was queued for a lab.
type Remembered struct {
	// State is the digest of all exercises. Evidence contains the digests of the submitted evidence.
	State    string            `json:"state"`
	Evidence map[string]string `json:"evidence,omitempty"`
}

// Memory reads what was queued before. Unreadable data is ignored, because submitting something twice does no harm.
func (q Queue) Memory() Memory {
	m := Memory{}
	if text, err := os.ReadFile(filepath.Join(q.dir, sentFile)); err == nil {
		_ = json.Unmarshal(text, &m)
	}
	if m == nil {
		m = Memory{}
	}
	return m
}

// Forget makes the next submissions contain everything again.
func (q Queue) Forget() error { return q.Remember(Memory{}) }

// Remember stores what was queued.
func (q Queue) Remember(m Memory) error {
	text, err := json.Marshal(m)
	if err == nil {
		err = atomicfile.Put(filepath.Join(q.dir, sentFile), 0o600, text)
	}
	if err != nil {
		return fmt.Errorf("record what was submitted: %w", err)
	}
	return nil
}
