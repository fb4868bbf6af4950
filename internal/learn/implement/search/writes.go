package search

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

const (
	// Each write is delayed, so that a kill can come between two of them. A slow engine needs a longer delay.
	shortestWriteDelay = time.Second
	longestWriteDelay  = 4 * time.Second
	// maxWrites limits the kills for one request, whose time grows with the square of their number.
	maxWrites = 6
)

// The reasons why a kill has not followed the write that it was aimed at.
const (
	NoSuchWrite   = Untried("the program makes no such write")
	KilledTooLate = Untried("the engine has killed the program only after its next write")
)

// killAtWrites kills the program after its first write for an outcome, then after its second one, and so on.
func (r *round) killAtWrites(ctx context.Context, spec format.Sweep, outcome string) error {
	delay := shortestWriteDelay
	for number := 1; number <= maxWrites; {
		r.Doing(fmt.Sprintf("a kill after write %d", number))
		f := killAfterWrite(spec, outcome, number, delay)
		err := r.attempt(ctx, f)
		why, untried := errors.AsType[Untried](err)
		switch {
		case err == nil:
			number++
		case !untried:
			return err
		case why == NoSuchWrite:
			return nil
		case why == KilledTooLate && delay < longestWriteDelay:
			delay *= 2
		default:
			r.leaveOut(f, why)
			return nil
		}
	}
	return nil
}

func killAfterWrite(spec format.Sweep, outcome string, number int, delay time.Duration) Fault {
	node, path := spec.Writes.Node, spec.Writes.Path
	phase := func(words ...string) step.Step {
		command := *spec.Outcomes
		command.Run = slices.Concat(command.Run, words)
		return step.Of(format.Step{Run: &command})
	}
	kill := step.Step{Inject: []string{"kill", node}}
	return Fault{
		Text: fmt.Sprintf("in %s, %s is killed after write %d to %s, goes on, and is restarted again",
			outcome, node, number, path),
		Outcome: outcome, Write: number, Again: []step.Step{kill},
		Steps: []step.Step{
			{Inject: []string{"io", node, "--on", "write", "--delay", delay.String(), "--path", path}},
			phase("write", path, strconv.Itoa(number), fmt.Sprint(delay.Seconds())),
			kill,
			phase("killed"),
		},
	}
}
