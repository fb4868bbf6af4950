// Package git finds a Git commit, and exports its files. It changes no file, branch or index of the repository. In a
// partial clone, it fetches the contents that it needs, as Git's own commands do.
package git

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// Revision is a commit of a repository.
type Revision struct {
	Root   string // of the working tree
	Commit string // the full hash
	Name   string // as Git knows it, which is origin/main if the clone has no branch main
	// Caveat is "", or sentences that say that the commit may have changes that the current branch lacks.
	Caveat string
}

// Find returns the commit that a name such as main, HEAD~1 or main...HEAD has in the repository of a folder.
func Find(ctx context.Context, dir, name string) (Revision, error) {
	root, err := git(ctx, dir, "rev-parse", "--show-toplevel")
	if errors.Is(err, exec.ErrNotFound) {
		return Revision{}, hint.Wrap(err, "install Git")
	} else if err != nil {
		return Revision{}, fmt.Errorf("find the Git repository of %s: %w", dir, err)
	}

	h := historyOf(ctx, dir)
	r, err := h.find(ctx, name)
	if err == nil {
		r.Root, r.Caveat = filepath.FromSlash(root), h.caveat(ctx, r)
	}
	if ctx.Err() != nil {
		return Revision{}, ctx.Err()
	}
	return r, err
}

// Short returns the abbreviated hash.
func (r Revision) Short() string { return short(r.Commit) }

func short(commit string) string { return commit[:min(7, len(commit))] }

// Label returns the name with the abbreviated hash, such as "main (26d0b08)".
func (r Revision) Label() string {
	if strings.HasPrefix(r.Commit, r.Name) {
		return r.Short()
	}
	return fmt.Sprintf("%s (%s)", r.Name, r.Short())
}

// caveat says whether a revision has commits that HEAD lacks. A comparison would also judge those.
func (h history) caveat(ctx context.Context, r Revision) string {
	if h.shallow {
		if slices.Contains(h.parents(ctx), r.Commit) {
			return ""
		}
		if _, err := git(ctx, h.dir, "merge-base", r.Commit, "HEAD"); err != nil {
			return fmt.Sprintf("This clone is too shallow to tell whether %s has commits that your branch lacks. "+
				"To find out, run `%s`.", r.Name, h.unshallow())
		}
	}

	count, err := git(ctx, h.dir, "rev-list", "--count", r.Commit, "^HEAD", "--")
	if err != nil || count == "0" { // a new branch may have no commit yet
		return ""
	}

	commits := count + " commits"
	if count == "1" {
		commits = "1 commit"
	}
	caveat := fmt.Sprintf("%s has %s that your branch lacks, so the sides differ by more than your change.",
		r.Name, commits)
	if _, err := git(ctx, h.dir, "merge-base", r.Commit, "HEAD"); err != nil {
		return caveat
	}

	name := r.Name
	if strings.Contains(name, "...") {
		name = r.Short()
	}
	return caveat + " To compare with the commit at which you branched off, use --before " +
		quote.Word(name+"...HEAD") + "."
}

// WorkingTree is the state of the files that a revision is compared with.
type WorkingTree struct {
	Commit string // the full hash of HEAD, or "" on a branch without commits
	Clean  bool   // Git sees neither a change nor an untracked file
}

// WorkingTree returns the state of the repository's working tree.
func (r Revision) WorkingTree(ctx context.Context) (WorkingTree, error) {
	changes, err := git(ctx, r.Root, "status", "--porcelain", "--no-renames", "--untracked-files=normal")
	if err != nil {
		return WorkingTree{}, fmt.Errorf("read the Git status of %s: %w", r.Root, err)
	}

	head, _ := history{dir: r.Root}.commit(ctx, "HEAD")
	return WorkingTree{Commit: head, Clean: changes == ""}, ctx.Err()
}

// String returns the abbreviated hash, and says if the files differ from that commit.
func (w WorkingTree) String() string {
	switch {
	case w.Commit == "":
		return "not committed"
	case w.Clean:
		return short(w.Commit)
	}
	return short(w.Commit) + " with uncommitted changes"
}
