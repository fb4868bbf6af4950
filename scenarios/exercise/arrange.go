package exercise

import (
	"context"

	"github.com/ddsctl/ddsctl/labs/format"
)

// Arrange heals the lab, restores its own traffic, and carries out steps. Unlike Collect, it leaves their faults and
// rates in place; the faults expire after ten minutes.
func Arrange(ctx context.Context, lab Lab, steps []format.Step, options Options) error {
	c := newCollector(lab, options)
	defer c.close()
	if err := c.restore(ctx); err != nil {
		return err
	}
	c.say.plan(stepsTake(steps...))
	return c.arrange(ctx, steps)
}

// arrange carries out steps, and undoes them only if one fails.
func (c *collector) arrange(ctx context.Context, steps []format.Step) error {
	undo, err := c.steps(ctx, steps, &Sample{})
	if err != nil {
		undo()
	}
	return err
}
