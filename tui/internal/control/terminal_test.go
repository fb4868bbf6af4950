package control

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAFailedShellIsExplained(t *testing.T) {
	failed := errors.New("exit status 1")
	const messages = "starting\n\x1b[31merror: \x1b[0mredis-1 has no shell\nnext: use exec\n"
	require.EqualError(t, reason(failed, messages), "redis-1 has no shell")
	require.Equal(t, failed, reason(failed, "# exit 1\n"))
	require.NoError(t, reason(nil, "error: of a program inside\n"))
}
