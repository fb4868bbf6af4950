package main

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAnUpdateChangesOnlyItsOwnSections(t *testing.T) {
	r := results{facts: []entry{{Name: "measured", Text: "today"}}, sections: []*section{{title: "A", text: "new"}, {title: "B", text: "added"}}}
	const facts = "\nThis section is from a separate run (measured: today).\n"
	const rest = "\n## A and more\n\nkept\n\n## Repeat\n"
	want := "# Top\n\n## A\n\nnew\n" + facts + "\n## B\n\nadded\n" + facts + rest
	require.Equal(t, want, r.update("# Top\n\n## A\n\nold\n"+rest))
	require.Equal(t, want, r.update(want))
}
