package layout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// If the lines of two callers shared a row, the label of one would look like that of the other.
func TestTheLinesOfDifferentCallersDoNotRunOnTopOfEachOther(t *testing.T) {
	var nodes []Node
	for id := range strings.FieldsSeq("client alerts relay orders-1 orders-2 payments monitor shop") {
		group, _, _ := strings.Cut(id, "-")
		nodes = append(nodes, Node{ID: id, Group: group, W: 20, H: 6, Root: id == "client"})
	}
	edges := []Edge{
		{"alerts", "relay"}, {"client", "shop"}, {"orders-1", "payments"}, {"orders-2", "payments"},
		{"monitor", "alerts"}, {"monitor", "orders-1"}, {"monitor", "orders-2"},
		{"shop", "orders-1"}, {"shop", "orders-2"},
	}
	for height := 18; height <= 30; height++ {
		for gap := range 3 {
			callers := map[[2]int]string{}
			for _, r := range Arrange(nodes, edges, Options{Width: 150, Height: height, Label: 9, RowGap: gap}).Routes {
				caller, _, _ := strings.Cut(r.Edge.From, "-")
				for _, step := range r.Steps {
					if !step.Straight() || step.Arms.Of(cell.East) == cell.None {
						continue
					}
					at := [2]int{step.X, step.Y}
					require.Contains(t, []string{"", caller}, callers[at], "%d rows, gaps of %d", height, gap)
					callers[at] = caller
				}
			}
		}
	}
}
