package study

import (
	"context"
	"errors"
	"io/fs"
	"path/filepath"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/owncopy"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/slip"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// bench is the learner's copy during a task with files.
type bench struct {
	task     string // the ID of the exercise
	lab      *Lab   // as it was when the task began
	files    workbench.Files
	saved    chan struct{}
	taken    string // the version of the files that was applied last
	restored string // their version after the learner has restored one, until that is applied

	changed time.Time   // when that version was new, or zero
	usual   []complaint // of the nodes before they ran the learner's files for this task
	told    []string    // the places of the exceptions that were printed for that version
	telling sync.Mutex  // for told, while the checks run

	earlier []engine.Container // the nodes before they ran the learner's files for this task
}

var _ lesson.Copier = (*tutor)(nil)

// Copy implements lesson.Copier.
func (t *tutor) Copy(ctx context.Context, ex format.Exercise) *lesson.Copy {
	t.bench = nil
	l, err := t.exercises(ctx)
	if err != nil || !l.isOurs() {
		return nil // Prepare reports the error
	}
	own, err := owncopy.Ensure(ctx, l.Lab, ex.Edit.Files...)
	if errors.Is(err, fs.ErrPermission) {
		err = hint.Wrap(err, "start the lesson again in a folder that you can write to")
	}
	if err != nil {
		t.env.Report(ctx, err)
		return nil
	}
	if own.News != "" {
		t.env.Say("%s", own.News)
	}
	l.Lab = own.Lab
	b := &bench{task: ex.ID, lab: l, saved: make(chan struct{}, 1)}
	b.files = workbench.Files{Dir: own.Dir, Absolute: own.Absolute}
	for _, name := range ex.Edit.Files { // other files may be written by the lab itself
		b.files.Patterns = append(b.files.Patterns, filepath.Base(name))
	}
	b.taken = b.files.Version()
	go b.files.Watch(ctx, b.taken, b.saved)
	t.bench = b
	return &lesson.Copy{Dir: b.files.Dir, Saved: b.saved}
}

func (b *bench) editedFiles(ex format.Exercise) []slip.File {
	return slip.Files(b.lab.Lab, b.files.Dir, ex.Edit.Files)
}

// benchOf returns the copy if the lesson keeps it for this exercise, and nil otherwise.
func (t *tutor) benchOf(ex format.Exercise) *bench {
	if t.bench != nil && t.bench.task == ex.ID {
		return t.bench
	}
	return nil
}

// Apply implements lesson.Copier.
func (t *tutor) Apply(ctx context.Context, ex format.Exercise) error {
	if t.apply(ctx, t.bench, ex) {
		t.env.Say("the lab runs your files")
	}
	return ctx.Err()
}

// apply makes the lab run the copy, and reports whether it does. A mistake in the files is shown.
func (t *tutor) apply(ctx context.Context, b *bench, ex format.Exercise) bool {
	select {
	case <-b.saved:
	default:
	}
	if version := b.files.Version(); version != b.taken {
		t.announceSave()
		if b.changed.IsZero() {
			t.noteUsual(ctx, b, ex)
		}
		b.taken, b.changed, b.told = version, time.Now(), nil
	}
	err := t.start(ctx, b, ex)
	if err != nil && ctx.Err() == nil {
		t.reportSlip(ctx, err)
	}
	return err == nil
}

func (t *tutor) reportSlip(ctx context.Context, err error) {
	t.env.Report(ctx, err)
	t.env.Say("nothing was checked: correct this and save again, or enter u to restore the file")
}

// start makes the lab run the copy, also if the learner has removed the lab. It parses the programs of the task first,
// which is much quicker than replacing a node, and afterwards if their node was down.
func (t *tutor) start(ctx context.Context, b *bench, ex format.Exercise) error {
	files := b.editedFiles(ex)
	unparsed, err := t.parse(ctx, slip.Programs(files))
	if err != nil {
		return err
	}
	running, err := t.env.find(ctx, t.project)
	if err != nil {
		running = *b.lab.running // applying reports an engine that is down
	}
	again := running.Again()
	if running.Source != b.files.Absolute {
		again = running.AgainFrom(b.files.Absolute)
	}
	again.Source.Variant = ex.Variant

	stopTelling := t.tellExceptionsOfNew(ctx, b, ex, running.State.Containers)
	err = t.env.apply(ctx, again)
	stopTelling()
	if crash := t.crashBehind(ctx, err, b, files); crash != nil {
		return crash
	}
	if err != nil {
		return slip.Explain(err, files, slip.EditedWords(ctx, b.lab.Lab, b.files.Dir, ex.Edit.Files)...)
	}

	_, err = t.parse(ctx, unparsed)
	return err
}

// parse parses programs in the running lab. If there is none, they all stay unparsed.
func (t *tutor) parse(ctx context.Context, programs []slip.Program) (unparsed []slip.Program, err error) {
	if len(programs) == 0 {
		return nil, nil
	}
	running, err := t.env.find(ctx, t.project)
	if err != nil {
		return programs, nil
	}
	lab, err := t.env.connect(ctx, running)
	if err != nil {
		return programs, nil
	}
	defer func() { _ = lab.Close() }()
	return slip.Parse(ctx, lab, programs)
}

// announceSave separates what follows from the results for the previous files.
func (t *tutor) announceSave() {
	const text = "saved: applying your change"
	if page, ok := t.env.Page.(interface{ Interject(line string) }); ok {
		page.Interject(text)
		return
	}
	t.env.Say("\n%s", text)
}

// attemptCopy applies the copy and checks it. A save during the checks starts both again. It never interrupts the
// update of the lab, which would leave nodes missing.
func (t *tutor) attemptCopy(ctx context.Context, b *bench, ex format.Exercise) (Grade, error) {
	onlyRestored := b.restored != b.taken && b.restored == b.files.Version()
	b.restored = ""
	if onlyRestored { // that is no attempt at the task
		return Grade{}, t.Apply(ctx, ex)
	}
	for t.apply(ctx, b, ex) {
		checking, stop := context.WithCancel(ctx)
		var watching sync.WaitGroup
		var again bool
		var mistake *complaint
		watching.Go(func() {
			again = b.awaitChange(checking)
			stop()
		})
		watching.Go(func() {
			if mistake = t.awaitSlip(checking, b, ex); mistake != nil {
				stop()
			}
		})
		grade, err := t.attempt(checking, ex, "")
		stop()
		watching.Wait()
		if grade.Passed() || ctx.Err() != nil || !again {
			if mistake != nil && !grade.Passed() && ctx.Err() == nil {
				if err == nil { // the checks had already reached their verdict
					t.tellException(b, *mistake)
				} else {
					t.reportSlip(ctx, errors.New(mistake.String()))
				}
			}
			if err != nil && ctx.Err() == nil && !errors.Is(err, context.Canceled) {
				t.env.Report(ctx, err)
			}
			return grade, ctx.Err()
		}
	}
	return Grade{}, ctx.Err()
}

// awaitChange reports whether the files differ from the applied ones before ctx ends.
func (b *bench) awaitChange(ctx context.Context) bool {
	for {
		select {
		case <-ctx.Done():
			return false
		case <-b.saved:
			if b.files.Version() != b.taken {
				return true
			}
		}
	}
}
