package calls

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// These tests sweep small applications without invariants, as a user with only a URL would.

func nothing() {}

var posts = strings.Repeat("a post\n", 2000)

// within makes a call, and gives up after some time.
func (p *process) within(timeout time.Duration, to, operation string, work func()) error {
	result := make(chan error, 1)
	p.work.Go(func() { result <- p.call(to, operation, work) })
	select {
	case err := <-result:
		return err
	case <-time.After(timeout):
		return errBroken
	}
}

func (s *shop) set(name string, n int) { s.locked(func() { s.counts[name] = n }) }

// forgetting returns a shop whose api loses a count when it is started again.
func forgetting(name string, checkout func(*process) error) *shop {
	s := newShop(checkout)
	s.started = func() { s.set(name, 0) }
	return s
}

// locking takes a lock in Redis for each page. With a time to live, the lock ends by itself.
func locking(ttl time.Duration) *shop {
	var until time.Time
	return newShop(func(p *process) error {
		taken := false
		err := p.call("redis", "SET lock", func() {
			if time.Now().After(until) {
				taken, until = true, time.Now().Add(ttl)
			}
		})
		if err != nil || !taken {
			return errBroken
		}
		_ = p.call("redis", "DEL lock", func() { until = time.Time{} })
		return nil
	})
}

// pooling has ten connections, and may lose one with each failed query.
func pooling(leaks bool) *shop {
	return forgetting("leaked", func(p *process) error {
		if p.add("leaked", 0) >= 10 {
			return errBroken
		}
		err := p.call("db", "SELECT orders", nothing)
		if err != nil && leaks {
			p.add("leaked", 1)
		}
		return err
	})
}

// timingOut has ten connections, and may lose one with each query that takes too long.
func timingOut(leaks bool) *shop {
	return forgetting("leaked", func(p *process) error {
		if p.add("leaked", 0) >= 10 {
			return errBroken
		}
		start := time.Now()
		err := p.within(time.Second, "db", "SELECT orders", nothing)
		if time.Since(start) >= time.Second && leaks {
			p.add("leaked", 1)
		}
		return err
	})
}

// reading may take the first piece of a response for the whole.
func reading(whole bool) *shop {
	return newShop(func(p *process) error {
		p.page = posts
		return p.exchange(p.api, "posts", "GET /posts", nothing, p.dead, func(e *telemetry.Exchange) {
			if e.Fault == "pieces" && !whole {
				p.page = posts[:1]
			}
		})
	})
}

// transacting uses three connections in turn. Without a rollback, a failed statement spoils its connection.
func transacting(rollsBack bool) *shop {
	return forgetting("spoilt", func(p *process) error {
		connection := p.add("turn", 1)%3 + 1
		if p.add("spoilt", 0) == connection {
			return errBroken
		}
		err := p.call("db", "UPDATE stock", nothing)
		if err != nil && !rollsBack {
			p.set("spoilt", connection)
		}
		return err
	})
}

// apologizing answers a failed call with an apology, and may give that the status 200.
func apologizing(status int) *shop {
	return newShop(func(p *process) error {
		p.page = posts
		if p.within(time.Second, "posts", "GET /posts", nothing) == nil {
			return nil
		}
		p.page, p.status = "Sorry, something went wrong", status
		if status >= 400 {
			return errBroken
		}
		return nil
	})
}

// caching waits for its optional cache for some time.
func caching(timeout time.Duration) *shop {
	return newShop(func(p *process) error {
		_ = p.within(timeout, "redis", "GET page", nothing)
		p.page = posts
		return nil
	})
}

// mixing leaves a late response in its connection, which the next user then gets.
func mixing(closes bool) *shop {
	previous := ""
	return forgetting("behind", func(p *process) error {
		own := previous
		previous = p.order
		if p.within(time.Second, "redis", "GET user:<id>", nothing) != nil {
			if !closes {
				p.set("behind", 1)
			}
			return errBroken
		}
		if p.add("behind", 0) == 0 {
			own = p.order
		}
		p.page = "the profile of " + own + "; with its usual words"
		return nil
	})
}

// repeating makes a call up to some times, and shows how often it has taken effect.
func repeating(to, operation string, attempts int, shows bool) *shop {
	return newShop(func(p *process) (err error) {
		if p.again && shows { // it knows the order
			return errBroken
		}
		for range attempts {
			if err = p.within(time.Second, to, operation, func() { p.add("effects", 1) }); err == nil {
				break
			}
		}
		if shows {
			p.page = fmt.Sprint("balance ", 1000-5*p.add("effects", 0))
		}
		return err
	})
}

