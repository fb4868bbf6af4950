package incident

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestOtherFilesAreReplacedOnlyWithConsentAndComeBack(t *testing.T) {
	replace := func(source, variant, line string) (*workspace.Request, string, error) {
		var shown strings.Builder
		con := console.New(strings.NewReader(line), &shown, &shown)
		running := workspace.Lab{Name: "shop", Slug: "shop", Source: source}
		files := &labs.Lab{Source: labs.SourceCatalogue, Variant: variant}
		back, err := mayReplace(t.Context(), con, line != "", running, files)
		return back, shown.String(), err
	}
	back, shown, err := replace(labs.SourceCatalogue, "", "q\n")
	require.NoError(t, err)
	require.Nil(t, back)
	require.Empty(t, shown)

	_, shown, err = replace("my-shop", "", "q\n")
	require.ErrorIs(t, err, errDeclined)
	require.Contains(t, shown, "shop is running from my-shop")
	_, _, err = replace(labs.SourceCatalogue, "big", "q\n")
	require.ErrorIs(t, err, errDeclined)

	back, shown, err = replace("my-shop", "", "\n")
	require.NoError(t, err)
	require.Equal(t, "my-shop", back.Ref)
	require.Contains(t, shown, "until the incident ends")

	back, _, err = replace("my-shop", "", "")
	require.ErrorContains(t, err, "cannot ask for confirmation")
	require.Nil(t, back)
}
