package cataloguetest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

func TestThePlannersOfReduceCountMakeATreeAndAChain(t *testing.T) {
	for planner, want := range map[string]string{
		"planner":       "0-1 1-2 2-3 3-4 4-5 5-6 6-7 7-8 0-2 2-4 4-6 6-8 0-4 4-8",
		"planner_chain": "0-1 1-2 0-2 2-3 0-3 3-4 0-4 4-5 0-5 5-6 0-6 6-7 0-7 7-8",
	} {
		script := fmt.Sprintf("import sys; sys.argv.append('8'); import %s", planner)
		printed := ostest.Python(t, script, "ch12-coordinated/reduce-count")
		require.Equal(t, strings.Fields(want), strings.Fields(printed), planner)
	}
}
