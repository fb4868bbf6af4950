package console

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWindowsGetsUnicodeWithoutALocale(t *testing.T) {
	for _, name := range []string{"LC_ALL", "LC_CTYPE", "LANG"} {
		t.Setenv(name, "")
	}
	require.False(t, onlyASCII("windows"))
	require.True(t, onlyASCII("linux"))
	t.Setenv("LANG", "en_GB.UTF-8")
	require.False(t, onlyASCII("linux"))
	t.Setenv("LC_ALL", "C")
	require.True(t, onlyASCII("windows"))
}
