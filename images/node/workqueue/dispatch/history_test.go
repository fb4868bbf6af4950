package dispatch

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/itemlog"
)

const testLease = 6 * time.Second

// logged is a manager without a source, in virtual time.
type logged struct {
	*Manager
	t   *testing.T
	out *strings.Builder
}

func withLog(t *testing.T, items []string, test func(m logged)) {
	synctest.Test(t, func(t *testing.T) {
		out := &strings.Builder{}
		m, err := New(Options{Source: "http://source.invalid", Journal: filepath.Join(t.TempDir(), "q"),
			Lease: testLease, Attempts: 3, Items: itemlog.New(out)})
		require.NoError(t, err)
		defer m.queue.Close()

		_, err = m.queue.Add(items...)
		require.NoError(t, err)
		test(logged{m, t, out})
	})
}

// lease returns the path of the task that the worker gets.
func (m logged) lease(worker string) string {
	item, ok, err := m.queue.Take(worker)
	require.NoError(m.t, err)
	require.True(m.t, ok)
	return "/tasks/" + item.Token
}

func (m logged) post(path, body string) {
	request := httptest.NewRequestWithContext(m.t.Context(), http.MethodPost, path, strings.NewReader(body))
	m.Handler().ServeHTTP(httptest.NewRecorder(), request)
}

func (m logged) expire() {
	time.Sleep(testLease)
	m.look(m.t.Context())
}

func TestTheHistoryOfAJobThatOutlastsItsLeaseShowsTheDuplicateWork(t *testing.T) {
	withLog(t, []string{"slow"}, func(m logged) {
		first := m.lease("worker-1")
		m.expire()
		second := m.lease("worker-2")
		m.post(first+"/done", "")
		m.post(first+"/done", "") // the response was lost
		m.expire()
		third := m.lease("worker-3")
		m.post(second+"/done", "")
		time.Sleep(time.Second)
		m.post(third+"/done", "")
		m.post(third+"/done", "")

		require.Equal(m.t, `item slow: enqueued
item slow: leased: to worker-1 for 6 s, attempt 1
item slow: expired: worker-1 did not renew the lease for 6s
item slow: leased: to worker-2 for 6 s, attempt 2
item slow: late: the result of worker-1 is rejected
item slow: expired: worker-2 did not renew the lease for 6s
item slow: leased: to worker-3 for 6 s, attempt 3
item slow: finished twice: the result of worker-2 is rejected
item slow: finished: by worker-3 after 1.0 s
item slow: finished twice: an earlier result had come too late
`, m.out.String())
	})
}

func TestTheItemOfADeadWorkerIsFinishedOnlyOnce(t *testing.T) {
	withLog(t, []string{"a"}, func(m logged) {
		m.lease("worker-1")
		m.expire()
		m.post(m.lease("worker-2")+"/done", "")
		m.post("/tasks/invented/done", "")

		require.Regexp(m.t, `attempt 2\nitem a: finished: by worker-2 after 0.0 s\n$`, m.out.String())
	})
}

func TestTheHistoryHasFailuresAndOnlySomeHeartbeats(t *testing.T) {
	withLog(t, []string{"bad"}, func(m logged) {
		m.post(m.lease("w")+"/release", "")
		task := m.lease("w")
		for range 12 {
			m.post(task+"/renew", "")
		}
		m.post(task+"/fail?final=true", "no frame\nitem other: finished")
		m.post("/dead/retry", "")

		require.Equal(m.t, `item bad: enqueued
item bad: leased: to w for 6 s, attempt 1
item bad: given back: the attempt of w does not count
item bad: leased: to w for 6 s, attempt 1
item bad: renewed: by w, heartbeat 1
item bad: renewed: by w, heartbeat 11
item bad: failed: at w: no frame item other: finished
item bad: dead-lettered: after attempt 1
item bad: retried: taken out of the dead-letter queue
`, m.out.String())
	})
}

func TestABurstIsSampledExceptForNamedAndFailingItems(t *testing.T) {
	var items []string
	for n := range 30 {
		items = append(items, fmt.Sprint("item-", n))
	}

	withLog(t, append(items, "mine"), func(m logged) {
		for range len(items) - 1 {
			m.post(m.lease("w")+"/done", "")
		}
		last, mine := m.lease("w"), m.lease("w")
		m.post(last+"/fail", "broken")
		m.post(mine+"/done", "")

		require.Len(m.t, regexp.MustCompile(`item-\d+: finished`).FindAllString(m.out.String(), -1), maxLoggedRate)
		require.Contains(m.t, m.out.String(), "item item-29: failed")
		require.Contains(m.t, m.out.String(), "item mine: enqueued")
		require.Contains(m.t, m.out.String(), "item mine: finished")
		require.Empty(m.t, m.history.unlogged)
	})
}
