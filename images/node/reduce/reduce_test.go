package reduce

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/images/node/workqueue/job"
	"github.com/ddsctl/ddsctl/lib/ostest"
)

// letters counts letters: `LETTER NUMBER`, sorted.
const letters = `step=$1; shift
case $step in
map) fold -w1 "$1" | grep . | sort | uniq -c | awk '{print $2, $1}' ;;
merge) sort -m "$@" | awk '$1 != key {if (key) print key, n; key = $1; n = 0} {n += $2} END {print key, n}' ;;
esac`

func begin(t *testing.T, folder string, o Options) (*Coordinator, *httptest.Server) {
	t.Helper()
	o.Folder, o.Keep, o.Patience = folder, cmp.Or(o.Keep, 2), cmp.Or(o.Patience, time.Minute)
	c, err := New(o)
	require.NoError(t, err)
	server := httptest.NewServer(c.Handler())
	t.Cleanup(server.Close)
	return c, server
}

func ask(t *testing.T, method, address string) (int, string) {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), method, address, http.NoBody)
	require.NoError(t, err)
	answer, err := http.DefaultClient.Do(request)
	require.NoError(t, err)
	defer func() { _ = answer.Body.Close() }()
	text, err := io.ReadAll(answer.Body)
	require.NoError(t, err)
	return answer.StatusCode, string(text)
}

// do processes an item as a worker of the queue would.
func do(t *testing.T, server *httptest.Server, item string) error {
	t.Helper()
	ostest.NeedsUnix(t, "a Unix shell")
	code, data := ask(t, http.MethodGet, server.URL+"/api/v1/items/"+item)
	require.Equal(t, http.StatusOK, code, data)
	steps := Steps{Coordinator: server.URL, Client: server.Client(),
		Program: job.Program{Command: []string{"sh", "-c", letters, "sh"}, Environment: append(os.Environ(), "LC_ALL=C")}}
	_, err := steps.Do(t.Context(), job.Job{Item: item, Data: data, Attempt: 1})
	return err
}

// Steps run in any order, some of them twice, and the coordinator is replaced halfway through.
func TestTheResultIsThatOfOneMachineWhateverIsDoneAgain(t *testing.T) {
	folder, input := t.TempDir(), filepath.Join(t.TempDir(), "text")
	text := strings.Repeat("abacus\nbanana\n\ncabbage\n", 40) + "z"
	require.NoError(t, os.WriteFile(input, []byte(text), 0o600))
	o := Options{Input: input, Shards: 5}
	c, server := begin(t, folder, o)
	code, said := ask(t, http.MethodPost, server.URL+"/runs")
	require.Equal(t, http.StatusAccepted, code, said)
	require.Contains(t, said, `"run":"run-1","state":"under_way","parts":0,"steps":9,"shards":5`)

	draw, made, again := rand.New(rand.NewPCG(1, 2)), map[string]bool{}, 0
	for len(made) < 9 {
		items := c.items()
		item := items[draw.IntN(len(items))]
		require.NoError(t, do(t, server, item))
		if made[item] {
			again++
		}
		made[item] = true
		if len(made) == 4 {
			require.Equal(t, again, c.told.again)
			again = 0
			server.Close()
			c, server = begin(t, folder, o)
		}
	}
	require.Equal(t, again, c.told.again)

	var want strings.Builder
	for letter := 'a'; letter <= 'z'; letter++ {
		if n := strings.Count(text, string(letter)); n > 0 {
			fmt.Fprintln(&want, string(letter), n)
		}
	}
	code, result := ask(t, http.MethodGet, server.URL+"/result")
	require.Equal(t, http.StatusOK, code)
	require.Equal(t, want.String(), result)
	code, said = ask(t, http.MethodGet, server.URL+"/runs/run-1?within=1m")
	require.Equal(t, http.StatusOK, code)
	require.Contains(t, said, fmt.Sprintf(`"state":"done","parts":9,"steps":9,"shards":5,"read_bytes":%d`, len(text)))
}

func TestARunBeginsAfterItsOrderAndOldOnesGo(t *testing.T) {
	folder, input := t.TempDir(), t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(input, "one"), []byte("a"), 0o600))
	c, server := begin(t, folder, Options{Input: input})
	order := func() string {
		name, err := c.Order()
		require.NoError(t, err)
		return name
	}
	require.Equal(t, "run-1", order())
	require.Equal(t, "run-2", order(), "run-1 may have started already")
	require.Equal(t, "run-2", order(), "one run serves all orders that arrive in the meantime")
	require.Equal(t, []string{"run-1.0-1"}, c.items(), "only one run is in progress")
	waits := make(chan Status, 1)
	go func() {
		s, _ := c.Wait(context.WithoutCancel(t.Context()), "run-2")
		waits <- s
	}()
	for n := 1; n <= 6; n++ {
		require.NoError(t, do(t, server, fmt.Sprintf("run-%d.0-1", n)))
		order()
		if n == 2 {
			require.Equal(t, Done, (<-waits).State)
		}
	}
	require.Equal(t, []string{"run-5.0-1", "run-6.0-1", "run-7.0-1"}, c.items())
	kept, err := os.ReadDir(folder)
	require.NoError(t, err)
	require.Len(t, kept, 4, "two finished runs, the current one, and the next")
	require.Zero(t, c.told.differing)
	code, _ := ask(t, http.MethodGet, server.URL+"/api/v1/items/run-1.0-1")
	require.Equal(t, http.StatusNotFound, code)

	require.NoError(t, os.WriteFile(filepath.Join(input, "one"), []byte("b"), 0o600))
	require.NoError(t, do(t, server, "run-7.0-1"))
	require.Equal(t, 1, c.told.differing)
}

