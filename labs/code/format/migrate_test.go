package format_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

func TestALabWithoutAVersionIsBroughtToTodays(t *testing.T) {
	old := "# A lab of mine.\n\n" + strings.Replace(whole, "version: 1\n", "", 1)
	_, err := format.Decode("lab.yaml", []byte(old))
	require.ErrorContains(t, err, "needs version")

	text, from, err := format.Migrate("lab.yaml", []byte(old))
	require.NoError(t, err)
	require.Zero(t, from)
	_, err = format.Decode("lab.yaml", text)
	require.NoError(t, err)
	require.Equal(t, old, strings.Replace(string(text), "version: 1\n", "", 1), "everything else stays")

	again, from, err := format.Migrate("lab.yaml", text)
	require.NoError(t, err)
	require.Equal(t, format.Version, from)
	require.Equal(t, string(text), string(again))
}

func TestALabFromTheFutureIsLeftAlone(t *testing.T) {
	for _, version := range []string{"2", "10", "99999999999999999999"} {
		text := strings.Replace(whole, "version: 1", "version: "+version+" # soon\nwhat_is_new: yes", 1)
		_, err := format.Decode("lab.yaml", []byte(text))
		require.ErrorContains(t, err, "update ddsctl")
		require.NotContains(t, err.Error(), "unknown key", "what is new there is no mistake")
		_, _, err = format.Migrate("lab.yaml", []byte(text))
		require.Error(t, err)
	}
}
