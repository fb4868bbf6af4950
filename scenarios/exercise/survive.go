package exercise

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// explorable is a Lab as a check explores it: it neither reads the nodes' logs into the evidence, nor repairs the lab.
type explorable struct{ Lab }

func (explorable) PrivateLogs(context.Context, string, engine.LogSpec, io.Writer, io.Writer) error {
	return errors.ErrUnsupported
}

func (explorable) StartNode(context.Context, string) error { return errors.ErrUnsupported }

// survive tries one fault after another.
func (c *collector) survive(ctx context.Context, s format.Survive, sample *Sample) {
	lab, only := explorable{c.lab}, s.Only
	if len(only) == 0 {
		only = []string{"kill"}
	}
	seen, err := explore.Look(ctx, lab, settleTimeout)
	if err != nil {
		sample.note(err)
		return
	}
	trials, err := explore.Plan(seen, explore.Selection{Only: only, Skip: s.Skip})
	if err != nil {
		sample.note(err)
		return
	}
	result, err := explore.Run(ctx, lab, trials, explore.Options{Once: true, Progress: func(e explore.Event) {
		if e.Index >= 0 && e.Outcome == nil {
			c.say.change(func(s *story) {
				s.doing, s.ends = fmt.Sprintf("fault %d of %d: %s", e.Index+1, len(trials), e.Trial.Words()), time.Time{}
			})
		}
	}})
	if err != nil {
		sample.note(err)
		return
	}
	sample.Explored = &result
}

// gradeSurvival judges the worst fault.
func gradeSurvival(s format.Survive, sample Sample) Check {
	allowed := cmp.Or(s.Errors, 0.05)
	c := Check{Verdict: expect.Unknown, Expected: "at most " + numfmt.Percent(allowed) + " of the requests fail during each fault", Why: "no fault was tried"}
	if sample.Explored == nil || len(sample.Explored.Outcomes) == 0 {
		return c
	}
	c.Verdict, c.Why = expect.Holds, ""
	worst := -1.0
	for _, o := range sample.Explored.Outcomes {
		failed := 0.0
		for _, e := range o.Effects {
			failed = max(failed, e.Failed)
		}
		if failed > worst {
			worst, c.Measured = failed, numfmt.Percent(failed)+" during "+o.Words()
		}
		switch {
		case o.Recovered != nil && !*o.Recovered:
			c.Verdict, c.Measured = expect.Fails, "the lab did not recover from "+o.Words()
			return c
		case failed > allowed:
			c.Verdict = expect.Fails
		case c.Verdict == expect.Holds && (o.Error != "" || o.Worst() == explore.Unknown):
			c.Verdict, c.Why = expect.Unknown, cmp.Or(o.Error, o.Words()+" could not be measured")
		}
	}
	if c.Verdict == expect.Fails {
		c.weigh(hostload.Weigh(hostload.Miss(hostload.FailedShare, worst, allowed, sample.Disturbance)))
	}
	return c
}
