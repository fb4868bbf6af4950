package curious

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/dev/replay"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/runtime/engine/docker"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/live"
	"github.com/ddsctl/ddsctl/tui/topology"
)

var (
	program = flag.String("ddsctl", "", "the program with which to play on live labs")
	slugs   = flag.String("labs", "", "those labs, separated by commas")
	seed    = flag.Uint64("seed", 1, "chooses the inner node and the pairs of faults")
	only    = flag.String("only", "", "a regular expression for the titles of the tries")
)

const (
	warmUp        = 10 * time.Second
	hold          = showWithin + 2*time.Second
	calmFor       = 3 * time.Second  // without a mark, before the next try
	clearWithin   = 12 * time.Second // for the marks, once the lab is well
	recoverWithin = 40 * time.Second
)

func TestTheDashboardIsTrueOnLiveLabs(t *testing.T) {
	if *program == "" {
		t.Skip("make dashboard-test runs this")
	}
	for slug := range strings.SplitSeq(*slugs, ",") {
		t.Run(slug, func(t *testing.T) {
			t.Parallel()
			u := &user{T: t, slug: slug, project: fmt.Sprintf("curious%d-%s", *seed, slug)}
			t.Cleanup(func() { assert.True(t, u.run("ddsctl", "lab", "down", u.project)) })
			run := filepath.Join(*folder, slug)
			u.save(run, u.playAll())
			judge(t, run)
		})
	}
}

// user plays with a lab, and watches it as the dashboard does.
type user struct {
	*testing.T
	slug, project string
	lab           *live.Lab

	mu   sync.Mutex
	seen []telemetry.Snapshot
	// The times of the last Snapshot with a failed request or a node that is not ready, and of the last with a mark.
	unwell, marked time.Time
}

func containerOf(project string, n telemetry.Node) string {
	return fmt.Sprintf("%s-%s-%d", project, n.Service, n.Number)
}

// run reports whether a command succeeds.
func (u *user) run(words ...string) bool {
	name := words[0]
	if name == "ddsctl" {
		name = *program
	}
	command := exec.CommandContext(context.WithoutCancel(u.Context()), name, words[1:]...)
	command.Env = append(os.Environ(), "DDSCTL_LAB="+u.project)
	output, err := command.CombinedOutput()
	if err != nil {
		u.Logf("%s: %v: %s", strings.Join(words, " "), err, output)
	}
	return err == nil
}

func (u *user) runAll(commands [][]string) bool {
	return !slices.ContainsFunc(commands, func(words []string) bool { return !u.run(words...) })
}

// start starts the lab, and watches it until stop is called.
func (u *user) start() (stop func()) {
	require.True(u, u.run("ddsctl", "lab", "up", u.slug, "--name", u.project, "--free-ports"))
	client, err := docker.New(u.Context(), docker.Options{})
	require.NoError(u, err)
	u.lab, err = live.Open(u.Context(), client, u.project, live.Options{Address: client.Address()})
	require.NoError(u, err)
	ctx, cancel := context.WithCancel(u.Context())
	var watching sync.WaitGroup
	watching.Go(func() { u.watch(ctx) })
	time.Sleep(warmUp)
	u.awaitCalm()
	return func() {
		cancel()
		watching.Wait()
		assert.NoError(u, u.lab.Close())
		assert.NoError(u, client.Close())
	}
}

func (u *user) watch(ctx context.Context) {
	memory := topology.NewMemory()
	for s, err := range u.lab.PromptTapWithViews(ctx, telemetry.Tap{Limit: 1}) {
		if !assert.NoError(u, err) {
			return
		}
		memory.Update(s)
		u.mu.Lock()
		u.seen = append(u.seen, s)
		if harmedByTry(s) || len(s.Traffic) == 0 || slices.ContainsFunc(s.Nodes, unwell) {
			u.unwell = s.Time
		}
		if len(untaught(s.Lab, memory.Strains())) > 0 || len(s.Faults) > 0 {
			u.marked = s.Time
		}
		u.mu.Unlock()
	}
}

func (u *user) playAll() []try {
	stop := u.start()
	random := rand.New(rand.NewPCG(*seed, 0))
	u.mu.Lock()
	healthy := u.seen[len(u.seen)-1]
	u.mu.Unlock()
	variants := slices.Sorted(maps.Keys(u.lab.Definition.Format.Variants))
	tries := append(casesOf(u.slug), triesAt(placesIn(u.T, healthy, random), u.project, variants, random)...)
	wanted := regexp.MustCompile(*only)
	tries = slices.DeleteFunc(tries, func(t try) bool { return !wanted.MatchString(t.Title) })
	for i := range tries {
		if i > 0 && !tries[i-1].Recovered {
			stop()
			require.True(u, u.run("ddsctl", "lab", "down", u.project))
			stop = u.start()
		}
		u.play(&tries[i])
		u.Logf("%d of %d: %s (recovered: %v)", i+1, len(tries), tries[i].Title, tries[i].Recovered)
	}
	stop()
	return tries
}

func now() time.Time { return time.Now().UTC().Truncate(time.Millisecond) }

func (u *user) play(t *try) {
	t.Begun = now()
	t.Refused = !u.runAll(t.do)
	t.Done = now()
	if !t.Refused {
		time.Sleep(hold + t.longer)
	}
	if slices.Contains(t.do[0], "inject") {
		u.noteEndedFaults(t)
	}
	t.Healing = now()
	t.Recovered = u.runAll(t.undo) && u.awaitCalm()
	t.Ended = now()
}

// noteEndedFaults asks the journal which nodes are still broken, because a fault such as restart ends by itself.
func (u *user) noteEndedFaults(t *try) {
	active, err := u.lab.Faults(u.Context())
	require.NoError(u, err)
	t.Altered = slices.Clone(t.Broken)
	t.Broken = slices.DeleteFunc(slices.Clone(t.Broken), func(node string) bool {
		return !slices.ContainsFunc(active, func(f telemetry.Fault) bool { return f.Target == node })
	})
}

// awaitCalm waits until the marks are gone, or have had enough time for that. It returns false if the lab stays unwell.
func (u *user) awaitCalm() bool {
	for healed := time.Now(); time.Since(healed) < recoverWithin; time.Sleep(100 * time.Millisecond) {
		u.mu.Lock()
		latest := u.seen[len(u.seen)-1].Time
		well, unmarked := min(latest.Sub(healed), latest.Sub(u.unwell)), latest.Sub(u.marked)
		u.mu.Unlock()
		if min(well, unmarked) >= calmFor || well >= clearWithin {
			return true
		}
	}
	return false
}

func (u *user) save(run string, tries []try) {
	seen := recording.Recording{Snapshots: u.seen}
	replay.Subject{}.Shrink(&seen)
	seen.Views = u.lab.Views()
	require.NoError(u, replay.Anonymize(&seen))
	require.NoError(u, os.MkdirAll(filepath.Dir(run), 0o755))
	require.NoError(u, seen.Save(run+snapshotsSuffix))
	text, err := json.MarshalIndent(tries, "", " ")
	require.NoError(u, err)
	require.NoError(u, os.WriteFile(run+triesSuffix, append(text, '\n'), 0o644))
}
