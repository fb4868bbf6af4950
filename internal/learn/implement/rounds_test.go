package implement

import (
	"context"
	"errors"
	"io"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/implement/search"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// fragileLock is a program for the catalogue's etcd-locks.
type fragileLock struct {
	*fakeProgram
	seed     uint64
	badSeed  uint64        // with which a frozen etcd breaks rule 2
	violated chan struct{} // not empty if the rule is broken
	busy     hostload.Disturbance
	applied  error
	judged   error
	late     int       // how many verdicts report a missed time limit
	stalled  time.Time // if set, the machine was only busy then
}

func (f *fragileLock) setSeed(seed uint64) { f.seed = seed }
func (f *fragileLock) forget()             { f.violated = make(chan struct{}, 20) }

func (f *fragileLock) disturbance(until time.Time) hostload.Disturbance {
	if !f.stalled.IsZero() && until.Sub(f.stalled).Abs() > 8*time.Second {
		return hostload.Disturbance{}
	}
	return f.busy
}

func (f *fragileLock) apply(_ context.Context, _ *trial.Trial, fault search.Fault) error {
	if words := fault.Steps[0].Inject; f.seed == f.badSeed && words[0] == "pause" && words[1] == "etcd" {
		f.violated <- struct{}{}
	}
	return f.applied
}

func (f *fragileLock) judge() (ruling, error) {
	if f.late > 0 {
		f.late--
		const look = `{"to": "mail", "start": 100}`
		return ruling{Exit: 1, Output: "36 of 60 events have no letter after 4 s\n" + lateMark + "\n" + look}, nil
	}
	if len(f.violated) == 0 {
		return ruling{}, f.judged
	}
	return ruling{Exit: 1, Output: "b got the lock too\n" + `{"rule": 2}` + "\n" +
		`{"from": "tester", "to": "b", "request": "POST /acquire", "response": "200", "start": 1}`}, nil
}

// Neither has a stall, which would explain any failure.
var (
	crowded = hostload.Disturbance{Typical: 0.01, Longest: 0.05}
	starved = hostload.Disturbance{Typical: 0.1, Longest: 0.2}
)

func TestWhatALearnerReadsAfterASearch(t *testing.T) {
	for name, c := range map[string]struct {
		lock   fragileLock
		longer time.Duration
		want   string
		passes bool
	}{
		"a right program": {want: `at once +✓  \d+ faults.*\n.*--seed 7`, passes: true},
		"a wrong program": {lock: fragileLock{badSeed: 7}, want: `(?s)✗  b got the lock too\s+Rule 2: The lock ` +
			`never has two owners.*Without faults, the rules have held.*:\n` +
			`  - pause etcd for \S+\n\n.*POST /acquire.*--seed 7`},
		"a rare bug":      {lock: fragileLock{badSeed: 9}, want: `✓`, passes: true},
		"a longer search": {lock: fragileLock{badSeed: 9}, longer: time.Hour, want: `(?s)✗.*--seed 9`},
		"a second owner on a busy machine": {
			lock: fragileLock{badSeed: 7, busy: hostload.Disturbance{Longest: 2, Stalled: 0.3}}, want: `✗  b got`},
		"a pass on a busy machine": {lock: fragileLock{busy: hostload.Disturbance{Typical: 0.04, Longest: 0.1}},
			want: `✓  \d+ faults`, passes: true},
		"a time limit on a starved machine": {lock: fragileLock{late: 100, busy: starved},
			want: `(?s)again: the machine was busy, try 2 of 3.*` +
				`\?  36 of 60 events.*but the machine was busy.*has not failed it`},
		"a time limit that is missed once": {lock: fragileLock{late: 1, busy: crowded},
			want: `\?  36 of 60 events.*did not happen again`},
		"no fault is possible": {lock: fragileLock{applied: search.Untried("old kernel")},
			want: `\?  your program has met only 0 faults.*old kernel`},
		"a bug in the rules": {lock: fragileLock{judged: errors.New("KeyError")},
			want: `\?  the rules could not be checked: KeyError`},
	} {
		t.Run(name, func(t *testing.T) {
			f, test := newTester(t)
			var err error
			test.pattern, err = Open(t.Context(), "etcd-locks")
			require.NoError(t, err)
			c.lock.fakeProgram = f
			test.program, test.lab = &c.lock, &c.lock
			test.Options = Options{Seed: 7, Stage: len(test.pattern.Stages()), Search: c.longer}
			synctest.Test(t, func(t *testing.T) {
				require.Equal(t, exit.UnmetUnless(c.passes), test.once(t.Context(), "table"))
			})
			require.Regexp(t, c.want, f.shown.String())
		})
	}
}

func TestABusyMachineDecidesNoStageWithFixedFaults(t *testing.T) {
	stalled, late := hostload.Disturbance{Longest: 2, Stalled: 0.3}, lateStart{"nothing listens"}
	for _, c := range []struct {
		lock   fragileLock
		start  error
		want   expect.Verdict
		starts int
	}{
		{fragileLock{late: 1}, nil, expect.Fails, 1},
		{fragileLock{late: 1, busy: crowded}, nil, expect.Unknown, 2},
		{fragileLock{late: 2, busy: crowded}, nil, expect.Fails, 2},
		{fragileLock{late: 1, busy: starved}, nil, expect.Holds, 2},
		{fragileLock{late: 1, busy: stalled, stalled: time.Unix(99, 0)}, nil, expect.Holds, 2},
		{fragileLock{late: 1, busy: stalled, stalled: time.Unix(50, 0)}, nil, expect.Fails, 1},
		{fragileLock{late: hostload.Tries, busy: starved}, nil, expect.Unknown, 2},
		{fragileLock{}, late, expect.Fails, 0},
		{fragileLock{busy: stalled}, late, expect.Unknown, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			f, test := newTester(t)
			f.broken, c.lock.fakeProgram = c.start, f
			test.program, test.lab = &c.lock, &c.lock
			test.pattern.Format.Implement.Rules = &format.Command{}
			o, err := test.run(t.Context(), test.pattern.Stages()[0], func(string) {})
			require.NoError(t, err)
			require.Equal(t, []any{c.want, c.starts}, []any{o.verdict, f.starts})
		})
	}
}

