package grader

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/labcopy"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/crashlog"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

const (
	readLogLines = 2000
	// minRepeated is how often a complaint must occur to be the learner's. Checks provoke single errors on purpose.
	minRepeated    = 3
	maxComplaints  = 2
	complaintWidth = 150
	logInterval    = 2 * time.Second

	exitOfException = 1 // Python's exit code
)

// complaint is a complaint of a service that runs a file of a task.
type complaint struct {
	crashlog.Complaint
	service string
	place   string // the learner's file and line that are to blame for an exception, or ""
	crashed bool   // the exception has ended the node
	prints  string // what the node had printed before it crashed
}

func (c complaint) String() string {
	if c.place != "" {
		return c.place + ": " + c.Text + lastPrints(c.prints)
	}
	return fmt.Sprintf("new in the log of %s: %s", c.service, cell.Middle(c.Text, complaintWidth))
}

// complaintsOf returns the complaints in the log of a node.
func complaintsOf(node engine.Container, log string, files []labcopy.File) (all []complaint) {
	if node.Phase != engine.PhaseRunning && node.ExitCode == exitOfException {
		last := crashlog.LastException(log)
		if place, _ := labcopy.OwnFrame(last.Stack, node.Service, files); place != "" {
			crash := complaint{Complaint: last, service: node.Service, place: place, crashed: true}
			if before, _, found := strings.Cut("\n"+log, "\nTraceback (most recent call last):"); found {
				crash.prints = strings.TrimSpace(before)
			}
			return []complaint{crash}
		}
	}

	for _, found := range crashlog.Complaints(log) {
		c := complaint{Complaint: found, service: node.Service}
		if place, frame := labcopy.OwnFrame(found.Stack, node.Service, files); place != "" &&
			!isExpected(found, frame) {
			c.place = place
		}
		all = append(all, c)
	}
	return all
}

// isExpected reports whether a right program can log an exception: it raises it on purpose, or one of its calls fails.
func isExpected(c crashlog.Complaint, own crashlog.Frame) bool {
	return own.Raises || failedCall.MatchString(c.Text)
}

var (
	// misspelt matches the exceptions of Python that no input and no fault can cause.
	misspelt = lazyre.New(`^(Name|UnboundLocal|Import|ModuleNotFound)Error\b`)
	// failedCall matches those that the faults of a lab cause.
	failedCall = lazyre.New(`^((OS|Timeout|BrokenPipe|Connection\w*)Error\b|(socket|http\.client|urllib)\.)`)
)

// logReader reads the logs of a lab. It connects when it is first used, and has to be closed.
type logReader struct {
	env     labenv.Env
	project string
	lab     labenv.LiveLab
	ignored []engine.Container // they run an earlier version of the files
}

func (r *logReader) close() {
	if r.lab != nil {
		_ = r.lab.Close() // it has only read
	}
}

// complaints reads the logs once.
func (g *Grader) complaints(ctx context.Context, files []labcopy.File, since time.Time) []complaint {
	logs := &logReader{env: g.env, project: g.project}
	defer logs.close()
	return logs.complaints(ctx, files, since)
}

// complaints returns what the services with some files have complained about since a time. A log that cannot be read
// has none.
func (r *logReader) complaints(ctx context.Context, files []labcopy.File, since time.Time) (all []complaint) {
	running, err := r.env.Find(ctx, r.project) // a check can replace nodes
	if err != nil {
		return nil
	}
	if r.lab == nil {
		lab, err := r.env.Connect(ctx, running)
		if err != nil {
			return nil
		}
		r.lab = lab
	}
	names, read := engine.NodeNames(running.State.Containers), map[string]bool{}
	for _, node := range running.State.Containers {
		mounts := func(f labcopy.File) bool { return f.Service == node.Service }
		runs := func(f labcopy.File) bool { return mounts(f) && f.IsPython() }
		isNode := func(other engine.Container) bool { return other.ID == node.ID }
		// Replicas say the same about their configuration, but may be at different lines of a program.
		isCovered := read[node.Service] && !slices.ContainsFunc(files, runs)
		if isCovered || !slices.ContainsFunc(files, mounts) || slices.ContainsFunc(r.ignored, isNode) {
			continue
		}
		read[node.Service] = true

		var log labenv.TailBuffer
		_ = r.lab.Logs(ctx, names[node.ID], engine.LogSpec{Tail: readLogLines, Since: since}, &log, &log)
		for _, c := range complaintsOf(node, log.String(), files) {
			if !slices.ContainsFunc(all, c.isRepeatedBy) {
				all = append(all, c)
			}
		}
	}
	return all
}

func (c complaint) isRepeatedBy(other complaint) bool {
	return c.service == other.service && c.Shape == other.Shape && c.place == other.place && c.crashed == other.crashed
}

// containers returns those of the lab, or none if it is not running.
func (g *Grader) containers(ctx context.Context) []engine.Container {
	running, _ := g.env.Find(ctx, g.project)
	return running.State.Containers
}

// noteUsual keeps the state of the nodes before the learner's first change. A file that no node reads, such as the
// Compose file, can change any of them.
func (g *Grader) noteUsual(ctx context.Context, b *taskCopy, ex format.Exercise) {
	files := b.editedFiles(ex)
	isUnread := func(name string) bool {
		return !slices.ContainsFunc(files, func(f labcopy.File) bool {
			return f.Own == filepath.Join(b.files.Dir, name)
		})
	}
	if slices.ContainsFunc(ex.Edit.Files, isUnread) {
		b.earlier = g.containers(ctx)
	}
	b.usual = g.complaints(ctx, withServicesOf(b.earlier, files), time.Time{})
}

// reconfigured returns the nodes whose settings the learner has changed, or that are new.
func (g *Grader) reconfigured(ctx context.Context, b *taskCopy) []engine.Container {
	if b.earlier == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(g.containers(ctx)), func(node engine.Container) bool {
		return slices.ContainsFunc(b.earlier, func(old engine.Container) bool {
			return old.Service == node.Service && old.ConfigHash == node.ConfigHash
		})
	})
}

// withServicesOf adds an entry without a path for each of the learner's nodes, so that its log is read.
func withServicesOf(nodes []engine.Container, files []labcopy.File) []labcopy.File {
	for _, node := range nodes {
		if node.Helper() == "" {
			files = append(files, labcopy.File{Service: node.Service})
		}
	}
	return files
}

// tellComplaints prints what the changed nodes complain about, unless they did so before the learner's change.
// If a check has named a line of the program, it leaves out exceptions: the log has the same mistake.
func (g *Grader) tellComplaints(ctx context.Context, b *taskCopy, ex format.Exercise, evidence exercise.Evidence) {
	named := slices.ContainsFunc(evidence.Checks, namesLine)
	changed := withServicesOf(g.reconfigured(ctx, b), b.editedFiles(ex))
	fresh := slices.DeleteFunc(g.complaints(ctx, changed, b.changed), func(c complaint) bool {
		if c.place != "" {
			return named && !c.crashed
		}
		same := func(usual complaint) bool { return usual.Shape == c.Shape }
		return c.Count < minRepeated || slices.ContainsFunc(b.usual, same)
	})

	for _, c := range fresh[:min(len(fresh), maxComplaints)] {
		if c.place == "" {
			g.env.Tell("%s", c)
		} else {
			g.tellException(b, c)
		}
	}
}

// programLine matches the start of a finding about a line. The checks in earlier copies write FILE:LINE.
var programLine = lazyre.New(`^[^\n]*\w\.py(, line |:)\d+`)

func namesLine(s exercise.Sample) bool { return s.Exit != 0 && programLine.MatchString(s.Output) }
