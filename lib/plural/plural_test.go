package plural_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/plural"
)

func TestOnlyOneIsSingular(t *testing.T) {
	for n, want := range []string{"0 faults", "1 fault", "2 faults"} {
		require.Equal(t, want, plural.Count(n, "fault"))
	}
	require.Equal(t, "try", plural.Form(1, "try", "tries"))
	require.Equal(t, "tries", plural.Form(21, "try", "tries"))
}
