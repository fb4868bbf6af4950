package experiment

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

func TestTheSavedLogHasTheLinesOfEveryNode(t *testing.T) {
	ctx, client := t.Context(), fake.New(fake.Options{})
	t.Cleanup(func() { _ = client.Close() })
	var secrets redact.Filter
	secrets.AddSetting("DB_PASSWORD", "plum-Tiger-4471")
	file := newLogFile("shop", "origin/main (26d0b08)")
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
	box := sandbox.Sandbox(filepath.Join(t.TempDir(), "ddsctl-tmp-abcdef"))
	folder := box.Path(beforeFolder, "shop")
	const kept = "the copy was removed, but its log is in shop.log"

	for _, c := range []struct{ advice, log, want string }{
		{"run `ddsctl lab logs db` to see the whole log; then fix the service", "shop.log", kept},
		{"raise its pids_limit; `ddsctl lab logs db` shows the whole log", "shop.log", "raise its pids_limit; " + kept},
		{"read the lines above; check the folder " + folder, "", "read the lines above"},
		{"load the image; or build it", "", "load the image; or build it"},
		{"", "shop.log", kept},
	} {
		cause := errors.New("failed")
		err := afterRemoval(box, hint.Wrap(fmt.Errorf("%s: %w", folder, cause), "%s", c.advice), c.log)
		require.Equal(t, c.want, hint.Of(err))
		require.EqualError(t, err, string(filepath.Separator)+"shop: failed")
		require.ErrorIs(t, err, cause)
	}
}
