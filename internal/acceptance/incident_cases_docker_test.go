//go:build unix

package acceptance

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/dev/replay"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/origin"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// responder is a learner who is on call with plain commands.
type responder struct {
	*user
	progress string

	incident *exec.Cmd
	ended    chan struct{}
	mu       sync.Mutex
	printed  strings.Builder
}

func newResponder(t *testing.T, name string) *responder {
	r := &responder{user: newUser(t, name), progress: t.TempDir()}
	r.env = []string{"XDG_STATE_HOME=" + r.progress, "DDSCTL_LAB=" + r.name}
	t.Cleanup(func() { _ = r.command(context.Background(), "lab", "down", r.name).Run() })
	return r
}

func (r *responder) Write(b []byte) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.printed.Write(b)
}

func (r *responder) said() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.printed.String()
}

// page starts an incident, and waits until the users complain.
func (r *responder) page(args ...string) {
	r.t.Helper()
	r.printed.Reset()
	cmd, ended := r.command(r.t.Context(), append([]string{"incident"}, args...)...), make(chan struct{})
	r.incident, r.ended, cmd.Stdout, cmd.Stderr = cmd, ended, r, r
	require.NoError(r.t, cmd.Start())
	go func() { _ = cmd.Wait(); close(ended) }()
	r.t.Cleanup(func() { <-ended })
	for !strings.Contains(r.said(), "q: quit]") {
		require.False(r.t, r.endsWithin(100*time.Millisecond), r.said())
	}
	require.Regexp(r.t, `(?m)^\d\d:\d\d  all is well(?s:.*)^\d\d:\d\d  \S+: `, r.said())
}

func (r *responder) endsWithin(d time.Duration) bool {
	select {
	case <-r.ended:
		return true
	case <-time.After(d):
		return false
	}
}

// record returns the first Snapshots that `lab watch` prints, one for each second.
func (r *responder) record(snapshots int) (recording string) {
	ctx, stop := context.WithCancel(r.t.Context())
	cmd := r.command(ctx, "lab", "watch", "-o", "json", "--interval", "1s")
	out, err := cmd.StdoutPipe()
	require.NoError(r.t, err)
	require.NoError(r.t, cmd.Start())
	defer func() { stop(); _ = cmd.Wait() }()
	for lines := bufio.NewReader(out); snapshots > 0; snapshots-- {
		line, err := lines.ReadString('\n')
		require.NoError(r.t, err)
		recording += line
	}
	return recording
}

// investigate returns a recording of the lab, and fails if any view of it gives a fault away.
func (r *responder) investigate(faults ...[]string) expect.Run {
	r.t.Helper()
	const judged, later = 8, 5 // the later Snapshots show how the last requests have ended
	recording := r.record(judged + later)
	shown := []string{r.said(), recording}
	for _, args := range [][]string{{"fault", "list"}, {"fault", "list", "-o", "json"}, {"lab", "status"}, {"lab", "logs", "--tail", "20"},
		{"__complete", "fault", "heal", ""}, {"dash", "--snapshot", "-", "--after", "3s", "--size", "200x60"}, {"lab", "watch", "--once"}} {
		out, words := r.run(args...)
		shown = append(shown, out+words)
	}
	r.t.Log(shown[len(shown)-1])
	for _, text := range shown {
		assert.NotContains(r.t, text, "hidden-")
		assert.NotContains(r.t, text, "↯")
		for _, words := range slices.DeleteFunc(faults, func(words []string) bool { return words == nil }) {
			assert.NotRegexp(r.t, `\b`+words[0]+` +`+regexp.QuoteMeta(words[1]), text)
			assert.NotContains(r.t, text, words[1]+" has been ", "the dashboard's top line names the fault")
		}
	}
	var run expect.Run
	for line := range strings.Lines(recording) {
		var s telemetry.Snapshot
		require.NoError(r.t, json.Unmarshal([]byte(line), &s))
		assert.Empty(r.t, s.Faults)
		assert.False(r.t, slices.ContainsFunc(s.Events, func(e telemetry.Event) bool { return e.Kind == "fault" }), s.Events)
		for _, l := range s.Links {
			assert.Zero(r.t, len(l.Faults)+int(l.Forward.Dropped+l.Backward.Dropped), l)
		}
		run.Snapshots = append(run.Snapshots, s)
	}
	run.Start = run.Snapshots[0].Time
	run.End = run.Snapshots[judged-1].Time
	return run
}

