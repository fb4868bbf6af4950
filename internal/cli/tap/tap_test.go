package tap

import (
	"context"
	"encoding/json"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

var nodes = []telemetry.Node{{Name: "host"}, {Name: "web", Service: "web", Number: 1},
	{Name: "db-1", Service: "db", Number: 1}, {Name: "db-2", Service: "db", Number: 2}}

// script is a lab that returns each of its Snapshots once.
type script []telemetry.Snapshot

func (l *script) Tap(_ context.Context, tap telemetry.Tap) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for len(*l) > 0 {
			s := (*l)[0]
			*l = (*l)[1:]
			s.Exchanges = slices.DeleteFunc(slices.Clone(s.Exchanges), func(e telemetry.Exchange) bool { return !tap.Selects(e) })
			if !yield(s, nil) {
				return
			}
		}
	}
}

// second returns a Snapshot with one request on each link, whose operation is the link.
func second(n int64, links ...string) telemetry.Snapshot {
	s := telemetry.Snapshot{Time: time.Unix(n, 0), Nodes: nodes, Sources: []telemetry.Source{{Name: telemetry.SourceRequests, State: "ok"}}}
	for _, link := range links {
		from, to, _ := strings.Cut(link, ">")
		s.Exchanges = append(s.Exchanges, telemetry.Exchange{Time: s.Time, Duration: 2 * time.Millisecond, From: from, To: to, Operation: link, Status: "ok"})
	}
	return s
}

func tapped(t *testing.T, format output.Format, text string, o options, lab ...telemetry.Snapshot) (stdout, stderr string, err error) {
	t.Setenv("LC_ALL", "C.UTF-8")
	var out, messages strings.Builder
	con := console.New(nil, &out, &messages)
	con.Format = format
	selected, err := parseTarget(text, nodes)
	require.NoError(t, err)
	d, err := newDrawing(o.diagram)
	require.NoError(t, err)
	if err = follow(t.Context(), con, (*script)(&lab), o, selected, nodes, d); err == nil {
		err = d.save(con, "title", true)
	}
	return out.String(), messages.String(), err
}

func TestATargetSelectsRequests(t *testing.T) {
	grown := second(1)
	grown.Nodes = append(slices.Clone(nodes), telemetry.Node{Name: "db-3", Service: "db", Number: 3})
	for text, want := range map[string]string{
		"":             "host>web web>db-1 db-1>db-2 db-2>web web>db-3",
		"db-1":         "web>db-1 db-1>db-2",
		"web->db":      "web>db-1 web>db-3",
		"web<->db-*":   "web>db-1 db-2>web web>db-3",
		"*->web-1":     "host>web db-2>web",
		"host,db-2->*": "host>web db-2>web",
	} {
		out, _, err := tapped(t, output.JSON, text, options{}, second(0, "host>web", "web>db-1", "db-1>db-2", "db-2>web"), grown, second(2, "web>db-3"))
		require.NoError(t, err)
		var got []string
		for line := range strings.Lines(out) {
			var e telemetry.Exchange
			require.NoError(t, json.Unmarshal([]byte(line), &e))
			got = append(got, e.Operation)
		}
		require.Equal(t, want, strings.Join(got, " "), text)
	}
	_, err := parseTarget("web->bd-1", nodes)
	require.ErrorContains(t, err, `no node or service "bd-1"`)
	require.Equal(t, "did you mean db-1?", hint.Of(err))
}

func TestTheListHasMarksAndNotesAndEnds(t *testing.T) {
	a, b := second(0, "web>db-1"), second(1, "web>db-2")
	a.Faults = []telemetry.Fault{{ID: "f", Kind: "kill", Target: "db-2"}}
	b.Events = []telemetry.Event{{Time: b.Time, Kind: "fault", Text: "healed: kill db-2"}}
	b.Exchanges[0].Failed, b.Exchanges[0].Operation, b.Exchanges[0].Status = true, "GET\x1b[31m\n/x", "502"
	b.ExchangesOmitted, b.Sources[0].State, b.Sources[0].Text = 7, "degraded", "heavy load"
	file := filepath.Join(t.TempDir(), "d.mmd")
	out, notes, err := tapped(t, output.Table, "", options{length: time.Second, diagram: file}, a, b, second(2, "host>web"))
	require.NoError(t, err)
	require.Regexp(t, `^TIME +FROM +TO +OPERATION +STATUS +DURATION
\S+  ↯ active fault: kill db-2
\S+ +web +db-1 +web>db-1 +ok +2ms
\S+ +web +db-2 +GET /x +502 +2ms  failed
\S+  ↯ healed: kill db-2
$`, out)
	require.Regexp(t, `(?s)7 requests were omitted.*requests are sampled: heavy load.*wrote`, notes)
	diagram, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Regexp(t, `(?s)7 omitted.*kill db-2 is active.*kill db-2 ends.*failed 502`, string(diagram))
}

func TestALabWhoseRequestsCannotBeReadIsAnError(t *testing.T) {
	s := second(0)
	s.Sources[0].State, s.Sources[0].Text = telemetry.SourceAbsent, "no packet sockets"
	_, _, err := tapped(t, output.Table, "", options{}, s)
	require.EqualError(t, err, "requests cannot be read: no packet sockets")
}
