package report

import (
	"fmt"
	"image"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/lib/property"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

func TestEveryLinkJoinsItsNodesAndRunsBehindNoOther(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		var s telemetry.Snapshot
		for _, ends := range rapid.SliceOfN(rapid.SliceOfN(rapid.IntRange(0, 6), 2, 2), 1, 16).Draw(t, "links") {
			s.Links = append(s.Links, telemetry.Link{From: fmt.Sprint(ends[0]), To: fmt.Sprint(ends[1])})
		}
		nodes, edges := gather([]telemetry.Snapshot{s})
		plan := arrange(graphOf(nodes, edges))
		for i, e := range edges {
			points := sides(plan, plan.Routes[i])
			require.Zero(t, len(points)%2, "each curve has two ends")
			var touched []string
			for _, p := range points {
				for _, b := range plan.Boxes {
					if at := pixel(b.X, b.Y); p.X >= at.X && p.X <= at.X+boxWidth && p.Y >= at.Y && p.Y <= at.Y+boxHeight {
						touched = append(touched, b.ID)
					}
				}
			}
			require.Equal(t, []string{e.from, e.to}, touched)
		}
		var svg strings.Builder
		require.NoError(t, Topology("", s, nil).SVG(&svg))
		require.Equal(t, len(edges), strings.Count(svg.String(), "<polyline"))
	})
}

func TestTheLabelsOfCrossingLinksAreApart(t *testing.T) {
	var s telemetry.Snapshot
	for _, from := range []string{"web-1", "web-2", "web-3"} {
		for _, to := range []string{"cache", "db"} {
			link := telemetry.Link{From: from, To: to}
			link.Forward.BytesPerSecond = 235_000
			s.Links = append(s.Links, link)
		}
	}
	var svg strings.Builder
	require.NoError(t, Topology("", s, nil).SVG(&svg))
	var labels []image.Rectangle
	for _, found := range regexp.MustCompile(`<text x="(\d+)[.\d]*" y="(\d+)[^>]*>235kB/s<`).FindAllStringSubmatch(svg.String(), -1) {
		x, _ := strconv.Atoi(found[1])
		y, _ := strconv.Atoi(found[2])
		label := image.Rect(x, y, x+38, y+10)
		require.False(t, slices.ContainsFunc(labels, label.Overlaps), "%v overlaps one of %v", label, labels)
		labels = append(labels, label)
	}
	require.Len(t, labels, len(s.Links))
}

func TestTheTopologyFollowsTheWorkAndFramesAMachine(t *testing.T) {
	s := telemetry.Snapshot{
		Nodes: []telemetry.Node{
			{Name: "migrate", Health: telemetry.HealthCompleted}, {Name: "queue"},
			{Name: "sidecar", NetworkOf: "worker"}, {Name: "worker"},
		},
		Links: []telemetry.Link{
			{From: "migrate", To: "queue"}, {From: "worker", To: "queue", Pull: true}, {From: "worker", To: "sidecar"},
		},
	}
	var svg strings.Builder
	require.NoError(t, Topology("", s, nil).SVG(&svg))
	x := func(words string) int {
		found := regexp.MustCompile(`<text x="(\d+)[^>]*>` + words + `<`).FindStringSubmatch(svg.String())
		require.NotNil(t, found, words)
		at, _ := strconv.Atoi(found[1])
		return at
	}
	require.IsIncreasing(t, []int{x("queue"), x("one machine"), x("worker"), x("sidecar")})
	require.Contains(t, svg.String(), "pulled")
	require.NotContains(t, svg.String(), "migrate")
	require.Equal(t, 2, strings.Count(svg.String(), "<polyline"))
}

func TestALongPipelineStaysLegibleOnThePage(t *testing.T) {
	s := telemetry.Snapshot{Nodes: []telemetry.Node{{Name: "client", Role: "client"}}}
	from := "client"
	for i := range 8 {
		to := fmt.Sprint("stage-", i)
		s.Links = append(s.Links, telemetry.Link{From: from, To: to}, telemetry.Link{From: "host", To: to})
		from = to
	}
	v, err := viewOf(record.Record{Snapshots: []telemetry.Snapshot{s}}, scales{})
	require.NoError(t, err)
	require.Regexp(t, `^<div class="wide" style="--width:1\d{3}px"><svg`, string(v.pictures["topology"]))
	require.NotContains(t, string(v.pictures["topology"]), ">host<", "its links were never used")
}

func TestATopologyWithTooManyLinksIsAMatrix(t *testing.T) {
	const services = 60
	var s telemetry.Snapshot
	for i := range services * services {
		s.Links = append(s.Links, telemetry.Link{From: fmt.Sprint("s", i/services), To: fmt.Sprint("s", i%services)})
	}

	var svg strings.Builder
	require.NoError(t, Topology("", s, nil).SVG(&svg))
	require.Equal(t, services*(services-1), strings.Count(svg.String(), ": idle<"))
	require.Less(t, svg.Len(), 1<<20)
}
