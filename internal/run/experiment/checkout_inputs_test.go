package experiment

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/git"
	"github.com/ddsctl/ddsctl/internal/git/gittest"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/ostest"
)

// manyFiles returns files with different contents in a folder.
func manyFiles(folder string, count int, text string) files {
	many := files{}
	for i := range count {
		many[fmt.Sprintf("%s/%d", folder, i)] = fmt.Sprint(folder, text, i)
	}
	return many
}

// fetchesOf returns how often Git fetches while a revision is checked out.
func (r repository) fetchesOf(name string) (control string, fetches int) {
	trace := filepath.Join(r.T.TempDir(), "trace")
	r.T.Setenv("GIT_TRACE", trace)
	control = r.control(name)
	r.T.Setenv("GIT_TRACE", "")

	text, err := os.ReadFile(trace)
	require.NoError(r.T, err)
	return control, strings.Count(string(text), "built-in: git fetch")
}

func (r repository) missingObjects() int {
	return strings.Count(r.Git("rev-list", "--objects", "--missing=print", "--all"), "?")
}

func TestAPartialCloneFetchesOnlyWhatTheProjectNeedsAtOnce(t *testing.T) {
	origin := newRepository(t, manyFiles("other", 300, "old"))
	origin.Write("deploy/compose.yaml", mountsPages)
	origin.Commit(manyFiles("deploy/pages", 20, "old"))
	origin.Commit(manyFiles("other", 10, "new"))
	origin.Commit(manyFiles("deploy/pages", 10, "new"))

	ci := origin.clone("--filter=blob:none", "--sparse")
	ci.Git("sparse-checkout", "set", "deploy")
	missing := ci.missingObjects()

	_, fetches := ci.fetchesOf("HEAD")
	require.Zero(t, fetches)

	control, fetches := ci.fetchesOf("HEAD~2")
	require.Equal(t, 1, fetches)
	require.Equal(t, missing-10, ci.missingObjects())
	requireFiles(t, control, manyFiles("deploy/pages", 20, "old"))
	require.NoDirExists(t, filepath.Join(control, "other"))
}

func TestBothSidesLackWhatASparseCheckoutLeavesOut(t *testing.T) {
	origin := newRepository(t, files{
		"deploy/compose.yaml": "services: {web: {image: a, volumes: ['..:/src']}}", "other/page": "unused",
	})
	ci := origin.clone("--filter=blob:none", "--sparse")
	ci.Git("sparse-checkout", "set", "--sparse-index", "deploy")

	_, same, err := ci.checkOut()
	require.NoError(t, err)
	require.True(t, same)

	ci.Write("deploy/compose.yaml", "services: {web: {image: a}}")
	_, _, err = ci.checkOut()
	require.ErrorContains(t, err, "which this sparse checkout leaves out")
	ci.Follow(hint.Of(err))
	requireFiles(t, ci.control("HEAD"), files{"other/page": "unused"})
}

// Git LFS is such a filter, and downloads each file that it is asked for.
func TestAFilterOnlyRunsForTheChangedFilesOfTheProject(t *testing.T) {
	ostest.NeedsUnix(t, "a shell")
	r := newRepository(t, files{
		"deploy/compose.yaml": mountsPages, ".gitattributes": "*.bin filter=large",
		"deploy/pages/same.bin": "old", "deploy/pages/changed.bin": "old", "videos/changed.bin": "old",
	})
	r.Commit(files{"deploy/pages/changed.bin": "new", "videos/changed.bin": "new"})
	downloads := t.TempDir()
	r.Git("config", "filter.large.smudge", "echo %f >>'"+downloads+"/list'; cat")

	r.control("HEAD~1")
	requireFiles(t, downloads, files{"list": "deploy/pages/changed.bin\n"})
}

func TestAShallowSubmoduleOnlyMattersIfTheProjectUsesIt(t *testing.T) {
	library := gittest.New(t, files{"retry.py": "old"})
	origin := newRepository(t, files{"deploy/compose.yaml": "services: {web: {image: a}}"})
	origin.Git("submodule", "add", library.URL(), "deploy/pages")
	origin.Commit(nil)
	origin.Commit(files{"deploy/compose.yaml": mountsPages})
	library.Commit(files{"retry.py": "new"})
	origin.Git("submodule", "update", "--remote")
	origin.Commit(nil)
	ci := origin.clone("--recurse-submodules", "--shallow-submodules")

	ci.control("HEAD~2")

	_, _, err := ci.checkOutAt("HEAD~1")
	require.ErrorIs(t, err, git.ErrNoSubmodule)
	ci.Follow(hint.Of(err))
	requireFiles(t, ci.control("HEAD~1"), files{"deploy/pages/retry.py": "old"})
}

func TestTheAdviceForASubmoduleThatWasNeverClonedWorks(t *testing.T) {
	origin := newRepository(t, files{"deploy/compose.yaml": mountsPages})
	origin.Git("submodule", "add", gittest.New(t, files{"retry.py": "old"}).URL(), "deploy/pages/library")
	origin.Commit(nil)
	origin.Git("rm", "--quiet", "deploy/pages/library")
	origin.Commit(nil)
	ci := origin.clone()

	_, _, err := ci.checkOutAt("HEAD~1")
	require.ErrorIs(t, err, git.ErrNoSubmodule)
	ci.Follow(hint.Of(err))
	requireFiles(t, ci.control("HEAD~1"), files{"deploy/pages/library/retry.py": "old"})
	require.Empty(t, ci.Git("status", "--porcelain"))
}
