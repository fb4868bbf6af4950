package course

import (
	"slices"
	"strings"
	"testing"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/review"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/markdown"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

func TestTheLookBackBeginsWithTheMissedPredictionsAndKeepsTheTablesBehindAKey(t *testing.T) {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	xdg.Reload()
	p, err := loadPath(t.Context(), progress.New("", nil))
	require.NoError(t, err)
	for i, s := range p.all {
		p.all[i].watched = s.ShortPath
	}
	for _, lab := range p.taken(t.Context()) { // one miss in each lab
		at := slices.IndexFunc(lab.Format.Exercises, func(ex format.Exercise) bool { return ex.Predict != nil })
		missed := review.Prediction{Exercise: lab.Format.Exercises[at].ID, Predicted: "10 %", Actual: "44 %"}
		review.KeepWatched(lab.Slug, []review.Prediction{missed})
	}

	end := func(typed string) string {
		var shown strings.Builder
		ws := workspace.New(workspace.Config{}, console.New(strings.NewReader(typed), &shown, &shown))
		require.NoError(t, newNavigator(ws, ws.Console).end(t.Context(), p))
		return shown.String()
	}

	first := end("q\n")
	require.Regexp(t, `(?s)^\W*Looking back.{0,80}missed\s+10\..*Your final project`, first)
	require.NotContains(t, first, "the control")
	const width, page = 78, 21
	require.LessOrEqual(t, len(markdown.Set(first, width)), 3*page)

	require.Regexp(t, `(?s)Looking back.*kill redis-2 \(recorded\).*the control`, end("t\nq\n"))
}
