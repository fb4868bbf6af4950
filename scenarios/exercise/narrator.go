package exercise

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/lesson/timing"
)

// Estimates for what has no declared duration.
const (
	actionTakes  = 500 * time.Millisecond
	untilTakes   = 2 * time.Second
	surviveTakes = time.Minute
)

// long is the duration from which an exercise says how long it takes, and to which that is rounded.
const long = 5 * time.Second

// Takes returns a sentence about how long the measurement or the checks of an exercise take, or "" if they are quick.
// The time is that of a measured run. If there is none, it is estimated from the steps and windows.
func Takes(ex format.Exercise) string {
	what, takes := "Checking", checksTake(ex.Checks()...)
	if ex.Predict != nil && ex.Predict.Number != nil {
		m := ex.Predict.Number.Measure
		what, takes = "Measuring", stepsTake(m.Steps...)+settleOf(m)+sampleTakes(m)
	}
	takes = cmp.Or(timing.Measured(timing.OfExercise(ex)), takes)
	if takes < long {
		return ""
	}
	return fmt.Sprintf("%s takes about %.0f s.", what, takes.Round(long).Seconds())
}

func stepsTake(steps ...format.Step) (sum time.Duration) {
	for _, step := range steps {
		switch {
		case step.Until != "":
			sum += untilTakes
		case step.Run != nil:
			sum += commandTakes(*step.Run)
		default:
			sum += cmp.Or(step.Wait.Std(), actionTakes)
		}
	}
	return sum
}

// commandTakes assumes that a command with a raised timeout needs a third of it.
func commandTakes(command format.Command) time.Duration {
	if timeout := command.Timeout.Std(); timeout > check.CommandTimeout {
		return timeout / 3
	}
	return actionTakes
}

// sampleTakes estimates the time after the steps and the settling.
func sampleTakes(m format.Measure) time.Duration {
	switch {
	case m.Command != nil:
		return commandTakes(*m.Command)
	case m.History != nil && m.History.Command != nil:
		return commandTakes(*m.History.Command)
	case m.History != nil:
		return m.History.For()
	}
	return windowOf(m.Window)
}

func checksTake(checks ...format.Check) (sum time.Duration) {
	for _, c := range checks {
		sum += stepsTake(c.Steps...)
		if c.Survive != nil {
			sum += surviveTakes
		} else if c.File == nil && c.Throughout == nil {
			sum += sampleTakes(format.Measure{Command: c.Command, History: c.History, Window: c.Window})
		}
	}
	return sum
}

// story is the content of a progress line.
type story struct {
	check   string // which one
	fault   string // what the steps have done to the lab
	traffic string
	doing   string
	ends    time.Time // as planned; zero if unknown
	held    time.Time // since when the countdown stands still, or zero
}

// measuring is what a story is doing once the preparation is over.
const measuring = "measuring"

// activity returns the progress line. busy is whether the machine is why the attempt takes so long.
func (s story) activity(again repetition, busy bool) activity.Activity {
	a := activity.Activity{Text: s.doing, Measuring: s.doing == measuring}
	if busy {
		a.Text += " (the machine is busy)"
	}
	if state := cmp.Or(s.fault, s.traffic); state != "" {
		a.Text = state + "; " + a.Text
	}
	if which := listed(s.check, again.why); which != "" {
		a.Text = which + ": " + a.Text
	}

	a.Brief = s.check
	if again.why != "" {
		a.Brief = listed(a.Brief, fmt.Sprintf("try %d of %d", again.try, hostload.Tries))
	}
	if restoring := activity.Restoring(); s.doing == restoring.Text {
		a.Brief = listed(a.Brief, restoring.Brief)
	}

	if left := s.ends.Sub(cmp.Or(s.held, time.Now())); left > 0 {
		countdown := fmt.Sprintf("%.0f s left", math.Ceil(left.Seconds()))
		a.Text = listed(a.Text, countdown)
		a.Brief = listed(a.Brief, countdown)
		a.CountsDown = true
	}
	return a
}

