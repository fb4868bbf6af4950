package calls

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore/gate"
)

// routes is a shop with an action for each of some functions. Their names are /a, /b and so on.
type routes struct {
	*shop
	handlers []func(*process) error
}

func (r routes) SendNext(ctx context.Context, name string, operation int) (string, error) {
	r.checkout = r.handlers[operation-1]
	return r.shop.SendNext(ctx, name, operation)
}

func sweepOfRoutes(t *testing.T, o Options, handlers ...func(*process) error) Result {
	t.Helper()
	o.Actions = nil
	for i := range handlers {
		send := format.Send{Workload: "buyers", Operation: i + 1}
		o.Actions = append(o.Actions, Action{Name: fmt.Sprintf("/%c", 'a'+i), Send: send})
	}

	lab := routes{newShop(nil), handlers}
	r, err := Run(t.Context(), lab, o)
	require.NoError(t, err)
	lab.work.Wait()
	return r
}

func titles(outcomes []Outcome) (all []string) {
	for _, o := range outcomes {
		all = append(all, o.Title())
	}
	return all
}

func TestEachCallThatAUserWaitsForGetsATryFirst(t *testing.T) {
	queueing := func(p *process) error {
		err := calling(1, "db INSERT jobs", "redis RPUSH jobs")(p)
		p.work.Go(func() {
			time.Sleep(50 * time.Millisecond)
			for _, server := range []string{"redis", "db", "mail"} {
				_ = p.exchange("worker", server, "DELETE jobs", nothing, p.dead)
			}
		})
		return err
	}
	reading := calling(1, "redis PING", "db SELECT posts")
	looping := calling(1, "db SELECT tags", "db SELECT tags", "db SELECT tags", "feed GET /news")
	basics := []string{
		"/a: lose-response api → db INSERT jobs", "/b: error api → db SELECT posts", "/c: error api → db SELECT tags",
		"/a: lose-response api → redis RPUSH jobs", "/c: error api → feed GET /news",
		"/c: error api → db SELECT tags #2",
	}

	bubble(t, "although the budget is far too small for the action with a worker", func(t *testing.T) {
		o := onlyURL()
		o.Budget = 80 * time.Second

		r := sweepOfRoutes(t, o, queueing, reading, looping)
		require.Greater(t, r.Estimate, 3*o.Budget.Seconds())
		require.Greater(t, len(r.Outcomes), len(basics))
		require.ElementsMatch(t, basics[:3], titles(r.Outcomes[:3]), "each action has one before any has its second")
		require.ElementsMatch(t, basics, titles(r.Outcomes[:len(basics)]))
	})
	bubble(t, "with the faults that are selected", func(t *testing.T) {
		r := sweepOfRoutes(t, onlyURL("pieces", "hold-request"), looping, reading)
		require.ElementsMatch(t, []string{"/a: pieces api → db SELECT tags", "/b: pieces api → db SELECT posts"},
			titles(r.Outcomes[:2]))
	})
}

// withLock returns a handler that leaves its lock behind for some time if a call fails.
func withLock(key string, ttl time.Duration) func(*process) error {
	return func(p *process) error {
		taken := false
		err := p.call("redis", "SET "+key, func() {
			if now := time.Now(); int(now.Unix()) >= p.add(key, 0) {
				taken = true
				p.set(key, int(now.Add(ttl).Unix()))
			}
		})
		if err != nil || !taken {
			return errBroken
		}
		return p.call("redis", "DEL "+key, func() { p.set(key, 0) })
	}
}

func TestAStuckActionDoesNotEndTheOthers(t *testing.T) {
	const stuck = "/a does not work again: users get 503"
	const guilty = "lose-response api → redis SET lock"
	swallowing := calling(1, "db BEGIN", "db INSERT notes", "db COMMIT?")

	bubble(t, "they do not use its lock", func(t *testing.T) {
		r := sweepOfRoutes(t, quickFaults(), withLock("lock", time.Hour), swallowing)
		require.Equal(t, []string{guilty, "error api → db COMMIT"}, triesWith(r, expect.Fails))
		require.Len(t, r.Outcomes, 1+6)
		require.Empty(t, r.Stopped)
		require.Empty(t, r.Unexplained)
		require.Equal(t, []string{"the tries of an action ended early: " + stuck}, r.Gaps())
		require.Contains(t, r.NotExamined(), "3 tries: /a stayed broken")
		require.Regexp(t, "^7 of 10 faults were judged.* 2 findings. shop is left broken: "+stuck, r.Summary())
	})
	bubble(t, "one that shares it is not blamed", func(t *testing.T) {
		r := sweepOfRoutes(t, quickFaults(), withLock("lock", time.Hour), withLock("lock", time.Hour), swallowing)
		require.False(t, slices.ContainsFunc(r.Outcomes, func(o Outcome) bool { return o.Action.Name == "/b" }))
		require.Equal(t, []string{guilty, "error api → db COMMIT"}, triesWith(r, expect.Fails))
		require.Contains(t, r.NotExamined(), "4 tries: /b stayed broken")
		require.Equal(t, stuck+"; /b does not work again: users get 503", r.Down)
	})
	bubble(t, "the sweep ends if all share it", func(t *testing.T) {
		r := sweepOfRoutes(t, quickFaults(), withLock("lock", time.Hour), withLock("lock", time.Hour))
		require.Len(t, r.Outcomes, 1)
		require.Equal(t, "/b does not work again: users get 503", r.Stopped)
	})
	bubble(t, "it is not called broken if its lock has expired by the end", func(t *testing.T) {
		r := sweepOfRoutes(t, onlyURL(), withLock("lock", time.Minute), swallowing)
		require.Contains(t, r.Gaps(), "the tries of an action ended early: "+stuck)
		require.NotContains(t, r.Summary(), "left broken")
	})
	bubble(t, "a comparison fails on the tries that it has lost", func(t *testing.T) {
		o := quickFaults()
		earlier := sweepOfRoutes(t, o, withLock("lock", 2*time.Second), swallowing)
		o.Earlier = &earlier

		got := changesOf(sweepOfRoutes(t, o, withLock("lock", time.Hour), swallowing).Since(earlier))
		require.Equal(t, changes{
			"/a: " + guilty: gate.Worse, "/a: error api → redis SET lock": gate.Unjudged,
			"/a: error api → redis DEL lock": gate.Unjudged, "/a: lose-response api → redis DEL lock": gate.Unjudged,
		}, got)
	})
}
