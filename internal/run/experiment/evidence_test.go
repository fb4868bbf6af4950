package experiment

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/stored"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
)

func withEmptyState(t *testing.T) {
	before := xdg.StateHome
	xdg.StateHome = t.TempDir()
	t.Cleanup(func() { xdg.StateHome = before })
}

func writeLog(t *testing.T, folder, text string) {
	require.NoError(t, os.MkdirAll(filepath.Join(folder, "round-01"), 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(folder, "round-01", "after.log"), []byte(text), 0o600))
}

// logsIn returns the logs of the runs whose names match a pattern.
func logsIn(t *testing.T, pattern string) (texts []string) {
	files, err := filepath.Glob(filepath.Join(stored.Experiments(), pattern, "round-01", "after.log"))
	require.NoError(t, err)
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		texts = append(texts, string(text))
	}
	return texts
}

func TestNoRunReplacesTheEvidenceOfAnother(t *testing.T) {
	ostest.Symlink(t, "supported", filepath.Join(t.TempDir(), "link"))
	withEmptyState(t)
	writeLog(t, filepath.Join(stored.Experiments(), "shop-change"), "of an older ddsctl")
	begin := func(fault string) *evidence { return newEvidence("shop", "change", []string{fault}) }

	begin("pause db").markLatest() // it has failed before its first round
	running := begin("pause db")
	writeLog(t, running.dir, "still running")
	require.Equal(t, []string{"of an older ddsctl"}, logsIn(t, "shop-change"))

	for _, fault := range []string{"pause db", "kill db"} {
		ended := begin(fault)
		writeLog(t, ended.dir, fault)
		ended.markLatest()
		require.Equal(t, []string{fault}, logsIn(t, "shop-change"))
	}

	require.ElementsMatch(t, []string{"still running", "pause db"}, logsIn(t, "shop-pause-db-*"))
	require.Equal(t, []string{"kill db"}, logsIn(t, "shop-kill-db-*"))
	require.Equal(t, []string{"of an older ddsctl"}, logsIn(t, "shop-change-*"))
}

// unstartable is a side whose start fails after a while. It can save its log only if nothing has cancelled it.
type unstartable struct {
	script

	hasLog bool
}

func (u *unstartable) start(ctx context.Context, prefix string, _ func(string)) (rounds.Round, error) {
	time.Sleep(u.startup)
	u.prefix, u.hasLog = prefix, ctx.Err() == nil
	return rounds.Round{}, hint.Wrap(errors.New(u.label+" has exited"), "read %s.log", filepath.Base(prefix))
}

func TestIfBothSidesFailToStartBothKeepTheirLogs(t *testing.T) {
	withEmptyState(t)
	synctest.Test(t, func(t *testing.T) {
		control := &unstartable{label: "main", startup: time.Second}
		own := &unstartable{label: workingTree, startup: time.Minute}
		con, kept := console.New(nil, io.Discard, io.Discard), newEvidence("shop", "change", nil)

		_, err := newSeries(rounds.Plan{}, con, kept, time.Now(), control, own).play(t.Context())
		require.True(t, control.hasLog && own.hasLog)
		require.EqualError(t, err, "main has exited\nworking tree has exited")
		require.Equal(t, "read before.log\nread after.log", hint.Of(err))
	})
}
