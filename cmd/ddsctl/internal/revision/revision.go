// Package revision reads the files of a Git commit. It changes nothing in the repository or its working tree.
package revision

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/exit"
	"github.com/ddsctl/ddsctl/internal/base/text/hint"
)

// Revision is a commit of a repository.
type Revision struct {
	Root   string // of the working tree
	Commit string // the full hash
}

// Find returns the commit that a name such as main or HEAD~1 has in the repository of a folder.
func Find(ctx context.Context, dir, name string) (Revision, error) {
	root, err := git(ctx, dir, "", "rev-parse", "--show-toplevel")
	if errors.Is(err, exec.ErrNotFound) {
		return Revision{}, hint.Wrap(err, "install Git")
	} else if err != nil {
		return Revision{}, fmt.Errorf("find the Git repository of %s: %w", dir, err)
	}

	commit, err := git(ctx, dir, "", "rev-parse", "--verify", "--quiet", "--end-of-options", name+"^{commit}")
	if ctx.Err() != nil {
		return Revision{}, ctx.Err()
	} else if err != nil {
		return Revision{}, hint.Wrap(exit.Usagef("the Git repository has no commit %q", name),
			"name a branch, a tag or a commit, such as main or HEAD~1; in a shallow clone, fetch it first")
	}
	return Revision{Root: filepath.FromSlash(root), Commit: commit}, nil
}

// Short returns the abbreviated hash.
func (r Revision) Short() string { return r.Commit[:7] }

// Export writes the commit's files to a folder, with those of the submodules that are checked out.
func (r Revision) Export(ctx context.Context, to string) error {
	if err := os.MkdirAll(to, 0o755); err != nil {
		return err
	}
	index := to + ".index"
	defer func() { _ = os.Remove(index) }()

	var entries string
	for _, args := range [][]string{
		{"read-tree", "--no-recurse-submodules", r.Commit},
		{"checkout-index", "--all", "--prefix=" + filepath.ToSlash(to) + "/"},
		{"ls-files", "--stage", "-z"},
	} {
		var err error
		if entries, err = git(ctx, r.Root, index, args...); err != nil {
			return fmt.Errorf("read the commit %s of %s: %w", r.Short(), r.Root, err)
		}
	}

	for entry := range strings.SplitSeq(entries, "\x00") {
		const submoduleMode = "160000 "
		about, path, _ := strings.Cut(entry, "\t")
		if !strings.HasPrefix(about, submoduleMode) {
			continue
		}

		module := Revision{Root: filepath.Join(r.Root, path), Commit: strings.Fields(about)[1]}
		if _, err := os.Stat(filepath.Join(module.Root, ".git")); err != nil {
			continue
		}
		if err := module.Export(ctx, filepath.Join(to, path)); err != nil {
			return err
		}
	}
	return nil
}

// Ignored returns the files and folders of the working tree that Git ignores, relative to the Root.
func (r Revision) Ignored(ctx context.Context) (paths []string, err error) {
	list, err := git(ctx, r.Root, "", "ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory")
	if err != nil {
		return nil, fmt.Errorf("list the ignored files of %s: %w", r.Root, err)
	}

	for path := range strings.SplitSeq(list, "\x00") {
		if path != "" {
			paths = append(paths, filepath.Clean(path))
		}
	}
	return paths, nil
}

// settings keep Git from running hooks, from writing a shared index into the repository, and from leaving out files.
var settings = []string{
	"-c", "core.hooksPath=" + os.DevNull, "-c", "core.fsmonitor=false", "-c", "core.splitIndex=false",
	"-c", "core.sparseCheckout=false", "--no-optional-locks",
}

// git returns the output of a command without its last line end. index replaces the repository's index unless it is "".
func git(ctx context.Context, dir, index string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, "git", slices.Concat(settings, args)...)
	cmd.Dir = dir
	if index != "" {
		cmd.Env = append(os.Environ(), "GIT_INDEX_FILE="+index)
	}

	var said bytes.Buffer
	cmd.Stderr = &said
	out, err := cmd.Output()
	if err != nil && said.Len() > 0 {
		err = errors.New(strings.TrimPrefix(strings.TrimSpace(said.String()), "fatal: "))
	}
	return strings.TrimSuffix(string(out), "\n"), err
}