// listed joins two parts with a comma, unless one is "".
func listed(a, b string) string {
	if a == "" || b == "" {
		return a + b
	}
	return a + ", " + b
}

// repetition is a try of a measurement.
type repetition struct {
	why string // "" in the first try
	try int    // from 1
}

// narrator reports what an attempt is doing, and counts down the time that is left.
type narrator struct {
	tell func(activity.Activity)
	stop func()

	mu    sync.Mutex
	story story
	again repetition
	told  activity.Activity
	// recent are the latest Snapshots. They show whether a busy machine is why the attempt takes so long.
	recent []telemetry.Snapshot
	due    time.Time // the end according to a measured run, or zero
}

func newNarrator(tell func(activity.Activity)) *narrator {
	n := &narrator{tell: tell, stop: func() {}}
	if tell == nil {
		return n
	}
	ctx, cancel := context.WithCancel(context.Background())
	var counting sync.WaitGroup
	n.stop = func() { cancel(); counting.Wait() }
	counting.Go(func() {
		for stoppable.Sleep(ctx, time.Second/4) == nil {
			n.change(func(*story) {})
		}
	})
	return n
}

func (n *narrator) change(change func(*story)) {
	n.mu.Lock()
	defer n.mu.Unlock()
	change(&n.story)
	shown := n.story
	if !n.due.IsZero() {
		shown.ends, shown.held = n.due, time.Time{}
	}
	busy := hostload.ExcusesLateness(hostload.Of(n.recent))
	if a := shown.activity(n.again, busy); n.tell != nil && n.story.doing != "" && a != n.told {
		n.told = a
		n.tell(a)
	}
}

// watchLoad takes the next Snapshot, and returns it unchanged.
func (n *narrator) watchLoad(s telemetry.Snapshot) telemetry.Snapshot {
	const kept = 10
	n.mu.Lock()
	defer n.mu.Unlock()
	n.recent = append(n.recent[max(0, len(n.recent)+1-kept):], s)
	return s
}

func (n *narrator) doing(text string) { n.change(func(s *story) { s.doing = text }) }

// repeats adds the reason for a repetition to the line, or removes it if there is none.
func (n *narrator) repeats(again repetition) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if again.why != "" {
		n.story, n.due = story{}, time.Time{}
	}
	n.again = again
}

// expect counts down from the time of a measured run instead of the planned time, unless it is 0.
func (n *narrator) expect(measured time.Duration) {
	if measured > 0 {
		n.change(func(*story) { n.due = time.Now().Add(measured) })
	}
}

// plan sets the time that is left.
func (n *narrator) plan(left time.Duration) {
	n.change(func(s *story) { s.ends = time.Now().Add(left) })
}

// step reports a step until the returned function is called. Unless the step is a wait, the countdown stands still in
// the meantime, because its duration is only an estimate.
func (n *narrator) step(step format.Step) (done func()) {
	n.change(func(s *story) {
		s.doing = "preparing"
		switch {
		case step.Wait > 0:
			s.doing = "waiting"
			return
		case step.Until != "":
			s.doing = "waiting for the lab to settle"
		case step.Inject != nil:
			s.fault = faultWords(step.Inject)
		case step.Heal && s.fault != "":
			s.fault = "the fault is over"
		case step.Traffic != nil && step.Traffic.Rate == 0:
			s.traffic = "the traffic is paused"
		case step.Traffic != nil:
			s.traffic = fmt.Sprintf("%g requests per second", step.Traffic.Rate)
		}
		s.held = time.Now()
	})
	return func() {
		n.change(func(s *story) {
			if !s.held.IsZero() {
				s.ends, s.held = s.ends.Add(time.Since(s.held)-stepsTake(step)), time.Time{}
			}
		})
	}
}

// faultWords describes the effect of the arguments of `ddsctl fault inject`.
func faultWords(args []string) string {
	spec, _ := fault.Parse(args) // the step reports a mistake
	return diagram.NarrateFault(spec.Kind, spec.Targets...)
}
