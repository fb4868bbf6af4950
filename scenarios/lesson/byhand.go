package lesson

import (
	"context"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// byHand plays a step whose commands are withheld. The learner can type them, and then have the claims measured.
func (p Player) byHand(ctx context.Context, s Step) error {
	if err := p.Screen.Show(s.listing(0, len(s.Commands)) + "\n" + s.Withheld + "\n"); err != nil {
		return err
	}
	s.Commands = nil
	if err := p.Lab.Start(ctx); err != nil {
		return err
	}
	if err := p.establish(ctx, s); err != nil { // now, because it would undo what the learner types
		return err
	}
	if p.Stage != nil && s.Declared != nil {
		measured := *s.Declared
		measured.Claims = slices.DeleteFunc(slices.Clone(measured.Claims), func(c format.Claim) bool { return c.Prints != "" })
		s.Declared = &measured
		if len(measured.Claims) > 0 {
			if err := p.offerMeasurement(ctx, s); err != nil {
				return err
			}
		}
	}
	if err := p.conclude(ctx, s); err != nil {
		return err
	}
	return p.pause(ctx)
}

// offerMeasurement runs what the learner types, until they have the claims of a step checked or skip that.
func (p Player) offerMeasurement(ctx context.Context, s Step) error {
	for {
		line, err := p.ask(ctx, "Enter: measure it, s: skip it")
		switch {
		case err != nil, line == "s", line == "skip":
			return err
		case line != "":
			err = p.try(ctx, line)
		default:
			if err = p.Stage.Perform(ctx, s); err == nil || ctx.Err() != nil {
				return err
			}
			err = p.Screen.Show(fmt.Sprintf("The step failed: %v.\n", err))
		}
		if err != nil {
			return err
		}
	}
}
