package experiment

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/stored"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
)

func TestNoFormatQuotesAResponseAndAPrivateFileDoes(t *testing.T) {
	const account = "mira.okafor@example.org, Birch Lane 4, card ending 4242"
	before := xdg.StateHome
	xdg.StateHome = t.TempDir()
	t.Cleanup(func() { xdg.StateHome = before })

	note := rounds.Note{Example: []string{"healthy: status 200, 55 B"}, Excerpts: []string{account}}
	r := report{Lab: "gateway", Experiments: []result{{
		Designs: []design{{Label: "main"}, {Label: "working tree", Verdict: expect.Unknown}},
		Change:  &changeReport{Notes: []rounds.Note{note}},
	}}}

	for _, format := range Formats {
		var out, said strings.Builder
		require.NoError(t, r.print(console.New(nil, &out, &said), format))

		require.Contains(t, out.String(), "status 200, 55 B", format)
		require.NotContains(t, out.String()+said.String(), "okafor", format)
		require.Contains(t, said.String(), "gateway-responses-", format)
	}

	files, err := filepath.Glob(filepath.Join(stored.Logs(), "gateway-responses-*.log"))
	require.NoError(t, err)
	require.Len(t, files, len(Formats), "no report replaces the file of another")
	file := files[0]
	kept, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Contains(t, string(kept), account)
	if info, _ := os.Stat(file); runtime.GOOS != "windows" {
		require.EqualValues(t, 0o600, info.Mode().Perm())
	}
}
