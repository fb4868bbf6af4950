//go:build linux

package agent_test

import (
	"context"
	"io"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/ddsctl/ddsctl/lib/realserver"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// bank is a real server in the node b, with a client in the node a.
type bank struct {
	*town
	operation string
	// charge adds one to the server's number. It returns the new number, or another word if the call fails.
	charge func(timeout time.Duration) string
	// count returns the number, without the link from a to b.
	count func() string
	// hold is longer than the server keeps an idle connection, if it has such a limit.
	hold       time.Duration
	duplicates bool
}

const patience = 20 * time.Second

// checkActions applies one action after the other to a client that keeps its connection if it can.
func (b bank) checkActions(t *testing.T) {
	require.Eventually(t, func() bool { return b.count() == "0" }, time.Minute, 50*time.Millisecond)
	number := 0
	succeeds := func(t *testing.T, effects int) {
		number += effects
		require.Equal(t, strconv.Itoa(number), b.charge(patience))
	}
	fails := func(t *testing.T, timeout time.Duration, effects int) {
		number += effects
		require.Contains(t, []string{"failed", "40P01", "1213"}, b.charge(timeout))
		require.Eventually(t, func() bool { return b.count() == strconv.Itoa(number) }, patience, 50*time.Millisecond)
	}
	// The wire reads the names of prepared statements only while something watches.
	b.watch(t)
	under := func(name string, r wire.RequestFault, delay time.Duration, check func(t *testing.T)) {
		t.Run(name, func(t *testing.T) {
			succeeds(t, 1)
			require.Eventually(t, b.isQuiet(t), time.Minute, 200*time.Millisecond)
			r.Operation, r.First = b.operation, 1
			id := b.inject(t, wire.Request, "a->b", func(f *wire.Fault) { f.Request, f.Delay = &r, delay }).ID
			check(t)
			succeeds(t, 1)
			require.Equal(t, 1, b.heal(t, id).Hits.Count)
		})
	}
	t.Run("healthy", func(t *testing.T) {
		for range 5 {
			succeeds(t, 1)
		}
	})
	for _, action := range []string{wire.ActionHoldResponse, wire.ActionPieces} {
		under(action, wire.RequestFault{Action: action}, 5*time.Millisecond, func(t *testing.T) { succeeds(t, 1) })
	}
	under("error", wire.RequestFault{Action: wire.ActionError}, 0, func(t *testing.T) { fails(t, patience, 0) })
	under("lose-response", wire.RequestFault{Action: wire.ActionLoseResponse}, 0,
		func(t *testing.T) { fails(t, patience, 1) })
	if b.duplicates {
		under("duplicate", wire.RequestFault{Action: wire.ActionDuplicate}, 0, func(t *testing.T) { succeeds(t, 2) })
	}
	held := wire.RequestFault{Action: wire.ActionHoldRequest}
	under("hold-request", held, b.hold, func(t *testing.T) { succeeds(t, 1) })
	under("hold-request, and the caller gives up", held, b.hold, func(t *testing.T) { fails(t, b.hold/2, 1) })
	held.Drop = true
	under("hold-request, then drop", held, 5*time.Millisecond, func(t *testing.T) { fails(t, patience, 0) })
}

func (c *town) httpCall(node, method, url string) func(time.Duration) string {
	transport := &http.Transport{DialContext: c.dialer(node), DisableKeepAlives: node != "a"}
	return func(timeout time.Duration) string {
		request, _ := http.NewRequest(method, url, strings.NewReader("{}"))
		response, err := (&http.Client{Transport: transport, Timeout: timeout}).Do(request)
		if err != nil {
			return "failed"
		}
		defer response.Body.Close()
		text, err := io.ReadAll(response.Body)
		if err != nil || response.StatusCode != http.StatusOK {
			return "failed"
		}
		return string(text)
	}
}

func TestRealServersOfHTTPUnderEachAction(t *testing.T) {
	realserver.Need(t)
	for _, name := range realserver.HTTP {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newTown(t, "a", "b")
			address := c.Nodes["b"].Address.String() + ":8000"
			c.Nodes["b"].Do(t, realserver.Command(t, name, address).Start)
			count := c.httpCall("b", http.MethodGet, "http://"+address+"/count")
			bank{
				town: c, operation: "POST /charge", hold: 7 * time.Second, duplicates: true,
				charge: c.httpCall("a", http.MethodPost, "http://"+address+"/charge"),
				count:  func() string { return count(patience) },
			}.checkActions(t)
		})
	}
}

func (c *town) grpcCall(t *testing.T, node, address, method string) func(time.Duration) string {
	conn, err := grpc.NewClient(address, grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithContextDialer(func(ctx context.Context, address string) (net.Conn, error) {
			return c.dialer(node)(ctx, "tcp", address)
		}))
	require.NoError(t, err)
	t.Cleanup(func() { conn.Close() })
	return func(timeout time.Duration) string {
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		defer cancel()
		var number wrapperspb.Int32Value
		if conn.Invoke(ctx, "/shop.Bank/"+method, &wrapperspb.Int32Value{}, &number) != nil {
			return "failed"
		}
		return strconv.Itoa(int(number.GetValue()))
	}
}

// serveBank is bank.py for grpc-go.
func serveBank(t *testing.T, listener net.Listener) {
	var charges atomic.Int32
	server := grpc.NewServer(grpc.UnknownServiceHandler(func(_ any, stream grpc.ServerStream) error {
		if err := stream.RecvMsg(&wrapperspb.Int32Value{}); err != nil {
			return err
		}
		if method, _ := grpc.MethodFromServerStream(stream); method == "/shop.Bank/Charge" {
			time.Sleep(50 * time.Millisecond)
			if stream.Context().Err() == nil {
				charges.Add(1)
			}
		}
		return stream.SendMsg(wrapperspb.Int32(charges.Load()))
	}))
	go server.Serve(listener)
	t.Cleanup(server.Stop)
}

func TestRealServersOfGRPCUnderEachAction(t *testing.T) {
	realserver.Need(t)
	for _, name := range []string{"grpc-go", "grpcio"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newTown(t, "a", "b")
			address := c.Nodes["b"].Address.String() + ":5051"
			if name == "grpc-go" {
				serveBank(t, c.listen(t, "b", false, 5051))
			} else {
				c.Nodes["b"].Do(t, realserver.Command(t, name, address).Start)
			}
			count := c.grpcCall(t, "b", address, "Count")
			bank{
				town: c, operation: "shop.Bank/Charge", hold: 2 * time.Second, duplicates: true,
				charge: c.grpcCall(t, "a", address, "Charge"), count: func() string { return count(patience) },
			}.checkActions(t)
		})
	}
}
