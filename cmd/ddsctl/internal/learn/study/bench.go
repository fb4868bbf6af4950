package study

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/internal/base/text/quote"
	"github.com/ddsctl/ddsctl/labs"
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
	dir, earlier, err := l.ensureCopy(ctx)
	if err == nil {
		dir, err = t.replaceIfOutdated(ctx, l, dir, ex)
	}
	if errors.Is(err, fs.ErrPermission) {
		err = hint.Wrap(err, "start the lesson again in a folder that you can write to")
	}
	if err != nil {
		t.env.Report(ctx, err)
		return nil
	}
	if earlier != nil {
		t.env.Say("your class has changed this lab, so you have a new copy in %s. %s",
			quote.Path(nearby(dir)), l.carryOver(ctx, earlier, dir))
	}
	b := &bench{task: ex.ID, lab: l, saved: make(chan struct{}, 1)}
	b.files = workbench.Files{Dir: nearby(dir), Absolute: dir}
	for _, name := range ex.Edit.Files { // other files may be written by the lab itself
		b.files.Patterns = append(b.files.Patterns, filepath.Base(name))
	}
	b.taken = b.files.Version()
	go b.files.Watch(ctx, b.taken, b.saved)
	t.bench = b
	return &lesson.Copy{Dir: b.files.Dir, Saved: b.saved}
}

// replaceIfOutdated returns dir, or a new copy if an update of ddsctl has given the task a file that this one lacks.
// l then describes the new one.
func (t *tutor) replaceIfOutdated(ctx context.Context, l *Lab, dir string, ex format.Exercise) (string, error) {
	if !predates(ctx, dir, ex) {
		return dir, nil
	}
	fresh := string(l.readNote("copy")) // the lab may still run the old copy, although there is a new one
	if fresh == "" || !isTaken(fresh) || predates(ctx, fresh, ex) {
		var err error
		if fresh, err = l.newCopy(ctx); err != nil {
			return "", err
		}
		t.env.Say("this task has changed since you made %s, so you have a new copy in %s. Your earlier edits stay "+
			"in the old one.", quote.Path(nearby(dir)), quote.Path(nearby(fresh)))
	}

	if current, err := workspace.Read(ctx, fresh); err == nil { // it may be half edited
		l.Lab = current
	}
	return fresh, nil
}

// predates reports whether a copy lacks a file of a task, and none of its own tasks is about that file.
func predates(ctx context.Context, dir string, ex format.Exercise) bool {
	copied, err := workspace.Read(ctx, dir)
	if err != nil || copied.Format == nil || copied.Format.CopyOf == "" {
		return false
	}

	return slices.ContainsFunc(ex.Edit.Files, func(name string) bool {
		edits := func(task format.Exercise) bool { return task.Edit != nil && slices.Contains(task.Edit.Files, name) }
		return !isTaken(filepath.Join(dir, name)) && !slices.ContainsFunc(copied.Format.Exercises, edits)
	})
}

// maxCopies limits the search for a free name.
const maxCopies = 20

// ensureCopy returns the absolute path of the learner's copy. If there is none, it makes one in a new or empty folder.
// It also does that if the copy is of another version of a class's lab, which may lack the task, and returns that copy.
func (l *Lab) ensureCopy(ctx context.Context) (dir string, earlier *labs.Lab, err error) {
	if dir = l.copyDir(); dir != "" {
		switch found, unreadable := workspace.Read(ctx, dir); { // a copy that is half edited cannot be read
		case unreadable != nil || l.Folder() != nil || found.Slug == l.Slug && found.ClassVersion() == l.ClassVersion():
			dir, err = filepath.Abs(dir)
			return dir, nil, err
		case found.Slug == l.Slug:
			earlier = found
		}
	}
	dir, err = l.newCopy(ctx)
	return dir, earlier, err
}

