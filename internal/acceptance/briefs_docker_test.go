//go:build unix

package acceptance

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestABriefIsAssignedDesignedAndGraded(t *testing.T) {
	if os.Getenv("DDSCTL_BRIEFS") == "" {
		t.Skip("takes long: make briefs-test")
	}
	const slug = "design-search"
	u := newShopkeeper(t, "brief")
	p := startClass(t, "--name", "Autumn", "--plain")
	links, err := host.LoadLinks(p.data)
	require.NoError(t, err)
	u.run("class", "assign", slug, "--data", p.data)
	u.run("class", "join", links.Join, "--name", "Ada")
	_, words := u.run("class", "assignments")
	require.Contains(t, words, "ddsctl design search")

	dir := t.TempDir()
	s := u.screen(24, 80, noColor, "design", "search", dir, "--round", "1")
	s.sees("✗ 1 It works", "the index does not fit")
	lab, err := labs.Open(t.Context(), slug, labs.Options{})
	require.NoError(t, err)
	solution, err := lab.Solution("ring/compose.yaml")
	require.NoError(t, err)
	require.NoError(t, writeFile(filepath.Join(dir, "compose.yaml"), string(solution)))
	s.sees("leaf-a")
	s.sees("✓ 1 It works", "✓ cost at most")
	s.press("q\r")
	s.sees("you have the points of 1 of 4 rounds")
	leftNothing(t, u.client, slug)

	u.run("class", "submit") // a busy machine may have missed the automatic submission
	var all board.Export
	require.Eventually(t, func() bool {
		out, _, _ := u.try("class", "export", "--data", p.data)
		return json.Unmarshal([]byte(out), &all) == nil && len(all.Marks) == 1 && all.Marks[0].Judged == class.Confirmed
	}, time.Minute, 200*time.Millisecond)
	require.True(t, all.Marks[0].Counts)
	source, _ := u.run("class", "source", "Ada", slug, "--data", p.data)
	require.Contains(t, source, "HEDGE_MS: 100")
}
