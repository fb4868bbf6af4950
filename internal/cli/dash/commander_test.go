package dash

import (
	"context"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

func TestOnlyAnInteractiveCommandInANodeGetsTheTerminal(t *testing.T) {
	for line, want := range map[string]bool{
		"etcd /ddsctl node etcd-client get app/config": false,
		"redis-1 redis-cli dbsize":                     false,
		"worker-1 sh /etc/lab/alone.sh":                false,
		"db psql -c select":                            false,
		"db psql shop":                                 true,
		"redis-1 redis-cli":                            true,
		"shop web /bin/sh":                             true,
		"web top":                                      true,
	} {
		require.Equal(t, want, dashCommander{}.NeedsTerminal(strings.Fields("lab exec "+line)), line)
	}
}

func TestTheFlagsOfAToolAreNotCompletedAsThoseOfDdsctl(t *testing.T) {
	d := dashCommander{execute: func(_ context.Context, _ workspace.Config, con *console.Console, _ []string) error {
		_, err := io.WriteString(con.Stdout, "status\n")
		return err
	}}

	require.Equal(t, []string{"status"}, d.Complete(t.Context(), "", []string{"lab", "s"}))
	require.Empty(t, d.Complete(t.Context(), "", []string{"curl", "-s", ""}))
}
