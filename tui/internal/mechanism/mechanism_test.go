package mechanism

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

var start = time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)

// run returns one Snapshot per second.
func run(seconds int, fill func(second int, s *telemetry.Snapshot)) []telemetry.Snapshot {
	all := make([]telemetry.Snapshot, seconds)
	for i := range all {
		all[i].Time = start.Add(time.Duration(i) * time.Second)
		fill(i, &all[i])
	}
	return all
}

func node(name, stat string, value float64) telemetry.Node {
	return telemetry.Node{Name: name, Phase: engine.PhaseRunning, Stats: map[string]float64{stat: value}}
}

func down(name string) telemetry.Node {
	return telemetry.Node{Name: name, Phase: engine.PhaseExited, Health: telemetry.HealthDown}
}

func drawn(declared format.View, snapshots []telemetry.Snapshot) []string {
	p := New(declared).At(snapshots)
	canvas := cell.New(80, p.Rows)
	p.Draw(canvas.All())
	return strings.Split(canvas.Encode(&cell.Palette{Plain: true}), "\n")
}

var (
	shares = format.View{Widget: format.WidgetShares, Series: []format.Series{{Value: "stat:keys", Part: "{node}"}}}
	ring   = format.View{Widget: format.WidgetShares,
		Series: []format.Series{{Value: "stat:owner", Part: "{shard}", Key: "{key}"}}}
	owners = format.View{Widget: format.WidgetLanes, Exclusive: "owner",
		Series: []format.Series{{Value: "stat:keys > 0", Row: "{node}", Part: "owner"}}}
	levels    = format.View{Widget: format.WidgetLevels, Series: []format.Series{{Value: "stat:keys", Row: "{node}"}}}
	waterfall = format.View{Widget: format.WidgetWaterfall, Request: &format.ViewRequest{To: "root"}}
)

func TestSharesShowTheEarlierDivisionOnlyAfterAChange(t *testing.T) {
	snapshots := run(30, func(second int, s *telemetry.Snapshot) {
		s.Nodes = []telemetry.Node{node("a", "keys", 30), node("b", "keys", float64(10+second%2))}
		if second >= 20 {
			s.Nodes[1] = down("b")
		}
	})
	steady := drawn(shares, snapshots[:19])
	assert.Regexp(t, `a 75 % ━+═ b 25 %`, steady[0])
	assert.NotContains(t, strings.Join(steady, ""), "ago")

	changed := drawn(shares, snapshots)
	assert.Regexp(t, `a 7\d %.*b 2\d %.* ago`, changed[0])
	assert.Regexp(t, `a 7\d % ━+· ✗ b down ·+`, changed[1], "what b has stored is missing")
	assert.Contains(t, changed[2], "b: ✗ down")
}

func TestALabelDiffersFromItsBackground(t *testing.T) {
	snapshots := run(1, func(_ int, s *telemetry.Snapshot) { s.Nodes = []telemetry.Node{node("a", "keys", 1)} })
	canvas := cell.New(80, 2)
	New(shares).At(snapshots).Draw(canvas.All())
	letter := canvas.At(3, 0)
	require.Equal(t, 'a', letter.Rune)
	assert.NotEqual(t, letter.Style.FG, letter.Style.BG)
}

// The shares of the shards are the same with both hashes. Only the keys tell them apart.
func TestKeysShowHowManyHaveMoved(t *testing.T) {
	for want, shardOf := range map[string]func(key int) int{
		"90 of 120 moved": func(key int) int { return key % 4 },
		"30 of 120 moved": func(key int) int { return map[bool]int{true: 3, false: key % 3}[key%4 == 0] },
	} {
		snapshots := run(30, func(second int, s *telemetry.Snapshot) {
			proxy := telemetry.Node{Name: "proxy"}
			for key := range 120 {
				shard := key % 3
				if second > 10+key/20 { // it takes some seconds until every key has been seen again
					shard = shardOf(key)
				}
				labels := map[string]string{"key": fmt.Sprint(key), "shard": fmt.Sprint("shard-", shard+1)}
				proxy.Series = append(proxy.Series, telemetry.Series{Name: "owner", Labels: labels, Value: 1})
			}
			s.Nodes = []telemetry.Node{proxy}
		})
		assert.NotContains(t, strings.Join(drawn(ring, snapshots[:10]), ""), "moved")
		lines := drawn(ring, snapshots)
		assert.Regexp(t, `shard-1 33 %.*shard-3 33 %.*19s ago`, lines[0])
		assert.Contains(t, lines[1], want)
		cells, _, _ := strings.Cut(lines[1], " "+want)
		width := len([]rune(cells)) / 3
		for third := range 3 {
			ofShard := string([]rune(cells)[third*width:][:width])
			assert.Regexp(t, `·.*4|4.*·`, ofShard, "the new shard takes keys from each old one")
		}
		assert.Equal(t, want == "90 of 120 moved", strings.ContainsAny(cells, "123"), "between old shards")
		assert.Regexp(t, `moved.*· stayed.*not all drawn`, lines[2])
	}
}