// observes reports whether the lab shows a sign, and what was measured.
func (r *responder) observes(sign cases.Sign, run expect.Run) (holds bool, measured string) {
	lab := check.Lab{Seen: observe.New(observe.RealTime{}), Nodes: r}
	for _, s := range run.Snapshots {
		lab.Seen.Add(s)
	}
	if sign.Run != nil {
		out, words, _ := r.try(sign.Run...)
		lab.Printed = out + words
	}
	window := check.Window{End: run.End, Length: run.End.Sub(run.Start), Earliest: run.Start}
	result := lab.Judge(r.t.Context(), sign.Check(), window)
	return check.Hold(result), fmt.Sprintf(" %s %s %s %s\n%.600s",
		result.Verdict, result.Expected, result.Measured, result.Why, lab.Printed)
}

// Run implements check.Nodes.
func (r *responder) Run(_ context.Context, node string, command []string, _ string, output io.Writer) (int, error) {
	out, words, code := r.try(append([]string{"lab", "exec", node}, command...)...)
	_, err := io.WriteString(output, out+words)
	return code, err
}

// TestIncidents plays the cases whose labs or seeds are in DDSCTL_INCIDENTS, or all. `make incidents-test` runs it.
func TestIncidents(t *testing.T) {
	wanted := strings.Split(os.Getenv("DDSCTL_INCIDENTS"), ",")
	if wanted[0] == "" {
		t.Skip("takes long: make incidents-test")
	}
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	for _, e := range entries {
		folder := repository + "labs/" + e.Path // so that an author needs no new build
		if _, err := os.Stat(folder + "/incidents.yaml"); err != nil {
			continue
		}
		lab, err := labs.Open(t.Context(), folder, labs.Options{})
		require.NoError(t, err)
		all, err := cases.Of(lab)
		assert.NoError(t, err)
		for _, c := range all {
			if !slices.ContainsFunc(wanted, func(word string) bool { return word == "all" || word == e.Slug || word == fmt.Sprint(c.Seed) }) {
				continue
			}
			play := func(name string, test func(*responder)) {
				t.Run(e.Slug+"/"+name, func(t *testing.T) {
					t.Parallel()
					slots := atOnce(t)
					t.Cleanup(turn(t, turnsOf(t, e.Slug, slots), slots))
					test(newResponder(t, "case"+name))
				})
			}
			play(fmt.Sprint(c.Seed), func(r *responder) {
				snapshots := r.solves(folder, c, all)
				assert.Empty(r.t, replay.Misplaced(c, snapshots), "marks on nodes that the case does not affect")
			})
			for i, fake := range c.Wrong {
				play(fmt.Sprintf("%d-wrong-%d", c.Seed, i+1), func(r *responder) { r.fakes(folder, c, fake) })
			}
		}
	}
}

// deploy makes edits in the folder that the incident names, and applies them.
func (r *responder) deploy(c cases.Case, edits []labs.Replacement) {
	if len(edits) == 0 {
		return
	}
	listed, _ := r.run("incident", "changes")
	folder := regexp.MustCompile("files are in `(.+?)`").FindStringSubmatch(listed)
	require.NotNil(r.t, folder, listed)
	require.NoFileExists(r.t, folder[1]+"/incidents.yaml")
	copied, err := labs.Open(r.t.Context(), folder[1], labs.Options{Variant: c.Variant})
	require.NoError(r.t, err)
	require.NoError(r.t, cases.Edit(copied, edits))
	r.run("lab", "apply")
}

