package check

import (
	"context"
	"errors"
	"io"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// Basis is everything that the verdict on a check was based on. With it, the check can be judged again without the lab.
type Basis struct {
	Window Window `json:"window"`
	// Snapshots has a list for each expectation of the check, reduced to what that expectation reads.
	Snapshots [][]telemetry.Snapshot `json:"snapshots,omitempty"`
	// Exit and Output are the result of the check's command, and Problem is why it has none.
	Exit    int    `json:"exit,omitempty"`
	Output  string `json:"output,omitempty"`
	Problem string `json:"problem,omitempty"`
	Printed string `json:"printed,omitempty"`
}

// basis collects what a check has just been judged by. out is the result of its command.
func (l Lab) basis(c Check, w Window, out Output) Basis {
	b := Basis{Window: w, Exit: out.Exit, Output: out.Text}
	if out.Err != nil {
		b.Problem = out.Err.Error()
	}
	if c.Match != "" {
		b.Printed = l.Printed
	}
	for _, text := range c.expectations() {
		var read []telemetry.Snapshot
		if e, err := expect.Compile(text); err == nil {
			read = slices.Clone(l.Seen.Since(w.earliestStart()))
			for i, s := range read {
				read[i] = e.Reduce(s)
			}
		}
		b.Snapshots = append(b.Snapshots, read)
	}
	return b
}

// Judge judges a check by what was observed for it.
func (b Basis) Judge(ctx context.Context, c Check) Result {
	if len(b.Snapshots) != len(c.expectations()) {
		return unknown(errors.New("the observations are those of another check"))
	}
	observed := func(nth int) *observe.Buffer { return observe.Recorded(b.Snapshots[nth]) }
	result, _ := Lab{Nodes: recordedCommand(b), Printed: b.Printed}.judge(ctx, c, b.Window, observed)
	return result
}

// recordedCommand answers every command with the output in a Basis.
type recordedCommand Basis

func (r recordedCommand) Run(_ context.Context, _ string, _ []string, _ string, output io.Writer) (int, error) {
	if r.Problem != "" {
		return 0, errors.New(r.Problem)
	}
	_, err := io.WriteString(output, r.Output)
	return r.Exit, err
}

// start returns the beginning of a window that has not been extended.
func (w Window) start() time.Time { return w.End.Add(-max(w.Length, time.Second)) }

// earliestStart returns the beginning of a window that has been extended as far as possible.
func (w Window) earliestStart() time.Time {
	if w.Earliest.Before(w.start()) {
		return w.Earliest
	}
	return w.start()
}
