package acceptance

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/labs/code/labs"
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
	for line := range strings.Lines(guidetext.Without(guide, guidetext.Cluster)) { // `make kubernetes-test` has those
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

func TestEveryLabHasAScriptThatSolvesItAndFollowsItsGuide(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range catalogue {
		script, err := os.ReadFile(filepath.Join(labScripts, entry.Slug+".txtar"))
		require.NoError(t, err)
		require.Subset(t, strings.Split(string(script), "\n"), []string{solveCommand, "guide"}, entry.Slug)
	}
}

// scriptOf returns the path of a temporary script for a lab.
func scriptOf(t *testing.T, slug string, commands ...string) string {
	script := filepath.Join(t.TempDir(), slug+".txtar")
	require.NoError(t, writeFile(script, strings.Join(commands, "\n")+"\n"))
	return script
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
