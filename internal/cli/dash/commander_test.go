package dash

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyAnInteractiveCommandInANodeGetsTheTerminal(t *testing.T) {
	for line, want := range map[string]bool{
		"etcd /ddsctl node etcdctl get app/config": false,
		"redis-1 redis-cli dbsize":                 false,
		"worker-1 sh /etc/lab/alone.sh":            false,
		"db psql -c select":                        false,
		"db psql shop":                             true,
		"redis-1 redis-cli":                        true,
		"shop web /bin/sh":                         true,
		"web top":                                  true,
	} {
		require.Equal(t, want, dashCommander{}.NeedsTerminal(strings.Fields("lab exec "+line)), line)
	}
}
