package node

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
)

func TestAMistakeInARolesConfigurationNamesItsFileAndLine(t *testing.T) {
	for _, c := range []struct {
		role       []string
		text, want string
	}{
		{[]string{"functions"}, "functions:\n  a: {keep: yes}", `:2: write a whole number instead of "yes"`},
	} {
		file := filepath.Join(t.TempDir(), "config.yaml")
		require.NoError(t, os.WriteFile(file, []byte(c.text), 0o600))
		cmd := NewCommand(console.New(nil, io.Discard, io.Discard))
		cmd.SilenceErrors, cmd.SilenceUsage = true, true
		cmd.SetArgs(append(c.role, "--config", file))
		require.EqualError(t, cmd.ExecuteContext(t.Context()), file+c.want)
	}
}
