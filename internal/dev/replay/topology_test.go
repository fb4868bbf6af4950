package replay

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// likeItsGuide contains what the topologies of some labs have in common with the diagrams in their guides.
var likeItsGuide = map[string]string{
	"image-pipeline":     `(?s)source[^\n]*▷ queue[^\n]*▷ copier.*join[^\n]*▶ finish[^\n]*▶ coordinator`,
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
		assert.NotRegexp(t, `[╭┏▶▷≡] ?[\w-]+…[\w-]`, frame, "a shortened name")
		assert.NotContains(t, frame, "■", "a finished container")
		assert.Regexp(t, likeItsGuide[s.Lab], frame)
	}
}

// overviewSizes are the sizes of the topology in the overview.
var overviewSizes = [][2]int{{110, 14}, {80, 9}, {54, 9}}

// arrangement is what the layout of a page knows about a topology, and where its boxes are.
type arrangement struct {
	Wishes [2]int
	Fits   []bool
	Places []map[string]cell.Rect
}

// arranged draws a topology in all sizes, and returns its arrangement and its frames.
func arranged(memory *topology.Memory) (a arrangement, frames []string) {
	view := topology.NewView(memory)
	a.Wishes[0], a.Wishes[1] = view.Wishes()
	for _, size := range overviewSizes {
		canvas, places := cell.New(size[0], size[1]), map[string]cell.Rect{}
		view.Draw(canvas.All(), topology.Picture{Still: true})
		for _, name := range memory.Names() {
			places[name], _ = view.Place(name)
		}
		a.Fits, a.Places = append(a.Fits, view.Fits(size[0], size[1])), append(a.Places, places)
		frames = append(frames, canvas.Encode(&cell.Palette{Plain: true}))
	}
	return a, frames
}

// holdsStill checks that no box moves when a fault begins or ends, and that the picture names each new fault. The
// moments at which the lab also gets other nodes do not count.
func holdsStill(t *testing.T, r recording.Recording) {
	sameFault := func(a, b telemetry.Fault) bool { return a.ID == b.ID }
	memory := topology.NewMemory()
	for i, s := range r.Snapshots {
		if i == 0 || slices.EqualFunc(s.Faults, r.Snapshots[i-1].Faults, sameFault) {
			memory.Update(s)
			continue
		}

		before, _ := arranged(memory)
		names := memory.Names()
		memory.Update(s)
		after, frames := arranged(memory)
		if slices.Equal(names, memory.Names()) {
			assert.Equal(t, before, after, "Snapshot %d\n%s", i, frames[0])
		}
		for _, f := range s.Faults {
			for _, frame := range frames {
				assert.True(t, strings.Contains(frame, f.Kind), "Snapshot %d lacks the fault %s:\n%s", i, f.Kind, frame)
			}
		}
	}
}

func TestNoBoxMovesWhenAFaultBeginsOrEnds(t *testing.T) {
	for _, s := range subjects(t) {
		t.Run(s.Name(), func(t *testing.T) {
			t.Parallel()
			r, err := recording.Load(s.File())
			require.NoError(t, err)
			holdsStill(t, r)
		})
	}
}
