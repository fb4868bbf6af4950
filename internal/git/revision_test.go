package git

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/git/gittest"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// branched is a repository on the branch feature, which has left main at fork. Each has got two commits since.
type branched struct {
	gittest.Repository

	fork, main, parent string // parent is that of the feature's last commit
}

func newBranched(t *testing.T) (b branched) {
	b.Repository = gittest.New(t, map[string]string{"page": "first"})
	b.fork = b.Commit(map[string]string{"page": "second"})
	b.Git("tag", "--annotate", "--message=Release", "v1")
	b.Commit(map[string]string{"page": "a regression"})
	b.main = b.Commit(map[string]string{"page": "another"})

	b.Git("switch", "--quiet", "--create", "feature", b.fork)
	b.parent = b.Commit(map[string]string{"web": "a comment"})
	b.Commit(map[string]string{"web": "another"})
	return b
}

func find(r gittest.Repository, name string) (Revision, error) {
	return Find(r.T.Context(), r.Root, name)
}

func TestARevisionWithOtherCommitsSaysSoAndNamesTheMergeBase(t *testing.T) {
	b := newBranched(t)
	r, err := find(b.Repository, "main")
	require.NoError(t, err)
	require.Equal(t, "main ("+b.main[:7]+")", r.Label())
	require.Contains(t, r.Caveat, "main has 2 commits that your branch lacks")
	require.Contains(t, r.Caveat, "--before main...HEAD")

	for _, name := range []string{"main...HEAD", "main...", "...main", "feature...main", "v1", "HEAD~2", b.fork[:9]} {
		r, err := find(b.Repository, name)
		require.NoError(t, err, name)
		require.Equal(t, b.fork, r.Commit, name)
		require.Empty(t, r.Caveat, name)
	}
}

func TestANameThatIsNoCommitIsAUsageError(t *testing.T) {
	b := newBranched(t)
	b.Git("switch", "--quiet", "--orphan", "unrelated")
	b.Commit(nil)

	for name, want := range map[string]string{
		"mian":        `has no commit "mian"; name a branch`,
		"mian...HEAD": `has no commit "mian"`,
		"^main":       `has no commit "^main"`,
		"--all":       `has no commit "--all"`,
		"main:page":   `has no commit "main:page"`,
		"main..HEAD":  "is a range of commits, and --before needs one; use main for that commit, or main...HEAD",
		"main...HEAD": "main and HEAD have no common commit",
	} {
		_, err := find(b.Repository, name)
		require.Equal(t, exit.Usage, exit.Code(err), name)
		require.Contains(t, err.Error()+"; "+hint.Of(err), want)
	}
}

func TestABranchThatOnlyTheRemoteHasIsFound(t *testing.T) {
	b := newBranched(t)
	ci := b.Clone("--depth=1", "--no-single-branch", "--branch=feature")

	r, err := find(ci, "main")
	require.NoError(t, err)
	require.Equal(t, "origin/main ("+b.main[:7]+")", r.Label())
	require.Contains(t, r.Caveat, "too shallow to tell")

	ci.Follow(r.Caveat)
	r, err = find(ci, "main")
	require.NoError(t, err)
	require.Contains(t, r.Caveat, "origin/main has 2 commits")
}

func TestTheAdviceForAMissingCommitWorks(t *testing.T) {
	b := newBranched(t)
	for _, c := range []struct {
		name, want string
		steps      int
	}{
		{"main", b.main, 1}, {"origin/main", b.main, 1}, {"v1", b.fork, 1}, {b.fork, b.fork, 1},
		{"HEAD~1", b.parent, 1}, {"main~2", b.fork, 1}, {"main...HEAD", b.fork, 2},
	} {
		ci := b.Clone("--depth=1", "--branch=feature")
		for range c.steps {
			_, err := find(ci, c.name)
			ci.Follow(hint.Of(err))
		}

		r, err := find(ci, c.name)
		require.NoError(t, err, c.name)
		require.Equal(t, c.want, r.Commit, c.name)
	}
}

func TestTheShallowMergeOfAPullRequestLacksNothingOfItsBase(t *testing.T) {
	b := newBranched(t)
	b.Git("merge", "--quiet", "--no-edit", "main")

	r, err := find(b.Clone("--depth=1", "--no-single-branch", "--branch=feature"), "main")
	require.NoError(t, err)
	require.Empty(t, r.Caveat)
}

func TestAWorkingTreeIsCleanWithoutChangedAndUntrackedFiles(t *testing.T) {
	for file, want := range map[string]string{
		"ignored": "", "page": " with uncommitted changes", "new": " with uncommitted changes",
	} {
		repository := gittest.New(t, map[string]string{"page": "first", ".gitignore": "ignored"})
		repository.Write(file, "text")
		r, err := find(repository, "HEAD")
		require.NoError(t, err)

		tree, err := r.WorkingTree(t.Context())
		require.NoError(t, err)
		require.Equal(t, r.Short()+want, tree.String())
	}
}
