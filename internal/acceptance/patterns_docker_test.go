//go:build unix

package acceptance

import (
	"cmp"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/learn/implement"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// patternData contains a file SLUG.yaml with the mistakes of each pattern.
const patternData = "testdata/implement"

type mistakes struct {
	Starter string // what the first stage says about the starters
	Wrong   []wrongSolution
}

// wrongSolution is an edit of the reference solution in Python that only fails at a stage.
type wrongSolution struct {
	Stage, Mistake, Says string
	Shows                string // in the details; optional
	Replace              []struct{ Old, New string }
}

func (w wrongSolution) of(t *testing.T, solution string) string {
	for _, r := range w.Replace {
		require.Equal(t, 1, strings.Count(solution, r.Old), "%s: %s", w.Stage, r.Old)
		solution = strings.Replace(solution, r.Old, r.New, 1)
	}
	return solution
}

func eachPattern(t *testing.T, test func(t *testing.T, p *implement.Pattern, m mistakes)) {
	entries, err := labs.Implementable()
	require.NoError(t, err)
	require.NotEmpty(t, entries)
	for _, e := range entries {
		t.Run(e.Slug, func(t *testing.T) {
			p, err := implement.Open(t.Context(), e.Slug)
			require.NoError(t, err)
			text, err := os.ReadFile(patternData + "/" + e.Slug + ".yaml")
			require.NoError(t, err)
			var m mistakes
			require.NoError(t, yaml.UnmarshalWithOptions(text, &m, yaml.Strict()))
			test(t, p, m)
		})
	}
}

func solutionOf(t *testing.T, p *implement.Pattern, file string) string {
	text, err := p.Solution(file)
	require.NoError(t, err)
	return string(text)
}

func TestEveryPatternIsSmallAndHasItsMistakes(t *testing.T) {
	manual, err := os.ReadFile(repository + "docs/implement.md")
	require.NoError(t, err)
	eachPattern(t, func(t *testing.T, p *implement.Pattern, m mistakes) {
		assert.Contains(t, string(manual), "\n| `"+p.Name+"` |")
		assert.Equal(t, p.Slug, p.Project.Name)
		assert.InDelta(t, 7, len(p.Stages()), 1)
		assert.NotEmpty(t, m.Starter)
		assert.LessOrEqual(t, strings.Count(p.Contract(), "\n"), 86, "a contract with its terms stays short")
		for name, network := range p.Project.Networks {
			assert.True(t, network.Internal, name)
		}
		for _, file := range []string{"main.py", "main.go"} {
			assert.InDelta(t, 100, strings.Count(solutionOf(t, p, file), "\n"), 50, "lines of %s", file)
		}
		for i, stage := range p.Stages() {
			assert.LessOrEqual(t, len(stage.Title), 32, "it fits into the list of stages")
			assert.True(t, i == 0 || slices.ContainsFunc(m.Wrong, func(w wrongSolution) bool { return w.Stage == stage.ID }), "no wrong solution for %s", stage.ID)
		}
		for _, w := range m.Wrong {
			assert.NotEmpty(t, w.Says, w.Stage)
			assert.NotEqual(t, solutionOf(t, p, "main.py"), w.of(t, solutionOf(t, p, "main.py")))
		}
	})
}

// namedRule matches always(3), rule(3) and "(rule 3)", and the choices in rule(2 if early else 4 if late else 5).
var namedRule = regexp.MustCompile(`\b(?:always\(|rule\(|rule )(\d+)(?:\)| if .*)`)

var otherChoice = regexp.MustCompile(`\belse (\d+)(?:\)| if )`)

func TestEveryRuleOfAContractHasACheck(t *testing.T) {
	eachPattern(t, func(t *testing.T, p *implement.Pattern, _ mistakes) {
		var written, checked []string
		for i := range p.Rules() {
			written = append(written, strconv.Itoa(i+1))
		}
		var texts []string
		for _, file := range []string{"rules.py", "checks.py"} {
			text, err := p.File(file)
			require.NoError(t, err)
			texts = append(texts, string(text))
		}
		for _, stage := range p.Stages() {
			for _, check := range stage.Checks() {
				texts = append(texts, check.Text)
			}
		}
		for _, found := range namedRule.FindAllStringSubmatch(strings.Join(texts, "\n"), -1) {
			checked = append(checked, found[1])
			for _, other := range otherChoice.FindAllStringSubmatch(found[0], -1) {
				checked = append(checked, other[1])
			}
		}
		slices.Sort(checked)
		require.NotEmpty(t, written)
		assert.ElementsMatch(t, written, slices.Compact(checked))
		for i, stage := range p.Stages() {
			assert.Equal(t, i >= len(p.Stages())-2, p.Searches(stage), stage.ID)
		}
	})
}

// TestPatterns tries the programs of the patterns in DDSCTL_PATTERNS, or of all. `make patterns-test` runs it.
func TestPatterns(t *testing.T) {
	wanted := strings.Split(os.Getenv("DDSCTL_PATTERNS"), ",")
	if wanted[0] == "" {
		t.Skip("takes long: make patterns-test")
	}
	passes, err := strconv.Atoi(cmp.Or(os.Getenv("DDSCTL_PASSES"), "3"))
	require.NoError(t, err)
	searches, err := strconv.Atoi(cmp.Or(os.Getenv("DDSCTL_SEARCHES"), "100"))
	require.NoError(t, err)
	languages := strings.Split(cmp.Or(os.Getenv("DDSCTL_LANGUAGES"), "python,go"), ",")
	state := t.TempDir()
	t.Setenv("XDG_STATE_HOME", state)
	server := startClass(t, "--name", "Patterns")
	links, err := host.LoadLinks(server.data)
	require.NoError(t, err)
	_, words, code := server.call(state, "class", "join", links.Join, "--name", "Ada")
	require.Zero(t, code, words)

	eachPattern(t, func(t *testing.T, p *implement.Pattern, m mistakes) {
		if wanted[0] != "all" && !slices.Contains(wanted, p.Name) {
			t.Skip("not in DDSCTL_PATTERNS")
		}
		t.Parallel()
		t.Cleanup(turn(t, 1, atOnce(t)))
		u := newUser(t, "")
		u.name = p.Slug
		t.Cleanup(func() { leftNothing(t, u.client, p.Slug) })
		t.Cleanup(func() { _ = u.command(context.Background(), "lab", "down", p.Slug).Run() })
		u.run("lab", "up", p.Slug) // it stays for all programs

		for _, name := range languages {
			language, err := implement.LanguageNamed(name)
			require.NoError(t, err)
			starter, err := implement.StartFolder(p, t.TempDir(), language)
			require.NoError(t, err)
			failsAt(t, u.once(p.Name, starter.Dir), 0, m.Starter, "the starter in "+name)
			if solution, ok := solutionIn(t, p, filepath.Base(starter.Main())); ok {
				require.NoError(t, writeFile(starter.Main(), solution))
				for range passes {
					passesAll(t, u.once(p.Name, starter.Dir), name)
				}
			}
		}
		if !slices.Contains(languages, implement.Python.Name) {
			return
		}
		searched := 0
		for _, w := range m.Wrong {
			stage := slices.IndexFunc(p.Stages(), func(e format.Exercise) bool { return e.ID == w.Stage })
			dir := folderWith(t, "main.py", w.of(t, solutionOf(t, p, "main.py")))
			if !p.Searches(p.Stages()[stage]) {
				assert.Regexp(t, w.Shows, failsAt(t, u.once(p.Name, dir), stage, w.Says, w.Mistake))
			} else if searched < searches {
				searched++
				assert.Regexp(t, w.Shows, failsAt(t, u.once(p.Name, dir, "--stage", w.Stage), 0, w.Says, w.Mistake))
			}
		}
		isConfirmed(t, server, state, p)
	})
}

// solutionIn returns the reference solution with a main file, or else that in the folder programs, if there is one.
func solutionIn(t *testing.T, p *implement.Pattern, file string) (string, bool) {
	if file == "main.py" || file == "main.go" {
		return solutionOf(t, p, file), true
	}
	text, err := os.ReadFile(filepath.Join(patternData, "programs", p.Name, file))
	return string(text), err == nil
}

// failsAt returns the details of the failure.
func failsAt(t *testing.T, result implement.Result, stage int, says, what string) string {
	t.Helper()
	failed := slices.IndexFunc(result.Stages, func(s implement.StageResult) bool { return s.Verdict != expect.Holds })
	if !assert.NotEqual(t, -1, failed, "%s: all stages pass with --seed %d: %+v", what, result.Seed, result.Stages) {
		return ""
	}
	s := result.Stages[failed]
	t.Logf("%s: stage %d: %s\n%s", what, failed+1, s.Why, s.Details)
	assert.Equal(t, []any{stage, expect.Fails}, []any{failed, s.Verdict}, what)
	assert.Regexp(t, says, s.Why, what)
	if !strings.HasPrefix(s.Why, "your program") { // a crash shows its output instead
		assert.Regexp(t, `(?m)^ +0 +[|│]`, s.Details, "%s: no counterexample", what)
		assert.Regexp(t, `(?m)^Rule \d+: `, s.Details, "%s: no rule is quoted", what)
	}
	return s.Details
}

func passesAll(t *testing.T, result implement.Result, what string) {
	t.Helper()
	seconds := 0.0
	for _, s := range result.Stages {
		seconds += s.Seconds
		if !assert.Equal(t, expect.Holds, s.Verdict, "%s: %s: %s\n%s", what, s.ID, s.Why, s.Details) {
			return
		}
	}
	t.Logf("%s passes in %.0f s", what, seconds)
}

// isConfirmed checks that the class has all stages of a pattern, and that their evidence justifies the points.
func isConfirmed(t *testing.T, server *classProcess, state string, p *implement.Pattern) {
	assert.EventuallyWithT(t, func(t *assert.CollectT) {
		server.call(state, "class", "submit") // a busy machine may have missed the automatic submission
		text, _, _ := server.call(state, "class", "export", "--data", server.data)
		var all board.Export
		require.NoError(t, json.Unmarshal([]byte(text), &all))
		marks := slices.DeleteFunc(all.Marks, func(m board.Mark) bool { return m.Lab != p.Slug })
		require.Len(t, marks, len(p.Stages()))
		for _, m := range marks {
			require.Equal(t, []any{class.Confirmed, float64(m.Worth)}, []any{m.Judged, m.Points}, "%+v", m)
		}
	}, time.Minute, time.Second)
}
