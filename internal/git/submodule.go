package git

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// ErrNoSubmodule means that the clone lacks the commit that a revision has for a submodule.
var ErrNoSubmodule = errors.New("this clone lacks a commit of a submodule")

// addSubmodules adds the wanted parts of submodules.
func (e *Export) addSubmodules(ctx context.Context, wanted selection) (lacking error) {
	for _, f := range e.files {
		if f.mode != submoduleMode || f.relation == omitted || !wanted.needs(f) {
			continue
		}

		err := e.addSubmodule(ctx, f, wanted)
		if errors.Is(err, ErrNoSubmodule) {
			lacking = err
		} else if err != nil {
			return err
		}
	}
	return lacking
}

func (e *Export) addSubmodule(ctx context.Context, f file, wanted selection) (err error) {
	module, isOpen := e.modules[f.path]
	if !isOpen {
		if module, err = e.openSubmodule(ctx, f); err != nil {
			return err
		}
		e.modules[f.path] = module
	}

	if module == nil {
		return nil
	}
	return module.Add(ctx, wanted.inside(f.path)...)
}

// openSubmodule also finds a submodule that was moved or removed. It returns nil for one that the working tree has as
// an empty folder.
func (e *Export) openSubmodule(ctx context.Context, f file) (*Export, error) {
	to := filepath.Join(e.to, f.path)
	if err := os.MkdirAll(to, 0o755); err != nil {
		return nil, err
	}

	name, now := "", f.path
	if f.nowMode != submoduleMode {
		name = e.submoduleName(ctx, f.path)
		now, _ = e.git.run(ctx, "config", "--file=.gitmodules", "submodule."+name+".path") // "" if it was removed
	}

	root := filepath.Join(e.root, now)
	git, option := call{dir: root}, []string{"-C", root}
	switch {
	case now == "" || e.root == "":
		repository, err := e.removedRepository(ctx, name, f.path)
		if err != nil {
			return nil, err
		}
		root, option = "", []string{"--git-dir", repository, "--work-tree", "."}
		git = call{dir: to, env: []string{"GIT_DIR=" + repository, "GIT_WORK_TREE=" + to}}
	case e.onDisk(now+"/.git") == nil:
		return nil, nil
	}

	if _, err := git.run(ctx, "cat-file", "-e", f.object+"^{commit}"); err != nil {
		fetch := append(append([]string{"git"}, option...), "fetch")
		if shallow, _ := git.run(ctx, "rev-parse", "--is-shallow-repository"); shallow == "true" {
			fetch = append(fetch, "--depth=1")
		}
		return nil, hint.Wrap(fmt.Errorf("%w: %s of %s", ErrNoSubmodule, short(f.object), f.path),
			"fetch it: `%s origin %s`", quote.Words(fetch...), f.object)
	}
	return newExport(ctx, git, root, f.object, to)
}

// submoduleName returns the name that the commit gives the submodule at a path. It stays if the submodule moves.
func (e *Export) submoduleName(ctx context.Context, path string) string {
	found, _ := e.git.list(ctx, "config", "-z", "--blob="+e.commit+":.gitmodules", "--get-regexp", `\.path$`)

	for _, setting := range found {
		if key, isIt := strings.CutSuffix(setting, ".path\n"+path); isIt {
			return strings.TrimPrefix(key, "submodule.")
		}
	}
	return path
}

// removedRepository returns the repository that Git keeps of a submodule that the working tree no longer has.
func (e *Export) removedRepository(ctx context.Context, name, path string) (string, error) {
	own, err := e.git.run(ctx, "rev-parse", "--absolute-git-dir")
	if err != nil {
		return "", err
	}

	repository := filepath.Join(own, "modules", name)
	if _, err := os.Stat(repository); err != nil || !filepath.IsLocal(name) {
		return "", hint.Wrap(fmt.Errorf("%w: %s was never cloned", ErrNoSubmodule, path),
			"to clone it, run these commands in %[3]s: `git switch --detach %[1]s`, "+
				"`git submodule update --init %[2]s`, `git submodule deinit %[2]s` and `git checkout -`",
			short(e.commit), quote.Word(path), quote.Path(e.root))
	}
	return repository, nil
}
