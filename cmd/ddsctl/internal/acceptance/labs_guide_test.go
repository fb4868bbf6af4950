package acceptance

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// guideLines returns the commands of a guide: the lines with a prompt in its shell blocks.
func guideLines(guide string) []string {
	return linesOf(guide, func(string) bool { return true })
}

// beyondTheLesson returns the commands of a lab's guide that are not in a section of its lesson.
func beyondTheLesson(lab *labs.Lab) []string {
	return linesOf(lab.Guide(), func(section string) bool {
		return section == "" || !slices.ContainsFunc(lab.Format.Lesson, func(s format.LessonStep) bool { return s.Show == section })
	})
}

func linesOf(guide string, wanted func(section string) bool) []string {
	var lines []string
	in, section := false, ""
	for line := range strings.Lines(guide) {
		line = strings.TrimRight(line, "\n")
		switch {
		case strings.HasPrefix(line, "```"):
			language := strings.TrimPrefix(line, "```")
			in = !in && (language == "sh" || language == "console")
		case strings.HasPrefix(line, "## "):
			section = ""
		case strings.HasPrefix(line, "### "):
			section = strings.TrimPrefix(line, "### ")
		case in && strings.HasPrefix(line, "$ ") && wanted(section):
			lines = append(lines, strings.TrimPrefix(line, "$ "))
		}
	}
	return lines
}

// guideCommands is the script command `guide`: it runs commands of the guide in order. The test fails if one fails.
type guideCommands struct{ left []string }

func (g *guideCommands) run(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) > 0 {
		ts.Fatalf("usage: guide")
	}
	for ; len(g.left) > 0; g.left = g.left[1:] {
		line := g.left[0]
		ts.Logf("guide: %s", line)
		exitsInTheEnd(ts, false, []string{"0", "bash", "-euo", "pipefail", "-c", line})
		if out := ts.ReadFile("stdout"); strings.Contains(line, ".txt") && strings.IndexAny(out, "[{") == 0 {
			ts.Fatalf("the command asks for text, and prints JSON")
		}
	}
}

// TestScriptsFollowTheirLessons goes through each script and its lab's lesson without running anything. It finds changed
// lessons and scripts with a wrong order, without needing an engine.
func TestScriptsFollowTheirLessons(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range catalogue {
		t.Run(entry.Slug, func(t *testing.T) {
			t.Parallel()
			lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
			require.NoError(t, err)
			script, err := os.ReadFile(filepath.Join(labScripts, entry.Slug+".txtar"))
			require.NoError(t, err, "each lab needs a script that uses it")
			var want, got []string
			for _, s := range lab.Format.Lesson {
				if s.Exercise != "" {
					want = append(want, "lesson "+s.Exercise)
				}
			}
			for line := range strings.Lines(string(script)) {
				if word, _, _ := strings.Cut(strings.TrimSpace(line), " "); word == "lesson" || word == "guide" {
					got = append(got, strings.TrimSpace(line))
				}
			}
			if want = append(want, "lesson"); solves(t, entry.Slug) {
				want = nil
			}
			require.Equal(t, append(want, "guide"), got)
		})
	}
}

// rewritten returns a copy of a script in which change has replaced the commands.
func rewritten(t *testing.T, script string, change func(lines []string) []string) string {
	text, err := os.ReadFile(script)
	require.NoError(t, err)
	commands, files, _ := strings.Cut(string(text), "\n-- ")
	if files != "" {
		files = "\n-- " + files
	}
	lines := change(strings.Split(strings.TrimSpace(commands), "\n"))
	copied := filepath.Join(t.TempDir(), filepath.Base(script))
	require.NoError(t, os.WriteFile(copied, []byte(strings.Join(lines, "\n")+"\n"+files), 0o600))
	return copied
}

// upToTheEndOfTheLesson cuts a script after the command `solve` or `lesson`, and removes the lab.
func upToTheEndOfTheLesson(t *testing.T, lines []string) []string {
	if i := slices.Index(lines, solveCommand); i >= 0 {
		return lines[:i+1]
	}
	require.Contains(t, lines, "lesson")
	return append(lines[:slices.Index(lines, "lesson")+1], "exec ddsctl lab down $SLUG")
}

// lessonOnly returns a copy of a lab's script that ends with the lesson.
func lessonOnly(t *testing.T, script string) string {
	return rewritten(t, script, func(lines []string) []string { return upToTheEndOfTheLesson(t, lines) })
}

// guideFirst returns a copy of a lab's script for a learner who types the whole guide, and then passes all exercises at the
// first attempt. The guide must leave nothing behind that makes right answers wrong.
func guideFirst(t *testing.T, script string) string {
	return rewritten(t, script, func(lines []string) []string {
		first := []string{"guide"}
		left := false // the last command was left out, and so are the checks of its output
		for _, line := range upToTheEndOfTheLesson(t, lines) {
			if word, _, _ := strings.Cut(strings.TrimPrefix(line, "! "), " "); word != "stdout" && word != "stderr" {
				left = word == "wrong" || word == "budget"
			}
			if !left {
				first = append(first, line)
			}
		}
		return first
	})
}

// fullPoints fails the test if the learner did not get all points.
func fullPoints(t *testing.T, lab *labs.Lab, state string) {
	done, err := progress.New(filepath.Join(state, "ddsctl", "progress"), nil).Load(lab.Slug)
	require.NoError(t, err)
	for _, ex := range lab.Format.Exercises {
		if best := done.Of(ex.ID).Best; best < float64(ex.Worth()) {
			t.Errorf("exercise %s: after the whole guide, the right answer earns %g of %d points", ex.ID, best, ex.Worth())
		}
	}
}

func TestAScriptIsRearrangedForALearnerWhoReadsTheGuideFirst(t *testing.T) {
	script := filepath.Join(t.TempDir(), "shop.txtar")
	require.NoError(t, os.WriteFile(script, []byte(`lesson one
budget 300
wrong 1
stdout 'too low'
! stdout measured
right 2
stdout measured
lesson
guide
exits 0 ddsctl scenario run shop
exec ddsctl lab down shop

-- edit.sh --
wrong
`), 0o600))
	text, err := os.ReadFile(guideFirst(t, script))
	require.NoError(t, err)
	require.Equal(t, `guide
lesson one
right 2
stdout measured
lesson
exec ddsctl lab down $SLUG

-- edit.sh --
wrong
`, string(text))
}
