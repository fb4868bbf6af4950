package lecture

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/labtest"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// engineTimeout is how long the first slide waits for an engine that does not respond.
const engineTimeout = 5 * time.Second

// liveLabs runs the labs of a lecture one at a time, so that none disturbs the measurements of another.
type liveLabs struct {
	ws    *workspace.Workspace
	trust bool
	doing func(activity.Activity) // gets what the running lab is busy with

	all      []*liveLab
	borrowed map[string]*workspace.Lab // the labs that were there before, by name
	adopted  []string                  // those that a killed lecture has left

	busy     sync.Mutex
	current  *liveLab
	running  *labtest.Demonstrator // that of current
	failures error                 // of removing earlier labs
}

// liveLab is a demonstrator that first replaces the lab that is running.
type liveLab struct {
	among *liveLabs
	ref   string
	lab   *labs.Lab
	steps []lesson.Step
}

// open reads a lab. It returns the same value for all references to one lab.
func (ls *liveLabs) open(ctx context.Context, ref string) (*liveLab, error) {
	d, err := labtest.NewDemonstrator(ctx, ls.ws.Config, ref, ls.trust, ls.doing)
	if err != nil {
		return nil, err
	}
	if err := d.Close(ctx); err != nil {
		return nil, err
	}

	for _, l := range ls.all {
		if l.lab.Source == d.Lab.Source && l.lab.Slug == d.Lab.Slug {
			return l, nil
		}
	}
	l := &liveLab{among: ls, ref: ref, lab: d.Lab, steps: d.Steps}
	ls.all = append(ls.all, l)
	return l, nil
}

// find returns the lab with a name, or nil. The first slide says if there is no engine.
func (ls *liveLabs) find(ctx context.Context, name string) *workspace.Lab {
	ctx, cancel := context.WithTimeout(ctx, engineTimeout)
	defer cancel()

	existing, err := ls.ws.Lookup(ctx, name)
	if err != nil || existing.Name != name || existing.Attached() {
		return nil
	}
	return &existing
}

// borrow asks before the lecture uses a running lab, and before it takes over one that a killed lecture has owned. It
// returns the names of the labs that this lecture owns.
func (ls *liveLabs) borrow(ctx context.Context, ownedBefore []string) (owned []string, _ error) {
	ls.borrowed = map[string]*workspace.Lab{}
	var adopted []string
	for _, l := range ls.all {
		name := l.lab.Project.Name
		if _, asked := ls.borrowed[name]; asked {
			continue
		}

		existing := ls.find(ctx, name)
		ls.borrowed[name] = existing
		var err error
		switch {
		case existing == nil:
			owned = append(owned, name)
		case slices.Contains(ownedBefore, name):
			adopted = append(adopted, name)
			err = ls.ask(ctx, name, "is still there. May the lecture reset it, and remove it at the end?")
		case existing.Condition != workspace.Stopped:
			err = ls.ask(ctx, name, "is already running. May the lecture reset it, and break it?")
		}
		if err != nil {
			return nil, err
		}
	}

	ls.adopted = adopted // only now, because close removes them
	return append(owned, adopted...), nil
}

func (ls *liveLabs) ask(ctx context.Context, name, question string) error {
	removal := fmt.Sprintf("remove it with `ddsctl lab down %s`", name)
	agreed, err := ls.ws.Confirm(ctx, name+" "+question, removal)
	if err == nil && !agreed {
		err = hint.Wrap(fmt.Errorf("%s is in use", name), "answer y, or %s", removal)
	}
	return err
}

// Start implements demonstrator.
func (l *liveLab) Start(ctx context.Context) error {
	return l.use(ctx, func(d *labtest.Demonstrator) error { return d.Start(ctx) })
}

// Play implements demonstrator.
func (l *liveLab) Play(ctx context.Context, s lesson.Step, name string, to *recording.Recorder, cue labtest.Cue) error {
	return l.use(ctx, func(d *labtest.Demonstrator) error { return d.Play(ctx, s, name, to, cue) })
}

func (l *liveLab) use(ctx context.Context, work func(*labtest.Demonstrator) error) error {
	ls := l.among
	ls.busy.Lock()
	defer ls.busy.Unlock()
	if ctx.Err() != nil { // the lecture has moved on, perhaps to another lab
		return ctx.Err()
	}
	if ls.current == l {
		return work(ls.running)
	}

	ls.release(ctx)
	d, err := labtest.NewDemonstrator(ctx, ls.ws.Config, l.ref, ls.trust, ls.doing)
	if err != nil {
		return err
	}
	name := l.lab.Project.Name
	d.Borrowed = ls.borrowed[name]
	if slices.Contains(ls.adopted, name) {
		d.Borrowed = ls.find(ctx, name) // it is gone if the lecture has used it before
		d.Adopted = d.Borrowed != nil
	}

	ls.current, ls.running = l, d
	return work(d)
}

// release removes the running lab, or gives it back.
func (ls *liveLabs) release(ctx context.Context) {
	if ls.running != nil {
		ls.failures = errors.Join(ls.failures, ls.running.Close(ctx))
	}
	ls.current, ls.running = nil, nil
}

// close releases the running lab, and removes the adopted ones that the lecture has not reached.
func (ls *liveLabs) close(ctx context.Context) error {
	ls.busy.Lock()
	defer ls.busy.Unlock()
	ctx = context.WithoutCancel(ctx)

	ls.release(ctx)
	for _, name := range ls.adopted {
		if ls.find(ctx, name) != nil {
			_, err := ls.ws.Down(ctx, name, lifecycle.DownOptions{})
			ls.failures = errors.Join(ls.failures, err)
		}
	}
	return ls.failures
}
