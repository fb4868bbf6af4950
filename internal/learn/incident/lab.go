package incident

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/live"
)

// runningLab is the lab of a case in the engine. It implements system.
type runningLab struct {
	*live.Lab
	ws       *workspace.Workspace
	up       *workspace.Ensured
	replaced *workspace.Request // starts what ran before; nil if the case uses the same files and variant
	held     *lock.Lock
	hidden   *fault.Curtain // nil after Lift
	seen     *observe.Buffer

	copied    *labs.Lab // the copy that the lab runs from, or nil
	temporary string    // the folder that contains it
}

// start starts the lab of a case, and returns a monitor for it. Close the lab afterwards, also after an error.
func (l *runningLab) start(ctx context.Context, request workspace.Request, c cases.Case) (m *monitor, err error) {
	request.NeedsTraffic = true
	request.Check = func(files *labs.Lab, before engine.State) error {
		if len(before.Containers) == 0 {
			return nil
		}
		return l.takeOver(ctx, files)
	}
	if l.up, err = l.ws.Ensure(ctx, request); err != nil {
		return nil, err
	}
	if c.HasFiles() {
		if err := l.runCopy(ctx, c); err != nil {
			return nil, err
		}
	}
	running, err := l.ws.Find(ctx, l.up.Lab.Name) // a copy has other containers
	if err != nil {
		return nil, err
	}
	if l.Lab, err = l.reserve(ctx, running); err != nil {
		return nil, err
	}
	if l.hidden, err = l.Injector().Curtain(ctx); err != nil {
		return nil, err
	}
	if l.ws.Page != nil {
		if err := l.ws.Page.Follow(ctx, l.Project, ""); err != nil {
			return nil, err
		}
	}
	l.SetInterval(time.Second)
	l.seen = observe.Watch(ctx, l.Lab, observe.Options{})
	return &monitor{con: l.ws.Console, project: l.Project, system: l, seen: l.seen}, nil
}

// takeOver returns an error if the running lab must not be changed to these files.
func (l *runningLab) takeOver(ctx context.Context, files *labs.Lab) error {
	running, err := l.ws.Lookup(ctx, files.Project.Name)
	if err != nil {
		return err
	}
	if running.Condition == workspace.Running { // a stopped one resumes without its faults
		opened, err := l.reserve(ctx, running)
		if err != nil {
			return err
		}
		_ = opened.Close()
	}
	canAsk := l.ws.CanAsk() || l.ws.Page != nil
	l.replaced, err = mayReplace(ctx, l.ws.Console, canAsk, running, files)
	return err
}

// errDeclined means that the learner wants to keep the running lab.
var errDeclined = errors.New("the running lab stays as it is")

// mayReplace tells the learner if a case needs other files or another variant than those that are running, and asks
// for consent. It then returns the request that brings the running lab back.
func mayReplace(
	ctx context.Context, con *console.Console, canAsk bool, running workspace.Lab, files *labs.Lab,
) (*workspace.Request, error) {
	back := running.Again()
	if running.Source == files.Source && back.Source.Variant == files.Variant {
		return nil, nil
	}
	what := "from " + running.Source
	if running.Source == files.Source {
		what = "another variant than the incident needs"
	}
	if !canAsk {
		return nil, console.CannotAsk(fmt.Sprintf("%s is running %s; remove it first with `%s`",
			running.Name, what, running.DownCommand()))
	}

	con.Say("%s is running %s. It is replaced until the incident ends; nodes that differ lose their data.",
		running.Name, what)
	if goesOn, _ := con.AskToContinue(ctx); !goesOn {
		return nil, errDeclined
	}
	return &back, nil
}

// reserve opens a lab, unless it has another incident or an active fault.
func (l *runningLab) reserve(ctx context.Context, running workspace.Lab) (*live.Lab, error) {
	key, err := keyOf(ctx, l.ws, running.Name)
	if err == nil && l.held == nil {
		l.held, err = lock.Try(lock.Dir(), key)
	}
	if err != nil {
		return nil, err
	}
	if l.held == nil {
		return nil, hint.Wrap(fmt.Errorf("another incident is under way in %s", running.Name),
			"solve it, or end it with `ddsctl incident reveal`")
	}
	opened, err := l.ws.OpenLive(ctx, running)
	if err != nil {
		return nil, err
	}
	faults, err := opened.Faults(ctx)
	if err == nil && len(faults) > 0 {
		err = hint.Wrap(fmt.Errorf("%s has an active fault, %s %s", running.Name, faults[0].Kind, faults[0].Target),
			"heal it first: ddsctl fault heal --all")
	}
	if err != nil {
		return nil, errors.Join(err, opened.Close())
	}
	return opened, nil
}

// capabilities returns what the lab's wire can do.
func (l *runningLab) capabilities(ctx context.Context) (*wire.Capabilities, error) {
	helper, err := l.Wire(ctx)
	if err != nil {
		return nil, err
	}
	offers, err := helper.Capabilities(ctx)
	return &offers, err
}

func (l *runningLab) Arrange(ctx context.Context, steps []format.Step) (err error) {
	if err := exercise.Arrange(ctx, l.Lab, steps, exercise.Options{}); err != nil {
		return err
	}
	l.hidden, err = l.Injector().Curtain(ctx) // healing has ended the previous one
	return err
}

func (l *runningLab) Inject(ctx context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	return l.hidden.Inject(ctx, spec)
}

func (l *runningLab) Send(ctx context.Context, command format.Command) error {
	if r := check.Judge(command, check.Run(ctx, l.Lab, command)); !check.Hold(r) {
		return fmt.Errorf("send the message: %s", cmp.Or(r.Why, r.Measured))
	}
	return nil
}

func (l *runningLab) HideVerdicts(ctx context.Context, hide bool) error {
	return l.hidden.HideVerdicts(ctx, hide)
}

func (l *runningLab) Hold(ctx context.Context) error { return l.hidden.Hold(ctx) }

func (l *runningLab) Lift(ctx context.Context) error {
	hidden := l.hidden
	l.hidden = nil
	if hidden == nil {
		return nil
	}
	if err := hidden.Lift(ctx); err != nil {
		return hint.Wrap(fmt.Errorf("heal the hidden fault: %w", err), "ddsctl fault heal %s --all", l.Project)
	}
	return nil
}

// close leaves the engine as start has found it: it removes the lab, or heals it and brings back its files.
func (l *runningLab) close(ctx context.Context) (err error) {
	if l.up == nil {
		return nil
	}
	if l.seen != nil {
		l.seen.Close()
	}
	if !l.up.Started() {
		err = l.Lift(ctx)
	}
	if l.Lab != nil {
		err = errors.Join(err, l.Close())
	}
	if l.ws.Page != nil {
		_ = l.ws.Page.Follow(ctx, "", "") // the screen may be gone
	}
	return errors.Join(err, l.up.Cleanup(ctx), l.bringBack(ctx), os.RemoveAll(l.temporary), l.held.Release())
}

// bringBack starts the files that the case has replaced, even if ctx has ended.
func (l *runningLab) bringBack(ctx context.Context) error {
	if l.replaced == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Minute)
	defer cancel()
	l.replaced.Quiet = true
	if _, err := l.ws.Ensure(ctx, *l.replaced); err != nil {
		return hint.Wrap(fmt.Errorf("start %s again: %w", l.replaced.Ref, err), "start it with `ddsctl lab up`")
	}
	return nil
}
