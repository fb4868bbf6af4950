package doctor

import (
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/stored"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/doctor"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// filledHome gives the test a home with records of all kinds. It returns those that are old, and paths that must stay.
func filledHome(t *testing.T) (old, kept []string) {
	home := t.TempDir()
	t.Cleanup(xdg.Reload)
	for _, variable := range []string{"XDG_STATE_HOME", "XDG_DATA_HOME", "XDG_CACHE_HOME", "TMPDIR", "TMP"} {
		t.Setenv(variable, filepath.Join(home, strings.TrimSuffix(variable, "DIR")))
	}
	xdg.Reload()

	then := time.Now().AddDate(0, 0, -stored.OldAfterDays-1)
	file := func(parts ...string) string {
		path := filepath.Join(parts...)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
		require.NoError(t, os.WriteFile(path, make([]byte, 1000), 0o600))
		return path
	}
	folder := func(parts ...string) string { return filepath.Dir(file(filepath.Join(parts...), "after.log")) }
	run := func(r record.Record) string {
		f, err := record.NewStore("").Create("loss", then)
		require.NoError(t, err)
		r.Version = record.Version
		require.NoError(t, f.Save(r))
		return f.Path
	}

	first, compared := run(record.Record{}), run(record.Record{})
	latestEvidence, elsewhere := folder(stored.Experiments(), stored.NewName("shop", then)), folder(home, "elsewhere")
	ostest.Symlink(t, filepath.Base(latestEvidence), filepath.Join(stored.Experiments(), "shop-change"))
	ostest.Symlink(t, elsewhere, filepath.Join(stored.Experiments(), stored.NewName("link", then)))
	running := folder(stored.Experiments(), stored.NewName("shop", then))

	old = []string{
		first, folder(stored.Runs(), "killed", filepath.Base(first)),
		folder(stored.Experiments(), stored.NewName("shop", then)),
		file(stored.Logs(), stored.NewName("shop", then)+".log"), file(os.TempDir(), "ddsctl-debug-1.log"),
	}
	kept = []string{
		compared, run(record.Record{ComparedWith: []string{filepath.Base(compared)}}), latestEvidence, running,
		filepath.Join(elsewhere, "after.log"), folder(stored.Runs(), "loss", "baseline"),
		folder(stored.Experiments(), "bank-change"), file(stored.Logs(), "notes.txt"), file(os.TempDir(), "other.log"),
		file(xdg.StateHome, "ddsctl", "progress", "topz.json"), file(xdg.DataHome, "ddsctl", "class", "db"),
		file(stored.Cache(), "fetched", "a"),
	}

	require.NoError(t, filepath.WalkDir(home, func(path string, _ fs.DirEntry, _ error) error {
		return os.Chtimes(path, then, then)
	}))
	file(running, "after.log")
	return old, append(kept, file(stored.Logs(), stored.NewName("shop", time.Now())+".log"))
}

func called(t *testing.T, args ...string) (out string, err error) {
	var printed, said strings.Builder
	cmd := NewCommand(workspace.New(workspace.Config{}, console.New(nil, &printed, &said)))
	cmd.SetArgs(args)
	cmd.SilenceErrors, cmd.SilenceUsage = true, true
	err = cmd.ExecuteContext(t.Context())
	return printed.String(), err
}

func requireAll(t *testing.T, paths []string, exist bool) {
	t.Helper()
	for _, path := range paths {
		_, err := os.Stat(path)
		require.Equal(t, exist, err == nil, path)
	}
}

func TestTheDoctorShowsWhatIsStoredAndOffersToPrune(t *testing.T) {
	filledHome(t)
	lines := func() map[string]doctor.Result {
		byCheck := map[string]doctor.Result{}
		for _, r := range storedFiles(t.Context()) {
			byCheck[r.Check] = r
		}
		return byCheck
	}

	shown := lines()
	for check, want := range map[string]string{
		"saved runs": `^5 runs, [\d.]+ kB in .*runs$`, "saved evidence": `^4 experiments, 4[.0]* kB in `,
		"saved logs": `^4 logs, 4[.0]* kB in `, "progress and classes": `^2[.0]* kB$`, "cache": `^1[.0]* kB in `,
		"old records": `^5 older than 30 days, [\d.]+ kB$`,
	} {
		require.Regexp(t, want, shown[check].Text, check)
	}
	require.Contains(t, shown["old records"].Next, "ddsctl doctor --prune")

	_, err := called(t, "--prune", "--yes")
	require.NoError(t, err)
	require.NotContains(t, lines(), "old records")
}

func TestPruneRemovesOnlyOldRecordsAndOnlyOnRequest(t *testing.T) {
	old, kept := filledHome(t)

	for _, args := range [][]string{{"--prune"}, {"--prune", "--fix", "--yes"}, {"--prune", "--yes", "loss"}} {
		_, err := called(t, args...)
		require.Equal(t, exit.Usage, exit.Code(err), args)
	}
	out, err := called(t, "--prune", "--dry-run", "--yes", "-o", "json")
	require.NoError(t, err)
	requireAll(t, old, true)

	var plan pruneResult
	require.NoError(t, json.Unmarshal([]byte(out), &plan))
	var listed []string
	for _, r := range plan.Removed {
		listed = append(listed, r.Path)
	}
	require.ElementsMatch(t, old, listed)

	_, err = called(t, "--prune", "--yes")
	require.NoError(t, err)
	requireAll(t, old, false)
	requireAll(t, kept, true)

	out, err = called(t, "--prune", "-o", "json")
	require.NoError(t, err)
	require.JSONEq(t, `{"removed": []}`, out)
}
