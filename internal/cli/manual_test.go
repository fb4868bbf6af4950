package cli

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
)

func TestAManualPageShowsTheHelpVerbatim(t *testing.T) {
	cmd := &cobra.Command{Use: "up LAB", Short: "Start", Long: ".env is read.\n  *a*  a<->b C:\\labs 5%"}
	cmd.Flags().IntP("count", "n", 3, "number of nodes")
	cmd.Flags().Bool("internal", false, "not for users")
	require.NoError(t, cmd.Flags().MarkHidden("internal"))
	dir := t.TempDir()
	pages, err := writeManual(cmd, dir)
	require.NoError(t, err)
	require.Equal(t, 1, pages)
	text, err := os.ReadFile(filepath.Join(dir, "up.1"))
	require.NoError(t, err)
	page := string(text)
	require.Contains(t, page, "\\&.env is read.\n  *a*  a<->b C:\\\\labs 5%\n")
	require.Regexp(t, `count\\fP=3\s+number of nodes`, page)
	require.NotContains(t, page, "internal")
	require.NotContains(t, page, "EXAMPLE")
}