// restarting exits if its call fails, and its restart policy starts it again.
func restarting(delay time.Duration) *shop {
	return newShop(func(p *process) error {
		err := p.charge()
		if err != nil {
			p.work.Go(func() {
				time.Sleep(delay)
				p.locked(func() { p.exit(1) })
				time.Sleep(700 * time.Millisecond)
				p.locked(func() { p.down = false })
			})
		}
		return err
	})
}

func waiting(timeout time.Duration) *shop {
	s := newShop(func(p *process) error { return p.call("stock", "GET /count", nothing) })
	s.timeout = timeout
	return s
}

func onlyURL(only ...string) Options {
	o := options()
	o.Select = Selecting(only, nil)
	return o
}

func TestAFlawIsFoundWithOnlyAURLAndItsScenarioFailsUntilItIsFixed(t *testing.T) {
	const never = 1000 * time.Hour
	for name, c := range map[string]struct {
		flawed, fixed func() *shop
		only          []string
		text          string
	}{
		"a pool leaks": {
			func() *shop { return pooling(true) }, func() *shop { return pooling(false) }, nil,
			"if api → db SELECT orders fails for many users in a row, POST /checkout does not work again: " +
				"1m05s later, users get 503",
		},
		"a pool leaks with each timeout": {
			func() *shop { return timingOut(true) }, func() *shop { return timingOut(false) }, nil,
			"if api → db SELECT orders fails for many users in a row, POST /checkout does not work again: " +
				"1m05s later, users get 503",
		},
		"a response is read only once": {
			func() *shop { return reading(false) }, func() *shop { return reading(true) }, nil,
			"if the response of api → posts GET /posts arrives in pieces, the user gets 200 (1 B instead of 14 kB), " +
				"although no byte is lost",
		},
		"a rollback is missing": {
			func() *shop { return transacting(false) }, func() *shop { return transacting(true) }, []string{"error"},
			"if api → db UPDATE stock is answered with an error just once, POST /checkout does not work again: " +
				"20s later, 1 of 4 users get 503",
		},
		"an error is an empty page": {
			func() *shop { return apologizing(200) }, func() *shop { return apologizing(500) }, nil,
			"if api → posts GET /posts is answered with an error, the user gets 200 (27 B instead of 14 kB), " +
				"and no error of the server",
		},
		"an error is a missing page": {
			func() *shop { return apologizing(404) }, func() *shop { return apologizing(503) }, nil,
			"if api → posts GET /posts is answered with an error, the user gets 404, and no error of the server",
		},
		"an optional call has no timeout": {
			func() *shop { return caching(never) }, func() *shop { return caching(5 * time.Second) }, nil,
			"if the response of api → redis GET page does not come, the user still waits after 11s, " +
				"although it can succeed without this call",
		},
		"a required call has no timeout": {
			func() *shop { return waiting(never) }, func() *shop { return waiting(30 * time.Second) }, nil,
			"if the response of api → stock GET /count does not come, the user still waits after 32s: " +
				"no timeout has ended the call",
		},
		"responses are mixed up": {
			func() *shop { return mixing(false) }, func() *shop { return mixing(true) }, []string{"hold-response"},
			"if the response of api → redis GET user:<id> is 3s late just once, POST /checkout does not work again: " +
				"20s later, users get 200 (another user's data)",
		},
		"a counter is raised twice": {
			func() *shop { return repeating("redis", "INCR views", 2, false) },
			func() *shop { return repeating("redis", "INCR views", 1, false) }, nil,
			"if the response of api → redis INCR views is lost, api sends it again, and it takes effect twice",
		},
		"a payment shows twice": {
			func() *shop { return repeating("bank", "POST /pay", 2, true) },
			func() *shop { return repeating("bank", "POST /pay", 1, true) }, []string{"lose-response"},
			"if the response of api → bank POST /pay is lost, api sends it again, " +
				"and a number in the user's response moves twice as far as usual",
		},
		"retries multiply": {
			func() *shop { return repeating("stock", "GET /count", 9, false) },
			func() *shop { return repeating("stock", "GET /count", 8, false) }, nil,
			"if api → stock GET /count fails for many users in a row, it is made 9 times for each of them",
		},
		"a restart policy hides a crash": {
			func() *shop { return restarting(0) }, func() *shop { return newShop((*process).charge) },
			[]string{"error"},
			"if api → payments POST /charge is answered with an error, api exits with code 1, " +
				"and its restart policy starts it again",
		},
		"a crash comes late": {
			func() *shop { return restarting(2 * time.Second) }, func() *shop { return newShop((*process).charge) },
			[]string{"error", "pieces", "duplicate"},
			"if api → payments POST /charge is answered with an error, api exits with code 1, " +
				"and its restart policy starts it again",
		},
	} {
		bubble(t, name, func(t *testing.T) {
			r := sweepOf(t, c.flawed(), onlyURL(c.only...))
			require.Equal(t, []string{c.text}, texts(r))
			require.Empty(t, triesWith(r, expect.Unknown))
			require.Empty(t, r.Gaps())
			require.Empty(t, r.Down)
			f := r.Findings[0]
			require.True(t, f.Repeated)
			run := replay(t, c.flawed(), f)
			require.Equal(t, expect.Fails, run.Verdict, "%+v", run.Steps)
			run = replay(t, c.fixed(), f)
			require.Equal(t, expect.Holds, run.Verdict, "%+v", run.Steps)
			require.Empty(t, texts(sweepOf(t, c.fixed(), onlyURL(c.only...))))
		})
	}
}

