package rounds

import (
	"context"
	"time"

	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/judge/recovery"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

const (
	// minPatience is how long a side has to recover, unless two windows are longer.
	minPatience = 20 * time.Second
	// startTimeout is how long nodes may take to start before that time begins.
	startTimeout = time.Minute
)

func (p Plan) patience() time.Duration { return max(minPatience, 2*experiment.Window(p.Experiment)) }

// awaitRecovery reverts what is left of the failure, and waits until the side works as in its healthy trial.
func (p Player) awaitRecovery(ctx context.Context, lab step.Lab, healthy experiment.Trial) (recovery.Result, error) {
	healed := p.Seen.Now()
	if err := experiment.Reset(ctx, lab, p.Seen, p.Experiment); err != nil {
		return recovery.Result{Seconds: p.patience().Seconds(), Broken: err.Error()}, context.Cause(ctx)
	}

	usual := window(healthy)
	return recovery.Await(ctx, p.Seen, healed, recovery.Goal{
		Users: impact.Measure(usual), Work: period.Until(usual.Snapshots, usual.End),
		Within: p.patience(), StartWithin: startTimeout,
	})
}