func TestLanesShowTwoOwnersOnlyIfTheyOverlap(t *testing.T) {
	handOver := func(overlap int) []string {
		return drawn(owners, run(40, func(second int, s *telemetry.Snapshot) {
			holds := map[bool]float64{true: 1}
			s.Nodes = []telemetry.Node{node("a", "keys", holds[second < 20+overlap]),
				node("b", "keys", holds[second >= 20])}
		}))
	}
	assert.NotContains(t, strings.Join(handOver(0), ""), "▚")
	lines := handOver(1)
	assert.Regexp(t, `a ━ owner ━+▚+─+`, lines[0])
	assert.Regexp(t, `b ─+▚+━ owner ━+ owner`, lines[1])
	assert.Contains(t, lines[3], "more than one owner at once")
}

func TestWhatWasNotMeasuredIsNotDrawn(t *testing.T) {
	snapshots := run(40, func(second int, s *telemetry.Snapshot) {
		s.Nodes = []telemetry.Node{node("a", "keys", 1), node("b", "keys", 0), node("c", "keys", 0)}
		if second >= 30 {
			s.Nodes[1].Stats, s.Nodes[2] = nil, down("c")
			s.Faults = []telemetry.Fault{{ID: "1", Kind: "kill", Target: "c", Start: start.Add(30 * time.Second)}}
		}
	})
	lanes := drawn(owners, append(snapshots[:10:10], snapshots[20:]...))
	assert.Regexp(t, `━ {10,}━`, lanes[0], "nobody has watched for ten seconds")
	assert.Regexp(t, `─·.*no data`, lanes[1])
	assert.Regexp(t, `─✗.*down`, lanes[2])
	assert.Regexp(t, `^ +40 s ago .* kill c +now$`, lanes[3])

	bars := drawn(levels, snapshots)
	assert.Contains(t, bars[1], "no data")
	assert.Contains(t, bars[2], "✗ down")
	unknown := format.View{Widget: format.WidgetLevels, Series: []format.Series{{Value: "stat:nothing"}}}
	assert.Contains(t, drawn(unknown, snapshots)[0], "no data")
}

func TestLevelsShareOneScaleAndSayWhereTheyWere(t *testing.T) {
	lines := drawn(levels, run(21, func(second int, s *telemetry.Snapshot) {
		s.Nodes = []telemetry.Node{node("p-10", "keys", 1), node("p-2", "keys", 500),
			node("p-9", "keys", float64(50*second))}
	}))
	assert.Regexp(t, `p-2 .* 500$`, lines[0])
	assert.Regexp(t, `p-9 .* 1000 ↑ from 500`, lines[1])
	assert.InDelta(t, strings.Count(lines[1], "━"), 2*strings.Count(lines[0], "━"), 1)
	assert.Equal(t, 1, strings.Count(lines[2], "━"), "even one item is visible")
}

func exchange(from, to string, at, took int, trace string) telemetry.Exchange {
	return telemetry.Exchange{From: from, To: to, Operation: "GET /q", Trace: trace,
		Time: start.Add(time.Duration(at) * time.Millisecond), Duration: time.Duration(took) * time.Millisecond}
}

func requests(all ...telemetry.Exchange) []telemetry.Snapshot {
	return run(7, func(second int, s *telemetry.Snapshot) {
		if second == 2 {
			s.Exchanges = all
		}
	})
}

func TestAWaterfallFollowsTraceIDsAndSaysWhenItInfers(t *testing.T) {
	overlapping := func(first, second string) string {
		return strings.Join(drawn(waterfall, requests(
			exchange("client", "root", 0, 400, first), exchange("client", "root", 50, 100, second),
			exchange("root", "leaf-1", 10, 20, first), exchange("root", "leaf-2", 60, 80, second),
			exchange("root", "leaf-3", 100, 290, first))), "\n")
	}
	traced := overlapping("a", "b")
	assert.Regexp(t, `(?s)client → root.*400ms.*leaf-1.*20ms.*leaf-3.*290ms.*related by trace ID`, traced)
	assert.NotContains(t, traced, "leaf-2")
	assert.Contains(t, overlapping("", ""), "inferred from times; requests overlap")
}

func TestAWaterfallShowsRetriesAndWorkAfterTheCallerHasLeft(t *testing.T) {
	all := []telemetry.Exchange{exchange("client", "root", 0, 500, "a")}
	for try := range 3 {
		all = append(all, exchange("root", "db", 10+300*try, 250, "a"))
	}
	for i := range all {
		all[i].Failed, all[i].Status = true, "504"
	}
	lines := drawn(waterfall, requests(all...))
	assert.Contains(t, lines[0], "500ms ✗ 504")
	assert.Regexp(t, `▇+✗ +▇+▒*✗ +▒+✗ +3 calls, 3 ✗`, lines[1])
	assert.Contains(t, lines[waterfallRows-1], "after client stopped waiting")
}