// newCopy makes a copy in a new or empty folder, and returns its absolute path.
func (l *Lab) newCopy(ctx context.Context) (dir string, err error) {
	name := "my-" + l.Slug
	for n := 2; n <= maxCopies && isTaken(name); n++ {
		name = fmt.Sprintf("my-%s-%d", l.Slug, n)
	}
	if dir, err = filepath.Abs(name); err == nil {
		_, err = labs.InitForLearner(ctx, l.Original(), dir)
	}
	if err != nil {
		return "", fmt.Errorf("make your copy of the lab: %w", err)
	}
	l.writeNote("copy", []byte(dir))
	return dir, nil
}

// carryOver writes the learner's edits of an earlier copy into a new one, except in files that the class has changed
// too. It returns a sentence about the result.
func (l *Lab) carryOver(ctx context.Context, earlier *labs.Lab, dir string) string {
	old := quote.Path(nearby(earlier.Source))
	edited, changesErr := earlier.ChangedFiles()
	original, originalErr := labs.Open(ctx, earlier.Original(), labs.Options{Inspect: true})
	if changesErr != nil || originalErr != nil {
		return "Your earlier one stays in " + old + "."
	}
	left := slices.DeleteFunc(edited, func(name string) bool {
		before, beforeErr := original.File(name)
		now, nowErr := l.File(name)
		own, ownErr := earlier.File(name)
		mergeable := cmp.Or(beforeErr, nowErr, ownErr) == nil && bytes.Equal(before, now)
		return mergeable && os.WriteFile(filepath.Join(dir, name), own, 0o644) == nil
	})
	if len(left) > 0 {
		return fmt.Sprintf("Repeat your edits of %s in it: they are in %s.", strings.Join(left, ", "), old)
	}
	return "It has your edits from " + old + "."
}

// isTaken reports whether a name is that of a file, or of a folder with something in it.
func isTaken(name string) bool {
	if _, err := os.Lstat(name); err != nil {
		return false
	}
	entries, err := os.ReadDir(name)
	return err != nil || len(entries) > 0
}

// nearby returns a folder relative to the working directory, if it is below it.
func nearby(dir string) string {
	here, _ := os.Getwd()
	if relative, err := filepath.Rel(here, dir); err == nil && filepath.IsLocal(relative) {
		return "." + string(filepath.Separator) + relative
	}
	return dir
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
	unparsed, err := t.parse(ctx, programsIn(files))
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
		return asSlip(err, files, b.editedWords(ctx, ex)...)
	}

	_, err = t.parse(ctx, unparsed)
	return err
}

// parse parses programs in the running lab. If there is none, they all stay unparsed.
func (t *tutor) parse(ctx context.Context, programs []editedProgram) (unparsed []editedProgram, err error) {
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
	return parse(ctx, lab, programs)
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
func (t *tutor) attemptCopy(ctx context.Context, b *bench, ex format.Exercise) (bool, error) {
	onlyRestored := b.restored != b.taken && b.restored == b.files.Version()
	b.restored = ""
	if onlyRestored { // that is no attempt at the task
		return false, t.Apply(ctx, ex)
	}
	for t.apply(ctx, b, ex) {
		checking, stop := context.WithCancel(ctx)
		var watching sync.WaitGroup
		var again bool
		var slip error
		watching.Go(func() {
			again = b.awaitChange(checking)
			stop()
		})
		watching.Go(func() {
			if slip = t.awaitSlip(checking, b, ex); slip != nil {
				stop()
			}
		})
		passed, err := t.attempt(checking, ex, "")
		stop()
		watching.Wait()
		if passed || ctx.Err() != nil || !again {
			if slip != nil && !passed && ctx.Err() == nil {
				t.reportSlip(ctx, slip)
			}
			if err != nil && ctx.Err() == nil && !errors.Is(err, context.Canceled) {
				t.env.Report(ctx, err)
			}
			return passed, ctx.Err()
		}
	}
	return false, ctx.Err()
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