func TestACommandNamesARuleMoreExactlyThanItsCheck(t *testing.T) {
	f := failed{check: format.Check{Text: "b gets the lock (rule 3)"}}
	require.Equal(t, 3, f.rule(recording{printed: "a answered with 500 (rule 9)"}))
	require.Equal(t, 7, f.rule(recording{printed: "a answered with 500\n" + `{"rule": 7}`}))
	require.Zero(t, failed{}.rule(recording{}))
}

type commandFunc func(context.Context, engine.ExecSpec) int

func (f commandFunc) Exec(ctx context.Context, _ string, spec engine.ExecSpec) (int, error) {
	return f(ctx, spec), nil
}

func TestRulesThatDoNotReplyPassNothing(t *testing.T) {
	for want, command := range map[string]commandFunc{
		"ended with code 1: no such file": func(_ context.Context, spec engine.ExecSpec) int {
			_, _ = io.WriteString(spec.Stderr, "no such file")
			return 1
		},
		"no reply within 30s": func(ctx context.Context, _ engine.ExecSpec) int {
			<-ctx.Done()
			return 0
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			rules := startRules(t.Context(), command, format.Command{})
			defer rules.close()
			for range 2 {
				_, err := rules.tell(news{})
				require.ErrorContains(t, err, want)
			}
		})
	}
}

func TestOnlyFaultsThatWereRepeatedAreNamed(t *testing.T) {
	faults := func(n int) []search.Fault { return slices.Repeat([]search.Fault{{Text: "pause etcd"}}, n) }
	for want, r := range map[string]search.Result{
		`^This came after 8 faults, but no repetition has confirmed[^\n]*$`: {Cause: faults(8), HeldWithout: true},
		`^This came after 1 fault, but no repetition has confirmed[^\n]*$`:  {Cause: faults(1), HeldWithout: true},

		`^5 faults broke the rule again[^\n]*$`:       {Cause: faults(5), Repeated: true},
		`no time to try fewer:(\n  - pause etcd){2}$`: {Cause: faults(2), Repeated: true},
		`enough to break the rule again:(\n.*){5}$`:   {Cause: faults(5), Repeated: true, Minimal: true},
	} {
		require.Regexp(t, want, causeWords(r, nil))
	}
}

func TestTheCauseListsTheFaultsOfTheStagesOwnChecks(t *testing.T) {
	refusal := fault.Spec{Kind: "request", Targets: []string{"balancer->dictionary-[12]"},
		Params: map[string]string{"action": "error", "operation": "GET /7*"}}
	kill := func(node string) fault.Spec { return fault.Spec{Kind: "kill", Targets: []string{node}} }
	seen := recording{faults: []injected{
		{Spec: kill("of-the-search"), began: at(0)}, {Spec: kill("healed"), began: at(20), healed: at(30)},
		{Spec: refusal, began: at(40)}, {Spec: kill("later"), began: at(90)},
	}}
	scripted := seen.activeFor([]sequence.Call{{Start: at(50), Duration: time.Millisecond}}, at(10))
	const listed = ":\n  - error balancer->dictionary-[12] GET /7*"
	require.Equal(t, "This happens with only the faults of the stage's own checks"+listed,
		causeWords(search.Result{}, scripted))
	both := causeWords(search.Result{Cause: []search.Fault{{Text: "pause etcd"}}, Repeated: true}, scripted)
	require.Contains(t, both, "  - pause etcd\nThese faults of the stage's own checks were active, too"+listed)
	require.NotContains(t, causeWords(search.Result{}, nil), "any fault", "a neighbour may have trickled its body")
}