func TestARunThatGetsNoFurtherMakesRoomForTheNext(t *testing.T) {
	folder, input := t.TempDir(), t.TempDir()
	for _, name := range []string{"one", "two"} {
		require.NoError(t, os.WriteFile(filepath.Join(input, name), []byte("a"), 0o600))
	}
	c, server := begin(t, folder, Options{Input: input, Patience: time.Hour})
	for range 2 {
		_, err := c.Order()
		require.NoError(t, err)
	}
	require.NoError(t, do(t, server, "run-1.0-1"))
	c.look(time.Now().Add(59 * time.Minute))
	require.Equal(t, []string{"run-1.0-1", "run-1.1-2"}, c.items())
	c.look(time.Now().Add(61 * time.Minute))
	require.Equal(t, []string{"run-2.0-1", "run-2.1-2"}, c.items())
	code, said := ask(t, http.MethodGet, server.URL+"/runs/run-1?within=1s")
	require.Equal(t, http.StatusConflict, code)
	require.Contains(t, said, "given_up")
	again, _ := begin(t, folder, Options{Input: input})
	require.Equal(t, []string{"run-2.0-1", "run-2.1-2"}, again.items(), "the abandoned run is still stored")
	require.NoError(t, do(t, server, "run-2.0-1"))
	require.Error(t, do(t, server, "run-2.0-2"), "one of its halves is missing")
}

func TestAShardIsSentAtItsPaceAndWhole(t *testing.T) {
	input := filepath.Join(t.TempDir(), "text")
	text := strings.Repeat("0123456789\n", 100)
	require.NoError(t, os.WriteFile(input, []byte(text), 0o600))
	c, server := begin(t, t.TempDir(), Options{Input: input, Shards: 1, Pace: 5000})
	_, err := c.Order()
	require.NoError(t, err)
	began := time.Now()
	code, got := ask(t, http.MethodGet, server.URL+"/runs/run-1/shards/0")
	require.Equal(t, http.StatusOK, code)
	require.Equal(t, text, got)
	require.Greater(t, time.Since(began), 100*time.Millisecond)
	require.False(t, slices.Contains(c.items(), "run-1.0-0"))
}

func TestMetricsShowHowFarEachLevelIs(t *testing.T) {
	input := filepath.Join(t.TempDir(), "text")
	require.NoError(t, os.WriteFile(input, []byte("a\nb\nc\nd\n"), 0o600))
	c, server := begin(t, t.TempDir(), Options{Input: input, Shards: 4})
	steps := func(metric string) []string {
		_, page := ask(t, http.MethodGet, server.URL+"/metrics")
		return slices.DeleteFunc(strings.Split(page, "\n"), func(line string) bool {
			return !strings.HasPrefix(line, metric+"{")
		})
	}
	require.Empty(t, steps("reduce_steps"))
	run, err := c.Order()
	require.NoError(t, err)
	for _, p := range []Part{{0, 1}, {1, 2}, {3, 4}} {
		_, err := c.Put(run, p, nil)
		require.NoError(t, err)
	}
	_, err = c.Order() // the next run has not started
	require.NoError(t, err)
	require.Equal(t, []string{
		`reduce_steps{first="0",level="0",run="run-1",state="done",step="map"} 1`,
		`reduce_steps{first="0",level="1",run="run-1",state="due",step="merge"} 1`,
		`reduce_steps{first="0",level="2",run="run-1",state="blocked",step="merge"} 1`,
		`reduce_steps{first="1",level="0",run="run-1",state="done",step="map"} 1`,
		`reduce_steps{first="2",level="0",run="run-1",state="due",step="map"} 1`,
		`reduce_steps{first="2",level="1",run="run-1",state="blocked",step="merge"} 1`,
		`reduce_steps{first="3",level="0",run="run-1",state="done",step="map"} 1`,
	}, steps("reduce_steps"))
	require.Empty(t, steps("reduce_earlier_steps"))

	for _, p := range []Part{{2, 3}, {0, 2}, {2, 4}, {0, 4}} {
		_, err := c.Put(run, p, nil)
		require.NoError(t, err)
	}
	require.Equal(t, 7, strings.Count(strings.Join(steps("reduce_earlier_steps"), ""), `run="run-1",state="done"`))
	require.Equal(t, 7, strings.Count(strings.Join(steps("reduce_steps"), ""), `run="run-2"`))
}
