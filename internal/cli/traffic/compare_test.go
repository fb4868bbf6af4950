package traffic

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
)

func TestCompareLeavesOutWhatWasNotMeasured(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, report := range map[string]string{
		"slow":    `{"loop": "open", "asked": 9, "total_succeeded": 9, "latency": {"count": 9, "p50": 2}}`,
		"fast":    `{"loop": "open", "asked": 9, "total_succeeded": 9, "latency": {"count": 9, "p50": 1}}`,
		"refused": `{"loop": "open", "asked": 9, "total_failed": 9}`,
		"silent":  `{"loop": "closed"}`,
	} {
		require.NoError(t, os.WriteFile(name, []byte(report), 0o600))
	}

	for files, lines := range map[string][]string{
		"slow fast":       {`p50 +2.00 s +1.00 s +-50 %`, `errors +0 % +0 % +same`},
		"slow refused":    {`p50 +2.00 s +-`, `errors +0 % +100 % +\+100 points`},
		"refused refused": {`p50 +- +-`},
		"silent slow":     {`asked +- +9/s`, `errors +- +0 %`, `p50 +- +2.00 s`},
	} {
		var out strings.Builder
		con := console.New(nil, &out, &out)
		con.Format = output.Table

		require.NoError(t, trafficCompare(con, strings.Fields(files)))

		for _, line := range lines {
			assert.Regexp(t, `(?m)^`+line+` *$`, out.String())
		}
	}
}
