package main

import (
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
)

func TestAManualPageShowsTheHelpVerbatim(t *testing.T) {
	cmd := &cobra.Command{Use: "up LAB", Short: "Start", Long: ".env is read.\n  *a*  'b' C:\\labs 5%"}
	cmd.Flags().IntP("count", "n", 3, "number of nodes")
	cmd.Flags().Bool("internal", false, "not for users")
	require.NoError(t, cmd.Flags().MarkHidden("internal"))
	page := manualPage(cmd, "")
	require.Contains(t, page, ".nf\n\\&.env is read.\n  *a*  \\(aqb\\(aq C:\\elabs 5%\n.fi\n")
	require.Contains(t, page, "count int\\fP\nnumber of nodes (default 3)\n")
	require.NotContains(t, page, "internal")
	require.NotContains(t, page, "EXAMPLE")
}
