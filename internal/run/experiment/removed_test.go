package experiment

import (
	"errors"
	"fmt"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

func TestTheAdviceForARemovedRevisionNeedsNoneOfItsFiles(t *testing.T) {
	box := sandbox.Sandbox(filepath.Join(t.TempDir(), "ddsctl-tmp-abcdef"))
	folder := box.Path(beforeFolder, "shop")

	for advice, want := range map[string]string{
		"read the lines above; check the folder " + folder: "read the lines above",
		"load the image; or build it":                      "load the image; or build it",
	} {
		cause := errors.New("failed")
		err := afterRemoval(box, hint.Wrap(fmt.Errorf("%s: %w", folder, cause), "%s", advice))
		require.Equal(t, want, hint.Of(err))
		require.EqualError(t, err, string(filepath.Separator)+"shop: failed")
		require.ErrorIs(t, err, cause)
	}
}
