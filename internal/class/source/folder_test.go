package source

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestStudentsWithOneNameGetFoldersOfTheirOwn(t *testing.T) {
	all := make([]Solution, 3)
	for i, name := range []string{"Ada Lovelace", "ada lovelace", "../Bob"} {
		all[i].Student, all[i].Name = string(rune('1'+i)), name
	}
	for i, want := range []string{"ada-lovelace.1", "ada-lovelace.2", "_._bob"} {
		require.Equal(t, want, folderOf(all[i], all))
	}
}
