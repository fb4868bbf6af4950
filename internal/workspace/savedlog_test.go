package workspace

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/stored"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
)

func TestTheSavedLogHasTheLinesOfEveryNode(t *testing.T) {
	ctx, client := t.Context(), fake.New(fake.Options{})
	t.Cleanup(func() { _ = client.Close() })
	var secrets redact.Filter
	secrets.AddSetting("DB_PASSWORD", "plum-Tiger-4471")
	file := stored.NewLog("shop origin/main (26d0b08)")
	require.Regexp(t, `^shop-origin-main-26d0b08-\d{8}-\d{6}-\w+\.log$`, filepath.Base(file))
	require.ErrorIs(t, saveLog(ctx, client, "shop", file, secrets.Text), errNoNodes)

	for name, script := range map[string]string{
		"db": "echo rejected plum-Tiger-4471 >&2; exit 1", "web": "echo waiting for db",
	} {
		spec := engine.ContainerSpec{Name: name, NetworkMode: "none"}
		spec.Labels = map[string]string{engine.LabelProject: "shop", engine.LabelService: name}
		spec.Service.Image, spec.Service.Command = "a", types.ShellCommand{"sh", "-c", script}
		id, err := client.CreateContainer(ctx, spec)
		require.NoError(t, err)
		require.NoError(t, client.StartContainer(ctx, id))
		_, err = client.WaitContainer(ctx, id)
		require.NoError(t, err)
	}

	require.NoError(t, saveLog(ctx, client, "shop", file, secrets.Text))
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Regexp(t, `(?m)^db \| \S+ rejected xxxxx$`, string(text))
	require.Regexp(t, `(?m)^web \| \S+ waiting for db$`, string(text))
}

func TestTheAdviceForARemovedCopyNeedsNothingOfIt(t *testing.T) {
	cause := errors.New("failed")
	err := hint.Log.Add(hint.Wrap(cause, "raise its pids_limit"), "`ddsctl lab logs db` shows the whole log")

	require.Equal(t, "raise its pids_limit", hint.Of(withSavedLog(err, "")))
	require.Equal(t, "raise its pids_limit; the copy was removed, but its log is in shop.log",
		hint.Of(withSavedLog(err, "shop.log")))
	require.ErrorIs(t, withSavedLog(err, "shop.log"), cause)
}
