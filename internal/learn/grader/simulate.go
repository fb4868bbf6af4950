package grader

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/labcopy"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// Simulate runs the simulated checks of a task on the folder that a request names. It needs no running lab, and stores
// nothing. It returns nil if the task has no such checks. After an error, they can still run in the lab's nodes.
func Simulate(
	ctx context.Context, env labenv.Env, r workspace.Request, slug string, ex format.Exercise,
) (*exercise.Simulation, error) {
	return simulate(ctx, env, r, slug, ex, func(check.Nodes) {})
}

// simulate is like Simulate, and calls first before the checks.
func simulate(
	ctx context.Context, env labenv.Env, r workspace.Request, slug string, ex format.Exercise, first func(check.Nodes),
) (*exercise.Simulation, error) {
	names := exercise.SimulatedNodes(ex)
	if len(names) == 0 || ex.Edit == nil {
		return nil, nil
	}

	r.Source.Variant = ex.Variant
	options := exercise.Options{Slug: slug, Folder: os.DirFS(r.Ref)}
	return exercise.Simulate(ctx, ex, options, func(use func(check.Nodes)) error {
		return env.WithBareNodes(ctx, r, names, func(nodes check.Nodes) {
			first(nodes)
			use(nodes)
		})
	})
}

// showSimulating shows a line of progress until done is called.
func showSimulating(env labenv.Env, ex format.Exercise) (done func()) {
	return env.WorkingOn(progressLabel(env, ex), "running the simulated checks")
}

// simulateOwn runs the simulated checks on the learner's copy, unless a lesson has done so.
func (l *Lab) simulateOwn(ctx context.Context, env labenv.Env, ex format.Exercise) error {
	if l.applied {
		return nil
	}
	l.Simulation = nil
	if l.Folder() == nil || len(exercise.SimulatedNodes(ex)) == 0 {
		return nil
	}

	r := workspace.Request{Ref: l.Source}
	if l.Running != nil {
		r = l.Running.Again()
	}
	done := showSimulating(env, ex)
	simulation, err := Simulate(ctx, env, r, l.Slug, ex)
	done()

	l.Simulation = simulation
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case l.IsUnchanged:
	case err != nil:
		sayNotSimulated(env, err)
	case !simulation.Rejects():
		tellFirstVerdict(env.Say, env.Console, simulation)
	}
	return nil
}

// screen runs the simulated checks on the learner's copy, and begins again after a save. It keeps the result in b. The
// error is a mistake in the syntax of a program.
func (g *Grader) screen(ctx context.Context, b *taskCopy, ex format.Exercise) error {
	if !b.simulates {
		return nil
	}

	for {
		b.forgetSave()
		b.screened = b.files.Version()
		g.announceSave(b, b.screened)

		simulating, stop := context.WithCancel(ctx)
		changed := make(chan bool)
		go func() {
			again := b.awaitChange(simulating, b.screened)
			stop()
			changed <- again
		}()
		err := g.simulateCopy(simulating, b, ex)
		stop()

		if again := <-changed; !again || ctx.Err() != nil {
			return err
		}
	}
}

// simulateCopy runs the simulated checks once. It returns only a mistake in the syntax of a program.
func (g *Grader) simulateCopy(ctx context.Context, b *taskCopy, ex format.Exercise) (slip error) {
	programs := labcopy.Programs(b.editedFiles(ex))
	for i := range programs {
		programs[i].Service = exercise.SimulatedNodes(ex)[0] // another node would need another container
	}

	done := showSimulating(g.env, ex)
	parsed, stop := context.WithCancel(ctx)
	defer stop()
	request := b.request(*b.lab.Running, ex)
	simulation, err := simulate(parsed, g.env, request, b.lab.Slug, ex, func(nodes check.Nodes) {
		if _, slip = labcopy.ParseProgram(ctx, nodes, programs); slip != nil {
			stop()
		}
	})
	done()

	b.simulation = simulation
	switch {
	case slip != nil, ctx.Err() != nil:
	case err != nil:
		sayNotSimulated(g.env, err)
	case !simulation.Rejects():
		tellFirstVerdict(g.env.Tell, g.env.Console, simulation)
	}
	return slip
}

// rejectCopy stores and shows the attempt with files that have failed a simulated check. It does not use the lab.
func (g *Grader) rejectCopy(ctx context.Context, b *taskCopy, ex format.Exercise) (Grade, error) {
	l := *b.lab
	l.Simulation, l.applied = b.simulation, true

	var err error
	if l.Lab, err = workspace.Read(ctx, b.files.Absolute); err != nil {
		return Grade{}, err
	}
	grade, err := attempt(ctx, g.env, &l, ex, "", nil)
	if err != nil {
		return Grade{}, err
	}

	if _, err := tellResult(g.env.Console, &l, ex, grade, summarizeChecks); err != nil {
		return Grade{}, err
	}
	g.env.Say("your change is not applied until it passes the simulated checks")
	delete(g.open, ex.ID)
	l.Sheet().Submit(ctx, g.env.Console, false)
	return grade, nil
}

// sayNotSimulated explains why there is no first verdict. A cluster never has one, and the attempt reports a mistake in
// the lab's files.
func sayNotSimulated(env labenv.Env, err error) {
	if _, unreadable := errors.AsType[workspace.UnreadableError](err); unreadable {
		return
	}
	if !errors.Is(err, errors.ErrUnsupported) {
		env.Say("%s", WhyNotSimulated(err))
	}
}

// WhyNotSimulated words an error of Simulate for the learner.
func WhyNotSimulated(err error) string {
	text := fmt.Sprintf("the simulated checks cannot run without the lab: %v", err)
	if next := hint.Of(err); next != "" {
		text += "; " + next
	}
	return text
}

// tellFirstVerdict prints the result of simulated checks of which none has failed.
func tellFirstVerdict(tell func(format string, args ...any), con *console.Console, s *exercise.Simulation) {
	var gaps []string
	for _, c := range s.Result.Checks {
		if c.Unsimulated && !slices.Contains(gaps, c.Why) {
			gaps = append(gaps, c.Why)
			tell("%s  %s", con.Mark(expect.Unknown), c.Why)
		}
	}

	if len(gaps) == 0 {
		tell("%s  the simulated checks pass", con.Mark(expect.Holds))
	}
}

// TellSimulation prints the result of the simulated checks of a task, without points.
func TellSimulation(con *console.Console, ex format.Exercise, s *exercise.Simulation) {
	r := withFindings(ex, s.Result, s.Evidence, nil)
	for i, c := range ex.Checks() {
		if c.Simulated {
			tellCheck(con, ex, r.Checks[i])
		}
	}
}
