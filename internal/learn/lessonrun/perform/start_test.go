package perform

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyCommandsThatJustStartALabAreRunWithoutAShell(t *testing.T) {
	for command, want := range map[string][]string{
		"ddsctl lab up topz":                          {"topz", ""},
		"ddsctl lab up sharded-redis --variant eject": {"sharded-redis", "eject"},
		"ddsctl lab up ./my-topz":                     {"./my-topz", ""},
		"ddsctl lab up topz --free-ports":             nil,
		"ddsctl lab up --variant eject":               nil,
		"sleep 2; ddsctl lab up topz":                 nil,
		"ddsctl lab up topz; date":                    nil,
		"ddsctl lab up":                               nil,
		"ddsctl lab down topz":                        nil,
	} {
		ref, variant, ok := StartOf(command)
		require.Equal(t, want != nil, ok, command)
		if ok {
			require.Equal(t, want, []string{ref, variant}, command)
		}
	}
}