// fakes plays a case with a fake remedy, which must bring the figures back, and still leave the case open. The real
// remedy must end it afterwards.
func (r *responder) fakes(folder string, c cases.Case, fake cases.Fake) {
	t := r.t
	defer func() { t.Log(r.said()) }()
	r.run("lab", "up", folder, "--name", r.name, "--free-ports", "--variant", c.Variant)
	r.page(folder, "--seed", fmt.Sprint(c.Seed))
	r.run("incident", "answer", c.Solution().String())

	r.deploy(c, fake.Edits)
	for began := time.Now(); !strings.Contains(r.said(), "the metrics look good, but"); {
		require.False(t, r.endsWithin(time.Second), "the case is solved if %s", fake.About)
		require.Less(t, time.Since(began), 2*time.Minute, "the fake does not even bring the figures back")
	}
	require.False(t, r.endsWithin(15*time.Second), "after a while, the case is solved if %s", fake.About)

	r.deploy(c, append(fake.Undo(), c.Repair()...))
	for _, args := range c.Remedy.Run {
		_, words, _ := r.try(args...) // the deployment may have ended the case already
		t.Log(words)
	}
	require.True(t, r.endsWithin(90*time.Second), "the remedy does not help after the fake")
	assert.Contains(t, r.said(), "Solved.")
}

// solves plays a case. It returns the Snapshots from the start of the lab to the end of the investigation.
func (r *responder) solves(folder string, c cases.Case, all []cases.Case) []telemetry.Snapshot {
	t := r.t
	defer func() { t.Log(r.said()) }()
	r.run("lab", "up", folder, "--name", r.name, "--free-ports", "--variant", c.Variant)
	started := origin.Of(r.state()).Source
	watched := r.watchMeanwhile()
	r.page(folder, "--seed", fmt.Sprint(c.Seed))

	run := r.investigate(c.Fault, c.Decoy)
	snapshots := watched()
	for _, other := range all {
		holds, measured := r.observes(other.Sign, run)
		t.Logf("the sign of case %d:%s", other.Seed, measured)
		assert.Equal(t, other.Seed == c.Seed, holds, "the sign of case %d", other.Seed)
	}
	for _, alike := range c.Alike {
		answer, err := cases.ParseAnswer(alike)
		require.NoError(t, err)
		j, err := c.Judge(answer, run.Snapshots[len(run.Snapshots)-1])
		assert.True(t, err == nil && j.Right, "alike: %s: %v", alike, err)
	}

	assert.True(t, run.Snapshots[len(run.Snapshots)-1].Concealed)
	for _, s := range run.Snapshots { // the first ones may come before the journal has been read
		assert.Equal(t, s.Concealed && c.Level != cases.Easy, s.FiguresOnly)
	}
	if c.Level != cases.Easy {
		assert.Empty(t, replay.MarksIn(run.Snapshots), "the dashboard points to a suspect")
	}

	r.run("incident", "answer", c.Solution().String())
	if c.Remedy != nil {
		require.False(t, r.endsWithin(2*time.Second), "the users are content without a remedy")
		r.deploy(c, c.Repair())
		for _, args := range c.Remedy.Run {
			r.run(args...)
		}
	}
	require.True(t, r.endsWithin(time.Minute), "the remedy does not help")
	assert.Zero(t, r.incident.ProcessState.ExitCode())
	assert.Contains(t, r.said(), fmt.Sprintf("Solved. You have %d of", c.Exercise().Worth()))
	assert.Equal(t, c.Remedy != nil, strings.Contains(r.said(), "→ all is well"), "the users complain until there is a remedy")
	_, words := r.run("fault", "list")
	assert.NotContains(t, words, "incident")
	assert.Equal(t, started, origin.Of(r.state()).Source, "the lab runs from its own files again")
	return snapshots
}