func TestALockThatStaysIsTheFirstFindingAndNamesTheGuiltyTry(t *testing.T) {
	const text = "if the response of api → redis SET lock is lost just once, POST /checkout does not work again: " +
		"20s later, users get 503"
	bubble(t, "in a lab that cannot be repaired", func(t *testing.T) {
		r := sweepOf(t, locking(time.Hour), onlyURL())
		require.Equal(t, []string{strings.Replace(text, " just once", "", 1)}, texts(r))
		require.Equal(t, []string{"lose-response api → redis SET lock"}, triesWith(r, expect.Fails))
		require.Empty(t, triesWith(r, expect.Unknown))
		require.Contains(t, r.Findings[0].Others()[0], "unconfirmed")
		require.Equal(t, "503 4ms [1] once", cellsOf(r)["api → redis SET lock"][0])
		require.Contains(t, r.Summary(), "1 finding. shop is left broken: POST /checkout does not work again")
		require.Contains(t, r.NotExamined()[0], "ended early")
		require.Equal(t, expect.Fails, replay(t, locking(time.Hour), r.Findings[0]).Verdict)
		require.Equal(t, expect.Holds, replay(t, locking(10*time.Second), r.Findings[0]).Verdict)
	})
	bubble(t, "in a lab that is recreated", func(t *testing.T) {
		o := onlyURL()
		o.Recreate = func(context.Context) (Lab, error) { return locking(time.Hour), nil }
		r := sweepOf(t, locking(time.Hour), o)
		require.Equal(t, []string{text}, texts(r))
		require.True(t, r.Findings[0].Repeated)
		require.Contains(t, triesWith(r, expect.Fails), "error api → redis DEL lock")
		require.Contains(t, triesWith(r, expect.Fails), "kill-after api → redis SET lock")
		require.Empty(t, r.Down)
	})
}

func TestALeakThatSingleFaultsUseUpIsRepeatedUntilItShowsAgain(t *testing.T) {
	bubble(t, "one connection is left", func(t *testing.T) {
		s := pooling(true)
		o := onlyURL("error")
		o.Planned = func(Result, []Try) { s.set("leaked", 9) }
		o.Budget = 25 * time.Second // ends before the confirmation
		r := sweepOf(t, s, o)
		require.Equal(t, []string{"if api → db SELECT orders is answered with an error 10 times, " +
			"POST /checkout does not work again: 20s later, users get 503"}, texts(r))
		require.Empty(t, r.Unexplained)
		require.Equal(t, []string{"api"}, r.Restarted)
		require.Equal(t, expect.Fails, replay(t, pooling(true), r.Findings[0]).Verdict)
		require.Equal(t, expect.Holds, replay(t, pooling(false), r.Findings[0]).Verdict)
	})
}

