package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLearnShowsTheTitleOfAGuideOrWhyItCannot(t *testing.T) {
	inLab(t, "")
	for want, guide := range map[string]string{
		"## 1/1  Stale reads\n":         "\ufeff# Stale reads\r\n\r\nA replica lags.\r\n",
		"guide.md is larger than 1 MiB": "# Stale reads\n" + strings.Repeat("A replica lags.\n", 1<<16),
	} {
		require.NoError(t, os.WriteFile("guide.md", []byte(guide), 0o600))
		var out strings.Builder
		require.Zero(t, Run(t.Context(), []string{"learn", "."}, nil, &out, &out), out.String())
		require.Contains(t, out.String(), want)
	}
}
