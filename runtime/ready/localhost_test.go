package ready

import (
	"fmt"
	"io"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWithoutARouteAProgramOnLocalhostIsNotReady(t *testing.T) {
	wait := func(target Target, addresses ...string) error {
		b := newBox()
		b.exec = func(_ int, _ []string, stdout io.Writer) (int, error) {
			for i, address := range addresses {
				fmt.Fprintf(stdout, "%4d: %s:1F90 00000000:0000 0A 0\n", i, address)
			}
			return 0, nil
		}
		clock := &bounded{limit: lastPause, attempts: 2}
		return New(b, Options{Clock: clock}).Wait(t.Context(), target, []Probe{{Kind: TCP, Port: 8080}})
	}
	const localhost = "0100007F"
	const ipv6, mapped = "00000000000000000000000001000000", "0000000000000000FFFF00000100007F"
	for _, address := range []string{localhost, ipv6, mapped} {
		err := wait(target, address)
		require.ErrorAs(t, err, new(*TimeoutError), "as with a route; `ddsctl implement` explains this error")
		require.ErrorContains(t, err, "only on localhost", address)
	}
	for _, address := range []string{"00000000", "00000000000000000000000000000000", "7F0012AC"} {
		require.NoError(t, wait(target, localhost, address), address)
	}
	onHost := target
	onHost.HostNetwork = true
	require.NoError(t, wait(onHost, localhost))
}
