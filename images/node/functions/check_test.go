package functions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

func TestCheckQuotesTheLogOfAFunctionThatDoesNotLoad(t *testing.T) {
	ostest.NeedsUnix(t, "sh")
	all := map[string]Function{"good": {Run: []string{"sh", "-c", "echo ready >&3; read -r request"}}}
	o := Options{Config: Config{Functions: all}}
	require.NoError(t, Check(t.Context(), o))

	// Python prints its traceback after it has closed the pipe.
	all["bad"] = Function{Run: []string{"sh", "-c", "exec 3>&-; sleep 0.2; echo bad.py, line 3 >&2"}}
	err := Check(t.Context(), o)
	require.ErrorContains(t, err, "the function bad does not load")
	require.ErrorContains(t, err, "\nbad.py, line 3")
	require.NotContains(t, err.Error(), "good")
}
