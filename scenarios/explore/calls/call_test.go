package calls

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

const everyJobDone = "every job is done"

// queueShop has a worker that takes its jobs with a poll, until ctx ends.
func queueShop(ctx context.Context, pollTimeout time.Duration) *shop {
	jobs := make(chan struct{}, 100)
	s := newShop(func(p *process) error {
		return p.call("redis", "LPUSH", func() {
			p.add(everyJobDone, 1)
			jobs <- struct{}{}
		})
	})
	go func() {
		for ctx.Err() == nil {
			e := telemetry.Exchange{
				Time: time.Now(), From: "worker", To: "redis", Protocol: "redis", Operation: "BRPOP", Blocking: true,
			}
			select {
			case <-jobs:
				e.Status = "ok"
			case <-time.After(pollTimeout):
				e.Status = emptyPoll
			case <-ctx.Done():
			}
			if e.Status == "ok" && s.hit(e.From, e.To, e.Operation) != nil {
				e.Fault, e.Status, e.Failed = wire.ActionLoseResponse, telemetry.StatusUnanswered, true
			}
			s.report(e)
			if e.Status == "ok" {
				s.add(everyJobDone, -1)
			}
		}
	}()
	return s
}

func TestAPollThatReturnsTheJobIsACallOfTheAction(t *testing.T) {
	for _, timeout := range []time.Duration{time.Second, 4 * time.Second, time.Hour} {
		bubble(t, timeout.String(), func(t *testing.T) {
			o := options(counted(everyJobDone))
			o.Select = Selecting([]string{"lose-response"}, nil)
			r := sweepOf(t, queueShop(t.Context(), timeout), o)
			require.Equal(t, []string{"lose-response worker → redis BRPOP"}, triesWith(r, expect.Fails))
			require.Equal(t, []string{"lose-response api → redis LPUSH"}, triesWith(r, expect.Holds))
			require.True(t, r.Findings[0].Repeated)
			require.Equal(t, minQuiet, r.Findings[0].quiet, "the wait of a poll is no pause of the action")
			rows := drawnRows(t, r.Findings[0])
			require.Subset(t, rows, []string{"BRPOP", "LPUSH"})
			require.Contains(t, rows[len(rows)-1], "breaks", "the conclusion comes last")
			require.Equal(t, []string{"monitor → payments GET /state"}, r.Background)
			require.Equal(t, expect.Fails, replay(t, queueShop(t.Context(), timeout), r.Findings[0]).Verdict)
		})
	}
}

func TestAPipelineIsOneCall(t *testing.T) {
	send := func(p *process, commands ...string) {
		var all []telemetry.Exchange
		for _, name := range commands {
			e := telemetry.Exchange{Time: time.Now(), From: "api", To: "redis", Protocol: "redis", Operation: name}
			all = append(all, e)
		}
		time.Sleep(time.Millisecond)
		p.report(all...)
	}
	bubble(t, "two transactions and a subscription", func(t *testing.T) {
		var tries []Try
		o := options()
		o.Select = func(all []Try) (_ []Try, err error) {
			tries, err = Selecting([]string{"ZREM"}, nil)(slices.Clone(all))
			return slices.DeleteFunc(all, func(t Try) bool { return t.check() == nil }), err
		}
		r := sweepOf(t, newShop(func(p *process) error {
			send(p, "SUBSCRIBE")
			send(p, "MULTI", "ZADD", "ZADD", "EXEC")
			send(p, "MULTI", "ZREM", "EXEC")
			return nil
		}), o)
		require.Len(t, r.Actions[0].Calls, 3)
		require.Equal(t, "api → redis MULTI+ZADD+EXEC", r.Actions[0].Calls[1].Words())
		faults := map[string]string{}
		for _, try := range tries {
			faults[try.Kind] = strings.Join(try.fault()[4:], " ")
		}
		require.Equal(t, "--operation EXEC --nth 2", faults["lose-response"])
		require.Equal(t, "--operation EXEC --nth 2", faults["error"])
		require.Equal(t, "--operation MULTI --then drop --nth 2", faults["kill-before"])
		require.Len(t, r.Untried, 11+2, "each kind at SUBSCRIBE, and the duplicates")
	})
}

func TestAChannelThatWasOpenBeforeIsNamed(t *testing.T) {
	const charge = "shop.v1.Payments/Charge"
	bubble(t, "gRPC", func(t *testing.T) {
		reconnectedFor := ""
		s := newShop(func(p *process) error {
			if faults, _ := p.Faults(t.Context()); len(faults) > 0 && faults[0].ID != reconnectedFor {
				reconnectedFor = faults[0].ID
				p.report(telemetry.Exchange{
					Time: time.Now(), From: "api", To: "payments", Protocol: "grpc", Operation: charge,
					Status: refusedStream, Failed: true,
				})
			}
			call := func() error {
				work := func() { p.add(chargedTwice, min(p.add("charges of "+p.order, 1)-1, 1)) }
				return p.exchange("api", "payments", charge, work, p.dead, func(e *telemetry.Exchange) {
					e.Protocol = "grpc"
					if reconnectedFor == "" {
						e.Operation = "(unknown)"
					}
				})
			}
			if call() == nil {
				return nil
			}
			return call()
		})
		o := options(counted(chargedTwice))
		o.Select = Selecting([]string{"lose-response"}, nil)
		r := sweepOf(t, s, o)
		require.Equal(t, []string{"lose-response api → payments " + charge}, triesWith(r, expect.Fails))
		require.Equal(t, []string{
			"POST /checkout", "Payments/Charge", "fault: the response is lost", "unanswered", "Payments/Charge", "200",
			"200", "#34;no order is charged twice#34; breaks",
		}, drawnRows(t, r.Findings[0]))
	})
}

