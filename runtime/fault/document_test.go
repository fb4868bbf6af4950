package fault

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var update = flag.Bool("update", false, "rewrite the table of docs/faults.md")

// The lines around the table.
const (
	document = "../../docs/faults.md"
	begin    = "by: go test ./runtime/fault -update -->\n"
	end      = "<!-- end -->"
)

func TestTheDocumentListsEveryKind(t *testing.T) {
	raw, err := os.ReadFile(document)
	require.NoError(t, err)
	before, rest, ok := strings.Cut(string(raw), begin)
	require.True(t, ok)
	_, after, ok := strings.Cut(rest, end)
	require.True(t, ok)
	want := before + begin + table() + end + after
	if *update {
		require.NoError(t, os.WriteFile(document, []byte(want), 0o644))
		return
	}
	require.Equal(t, want, string(raw), "run `go test ./runtime/fault -update`")
}

func table() string {
	rows := map[string]string{}
	for _, kind := range Kinds() {
		help := kind.Help()
		rows[help.On] += fmt.Sprintf("| [`%s`](commands.md#ddsctl-fault-inject-%[1]s) | %s | `%s` |\n",
			help.Name, strings.ReplaceAll(help.Summary, "<", `\<`), help.Example)
	}
	var b strings.Builder
	for _, on := range slices.Sorted(maps.Keys(rows)) {
		b.WriteString("\n| on " + on + " | what it does | example |\n| --- | --- | --- |\n" + rows[on])
	}
	return b.String() + "\n"
}
