package tui

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
)

// companies are the ways in which the services of a large project can be linked.
var companies = map[string]func(services int) synth.Shape{
	"sparse":   func(n int) synth.Shape { return synth.Company(n, 2, 0) },
	"expected": func(n int) synth.Shape { return synth.Company(n, 1, n) },
	"dense":    func(n int) synth.Shape { return synth.Company(n, n, n) },
}

// withoutCheckout returns the first Snapshots of a project in which the service checkout dies.
func withoutCheckout(shape synth.Shape) (*synth.Lab, []telemetry.Snapshot) {
	lab := synth.New(shape, 1, start)
	snapshots := []telemetry.Snapshot{lab.Next(), lab.Next()}
	lab.Kill("checkout")
	return lab, append(snapshots, lab.Next())
}

func TestGoldenLargeProjects(t *testing.T) {
	for name, shape := range companies {
		for _, services := range []int{8, 30, 100} {
			_, snapshots := withoutCheckout(shape(services))
			for _, size := range [][2]int{{80, 24}, {140, 42}} {
				file := fmt.Sprintf("large-%s-%d-%dx%d", name, services, size[0], size[1])
				t.Run(file, func(t *testing.T) {
					frame := shown(t, replayed(snapshots, theme.Options{}), size[0], size[1], snapshots).plain()
					require.Contains(t, frame, "✗ checkout", "the node in trouble is visible, with its whole name")
					golden(t, file, frame)
				})
			}
		}
	}
}

func TestKeysMoveThroughTheListAndToNeighbours(t *testing.T) {
	_, snapshots := withoutCheckout(companies["sparse"](100))
	m := shown(t, replayed(snapshots, theme.Options{}), 140, 42, snapshots)
	selectedAfter := func(keys string) string {
		for key := range strings.FieldsSeq(keys) {
			m.Frame()
			press(m, key)
		}
		return m.lab.Graph.Selected()
	}

	require.Equal(t, "checkout", selectedAfter("down"), "the node in trouble comes first")
	require.Contains(t, []string{"coupons", "currency"}, selectedAfter("right"))
	require.Contains(t, m.plain(), "the neighbours of "+m.lab.Graph.Selected())
	require.Equal(t, "wishlist-c", selectedAfter(strings.Repeat("down ", 100)))
	require.Contains(t, m.plain(), "▸  wishlist-c", "the list has scrolled")
	require.Contains(t, m.plain(), "-101 of 101")
}

// BenchmarkLargeProject measures what a key, a Snapshot and a step of the dots cost with a hundred services.
func BenchmarkLargeProject(b *testing.B) {
	for name, shape := range companies {
		lab := synth.New(shape(100), 1, start)
		var snapshots []telemetry.Snapshot
		for range 20 {
			snapshots = append(snapshots, lab.Next())
		}
		m := shown(b, Options{Session: &Session{Project: "company"}}, 140, 42, snapshots)
		m.View()

		key := func(keys string) func() { return func() { press(m, keys) } }
		for work, do := range map[string]func(){
			"move":     key("down"),
			"help":     key("? esc"),
			"faults":   key("down f esc"),
			"links":    key("4 1"),
			"back":     key("( space"),
			"snapshot": func() { m.take(snapshots[len(snapshots)-1]); m.redraw.dirty = true },
			"dots":     func() { m.redraw.moved = true },
		} {
			b.Run(name+"/"+work, func(b *testing.B) {
				for b.Loop() {
					do()
					m.View()
				}
			})
		}
	}
}
