package calls

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

func TestALinkWithTLSIsNamedHoweverQuickTheActionIs(t *testing.T) {
	for protocol, requests := range map[string]*telemetry.Requests{
		"tls": {Protocol: telemetry.ProtocolTLS}, "tls or an unknown protocol": nil,
	} {
		bubble(t, protocol, func(t *testing.T) {
			s := newShop(func(p *process) error { // is over before the next Snapshot
				p.locked(func() {
					for i, size := range []uint64{120, emptyPacket} {
						p.links[i].Forward.Packets++
						p.links[i].Forward.Bytes += size
					}
				})
				return nil
			})
			s.links = []telemetry.Link{
				{From: "api", To: "api", Port: 3306, Protocol: "tcp", Requests: requests},
				{From: "api", To: "api", Port: 443, Protocol: "tcp", Requests: requests},
			}
			r := sweepOf(t, s, onlyURL())
			require.Equal(t, "links whose requests cannot be read: api → api:3306 ("+protocol+")", r.NotExamined()[0])
			require.Len(t, r.TLSAdvice(), 1)
			require.Contains(t, r.TLSAdvice()[0], "ssl_disabled")
		})
	}
}

func TestStepsThatOnlyPrepareAreNotBroken(t *testing.T) {
	site := func(attempts int) *shop {
		s := newShop(func(p *process) error {
			if err := p.call("db", "SELECT users", nothing); err != nil {
				return err
			}
			for range attempts {
				if p.call("redis", "INCR posts", nothing) == nil {
					return nil
				}
			}
			return errBroken
		})
		s.login = func(p *process) error {
			if p.call("db", "SELECT users", nothing) != nil || p.call("db", "INSERT sessions", nothing) != nil {
				p.add("failed logins", 1)
				return errBroken
			}
			return nil
		}
		return s
	}
	bubble(t, "the login makes the same call as the page", func(t *testing.T) {
		s, o := site(2), onlyURL("error", "lose-response", "outage")
		o.Actions[0].preparing = 1
		r := sweepOf(t, s, o)
		require.Len(t, r.Actions[0].Calls, 2)
		require.Empty(t, triesWith(r, expect.Unknown))
		require.Equal(t, "503", r.Outcomes[len(r.Outcomes)-1].User.Status)
		require.Zero(t, s.add("failed logins", 0))
		require.Equal(t, []string{"api → db INSERT sessions"}, r.Others)
		require.Len(t, r.Findings, 1)
		require.Contains(t, r.Findings[0].Scenario("shop", "", nil), "prepare: 1")
		require.Equal(t, expect.Fails, replay(t, site(2), r.Findings[0]).Verdict)
		require.Equal(t, expect.Holds, replay(t, site(1), r.Findings[0]).Verdict)
	})
}

func TestAnExportThatIgnoresABrokenResultIsAFinding(t *testing.T) {
	export := func(checks bool) *shop {
		return newShop(func(p *process) error {
			begun := false
			err := p.exchange(p.api, "mysql", "SELECT products", nothing, p.dead, func(e *telemetry.Exchange) {
				begun = e.Fault == wire.ActionPieces
			})
			p.page = posts
			if err != nil && begun && !checks {
				p.page, err = posts[:len(posts)*9/10], nil
			}
			return err
		})
	}
	bubble(t, "a tenth of the rows is missing", func(t *testing.T) {
		r := sweepOf(t, export(false), onlyURL())
		require.Equal(t, []string{"if the response of api → mysql SELECT products breaks off, the user gets 200 " +
			"with only 13 kB, although the request fails if this call gets an error"}, texts(r))
		require.Equal(t, expect.Fails, replay(t, export(false), r.Findings[0]).Verdict)
		require.Equal(t, expect.Holds, replay(t, export(true), r.Findings[0]).Verdict)
		require.Empty(t, texts(sweepOf(t, export(true), onlyURL())))
	})
}

// largePage reads 14 tables and writes to three.
func largePage(p *process) error {
	_ = p.within(time.Second, "redis", "GET page", nothing)
	for i := range 17 {
		statement := map[bool]string{true: "SELECT", false: "DELETE"}[i < 14]
		if err := p.call("db", fmt.Sprint(statement, " t", i), nothing); err != nil {
			return err
		}
	}
	return nil
}

func TestASmallBudgetGoesToEachKindOnEachLinkAndThenToWrites(t *testing.T) {
	bubble(t, "18 calls in 90 s", func(t *testing.T) {
		o := onlyURL()
		o.Budget = 90 * time.Second
		r := sweepOf(t, newShop(largePage), o)
		kinds := map[string]bool{}
		for _, try := range r.Outcomes {
			if try.Call.To == "db" {
				kinds[try.Kind] = true
			}
		}
		require.Len(t, kinds, 8, "all but duplicate, hang and a second kill: %v", kinds)
		made := triesWith(r, expect.Holds)
		require.Contains(t, made[:slices.Index(made, "error api → db SELECT t0")], "lose-response api → db DELETE t16")
		require.Greater(t, r.Estimate, 2*o.Budget.Seconds())
	})
}

func TestThePlanKnowsAboutHowLongTheSweepTakes(t *testing.T) {
	bubble(t, "in virtual time", func(t *testing.T) {
		r := sweepOf(t, newShop(largePage), onlyURL("* db * t1", "* db * t15", "redis"))
		require.InEpsilon(t, r.Seconds, r.Estimate, 0.3)
	})
}

func TestTheCallsOfATimerAreNamed(t *testing.T) {
	bubble(t, "a token is refreshed every 10 s", func(t *testing.T) {
		s := newShop(func(p *process) error {
			err := p.call("db", "SELECT posts", nothing)
			if err != nil {
				_ = p.call("db", "ROLLBACK", nothing)
			}
			return err
		})
		ctx := t.Context()
		go func() {
			for {
				select {
				case <-ctx.Done():
					return
				case <-time.After(10 * time.Second):
					s.report(telemetry.Exchange{Time: time.Now(), From: "api", To: "auth", Operation: "POST /token"})
				}
			}
		}()
		r := sweepOf(t, s, onlyURL())
		require.Contains(t, r.NotExamined(), "calls that a timer makes: api → auth POST /token (every 10s)")
		require.Equal(t, []string{"api → db ROLLBACK"}, r.Others)
	})
}

func TestTheCallsOfAStartAreNoTimer(t *testing.T) {
	bubble(t, "the sweep restarts the service twice", func(t *testing.T) {
		s := newShop(calling(1, "db SELECT posts"))
		s.started = func() {
			s.work.Go(func() {
				time.Sleep(100 * time.Millisecond)
				s.report(telemetry.Exchange{Time: time.Now(), From: "api", To: "db", Operation: "CREATE"})
			})
		}

		r := sweepOf(t, s, onlyURL())
		require.Empty(t, r.Timers)
		require.Contains(t, r.Others, "api → db CREATE")
	})
}

func TestAPoolThatClosesIdleConnectionsIsNotTakenForTLS(t *testing.T) {
	bubble(t, "each says goodbye", func(t *testing.T) {
		s := newShop(func(p *process) error {
			p.locked(func() {
				p.links[0].Forward.Packets += 3
				p.links[0].Forward.Bytes += 3*emptyPacket + maxGoodbye
			})
			return nil
		})
		s.links = []telemetry.Link{{From: "api", To: "api", Port: 5432, Protocol: "tcp"}}

		require.Empty(t, sweepOf(t, s, onlyURL()).TLSAdvice())
	})
}
