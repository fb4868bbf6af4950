package store

import (
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
	"go.uber.org/zap"
)

func TestAFatalErrorOfEtcdNamesTheFolderAndTheCause(t *testing.T) {
	var out strings.Builder
	code := 0
	words := lastWords{dir: "/data", out: &out, exit: func(c int) { code = c }}

	zap.NewNop().WithOptions(zap.WithFatalHook(words)).Fatal("failed to commit tx", zap.Error(syscall.ENOSPC))

	require.Equal(t, 1, code)
	require.Contains(t, out.String(), "class in /data has failed: failed to commit tx: "+syscall.ENOSPC.Error())
}
