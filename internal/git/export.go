package git

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"

	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// Export is a folder that gets the files of a commit as they are asked for. It differs from the working tree only
// where Git sees a change: everything else is copied from there, with its modes, its line endings and its times.
//
// Its methods take and return paths that are relative to the repository's root, with slashes. "." is the root.
type Export struct {
	git    call
	root   string // of the working tree, or "" for a submodule that was removed from it
	commit string
	to     string

	files   []file
	written map[string]bool
	asked   selection
	modules map[string]*Export // the submodules that were asked for, by their paths; nil if one is not checked out
}

// Export prepares to write the commit's files to a folder.
func (r Revision) Export(ctx context.Context, to string) (*Export, error) {
	return newExport(ctx, call{dir: r.Root}, r.Root, r.Commit, to)
}

func newExport(ctx context.Context, git call, root, commit, to string) (e *Export, err error) {
	if err := os.MkdirAll(to, 0o755); err != nil {
		return nil, err
	}

	e = &Export{git: git, root: root, commit: commit, to: to}
	e.written, e.asked, e.modules = map[string]bool{}, selection{}, map[string]*Export{}
	if e.files, err = e.listFiles(ctx); err != nil {
		return nil, fmt.Errorf("read the commit %s: %w", short(commit), err)
	}
	return e, nil
}

// Omits reports whether a sparse checkout leaves out a file at or below a path. The export then lacks it too.
func (e *Export) Omits(path string) bool {
	return slices.ContainsFunc(e.files, func(f file) bool { return f.relation == omitted && isBelow(path, f.path) })
}

// FilesIn returns the commit's files that are directly in a folder.
func (e *Export) FilesIn(folder string) (paths []string) {
	for _, f := range e.files {
		if f.mode != submoduleMode && path.Dir(f.path) == folder {
			paths = append(paths, f.path)
		}
	}
	return paths
}

// Add writes the files at or below some paths, and those that their symbolic links point to. It also writes those of
// submodules. If the clone lacks the commit of one, it writes the rest, and returns an error with ErrNoSubmodule.
func (e *Export) Add(ctx context.Context, paths ...string) error {
	wanted := selection{}
	for len(paths) > 0 {
		wanted.add(paths)
		e.asked.add(paths)
		chosen := slices.DeleteFunc(slices.Clone(e.files), func(f file) bool {
			return f.mode == submoduleMode || f.relation == omitted || e.written[f.path] || !wanted.needs(f)
		})

		if err := e.write(ctx, chosen); err != nil {
			return fmt.Errorf("read the commit %s: %w", short(e.commit), err)
		}
		paths = e.linkTargets(chosen)
	}
	return e.addSubmodules(ctx, wanted)
}

// write copies the unchanged files from the working tree, and gets the others from Git.
func (e *Export) write(ctx context.Context, files []file) error {
	var fromGit []file
	for _, f := range files {
		e.written[f.path] = true

		to := filepath.Join(e.to, f.path)
		if f.relation == unchanged {
			err := sandbox.CopyAsIs(ctx, filepath.Join(e.root, f.twin), to)
			if err != nil && !errors.Is(err, fs.ErrExist) { // a file system may not tell README from readme
				return err
			}
		}
		if _, err := os.Lstat(to); err != nil || f.relation == changed { // the user may not be allowed to read it
			fromGit = append(fromGit, f)
		}
	}
	return e.checkOut(ctx, fromGit)
}

// linkTargets returns the paths in the repository that the links among some files point to.
func (e *Export) linkTargets(files []file) (paths []string) {
	for _, f := range files {
		if f.mode != linkMode {
			continue
		}
		target, err := os.Readlink(filepath.Join(e.to, f.path))
		if err != nil || filepath.IsAbs(target) { // without core.symlinks, it is a plain file
			continue
		}

		target = path.Join(path.Dir(f.path), filepath.ToSlash(target))
		if filepath.IsLocal(target) {
			paths = append(paths, target)
		}
	}
	return paths
}

// Ignored returns the files and folders of the working tree that Git ignores, also in the submodules that were added.
func (e *Export) Ignored(ctx context.Context) ([]string, error) {
	paths, err := e.git.list(ctx, "ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory")
	if err != nil {
		return nil, fmt.Errorf("list the ignored files of %s: %w", e.root, err)
	}
	for i := range paths {
		paths[i] = path.Clean(paths[i])
	}

	for name, module := range e.modules {
		if module == nil || module.root != filepath.Join(e.root, name) {
			continue
		}
		inner, err := module.Ignored(ctx)
		if err != nil {
			return nil, err
		}
		for _, p := range inner {
			paths = append(paths, path.Join(name, p))
		}
	}

	slices.Sort(paths)
	return paths, nil
}
