package quote

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAPathIsWrittenAsTheShellsOfItsSystemReadIt(t *testing.T) {
	for name, want := range map[string]string{
		"sharded-redis":             "sharded-redis",
		"./mine":                    "./mine",
		"/Users/zoë/mine":           "/Users/zoë/mine",
		"/Users/ada/My Course/mine": "'/Users/ada/My Course/mine'",
		`./a\b`:                     `'./a\b'`,
		"./ada's":                   `'./ada'"'"'s'`,
		"-mine":                     "./-mine",
		"":                          "''",
	} {
		require.Equal(t, want, path(name, false))
	}
	for name, want := range map[string]string{
		"sharded-redis":       "sharded-redis",
		`C:\Users\ada\mine`:   "C:/Users/ada/mine",
		`My Course\mine\`:     `"My Course/mine/"`,
		`\\server\share\mine`: "//server/share/mine",
		`C:\Users\O'Neil`:     `"C:/Users/O'Neil"`,
		`C:\Ada’s`:            `"C:/Ada’s"`,
		`C:\R&D\a,b`:          `"C:/R&D/a,b"`,
		`C:\$labs\mine`:       "'C:/$labs/mine'",
	} {
		require.Equal(t, want, path(name, true))
	}
}

func TestAWordKeepsItsBackslashesOnWindows(t *testing.T) {
	require.Equal(t, `"a->b"`, word("a->b", true))
	require.Equal(t, `"^\d+"`, word(`^\d+`, true))
	require.Equal(t, `'a\'`, word(`a\`, true))
	require.Equal(t, `'\\a'`, word(`\\a`, true))
}

func TestABackslashInATypedPathIsNoEscapeOnWindows(t *testing.T) {
	for _, next := range `Um.\_9é` {
		require.False(t, escapes(next, true), "%c", next)
		require.True(t, escapes(next, false), "%c", next)
	}
	for _, next := range ` "'$;` {
		require.True(t, escapes(next, true), "%c", next)
	}
}