// drawnRows returns the texts in the diagram of a finding, without their times.
func drawnRows(t *testing.T, f Finding) (rows []string) {
	t.Helper()
	var text strings.Builder
	require.NoError(t, f.Diagram.Mermaid(&text))
	for line := range strings.Lines(text.String()) {
		if _, row, ok := strings.Cut(line, ": "); ok {
			row, _, _ = strings.Cut(strings.TrimPrefix(row, "↯ "), " (at ")
			if strings.Contains(line, "--") { // a response
				row = strings.Fields(strings.TrimPrefix(row, "failed "))[0]
			}
			rows = append(rows, strings.ReplaceAll(row, "#58;", ":"))
		}
	}
	return rows
}

func TestADiagramShowsTheBrokenCallItsRetryAndTheEffectInOrder(t *testing.T) {
	bubble(t, "a job is queued twice", func(t *testing.T) {
		s := newShop(func(p *process) error {
			jobs := 0
			for range 20 {
				_ = p.call("db", "SELECT", func() {})
			}
			if p.call("queue", "POST /jobs", func() { jobs++ }) != nil {
				_ = p.call("queue", "GET /handshake", func() {})
				_ = p.call("queue", "POST /jobs", func() { jobs++ })
			}
			for range jobs {
				_ = p.call("db", "SELECT", func() {})
				_ = p.charge()
			}
			return nil
		})
		o := options(counted(chargedTwice))
		o.Select = Selecting([]string{"lose-response queue"}, nil)
		require.Equal(t, []string{
			"POST /checkout", "POST /jobs", "fault: the response is lost", "unanswered", "POST /jobs", "200",
			"POST /charge", "200", "POST /charge", "200", "200", "#34;no order is charged twice#34; breaks",
		}, drawnRows(t, sweepOf(t, s, o).Findings[0]))
	})
}

func TestACallThatCannotBeHitCostsOneTry(t *testing.T) {
	bubble(t, "the wire does not affect it", func(t *testing.T) {
		s := newShop(func(p *process) error {
			p.report(telemetry.Exchange{Time: time.Now(), From: "api", To: "feed", Protocol: "http",
				Operation: "GET /"})
			return nil
		})
		o := options()
		o.Select = Selecting([]string{"feed"}, nil)
		r := sweepOf(t, s, o)
		require.Equal(t, []string{"error api → feed GET /", "hold-response api → feed GET /"},
			triesWith(r, expect.Unknown), "one for its request, and one for its response")
		require.Contains(t, r.NotExamined(), "8 tries: "+Unreachable)
		require.Less(t, r.Seconds, 30.0, "in virtual time")
	})
}

func TestEachLinkGetsATryBeforeAnyGetsASecondAndWritesComeFirst(t *testing.T) {
	bubble(t, "three links", func(t *testing.T) {
		s := newShop(func(p *process) error {
			_ = p.call("catalogue", "GET /items", func() {})
			for _, statement := range []string{"SELECT", "INSERT", "COMMIT"} {
				_ = p.call("db", statement, func() {})
			}
			return p.call("payments", "POST /charge", func() {})
		})
		var order []string
		for _, o := range sweepOf(t, s, options(counted(chargedTwice))).Outcomes {
			order = append(order, o.Words())
		}
		require.Equal(t, []string{
			"lose-response api → db COMMIT", "lose-response api → payments POST /charge",
			"error api → catalogue GET /items", "lose-response api → db INSERT", "error api → db SELECT",
			"duplicate client → api POST /checkout", "error api → db INSERT", "error api → payments POST /charge",
			"hold-response api → catalogue GET /items",
		}, order[:9])
	})
}

func TestThePingOfAConnectionPoolIsTriedLast(t *testing.T) {
	calls := []Call{
		{From: "api", To: "redis", Operation: "PING", Number: 1},
		{From: "api", To: "redis", Operation: "GET", Number: 1},
	}
	tries := inTurns(triesOf([]Recording{{Calls: calls}}, Kinds(DefaultHold), "client"), true)
	first := slices.IndexFunc(tries, func(t Try) bool { return t.Call.Operation == "PING" })
	require.Equal(t, len(tries)/2, first)
}

func TestOneTryIsSelectedByItsFaultAndItsCall(t *testing.T) {
	charge := Call{From: "api", To: "payments", Operation: "POST /charge", Number: 1}
	again, report := charge, Call{From: "api", To: "telemetry", Operation: "POST /", Number: 1}
	again.Number = 2
	all := triesOf([]Recording{{Calls: []Call{charge, again, report}}}, Kinds(DefaultHold), "client")
	for pattern, want := range map[string][]string{
		"hold-response telemetry":              {"hold-response api → telemetry POST /"},
		"error api->payments POST /charge #2":  {"error api → payments POST /charge #2"},
		"error api → payments POST /charge #1": {"error api → payments POST /charge"},
		"pieces POST /charge":                  {"pieces " + charge.Words(), "pieces " + again.Words()},
	} {
		selected, err := Selecting([]string{pattern}, nil)(slices.Clone(all))
		require.NoError(t, err)
		var words []string
		for _, try := range selected {
			words = append(words, try.Words())
		}
		require.Equal(t, want, words, pattern)
	}
	_, err := Selecting([]string{"error telemetry POST /charge"}, nil)(all)
	require.ErrorContains(t, err, "selects no try")
}
