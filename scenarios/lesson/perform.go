package lesson

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/scenarios/lesson/timing"
)

// Performer carries out what a step declares.
type Performer interface {
	// Establish brings the lab into the state that a step needs, whatever came before.
	Establish(ctx context.Context, declared format.LessonStep) error
	// Perform runs the commands of a step without a pause, checks its claims, and shows both.
	Perform(ctx context.Context, s Step) error
}

// Stage is a Performer in front of a learner.
type Stage interface {
	Performer
	SharedStage

	// Restore starts the part of Establish that does not depend on time, while the learner reads the step. It returns
	// at once. wait returns when it has ended, and may be called more than once.
	Restore(ctx context.Context, declared format.LessonStep) (wait func())
	// Introduction returns a paragraph in Markdown about what will follow the current step's commands, or "".
	Introduction() string
	// Experiment runs a trial of each design, and shows the results side by side.
	Experiment(ctx context.Context, e format.Experiment) error
	// Takes estimates how long Perform takes. The time of a measured run has precedence.
	Takes(s Step) time.Duration
}

// timeBound matches what makes a command take long, or depend on the time since the previous one.
var timeBound = lazyre.New(`\bsleep (\d+(?:\.\d+)?)\b|--for[ =]|ddsctl scenario run `)

// Pauses returns the time that the commands of a step spend in sleep, each counted once.
func (s Step) Pauses() time.Duration {
	var sum time.Duration
	for _, found := range timeBound.FindAllStringSubmatch(strings.Join(s.Commands, "\n"), -1) {
		if seconds, err := strconv.ParseFloat(found[1], 64); err == nil {
			sum += time.Duration(seconds * float64(time.Second))
		}
	}
	return sum
}

// asOne reports whether the commands of a step must run without waiting for the learner in between.
func (s Step) asOne() bool {
	d := s.Declared
	return d != nil && d.Show != "" && (len(s.Commands)+len(d.Claims) > 0 || d.Moment != nil) ||
		slices.ContainsFunc(s.Commands, timeBound.MatchString)
}

// noticeable is the shortest duration that a step announces.
// From long upwards, it is rounded to multiples of long.
const (
	noticeable = 3 * time.Second
	long       = 5 * time.Second
)

// perform offers all commands of a step as one, until the learner continues.
func (p Player) perform(ctx context.Context, s Step) error {
	first := "Enter: run it"
	if len(s.Commands) == 0 {
		first = "Enter: measure it"
	}
	measured := timing.Measured(timing.OfCommands(s.Commands, s.Declared))
	if takes := cmp.Or(measured, p.Stage.Takes(s)); takes >= long {
		first += fmt.Sprintf(" (about %d s)", int(takes.Round(long).Seconds()))
	} else if takes >= noticeable {
		first += fmt.Sprintf(" (about %.0f s)", takes.Seconds())
	}
	typed := p.typedAt(s)
	if err := p.Screen.Show(s.announced(typed) + p.Stage.Introduction()); err != nil {
		return err
	}
	restored := func() {}
	if s.Declared != nil && !p.keepsLab(s) {
		restored = p.Stage.Restore(ctx, *s.Declared)
	}
	for done := false; ; {
		prompt := first + ", s: skip it"
		if done {
			prompt = "Enter: continue, r: run it again"
		}
		line, err := p.ask(ctx, prompt)
		restored()
		switch {
		case err != nil, line == "s", line == "skip", line == "" && done:
			return err
		case typed >= 0 && (line == "" || line == "r"):
			done, err = p.performWithLearner(ctx, s, typed)
		case line == "", line == "r":
			done, err = p.performOnce(ctx, s)
		case line == "c":
			err = p.Screen.Show(listing(s.Commands))
		default:
			err = p.try(ctx, line)
		}
		if err != nil {
			return err
		}
	}
}

// performOnce reports whether the commands of a step succeeded. It establishes what the step needs only now, so that
// neither the time spent reading nor the learner's own commands change the result.
func (p Player) performOnce(ctx context.Context, s Step) (bool, error) {
	return p.performed(ctx, s, Perform(ctx, p.Stage, s))
}

// performed concludes a step or shows its error, and reports whether it has succeeded.
func (p Player) performed(ctx context.Context, s Step, err error) (bool, error) {
	switch {
	case ctx.Err() != nil:
		return false, ctx.Err()
	case err != nil:
		return false, p.Screen.Show(failure(err, s.owesVerdict()))
	}
	return true, p.conclude(ctx, s)
}

// Perform plays a step without an exercise as a learner would, but asks nothing.
func Perform(ctx context.Context, stage Performer, s Step) error {
	if s.Declared != nil {
		if err := stage.Establish(ctx, *s.Declared); err != nil {
			return err
		}
	}
	return stage.Perform(ctx, s)
}

func (p Player) establish(ctx context.Context, s Step) error {
	if p.Stage == nil || s.Declared == nil {
		return nil
	}
	return p.Stage.Establish(ctx, *s.Declared)
}