func TestAWaterfallPrefersARequestThatHasMetTheFault(t *testing.T) {
	before, after := exchange("client", "root", 0, 500, ""), exchange("client", "root", 1000, 70, "")
	snapshots := requests(before, after)
	during := func(start time.Time) string {
		snapshots[len(snapshots)-1].Faults = []telemetry.Fault{{Start: start}}
		return drawn(waterfall, snapshots)[0]
	}
	assert.Contains(t, during(after.Time.Add(-faultOnset)), "70ms")
	assert.Contains(t, during(after.Time.Add(time.Millisecond)), "500ms", "no request has met it yet")
}

func TestRequestsThatArriveTogetherKeepTheirOwnTraces(t *testing.T) {
	lines := drawn(waterfall, requests(
		exchange("client", "root", 0, 30, ""), exchange("client", "root", 1, 500, ""),
		exchange("root", "leaf-1", 2, 25, "quick"), exchange("root", "leaf-2", 3, 490, "slow")))
	assert.Regexp(t, `leaf-2.*490ms`, lines[1])

	sampled := drawn(waterfall, requests(
		exchange("client", "root", 0, 500, ""), exchange("root", "leaf-1", 2, 25, "of a missing request"),
		exchange("client", "root", 100, 300, ""), exchange("root", "leaf-2", 102, 290, "slow")))
	assert.Regexp(t, `leaf-2.*290ms`, sampled[1])
}

func TestAWideFanOutKeepsItsSlowestLeaf(t *testing.T) {
	all := []telemetry.Exchange{exchange("client", "root", 0, 500, "")}
	for leaf := range 20 {
		all = append(all, exchange("root", fmt.Sprint("leaf-", leaf), 1, map[bool]int{true: 480, false: 20}[leaf == 13],
			""))
	}
	assert.Regexp(t, `(?s)leaf-13 +━{40,}.*480ms.*16 others`, strings.Join(drawn(waterfall, requests(all...)), "\n"))
}

func TestEveryWidgetFitsAnySizeAndPrintsNoControlCharacters(t *testing.T) {
	const hostile = "a\x1b[31m\n界"
	snapshots := run(20, func(second int, s *telemetry.Snapshot) {
		s.Nodes = []telemetry.Node{node(hostile, "keys", float64(second)), node("b", "keys", -1)}
		s.Exchanges = []telemetry.Exchange{exchange(hostile, "root", 1000*second, 0, ""),
			exchange("root", "root", 0, 9, "")}
	})
	broken := format.View{Widget: "pie", Series: []format.Series{{Value: "{" + hostile}}}
	for _, declared := range []format.View{shares, ring, owners, levels, waterfall, queue, steps, items, broken} {
		declared.Note, declared.Unit = hostile, hostile
		p := New(declared).At(snapshots)
		for width := range 40 {
			for height := range 9 {
				canvas := cell.New(width, height)
				p.Draw(canvas.All())
				text := canvas.Encode(&cell.Palette{Plain: true, ASCII: true})
				require.Regexp(t, `^[ -~\n]*$`, text)
			}
		}
	}
}

func TestAPictureDoesNotDependOnThePicturesBefore(t *testing.T) {
	snapshots := run(100, func(second int, s *telemetry.Snapshot) {
		s.Nodes = []telemetry.Node{node("a", "keys", float64(second/10%2)), node("b", "keys", float64(second%7))}
	})
	for _, declared := range []format.View{shares, owners, levels, queue, items} {
		v := New(declared)
		for i := range snapshots {
			v.At(snapshots[:i+1])
		}
		p := v.At(snapshots[:33])
		canvas := cell.New(80, p.Rows)
		p.Draw(canvas.All())
		assert.Equal(t, drawn(declared, snapshots[:33]), strings.Split(canvas.Encode(&cell.Palette{Plain: true}), "\n"))
	}
}

func TestTheEarlierDivisionIsFromBeforeTheFault(t *testing.T) {
	snapshots := run(40, func(second int, s *telemetry.Snapshot) {
		s.Nodes = []telemetry.Node{node("a", "keys", 30), node("b", "keys", []float64{30, 30, 10, 0}[second/10])}
		if second >= 20 {
			s.Faults = []telemetry.Fault{{ID: "1", Kind: "cut", Start: start.Add(20 * time.Second)}}
		}
	})
	named := shares
	named.Series = []format.Series{{Value: "stat:keys", Row: "keys", Part: "{node}"}}
	lines := drawn(named, snapshots)
	assert.Regexp(t, `^ earlier .*a 50 %.*20s ago`, lines[0])
	assert.Regexp(t, `^ keys .*a 100 %`, lines[1])
}
