package shell

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func openLab(t *testing.T, slug string) *labs.Lab {
	lab, err := labs.Open(t.Context(), slug, labs.Options{})
	require.NoError(t, err)
	return lab
}

func TestALabsToolRunsInItsNode(t *testing.T) {
	const members = "etcd-1:2379,etcd-2:2379,etcd-3:2379"
	for _, c := range []struct{ lab, line, runs string }{
		{"etcd-cluster", "etcdctl member list", "admin -- etcdctl --endpoints " + members + " member list"},
		{"etcd-cluster", "etcdctl get a --endpoints=etcd-2:2379", "admin -- etcdctl get a --endpoints=etcd-2:2379"},
		{"etcd-locks", "echo | etcdctl txn", "admin -- etcdctl txn"},
	} {
		s, _ := bare(t)
		s.LabTools = ToolsOf(openLab(t, c.lab), false)
		var printed strings.Builder
		require.NoError(t, s.Run(t.Context(), c.line+" || true", &printed))
		assert.Equal(t, "the-lab [lab exec --lab the-lab "+c.runs+"]\n", printed.String())
	}
}

func TestEveryToolOfTheCatalogueRunsTheProgramOfItsName(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	for _, entry := range catalogue {
		tools := ToolsOf(openLab(t, entry.Slug), false)
		for name := range tools {
			assert.Equal(t, name, tools.program(name)[0], entry.Slug)
		}
	}
}

func TestAStrangersToolDoesNotReplaceAProgramOfTheHost(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"git", "git.exe"} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), nil, 0o700))
	}
	t.Setenv("PATH", dir)
	lab := openLab(t, "git-paas")
	assert.True(t, ToolsOf(lab, false).Has("git"))

	lab.Source = t.TempDir()
	assert.False(t, ToolsOf(lab, false).Has("git"))
	assert.True(t, ToolsOf(lab, true).Has("git"))
}

func TestOnlyTheWholeCommandOfAToolIsShortened(t *testing.T) {
	tools := LabTools{"mariadb": {Node: "mysql"}}
	for text, want := range map[string]string{
		"Run `ddsctl lab exec mysql\nmariadb`.":         "Run `mariadb`.",
		"n=$(ddsctl lab exec mysql mariadb -e 'x'); ls": "n=$(mariadb -e 'x'); ls",
		"ddsctl lab exec mysql mariadb-admin ping":      "ddsctl lab exec mysql mariadb-admin ping",
		"ddsctl lab exec mysql-2 mariadb":               "ddsctl lab exec mysql-2 mariadb",
	} {
		short, used := tools.Shorten(text)
		assert.Equal(t, want, short)
		assert.Equal(t, want != text, len(used) > 0, text)
	}
}
