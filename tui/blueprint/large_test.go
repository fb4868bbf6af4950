package blueprint_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/export"
)

func TestAPictureGrowsWithItsNodesAndLinks(t *testing.T) {
	const bytesEach = 450
	for name, linked := range map[string]func(from, to int) bool{
		"all to all":          func(from, to int) bool { return from != to },
		"a chain":             func(from, to int) bool { return to == from+1 },
		"a chain with a sink": func(from, to int) bool { return to == from+1 || (to == 0 && from > 0) },
		"a tree":              func(from, to int) bool { return to > 0 && (to-1)/3 == from },
		"a star":              func(from, to int) bool { return from == 0 && to > 0 },
	} {
		for _, size := range []int{8, 30, 100} {
			var g export.Graph
			service := func(i int) string { return fmt.Sprintf("s%dx", i) }
			for from := range size {
				g.Nodes = append(g.Nodes, export.Node{Name: service(from), Nodes: 1})
				for to := range size {
					if linked(from, to) {
						g.Links = append(g.Links, export.Link{From: service(from), To: service(to), Port: ":80"})
					}
				}
			}

			picture := drawn(t, g)
			require.Less(t, len(picture), bytesEach*(len(g.Nodes)+len(g.Links)), "%s of %d", name, size)
			texts, _ := read(t, picture)
			written := map[string]bool{}
			for _, text := range texts {
				written[text] = true
			}
			for _, l := range g.Links {
				require.True(t, written[l.From] && written[l.From+" to "+l.To+": :80"], "%s of %d: %v", name, size, l)
			}
		}
	}
}
