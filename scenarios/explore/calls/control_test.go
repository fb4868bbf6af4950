package calls

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
)

func TestAVariantThatTheControlHasMissedIsNoFinding(t *testing.T) {
	for seed := range uint64(4) {
		bubble(t, fmt.Sprint(seed), func(t *testing.T) {
			chance := rand.New(rand.NewPCG(seed, 0))
			s := newShop(func(p *process) error {
				_ = p.within(time.Second, "redis", "GET banner", nothing)
				p.page = prose
				p.locked(func() {
					if p.counts["orders"] > healthyOrders && chance.Float64() < 0.15 {
						p.page = "Try it now, at " + time.Now().Format(time.TimeOnly)
					}
				})
				return p.call("db", "SELECT now", nothing)
			})
			r := sweepOf(t, s, onlyURL())
			require.Empty(t, texts(r))
			require.Empty(t, r.Restarted)
			require.Contains(t, r.Summary(), "No finding.")
		})
	}
}

func TestAResponseThatStaysWrongHasAScenario(t *testing.T) {
	spoilt := func(stays bool) *shop {
		return forgetting("spoilt", func(p *process) error {
			p.page = `{"status":"confirmed"}`
			if p.add("spoilt", 0) > 0 && stays {
				p.page = `{"status":"failed"}`
				return nil
			}
			err := p.call("db", "SELECT orders", nothing)
			if err != nil {
				p.set("spoilt", 1)
			}
			return err
		})
	}
	bubble(t, "with status 200", func(t *testing.T) {
		r := sweepOf(t, spoilt(true), onlyURL("error"))
		require.Equal(t, []string{"if api → db SELECT orders is answered with an error just once, " +
			"POST /checkout does not work again: 20s later, users get 200 (other content)"}, texts(r))
		require.Equal(t, expect.Fails, replay(t, spoilt(true), r.Findings[0]).Verdict)
		require.Equal(t, expect.Holds, replay(t, spoilt(false), r.Findings[0]).Verdict)
	})
}

func TestAServiceThatIsEmptyForEverAfterItsRestartIsAFinding(t *testing.T) {
	bubble(t, "it does not load its posts again", func(t *testing.T) {
		s := newShop(func(p *process) error {
			if p.add("restarted", 0) == 0 {
				p.page = posts
			}
			return p.call("db", "SELECT visits", nothing)
		})
		s.started = func() { s.set("restarted", 1) }
		_, err := Run(t.Context(), s, onlyURL())
		require.ErrorContains(t, err, "does not work after a restart of api: users get 200 (0 B instead of 14 kB)")

		s.set("restarted", 0)
		o := onlyURL()
		o.Spares = Sparing([]string{"api"})
		r := sweepOf(t, s, o)
		require.Len(t, r.Findings, 1)
		require.Regexp(t, `^POST /checkout: if api dies .* users get 200 \(0 B instead of 14 kB\)$`, r.Findings[0].Text)
		require.NotEmpty(t, r.Down)
	})
}

func TestOneGoodRoundDoesNotEndTheTrouble(t *testing.T) {
	bubble(t, "one of five connections is spoilt, and a round has four users", func(t *testing.T) {
		r := sweepOf(t, forgetting("spoilt", func(p *process) error {
			turn := p.add("turn", 1)
			if p.add("spoilt", 0) == turn%5+1 {
				return errBroken
			}
			err := p.call("db", "UPDATE stock", nothing)
			if err != nil {
				p.set("spoilt", (turn+1)%5+1)
			}
			return err
		}), onlyURL("error"))
		require.Len(t, r.Findings, 1)
		require.Contains(t, r.Findings[0].Text, "just once, POST /checkout does not work again")
	})
}

// twoActions is a shop whose second action runs the function list.
type twoActions struct {
	*shop
	order, list func(*process) error
}

func (l twoActions) SendNext(ctx context.Context, name string, operation int) (string, error) {
	l.checkout = map[int]func(*process) error{1: l.list, 2: l.order}[operation]
	return l.shop.SendNext(ctx, name, operation)
}

func TestWhatAnotherActionHasWrittenIsNotBlamedOnATry(t *testing.T) {
	bubble(t, "the list is empty in its control", func(t *testing.T) {
		lab := twoActions{shop: newShop(nil)}
		lab.order = func(p *process) error { return p.call("db", "INSERT orders", func() { p.add("rows", 1) }) }
		lab.list = func(p *process) error {
			p.page = `{"orders":[` + strings.Repeat(`{"item":"tea"},`, min(p.add("rows", 0), 3)) + `]}`
			return p.call("db", "SELECT orders", nothing)
		}
		o := onlyURL("error")
		o.Actions = append(o.Actions, Action{Name: "POST /orders", Workload: "buyers", Operation: 2})
		r, err := Run(t.Context(), lab, o)
		require.NoError(t, err)
		require.Len(t, triesWith(r, expect.Holds), 2)
		require.Empty(t, r.Notes())
	})
}

func TestAPermissionCheckThatFailsOpenIsAFinding(t *testing.T) {
	gate := func(failsOpen bool) *shop {
		s := newShop(func(p *process) error {
			p.page, p.status = "Access denied", 403
			if p.within(time.Second, "policy", "GET /allowed", nothing) != nil && failsOpen {
				p.page, p.status = posts, 200
			}
			return nil
		})
		s.expects = 403
		return s
	}
	bubble(t, "its control is 403", func(t *testing.T) {
		r := sweepOf(t, gate(true), onlyURL())
		require.Equal(t, []string{"if api → policy GET /allowed is answered with an error, the user gets 200, " +
			"although they are refused without the fault"}, texts(r))
		require.Equal(t, expect.Fails, replay(t, gate(true), r.Findings[0]).Verdict)
		require.Equal(t, expect.Holds, replay(t, gate(false), r.Findings[0]).Verdict)
		require.Empty(t, texts(sweepOf(t, gate(false), onlyURL())))
	})
}
