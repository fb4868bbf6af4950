//go:build linux

package agent_test

import (
	"bufio"
	"fmt"
	"io"
	"math"
	"net"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/netlab"
)

// TestTheCostOfAFaultOnRequests prints measurements for bench/wire.sh: in each round the time of an HTTP request that
// an active fault does not select, and that of one through Toxiproxy; then the memory that a large body needs.
func TestTheCostOfAFaultOnRequests(t *testing.T) {
	rounds, err := strconv.Atoi(os.Getenv("DDSCTL_BENCH_WIRE"))
	if err != nil {
		t.Skip("only bench/wire.sh asks for it")
	}
	c := newTown(t, "a", "b")
	s := c.openShop(t, false)
	id := c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "POST /charge"})
	// Toxiproxy has a bridge of its own, without rules.
	plain := &town{Lab: netlab.New(t, "a", "b", "proxy")}
	toxic := plain.openShop(t, false)
	toxic.address = startToxiproxy(t, plain.Lab, os.Getenv("DDSCTL_BENCH_TOXIPROXY"), toxic.address)[0]

	const requests, connections = 300, 20
	ways, shops := []string{with, toxiproxy}, map[string]*shop{with: s, toxiproxy: toxic}
	for round := range rounds + 1 { // the first one is a warm-up
		for i := range ways {
			way := ways[(round+i)%len(ways)]
			open, fresh := shops[way].medianRequest(t, requests), shops[way].medianFirstRequest(t, connections)
			if round > 0 {
				fmt.Printf("request %s %.9f %.9f\n", way, open.Seconds(), fresh.Seconds())
			}
		}
	}
	sent := (rounds + 1) * (requests + connections)
	require.Equal(t, sent, c.state(t, id).Hits.Seen, "each request has passed the fault")

	const size = 1 << 30
	before := c.peakMemory(t)
	client := &http.Client{Transport: &http.Transport{DialContext: c.dialer("a")}}
	c.onRequests(t, wire.RequestFault{Action: wire.ActionDuplicate}) // the action that keeps the most
	response, err := client.Post("http://"+s.address+"/echo", "", io.LimitReader(zeros{}, size))
	require.NoError(t, err)
	got, err := io.Copy(io.Discard, response.Body)
	require.NoError(t, err)
	require.EqualValues(t, size, got)
	require.Equal(t, sent+1, c.state(t, id).Hits.Seen)
	more := max(0, c.peakMemory(t)-before) // the kernel only estimates the peak, so it can appear to fall
	require.Less(t, more, 32<<20)
	fmt.Printf("memory %.0f\n", math.Ceil(float64(more)/1e6))
}

// medianRequest returns the median time of n requests on one new connection.
func (s *shop) medianRequest(t *testing.T, n int) time.Duration {
	conn, took := s.connect(t), make([]time.Duration, n)
	defer conn.Close()
	for i := range took {
		begin := time.Now()
		got := conn.post("/other")
		took[i] = time.Since(begin)
		require.Equal(t, "200 ok", got)
	}
	slices.Sort(took)
	return took[n/2]
}

// medianFirstRequest returns the median time of n requests that each open a connection.
func (s *shop) medianFirstRequest(t *testing.T, n int) time.Duration {
	took := make([]time.Duration, n)
	s.town.Nodes["a"].Do(t, func() error {
		for i := range took {
			begin := time.Now()
			conn, err := net.Dial("tcp", s.address)
			if err != nil {
				return err
			}
			got := (&customer{conn, bufio.NewReader(conn)}).post("/other")
			took[i] = time.Since(begin)
			conn.Close()
			require.Equal(t, "200 ok", got)
		}
		return nil
	})
	slices.Sort(took)
	return took[n/2]
}

// peakMemory returns the largest resident size that the helper has had, in bytes.
func (h *process) peakMemory(t *testing.T) int {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", h.command.Process.Pid))
	require.NoError(t, err)
	kilobytes, err := strconv.Atoi(string(regexp.MustCompile(`VmHWM:\s*(\d+)`).FindSubmatch(status)[1]))
	require.NoError(t, err)
	return kilobytes << 10
}
