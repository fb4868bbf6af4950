package network

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestThisMachineIsAddedToTheUsersExceptions(t *testing.T) {
	type variables = map[string]string
	for _, c := range []struct {
		set    variables
		want   string
		caught bool
	}{
		{variables{"ALL_PROXY": "p"}, "127.0.0.1,localhost,::1", true},
		{variables{"http_proxy": "p", "no_proxy": "a, ::1", "NO_PROXY": "b"}, "a,::1,b,127.0.0.1,localhost", true},
		{variables{"https_proxy": "p", "NO_PROXY": "127.0.0.1"}, "127.0.0.1,localhost,::1", false},
		{variables{"https_proxy": "p", "no_proxy": "*"}, "*", false},
	} {
		getenv := func(name string) string { return c.set[name] }
		require.Equal(t, []string{"no_proxy=" + c.want, "NO_PROXY=" + c.want}, WithoutProxy(getenv))
		require.Equal(t, c.caught, ProxyCatchesLoopback(getenv), c.set)
	}
	none := func(string) string { return "" }
	require.Empty(t, WithoutProxy(none))
	require.False(t, ProxyCatchesLoopback(none))
}
