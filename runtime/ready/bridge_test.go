package ready

import (
	"fmt"
	"io"
	"net"
	"net/netip"
	"runtime"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAFirewallThatRefusesDirectProbesDoesNotKeepANodeFromBeingReady(t *testing.T) {
	refused := syscall.ECONNREFUSED
	if runtime.GOOS == "windows" {
		refused = 10061 // WSAECONNREFUSED
	}
	refusing := &net.Dialer{Control: func(string, string, syscall.RawConn) error { return refused }}
	for name, c := range map[string]struct {
		target  Target
		address string
	}{
		"its own network":      {target, "198.51.100.2"},
		"the engine's network": {Target{ID: "id", HostNetwork: true}, "127.0.0.1"},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBox()
			b.container.Addresses = at(c.address)
			b.exec = func(_ int, _ []string, stdout io.Writer) (int, error) {
				_, err := fmt.Fprint(stdout, "   0: 00000000:18EB 00000000:0000 0A 0\n")
				return 0, err
			}
			wait := func(port uint16) error {
				clock := &bounded{limit: lastPause, attempts: 2}
				waiter := New(b, Options{Dialer: refusing, Clock: clock})
				return waiter.Wait(t.Context(), c.target, []Probe{{Kind: TCP, Port: port}})
			}
			require.NoError(t, wait(6379))
			require.ErrorContains(t, wait(80), "nothing is listening")
		})
	}
}

func TestOnlyTheMachineWithTheBridgeProbesDirectly(t *testing.T) {
	for own, want := range map[string]bool{"172.18.0.1/16": true, "172.17.0.1/16": false, "172.20.3.9/12": false} {
		address, network, err := net.ParseCIDR(own)
		require.NoError(t, err)
		network.IP = address
		require.Equal(t, want, isGateway([]net.Addr{network}, netip.MustParseAddr("172.18.0.2")), own)
	}
}
