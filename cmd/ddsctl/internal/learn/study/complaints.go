package study

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/base/system/stoppable"
	"github.com/ddsctl/ddsctl/internal/base/text/crashlog"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

const (
	readLogLines = 2000
	// minRepeated is how often a complaint must occur to be the learner's. Checks provoke single errors on purpose.
	minRepeated    = 3
	maxComplaints  = 2
	complaintWidth = 150
	logInterval    = 2 * time.Second
)

// complaint is a complaint of a service that runs a file of a task.
type complaint struct {
	crashlog.Complaint
	service string
	own     string // the learner's file in which it has occurred, or ""
}

func (c complaint) String() string {
	if c.own != "" {
		return fmt.Sprintf("%s:%d: %s", c.own, c.Line, c.Text)
	}
	return fmt.Sprintf("new in the log of %s: %s", c.service, cell.Middle(c.Text, complaintWidth))
}

// misspelt matches the exceptions of Python that no input and no fault can cause.
var misspelt = regexp.MustCompile(`^(Name|UnboundLocal|Import|ModuleNotFound)Error\b`)

// logReader reads the logs of a lab. It connects when it is first used, and has to be closed.
type logReader struct {
	env     environment
	project string
	lab     liveLab
}

func (r *logReader) close() {
	if r.lab != nil {
		_ = r.lab.Close() // it has only read
	}
}

// complaints reads the logs once.
func (t *tutor) complaints(ctx context.Context, files []editedFile, since time.Time) []complaint {
	logs := &logReader{env: t.env, project: t.project}
	defer logs.close()
	return logs.complaints(ctx, files, since)
}

// complaints returns what the services with some files have complained about since a time. A log that cannot be read
// has none.
func (r *logReader) complaints(ctx context.Context, files []editedFile, since time.Time) (all []complaint) {
	running, err := r.env.find(ctx, r.project) // a check can replace nodes
	if err != nil {
		return nil
	}
	if r.lab == nil {
		lab, err := r.env.connect(ctx, running)
		if err != nil {
			return nil
		}
		r.lab = lab
	}
	names, read := engine.NodeNames(running.State.Containers), map[string]bool{}
	for _, node := range running.State.Containers {
		mounts := func(f editedFile) bool { return f.service == node.Service }
		if read[node.Service] || !slices.ContainsFunc(files, mounts) {
			continue
		}
		read[node.Service] = true // its replicas would say the same
		var log tail
		_ = r.lab.Logs(ctx, names[node.ID], engine.LogSpec{Tail: readLogLines, Since: since}, &log, &log)
		for _, found := range crashlog.Complaints(log.String()) {
			c := complaint{Complaint: found, service: node.Service}
			for _, f := range files {
				if f.service == c.service && f.inside == c.File {
					c.own = f.own
				}
			}
			all = append(all, c)
		}
	}
	return all
}

// tellComplaints prints what the edited nodes complain about, unless they did so before the learner's change.
func (t *tutor) tellComplaints(ctx context.Context, b *bench, ex format.Exercise) {
	fresh := slices.DeleteFunc(t.complaints(ctx, b.editedFiles(ex), b.changed), func(c complaint) bool {
		same := func(usual complaint) bool { return usual.Shape == c.Shape }
		return c.own == "" && (c.Count < minRepeated || slices.ContainsFunc(b.usual, same))
	})
	for _, c := range fresh[:min(len(fresh), maxComplaints)] {
		t.env.Tell("%s", c)
	}
}

// awaitSlip returns the first misspelt name that a node reports in the learner's files, or nil if ctx ends first. The
// checks would only wait for their timeouts, and then report its consequences.
func (t *tutor) awaitSlip(ctx context.Context, b *bench, ex format.Exercise) error {
	files := slices.DeleteFunc(b.editedFiles(ex), func(f editedFile) bool { return filepath.Ext(f.own) != ".py" })
	logs := &logReader{env: t.env, project: t.project}
	defer logs.close()
	for len(files) > 0 && stoppable.Sleep(ctx, logInterval) == nil {
		for _, c := range logs.complaints(ctx, files, b.changed) {
			if c.own != "" && misspelt.MatchString(c.Text) {
				return errors.New(c.String())
			}
		}
	}
	return nil
}