func TestAHealthyApplicationHasNoFinding(t *testing.T) {
	showing := func(page func(p *process, n int) string) func() *shop {
		return func() *shop {
			return forgetting("pages", func(p *process) error {
				_ = p.within(time.Second, "redis", "GET page", nothing)
				p.page = page(p, p.add("pages", 1))
				return p.call("db", "SELECT posts", nothing)
			})
		}
	}
	for name, newApp := range map[string]func() *shop{
		"its page grows, and is empty after a restart": showing(func(_ *process, n int) string {
			return strings.Repeat("one more order ", n)
		}),
		"its size varies": showing(func(_ *process, n int) string { return posts[:300+n*7919%4000] }),
		"it shows the latest orders": showing(func(_ *process, n int) (page string) {
			for i := range 20 {
				page += fmt.Sprintf("order-%d ", 100+n+i)
			}
			return page
		}),
		"it shows the minute": showing(func(*process, int) string { return "it is " + time.Now().Format("15:04 now") }),
		"its machine is busy": showing(func(_ *process, n int) string {
			time.Sleep(time.Duration(n%17/16) * 2500 * time.Millisecond)
			return posts
		}),
		"its page is slow": showing(func(*process, int) string {
			time.Sleep(12 * time.Second)
			return posts
		}),
		"its lock expires": func() *shop { return locking(8 * time.Second) },
		"its pool reconnects once": func() *shop {
			return newShop(func(p *process) error {
				if p.add("stale", 0) > 0 {
					p.set("stale", 0)
					return errBroken
				}
				err := p.call("db", "SELECT posts", nothing)
				if err != nil {
					p.set("stale", 1)
				}
				return err
			})
		},
		"it leaves out a part of its page": func() *shop {
			return newShop(func(p *process) error {
				p.page = posts
				if p.within(time.Second, "advice", "GET /similar", nothing) != nil {
					p.page = posts[:len(posts)/2]
				}
				return nil
			})
		},
		"its circuit breaker stays open for a minute": func() *shop {
			return newShop(func(p *process) error {
				if int(time.Now().Unix()) < p.add("open until", 0) {
					return errBroken
				}
				err := p.within(time.Second, "stock", "GET /count", nothing)
				if err == nil {
					p.set("failures", 0)
				} else if p.add("failures", 1) >= 5 {
					p.set("open until", int(time.Now().Add(time.Minute).Unix()))
				}
				return err
			})
		},
		"its health check runs once a minute": func() *shop {
			s := newShop(func(p *process) error { return p.call("db", "SELECT posts", nothing) })
			s.started = func() { s.locked(func() { s.readyFrom = time.Now().Add(time.Minute) }) }
			return s
		},
		"it takes 90 s to start": func() *shop {
			s := newShop(func(p *process) error { return p.call("db", "SELECT posts", nothing) })
			s.started = func() { s.locked(func() { s.listensFrom = time.Now().Add(90 * time.Second) }) }
			return s
		},
	} {
		bubble(t, name, func(t *testing.T) {
			r := sweepOf(t, newApp(), onlyURL())
			require.Empty(t, texts(r))
			require.Empty(t, r.Gaps())
			require.Empty(t, triesWith(r, expect.Unknown))
			require.Empty(t, r.Restarted)
			require.Contains(t, r.Summary(), "No finding.")
		})
	}
}

func TestWithoutInvariantsEachServiceIsKilledOnceAndLast(t *testing.T) {
	bubble(t, "unless only kills are selected", func(t *testing.T) {
		var planned []Try
		o := onlyURL()
		o.Planned = func(_ Result, tries []Try) { planned = tries }
		r := sweepOf(t, locking(time.Second), o)
		require.Equal(t, map[string]int{"api": 1}, Victims(planned))
		require.Equal(t, "kill-after api → redis SET lock", r.Outcomes[len(r.Outcomes)-1].Words())
		require.Contains(t, r.NotExamined(), "3 tries: "+KilledOnce)
		require.Len(t, sweepOf(t, locking(time.Second), onlyURL("kill-*")).Outcomes, 4)
	})
}

func TestAPollerHidesOnlyTheCallsWithItsOwnName(t *testing.T) {
	bubble(t, "both use GET", func(t *testing.T) {
		s := caching(time.Second)
		ctx := t.Context()
		go func() {
			for ctx.Err() == nil {
				_ = s.exchange("api", "redis", "GET settings", nothing, func() bool { return false })
				select {
				case <-ctx.Done():
				case <-time.After(time.Second):
				}
			}
		}()
		r := sweepOf(t, s, onlyURL("error GET"))
		require.Equal(t, []string{"error api → redis GET page"}, triesWith(r, expect.Holds))
		require.Contains(t, r.Background, "api → redis GET settings")
	})
}

func TestASlowCallCanBeBroken(t *testing.T) {
	bubble(t, "a charge takes 2.5 s", func(t *testing.T) {
		o := options(counted(chargedTwice))
		o.Select = Selecting([]string{"lose-response"}, nil)
		r := sweepOf(t, newShop(func(p *process) error {
			charge := func() {
				time.Sleep(2500 * time.Millisecond)
				p.add(chargedTwice, min(p.add("charges of "+p.order, 1)-1, 1))
			}
			if p.call("payments", "POST /charge", charge) == nil {
				return nil
			}
			return p.call("payments", "POST /charge", charge)
		}), o)
		require.Equal(t, []string{"lose-response api → payments POST /charge"}, triesWith(r, expect.Fails))
		require.True(t, r.Findings[0].Repeated)
	})
}

func TestAnActionWithoutCallsIsNoPass(t *testing.T) {
	bubble(t, "only the user's request can be tried", func(t *testing.T) {
		r := sweepOf(t, newShop(func(*process) error { return nil }), onlyURL())
		require.Equal(t, "POST /checkout makes no call that can be broken", r.NotExamined()[0])
		require.Contains(t, r.Summary(), "Nothing was found out")
	})
}
