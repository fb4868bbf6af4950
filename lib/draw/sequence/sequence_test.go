package sequence

import (
	"encoding/xml"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/property"
)

func at(ms int) time.Time { return time.Unix(0, 0).Add(time.Duration(ms) * time.Millisecond) }

func drawn(d Diagram, w, h, left, top int) string {
	c := cell.New(w, h)
	d.Draw(c.All(), left, top)
	return c.Encode(&cell.Palette{Plain: true})
}

func retries() Diagram {
	d := Diagram{Title: "retries", Fold: true, Marks: []Mark{{at(25), "kill db"}},
		Calls: []Call{{From: "user", To: "web", Start: at(0), Duration: 70 * time.Millisecond, Request: "GET /", Response: "502", Failed: true}}}
	for i := range 5 {
		c := Call{From: "web", To: "db", Start: at(10 + 10*i), Duration: time.Millisecond, Request: "SELECT", Response: "ok"}
		if i > 1 {
			c.Response, c.Failed, c.Unanswered = "unanswered", true, true
		}
		d.Calls = append(d.Calls, c)
	}
	return d
}

func TestRepetitionsAreFoldedBetweenMarks(t *testing.T) {
	var b strings.Builder
	require.NoError(t, retries().Mermaid(&b))
	require.Equal(t, `sequenceDiagram
  title retries
  participant n0 as user
  participant n1 as web
  participant n2 as db
  n0->>n1: GET / (at 0)
  n1->>n2: ×2 SELECT (at 10.0 ms)
  n2-->>n1: ×2 ok 1ms (at 21.0 ms)
  Note over n0,n2: ↯ kill db (at 25.0 ms)
  n1->>n2: ×3 SELECT (at 30.0 ms)
  n2--xn1: ×3 unanswered 1ms (at 51.0 ms)
  n1-->>n0: failed 502 70ms (at 70.0 ms)
`, b.String())
	require.Equal(t, `          user                       web                       db
       0    │── GET / ───────────────▶│                         │
 10.0 ms    │                         │── ×2 SELECT ───────────▶│
 21.0 ms    │                         │◀╌ ×2 ok 1ms ╌╌╌╌╌╌╌╌╌╌╌╌│
 25.0 ms  ↯ kill db                   │                         │
 30.0 ms    │                         │── ×3 SELECT ───────────▶│
 51.0 ms    │                         │✗· ×3 unanswered 1ms ····│
 70.0 ms    │◀╌ failed 502 70ms ╌╌╌╌╌╌│                         │`, drawn(retries(), 80, 8, 0, 0))
}

func TestAResponseNamesItsRequestIfThatIsUnclear(t *testing.T) {
	d := retries()
	d.Calls[1].Request = "BEGIN"
	require.Regexp(t, `(?s)ok 1ms \(BEGIN\).*ok 1ms \(SELECT\).*502 70ms ╌`, drawn(d, 120, 20, 0, 0))
}

func TestACallWithoutADurationShowsNone(t *testing.T) {
	d := Diagram{Calls: []Call{{From: "mailer", To: "mail", Start: at(0), Request: "letter", Response: "201"}}}
	require.Regexp(t, `201 [^0]`, drawn(d, 80, 8, 0, 0))
}

func TestManyReplicasShareAColumnOrScroll(t *testing.T) {
	d := Diagram{Fold: true}
	for i := range 50 {
		d.Calls = append(d.Calls, Call{From: "root", To: fmt.Sprint("leaf-", 50-i), Start: at(i), Request: "GET", Response: "200"})
	}
	require.Regexp(t, `(?s)root +leaf ×50\n.*×50 GET`, drawn(d, 80, 10, 0, 0))
	d.Fold = false
	require.Regexp(t, `root +leaf-1 +leaf-2`, drawn(d, 80, 10, 0, 0))
	require.Regexp(t, `leaf-49 +leaf-50\n`, drawn(d, 80, 10, 1000, 1000))
}

func TestAnyTextStaysText(t *testing.T) {
	text := rapid.OneOf(rapid.String(), rapid.SampledFrom([]string{"", "end", "a;b\nclick n0", "%%{init}%%", "</text><script>", "$$x$$ #35; &lt;", "wrap: \x1b[2J"}))
	property.Check(t, func(t *rapid.T) {
		d := Diagram{Title: text.Draw(t, "title"), Marks: []Mark{{at(1), text.Draw(t, "mark")}}}
		for i := range rapid.IntRange(1, 4).Draw(t, "calls") {
			d.Calls = append(d.Calls, Call{From: text.Draw(t, "from"), To: text.Draw(t, "to"), Start: at(i),
				Duration: time.Duration(rapid.Int64().Draw(t, "duration")), Request: text.Draw(t, "request"), Response: text.Draw(t, "response")})
		}
		require.NotContains(t, drawn(d, rapid.IntRange(0, 150).Draw(t, "w"), rapid.IntRange(0, 20).Draw(t, "h"), 3, 3), "\x1b")

		var svg, mermaid strings.Builder
		require.NoError(t, d.SVG(&svg))
		require.NoError(t, xml.Unmarshal([]byte(svg.String()), new(struct{})))
		require.NotContains(t, svg.String(), "<script")

		require.NoError(t, d.Mermaid(&mermaid))
		for line := range strings.Lines(strings.TrimPrefix(mermaid.String(), "sequenceDiagram\n")) {
			require.Regexp(t, `^  (title|participant n\d as|Note over n0,n\d:|n\d--?>>n\d:) ([^#;:%<>&$\x60\pC]|#\d+;)+\n$`, line)
		}
	})
}

func TestALongNameKeepsItsEnd(t *testing.T) {
	d := Diagram{Calls: []Call{{From: "web", To: "cart", Request: "hipstershop.CartService/AddItem", Response: "OK"}}}
	require.Regexp(t, `hipster.*….*/AddItem`, drawn(d, 44, 4, 0, 0))
}
