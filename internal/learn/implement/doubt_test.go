package implement

import (
	"context"
	"io"
	"iter"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// racy is a program that breaks a rule in its first run only. Each check takes four seconds.
type racy struct {
	*fakeProgram
	stall       float64 // one wait, during the first run
	wrong, fine string
	exit, runs  int
	stallsAt    time.Time
}

func (r *racy) Run(_ context.Context, _ string, _ []string, _ string, out io.Writer) (int, error) {
	r.runs++
	text, exit := r.fine, 0
	if r.runs == 1 {
		text, exit = r.wrong, r.exit
	}
	time.Sleep(4 * time.Second)
	r.printed = map[bool]string{true: text}[exit != 0]
	_, err := io.WriteString(out, text)
	return exit, err
}

func (r *racy) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for stoppable.Sleep(ctx, 500*time.Millisecond) == nil {
			s := telemetry.Snapshot{Time: time.Now(), Window: 500 * time.Millisecond}
			if s.Time.Equal(r.stallsAt) {
				s.Waited = r.stall
			}
			if !yield(s, nil) {
				return
			}
		}
	}
}

const oneOwner = `{"time_ns":1000,"client":0,"type":"invoke","f":"acquire","key":"l"}
{"time_ns":2000,"client":0,"type":"ok","f":"acquire","key":"l"}
`

const secondOwner = `{"time_ns":3000,"client":1,"type":"invoke","f":"acquire","key":"l"}
{"time_ns":4000,"client":1,"type":"ok","f":"acquire","key":"l"}
{"time_ns":5000,"client":1,"type":"invoke","f":"release","key":"l"}
{"time_ns":6000,"client":1,"type":"ok","f":"release","key":"l"}
`

const release = `{"time_ns":7000,"client":0,"type":"invoke","f":"release","key":"l"}
{"time_ns":8000,"client":0,"type":"ok","f":"release","key":"l"}
`

func TestAViolationThatWasSeenIsNotForgotten(t *testing.T) {
	const failedCall = "a answered with 503\n" + `{"to": "a", "failed": true}`
	for name, c := range map[string]struct {
		wrong   string
		history bool
		stalled expect.Verdict
	}{
		"a wrong sum":                {wrong: "the sum is 7 instead of 8", stalled: expect.Fails},
		"a second owner":             {wrong: oneOwner + secondOwner + release, history: true, stalled: expect.Fails},
		"a failed request":           {wrong: failedCall, stalled: expect.Unknown},
		"a wrong result with a time": {wrong: "b got the item only 0.3 s after a", stalled: expect.Fails},
		"a lease that has expired":   {wrong: "a has lost the lock\n" + unclearMark, stalled: expect.Unknown},
		"a timeout":                  {wrong: "no letter after 4 s\n" + lateMark, stalled: expect.Holds},
	} {
		for stall, want := range map[float64]expect.Verdict{0: expect.Fails, 0.3: c.stalled} {
			synctest.Test(t, func(t *testing.T) {
				f, test := newTester(t)
				r := &racy{fakeProgram: f, stall: stall, wrong: c.wrong, exit: programFails}
				r.stallsAt = time.Now().Add(2 * time.Second)
				test.program, test.lab = r, r
				if c.history {
					first := &test.pattern.Format.Exercises[0].Do.Checks[0]
					first.History, first.Command = &format.History{Model: "lock", Command: first.Command}, nil
					r.fine, r.exit = oneOwner+release, 0
				}
				result, err := test.all(t.Context(), false)
				require.NoError(t, err)
				assert.Equal(t, want, result.Stages[0].Verdict, "%s, one wait of %v s", name, stall)
				assert.Equal(t, want == expect.Holds, scoreOf(t, test).Points > 0, name)
				assert.Equal(t, want == expect.Holds, strings.Contains(f.shown.String(), "measuring again"), name)
			})
		}
	}
}
