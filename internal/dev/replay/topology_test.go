package replay

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// likeItsGuide contains what the topologies of some labs have in common with the diagrams in their guides.
var likeItsGuide = map[string]string{
	"image-pipeline":     `(?s)source[^\n]*▷ ● queue[^\n]*▷ ● copier.*join[^\n]*▶ ● finish[^\n]*▶ ● coordinator`,
	"video-thumbnailer":  `(?s)source.*▷.*▷.*pulled`,
	"https-sidecar":      `(?s)one machine.*nginx[^\n]*legacy`,
	"sharded-redis":      `(?s)one machine.*║[^\n]*client[^\n]*twemproxy[^\n]*[║╫]`,
	"prometheus-adapter": `(?s)one machine.*▷.*▷.*▷`,
}

// fitsALesson checks the topology of a lab at rest at the sizes that a lesson uses.
func fitsALesson(t *testing.T, s Subject, r recording.Recording) {
	memory := topology.NewMemory()
	for _, snapshot := range AtRest(r) {
		memory.Update(snapshot)
	}
	view := topology.NewView(memory)
	assert.True(t, view.Fits(64, 13))
	for _, size := range [][2]int{{80, 7}, {120, 8}} {
		canvas := cell.New(size[0], size[1])
		view.Draw(canvas.All(), topology.Picture{Still: true})
		frame := canvas.Encode(&cell.Palette{Plain: true})
		assert.True(t, view.Fits(size[0], size[1]), frame)
		assert.NotRegexp(t, `[●○≡] [\w-]+…[\w-]`, frame, "a shortened name")
		assert.NotContains(t, frame, "■", "a finished container")
		assert.Regexp(t, likeItsGuide[s.Lab], frame)
	}
}
