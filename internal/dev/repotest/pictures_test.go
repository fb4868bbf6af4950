package repotest

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// `make examples PAGE=learning` saves the screen from which docs/card.png is drawn.
func TestThePictureOfTheCardComparesTheLearnersFixWithTheControl(t *testing.T) {
	t.Chdir(root)
	require.Contains(t, read(t, "docs/learning.md"), "](card.png)")
	lab, err := labs.Open(t.Context(), "sharded-redis", labs.Options{})
	require.NoError(t, err)
	fix := lab.Format.Lesson[len(lab.Format.Lesson)-1]
	isOfFix := func(e format.Experiment) bool { return e.Name == fix.Experiment }
	experiment := lab.Format.Experiments[slices.IndexFunc(lab.Format.Experiments, isOfFix)]

	screen := ansi.Strip(read(t, "testdata/screens/card.ansi"))
	assert.Contains(t, screen, experiment.Label)
	assert.Regexp(t, experiment.Designs[0].Label+` +\S+ \d{3} .* the control`, screen, "hundreds of requests fail")
	assert.Regexp(t, `your solution +\S* \d `, screen, "next to none fail")
	assert.NotContains(t, screen, "replay")
	assert.NotContains(t, screen, "auto_eject_hosts", "a learner sees it before the task")
}

// `make examples PAGE=class-server` saves the words of the instructor's page together with docs/classroom.png.
func TestThePictureOfTheClassShowsTheFirstWeekOfTheManual(t *testing.T) {
	t.Chdir(root)
	require.Contains(t, read(t, "docs/class-server.md"), "](classroom.png)")
	week := regexp.MustCompile(`(?s)class assign (\S+) --name (\S+) .*--name '([^']+)'.*exercise answer (\S+)`)
	described := week.FindStringSubmatch(read(t, "docs/classroom.md"))
	require.NotNil(t, described)

	shown := strings.Split(read(t, "testdata/screens/classroom.txt"), "\n")
	assert.Subset(t, shown, described[1:], "the lab, the assignment, the student and the exercise")
	assert.NotContains(t, shown, "sharded-redis", "the manual advises against grading it")
}
