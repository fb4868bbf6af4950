package exercise

import (
	"context"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// arrangedExpiry is how long the faults of Arrange last.
const arrangedExpiry = 10 * time.Minute

// Arrange heals the lab, restores its own traffic, and carries out steps. Unlike Collect, it leaves their faults and
// rates in place; the faults expire after ten minutes.
func Arrange(ctx context.Context, lab Lab, steps []format.Step, options Options) error {
	c := newCollector(lab, options)
	defer c.close()
	c.expiry = arrangedExpiry
	if err := c.restore(ctx); err != nil {
		return err
	}
	c.say.plan(stepsTake(steps...))
	return c.arrange(ctx, steps)
}

// arrange carries out steps, and undoes them only if one fails.
func (c *collector) arrange(ctx context.Context, steps []format.Step) error {
	undo, err := c.steps(ctx, steps, &Sample{})
	if err == nil {
		return nil
	}

	undo()
	if hostload.ExcusesLateness(hostload.Of(c.seen.Since(time.Time{}))) {
		return fmt.Errorf("%s: %w", hostload.Mark, err)
	}
	return err
}
