package acceptance

import (
	"cmp"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/docker"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/library"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// labScripts contains a script SLUG.txtar for each lab of the catalogue, which uses the lab like a learner.
const labScripts = "testdata/labs"

// wantedLabs returns the labs to test: all labs, or those selected by DDSCTL_CHAPTERS=2,3,4 and
// DDSCTL_LABS=sharded-redis,topz.
func wantedLabs(t *testing.T) func(labs.Entry) bool {
	list := func(variable string) []string {
		return strings.FieldsFunc(os.Getenv(variable), func(r rune) bool { return r == ',' || r == ' ' })
	}
	chapters, slugs := list("DDSCTL_CHAPTERS"), list("DDSCTL_LABS")
	for _, word := range chapters {
		_, err := strconv.Atoi(word)
		require.NoError(t, err, "DDSCTL_CHAPTERS")
	}
	for _, slug := range slugs {
		_, err := labs.Open(t.Context(), slug, labs.Options{})
		require.NoError(t, err, "DDSCTL_LABS")
	}
	return func(e labs.Entry) bool {
		chapter := strconv.Itoa(cmp.Or(e.Chapter, e.SecondEdition))
		return (len(chapters) == 0 || slices.Contains(chapters, chapter)) &&
			(len(slugs) == 0 || slices.Contains(slugs, e.Slug))
	}
}

// TestLabs uses every lab like a learner. Each lab has its own script. At the end, the test checks that the script left
// nothing out: it played the lesson to its end, failed and passed each exercise, ran the lab's scenario with all
// expectations met, ran the guide's other commands, and left nothing behind. With DDSCTL_LESSON_ONLY, it leaves out the
// scenario and the other commands. Only the full test on Docker uses `ddsctl lab test` for `solve`.
func TestLabs(t *testing.T) {
	client := dockerEngine(t)
	binary, err := built()
	require.NoError(t, err)
	wanted := wantedLabs(t)
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	all := atOnce(t)

	// Large labs go first, so that few slots stay unused while a lab collects them. The short labs of the first chapters go last.
	queue := slices.DeleteFunc(slices.Clone(catalogue), func(e labs.Entry) bool { return !wanted(e) })
	needed := map[string]int{}
	for _, entry := range queue {
		needed[entry.Slug] = turnsOf(t, entry.Slug, all)
	}
	slices.SortStableFunc(queue, func(a, b labs.Entry) int {
		return cmp.Or(cmp.Compare(needed[b.Slug], needed[a.Slug]), cmp.Compare(b.SecondEdition, a.SecondEdition))
	})

	var running sync.WaitGroup
	defer running.Wait()
	for nth, entry := range queue {
		release := calmTurn(t, needed[entry.Slug], all)
		t.Logf("lab %d of %d: %s", nth+1, len(queue), entry.Slug)
		running.Go(func() {
			defer release()
			t.Run(entry.Slug, func(t *testing.T) { useLab(t, client, binary, entry.Slug) })
		})
	}
}

// useLab runs the script of one lab.
func useLab(t *testing.T, client *docker.Client, binary, slug string) {
	script := filepath.Join(labScripts, slug+".txtar")
	lab, err := labs.Open(t.Context(), slug, labs.Options{})
	require.NoError(t, err)
	player, commands := newLearner(lab, binary), &guideCommands{left: beyondTheLesson(lab)}
	whole := func(state string) { played(t, player); explored(t, slug, state, commands) }
	solve := player.solve
	switch {
	case os.Getenv("DDSCTL_GUIDE_FIRST") != "":
		script, commands.left = scriptOf(t, slug, "guide", solveCommand), guideLines(lab.Guide())
		whole = func(state string) { fullPoints(t, lab, state) }
	case os.Getenv("DDSCTL_LESSON_ONLY") != "":
		script, whole = scriptOf(t, slug, solveCommand), func(string) { played(t, player) }
	case os.Getenv(rowsVariable) == "":
		solve, whole = solveWithLabTest, func(state string) { explored(t, slug, state, commands) }
	}
	p := params("")
	p.Dir, p.Files = "", []string{script}
	p.Cmds["guide"] = commands.run
	p.Cmds[solveCommand] = solve
	p.Cmds["budget"] = budget
	p.Cmds["exits"] = exitsInTheEnd
	var state string
	p.Setup = func(env *testscript.Env) error {
		state = filepath.Join(t.TempDir(), "state")
		env.Setenv("DOCKER_HOST", client.Address())
		env.Setenv("DDSCTL_NODE_BINARY", binary)
		env.Setenv("HOME", filepath.Join(env.WorkDir, "home"))
		env.Setenv("XDG_STATE_HOME", state)
		env.Setenv("SLUG", slug)
		env.Setenv(workspace.LabVariable, slug) // other tests may run their own labs at the same time
		env.Defer(func() { leftNothing(t, client, slug) })
		return os.MkdirAll(filepath.Join(env.WorkDir, "home"), 0o755)
	}
	if os.Getenv(rowsVariable) != "" {
		moveToCluster(t, slug, &p)
	}
	// Scripts run in parallel with the rest of the enclosing test and end together with it, so they need a
	// subtest of their own.
	if t.Run("script", func(t *testing.T) { runScripts(t, p) }) {
		whole(state)
	}
}

// played fails the test if a script left out a part of the lesson.
func played(t *testing.T, l *learner) {
	require.True(t, l.finished, "the script must play the lesson to its end")
	for _, ex := range l.lab.Format.Exercises {
		require.True(t, l.passed[ex.ID], "the script must pass the exercise %s", ex.ID)
	}
}

// explored fails the test if a script left out the lab's scenario, or a command of the guide that is not in the lesson.
func explored(t *testing.T, slug, state string, commands *guideCommands) {
	require.Empty(t, commands.left, "these commands of the guide were not run")
	_, err := library.Open(slug)
	require.NoError(t, err, "the lab needs a scenario")
	run, _, err := record.NewStore(filepath.Join(state, "ddsctl", "runs")).Load(slug)
	require.NoError(t, err, "the script must run the lab's scenario")
	require.Equal(t, expect.Holds, run.Verdict, "the lab's scenario")
}

// budget is the script command `budget MEBIBYTES`: all nodes of the running lab together must not use more memory than
// that. It waits until the memory usage of every running node is known.
func budget(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: budget MEBIBYTES")
	}
	limit, err := strconv.ParseFloat(args[0], 64)
	ts.Check(err)
	const looks = 20
	for look := 1; ; look++ {
		ts.Check(ts.Exec("ddsctl", "lab", "watch", "--once", "-o", "json"))
		var s telemetry.Snapshot
		ts.Check(json.Unmarshal([]byte(ts.ReadFile("stdout")), &s))
		used, unknown := memory(s)
		if len(unknown) > 0 {
			if look == looks {
				ts.Fatalf("the memory of %s is not known", strings.Join(unknown, ", "))
			}
			continue
		}
		ts.Logf("memory: %.0f MiB", used)
		if used > limit {
			ts.Fatalf("the lab uses %.0f MiB, more than %s", used, args[0])
		}
		return
	}
}

// memory returns the memory usage of the nodes in MiB, and the running nodes whose usage is unknown.
func memory(s telemetry.Snapshot) (used float64, unknown []string) {
	for _, n := range s.Nodes {
		switch {
		case n.Memory != nil:
			used += float64(*n.Memory) / (1 << 20)
		case n.Phase == engine.PhaseRunning:
			unknown = append(unknown, n.Name)
		}
	}
	return used, unknown
}
