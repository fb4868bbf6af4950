package copies

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/filetree"
)

type action string

const (
	copyAction  action = "copy"
	emptyAction action = "empty" // removes what is in the folder To
)

// job is work on files. This process does it if it can, and otherwise root in a container.
type job struct {
	Action action `json:"action"`
	From   string `json:"from,omitempty"`
	To     string `json:"to"`

	Omit      []string       `json:"omit,omitempty"` // relative to From
	AtLeast   fs.FileMode    `json:"at_least,omitempty"`
	Completes *filetree.User `json:"completes,omitempty"`
}

func (j job) options() filetree.Options {
	var omitted []string
	for _, path := range j.Omit {
		omitted = append(omitted, filepath.Join(j.From, path))
	}

	omit := func(path string) bool { return slices.Contains(omitted, path) }
	return filetree.Options{Omit: omit, AtLeast: j.AtLeast, Completes: j.Completes}
}

// progressInterval is the minimum time between two reports of a job's progress.
const progressInterval = 100 * time.Millisecond

// copy copies files whose size is known, if they fit.
func (j job) copy(ctx context.Context, total int64, show func(Progress)) (filetree.Report, error) {
	if err := filetree.CheckRoom(j.To, total); err != nil {
		return nil, err
	}

	options, shown := j.options(), time.Now()
	show(Progress{Stage: Measured, Total: total})
	options.Progress = func(bytes int64) {
		if time.Since(shown) >= progressInterval {
			shown = time.Now()
			show(Progress{Stage: Copying, Bytes: min(bytes, total), Total: total})
		}
	}

	report, err := filetree.Copy(ctx, j.From, j.To, options)
	if err == nil {
		show(Progress{Stage: Copied, Bytes: total, Total: total})
	}
	return report, err
}

func (j job) do(ctx context.Context, show func(Progress)) (filetree.Report, error) {
	switch j.Action {
	case copyAction:
		size, err := filetree.Measure(ctx, j.From, j.options())
		if err != nil {
			return nil, err
		}
		return j.copy(ctx, size.Bytes, show)

	case emptyAction:
		entries, err := os.ReadDir(j.To)
		for _, entry := range entries {
			err = errors.Join(err, os.RemoveAll(filepath.Join(j.To, entry.Name())))
		}
		return nil, err
	}
	return nil, fmt.Errorf("unknown action %q", j.Action)
}

// message is a line of a container's output. The last one has a Result.
type message struct {
	Progress *Progress `json:"progress,omitempty"`
	Result   *result   `json:"result,omitempty"`
}

type result struct {
	Report filetree.Report `json:"report,omitempty"`
	Error  string          `json:"error,omitempty"`
	IsFull bool            `json:"is_full,omitempty"`
}

func (r result) err() error {
	switch {
	case r.IsFull:
		return filetree.FullError(r.Error)
	case r.Error != "":
		return errors.New(r.Error)
	}
	return nil
}

// Work is the program in the container that copies or removes files as root. It prints its progress and its result.
func Work(ctx context.Context, w io.Writer, text string) error {
	var j job
	if err := json.Unmarshal([]byte(text), &j); err != nil {
		return fmt.Errorf("read the job: %w", err)
	}

	out := json.NewEncoder(w)
	report, err := j.do(ctx, func(p Progress) { _ = out.Encode(message{Progress: &p}) }) // the result would fail too
	r := result{Report: report, IsFull: filetree.IsFull(err)}
	if err != nil {
		r.Error = err.Error()
	}
	return out.Encode(message{Result: &r})
}
