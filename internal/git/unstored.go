package git

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// MatchFolders creates the working tree's empty folders among the paths that were added, and gives all folders the
// modes and owners that they have there. Git stores neither. Call it after the last file was written.
func (e *Export) MatchFolders(ctx context.Context) error {
	if e.root == "" {
		return nil
	}

	folders, err := e.emptyFolders(ctx)
	if err != nil {
		return fmt.Errorf("list the empty folders of %s: %w", e.root, err)
	}
	for p := range e.asked {
		if info := e.onDisk(p); info != nil && info.IsDir() { // a mount needs it, even if all its files are new
			folders = append(folders, p)
		}
	}
	for _, folder := range folders {
		if _, err := e.makeFolder(folder); err != nil {
			return err
		}
	}

	if err := e.matchAccess(); err != nil {
		return err
	}
	for _, module := range e.modules {
		if module != nil && err == nil {
			err = module.MatchFolders(ctx)
		}
	}
	return err
}

func (e *Export) emptyFolders(ctx context.Context) (folders []string, err error) {
	untracked, err := e.git.list(ctx, "ls-files", "-z", "--others", "--exclude-standard", "--directory")
	if err != nil {
		return nil, err
	}

	tree := os.DirFS(e.root)
	for _, top := range untracked {
		top, isFolder := strings.CutSuffix(top, "/")
		if !isFolder || len(e.asked.inside(top)) == 0 {
			continue
		}

		_ = fs.WalkDir(tree, top, func(p string, entry fs.DirEntry, err error) error { // skips what it may not read
			switch {
			case err != nil || !entry.IsDir():
			case entry.Name() == ".git" || len(e.asked.inside(p)) == 0:
				return fs.SkipDir
			default:
				if children, _ := fs.ReadDir(tree, p); len(children) == 0 {
					folders = append(folders, p)
				}
			}
			return nil
		})
	}
	return folders, nil
}

// makeFolder creates a folder with its parents, unless the commit has a file or a link in the way.
func (e *Export) makeFolder(folder string) (exists bool, err error) {
	if folder == "." {
		return true, nil
	}
	if exists, err := e.makeFolder(path.Dir(folder)); !exists {
		return false, err
	}

	to := filepath.Join(e.to, folder)
	if info, err := os.Lstat(to); err == nil {
		return info.IsDir(), nil
	}
	err = os.Mkdir(to, 0o755)
	return err == nil, err
}

// matchAccess gives each folder the mode and the owner of its twin. That of a moved folder has the moved files.
func (e *Export) matchAccess() error {
	moved := map[string]string{}
	for _, f := range e.files {
		for was, now := path.Dir(f.path), path.Dir(f.twin); was != now && now != "." && was != "."; {
			moved[was] = now
			was, now = path.Dir(was), path.Dir(now)
		}
	}

	return fs.WalkDir(os.DirFS(e.to), ".", func(p string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() {
			return err
		}

		twin := e.onDisk(p)
		if now, hasMoved := moved[p]; twin == nil && hasMoved {
			twin = e.onDisk(now)
		}
		if twin == nil || !twin.IsDir() {
			return nil
		}
		return sandbox.SetAccess(filepath.Join(e.to, p), twin, twin.Mode())
	})
}

// AddRepository copies .git, for a project that reads it. In the copy, the commit is checked out.
func (e *Export) AddRepository(ctx context.Context) error {
	repository := filepath.Join(e.to, ".git")
	if _, err := os.Lstat(repository); err == nil || e.onDisk(".git") == nil {
		return nil
	}

	if err := sandbox.CopyAsIs(ctx, filepath.Join(e.root, ".git"), repository); err != nil {
		return err
	}
	for _, module := range e.modules {
		if module == nil {
			continue
		}
		if err := module.AddRepository(ctx); err != nil {
			return err
		}
	}

	// A file or a link only points to the user's repository, which must stay as it is.
	if head, _ := e.git.run(ctx, "rev-parse", "HEAD"); head == e.commit || !e.onDisk(".git").IsDir() {
		return nil
	}
	return e.moveHead(ctx, repository)
}

// moveHead replaces HEAD and the index in the copy of a repository.
func (e *Export) moveHead(ctx context.Context, repository string) error {
	git, head := e.git, filepath.Join(repository, "HEAD")
	git.index = filepath.Join(repository, "index")
	for _, name := range []string{git.index, head} { // either may be a link
		if err := os.RemoveAll(name); err != nil {
			return err
		}
	}

	if err := fillIndex(ctx, git, e.files); err != nil {
		return fmt.Errorf("check out %s in a copy of the repository: %w", short(e.commit), err)
	}
	return os.WriteFile(head, []byte(e.commit+"\n"), 0o644)
}
