package rounds

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
)

const (
	products = `[{"id":1,"name":"Kettle","cents":2499},{"id":2,"name":"Teapot","cents":1899}]`
	invented = `[{"id":1,"name":"Unknown","cents":0},{"id":2,"name":"Unknown","cents":0}]`
)

var (
	login  = workload.Operation{Path: "/login", Body: "{}", Prepare: true}
	review = workload.Operation{Path: "/reviews", Body: "{}"}
)

func usersWith(steps ...workload.Operation) workload.Spec {
	return workload.Spec{Name: "users", Target: workload.Targets{"http://web:8080/"}, Steps: steps}
}

// responding returns a side whose n-th sampled response has a body, without the fault and with it.
func responding(f figures, p Plan, healthy, faulty func(n int) string) Side {
	s, at, n := sideOf("side", f), p.pages()[0], 0
	read := func(count int, body func(int) string) samples {
		all := samples{}
		for range count {
			n++
			r := response.Of(200, nil, []byte(body(n)))
			r.Text = body(n)
			all[at] = append(all[at], r)
		}
		return all
	}

	for i := range s.Rounds {
		s.Rounds[i].Healthy.during = read(20, healthy)
		s.Rounds[i].during, s.Rounds[i].afterwards = read(4, faulty), read(1, healthy)
	}
	return s
}

func always(body string) func(int) string { return func(int) string { return body } }

func TestOtherContentIsNoPlainPass(t *testing.T) {
	numbered := func(body string) func(int) string {
		return func(n int) string { return fmt.Sprintf(`{"request":%d,"products":%s}`, 1000+n, body) }
	}
	hourly := func(n int) string { return fmt.Sprint(products, " at ", 10+(n+4)/25) }
	const differs, unchecked = "responses differ from the healthy ones", "Not checked: whether the responses"

	for name, want := range map[string]struct {
		users           workload.Spec
		healthy, faulty func(int) string
		doubt, note     string
	}{
		"a cached page":   {usersWith(), always(products), always(products), "", ""},
		"invented":        {usersWith(), always(products), always(invented), differs, "which never vary"},
		"one other price": {usersWith(), always(`{"cents":24}`), always(`{"cents":10}`), differs, "which never vary"},
		"behind a login": {
			usersWith(login, workload.Operation{Path: "/me"}), always(products), always(invented), differs, "20 of 25",
		},
		"declared as right": {
			usersWith(workload.Operation{ExpectBody: "name"}), always(products), always(invented), "", "differ from",
		},
		"a page that varies":      {usersWith(), numbered(products), numbered(products), "", unchecked},
		"invented, and it varies": {usersWith(), numbered(products), numbered(invented), differs, "differ from"},
		"a page with the hour":    {usersWith(), hourly, hourly, "", unchecked},
	} {
		p := plan(want.users)
		v := p.Judge(responding(figures{200, 2, 0}, p, want.healthy, want.healthy),
			responding(well, p, want.healthy, want.faulty))

		assert.Equal(t, want.doubt, v.Doubt, name)
		assert.Equal(t, want.doubt == "", v.Passes == expect.Holds, name)
		assert.Equal(t, want.note == "", len(v.Notes) == 0, name)
		assert.Contains(t, fmt.Sprint(v.Notes), want.note, name)
	}
}

func TestOtherContentThatTheControlHasTooIsNoDoubt(t *testing.T) {
	p := harmless(plan(usersWith()))
	control := responding(well, p, always(products), always(invented))

	assert.Equal(t, "no harm", wordsOf(p.Judge(control, responding(well, p, always(products), always(invented)))))
	assert.Equal(t, "could not tell: responses differ from the healthy ones",
		wordsOf(p.Judge(control, responding(well, p, always(products), always("[]")))))
}

func TestANoteDescribesResponsesAndItsExcerptsShowWhereTheyDiffer(t *testing.T) {
	p, top := plan(usersWith()), "<html><head><title>The shop of kettles and teapots</title></head><body>\n"
	own := responding(well, p, always(top+"Kettle"), always(top+"Unknown"))

	note := p.Judge(sideOf("main", figures{200, 2, 0}), own).Notes[0]
	require.Equal(t,
		[]string{"healthy: ...ts</title></head><body> Kettle", "instead: ...ts</title></head><body> Unknown"},
		note.Excerpts)
	require.Equal(t, []string{"healthy: status 200, 78 B", "instead: status 200, 79 B"}, note.Example)
}

// moment is half a second of a shop, in which users send ten requests through a proxy.
type moment struct{ served, db, queue uint64 }

var (
	origin  = time.Unix(1000, 0)
	working = moment{10, 10, 0}
)

func lasting(seconds int, m moment) []moment { return slices.Repeat([]moment{m}, 2*seconds) }

func snapshotsOf(moments ...[]moment) (seen []telemetry.Snapshot) {
	for i, m := range slices.Concat(moments...) {
		s := telemetry.Snapshot{Time: origin.Add(time.Duration(i+1) * period.Step), Window: period.Step}
		for _, name := range []string{"client", "proxy", "web", "db", "queue"} {
			s.Nodes = append(s.Nodes, telemetry.Node{
				Name: name, Service: name, Phase: engine.PhaseRunning, Health: telemetry.HealthReady,
			})
		}
		s.Nodes[0].Role = "client"

		link := func(from, to, protocol string, ended, failed uint64) {
			counts := telemetry.Counts{Sent: ended, Ended: ended, Failed: failed}
			requests := &telemetry.Requests{Protocol: protocol, Latest: counts}
			s.Links = append(s.Links, telemetry.Link{From: from, To: to, Requests: requests})
		}
		link("client", "proxy", "http", 10, 10-m.served)
		link("proxy", "web", "http", 10, 10-m.served)
		link("web", "db", "postgresql", m.db, 0)
		link("web", "queue", "kafka", m.queue, 0)

		var book due.Book
		start := time.Duration(i) * period.Step
		book.Report(origin, start)
		for n := range uint64(10) {
			at := start + time.Duration(n)*50*time.Millisecond
			if n < m.served {
				book.End(at, due.Outcome{Status: 200})
				book.Time(at, 2*time.Millisecond)
			} else {
				book.End(at, due.Outcome{Status: 502, Error: "status"})
				book.TimeError(at, 300*time.Millisecond)
			}
		}
		s.Traffic = []telemetry.Traffic{{Workload: "users", Due: book.Report(origin, start+period.Step)}}
		seen = append(seen, s)
	}
	return seen
}

func healthyTrial(m moment) experiment.Trial {
	return experiment.Trial{From: origin, To: origin.Add(10 * time.Second), Seen: snapshotsOf(lasting(11, m))}
}
