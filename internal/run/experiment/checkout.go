package experiment

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/git"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/compose"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// beforeFolder is the folder of a sandbox that has the files of the revision.
const beforeFolder = "before"

// checkout is a project as a revision has it, in a sandbox.
type checkout struct {
	name     string // of the revision
	root     string // of the revision's files
	original string // the root of the working tree
	folder   string // of the project, relative to both roots
	ref      string // opens the lab
	lab      *labs.Lab

	files   *git.Export
	ignored []string // the ignored files that a project uses, and that were copied
}

// checkOut writes the files that a revision's project needs to the sandbox.
func checkOut(ctx context.Context, ws *workspace.Workspace, o Options, commit git.Revision, after *labs.Lab) (
	checkout, error,
) {
	if commit.Caveat != "" {
		ws.Say("note: %s", commit.Caveat)
	}

	c := newCheckout(ws.Sandbox, commit, o.Ref, after)
	source := o.request(c.ref).Source
	source.Name = after.Project.Name

	done := ws.Working(c.name, "checking out its files")
	err := c.fill(ctx, commit, source, after)
	done()
	if err != nil {
		return c, err
	}

	if c.lab, err = openSide(ctx, source, c.ref, c.name); err != nil {
		return c, c.unreadable(ws.Sandbox, err)
	}
	if err := c.requireOwnFiles(ws.Sandbox); err != nil {
		return c, err
	}
	if err := c.requireCheckedOut(after); err != nil {
		return c, err
	}

	if lacking := c.lacking(); len(lacking) > 0 {
		ws.Say("note: %s uses %s, which only the working tree has; to give both sides the same, let Git ignore that",
			c.name, someOf(lacking))
	}
	return c, c.completeMounts(ctx, ws)
}

// newCheckout puts the files below the path of their originals, so that no relative path leads out of the sandbox.
func newCheckout(box sandbox.Sandbox, commit git.Revision, ref string, after *labs.Lab) checkout {
	volume := filepath.VolumeName(commit.Root)
	c := checkout{name: commit.Name, root: box.Path(beforeFolder, commit.Root[len(volume):]), original: commit.Root}

	c.folder, _ = sandbox.Inside(c.original, after.Source)
	c.ref = filepath.Join(c.root, c.folder)
	if info, err := os.Stat(ref); err == nil && !info.IsDir() {
		c.ref = filepath.Join(c.ref, filepath.Base(ref))
	}
	return c
}

func someOf(names []string) string {
	const most = 5
	if len(names) > most {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
	}
	return strings.Join(names, ", ")
}

func within(folder, path string) bool {
	_, inside := sandbox.Inside(folder, path)
	return inside
}

// requireOwnFiles refuses a revision that would run the files of the working tree, or lack those beside the repository.
func (c checkout) requireOwnFiles(box sandbox.Sandbox) error {
	for _, input := range inputsOf(c.lab) {
		beside, inSandbox := sandbox.Inside(box.Path(beforeFolder), input)
		switch {
		case within(c.root, input):
		case inSandbox:
			return hint.Wrap(fmt.Errorf("%s uses /%s, which is outside the Git repository", c.name, beside),
				"move it into the repository, or give it an absolute path")
		case within(input, c.root): // the whole machine, as for monitoring
		case within(c.original, input), within(input, c.original):
			return hint.Wrap(fmt.Errorf("%s would use %s, and so run the files of the working tree", c.name, input),
				"write the path relative to the Compose file, and commit that")
		}
	}
	return nil
}

// requireCheckedOut refuses a revision that needs files that a sparse checkout leaves out, unless the working tree's
// project does without them too.
func (c checkout) requireCheckedOut(after *labs.Lab) error {
	shared := c.pathsIn(c.original, after)
	for _, path := range c.pathsIn(c.root, c.lab) {
		isShared := slices.ContainsFunc(shared, func(other string) bool { return isBelow(other, path) })
		if !isShared && c.files.Omits(path) {
			return hint.Wrap(fmt.Errorf("%s uses %s, which this sparse checkout leaves out", c.name, path),
				"%s", c.howToAdd(path))
		}
	}
	return nil
}

// howToAdd returns the advice for a path that a sparse checkout leaves out. Git takes only folders.
func (c checkout) howToAdd(name string) string {
	if slices.Contains(c.files.FilesIn(path.Dir(name)), name) {
		name = path.Dir(name)
	}

	if name == "." {
		return "check out all files: `git sparse-checkout disable`"
	}
	return "add it: `" + quote.Words("git", "-C", c.original, "sparse-checkout", "add", name) + "`"
}

// lacking returns the files that the revision mounts or builds from, and that only the working tree has.
func (c checkout) lacking() (paths []string) {
	for _, input := range containerFiles(c.lab) {
		path, inside := sandbox.Inside(c.root, input)
		if inside && !exists(input) && exists(filepath.Join(c.original, path)) {
			paths = append(paths, path)
		}
	}
	return paths
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// unreadable returns the error for a revision whose project cannot be opened. It says what the revision lacks.
func (c checkout) unreadable(box sandbox.Sandbox, err error) error {
	const next = "name a revision that has it; if you have moved the project, commit the move on its own, " +
		"and name that commit"

	switch ref, _ := sandbox.Inside(c.root, c.ref); {
	case !exists(filepath.Join(c.root, c.folder)):
		return hint.Wrap(fmt.Errorf("%s has no folder %s", c.name, c.folder), next)
	case !exists(c.ref):
		return hint.Wrap(fmt.Errorf("%s has no file %s", c.name, ref), next)
	case errors.Is(err, compose.ErrNone):
		return hint.Wrap(fmt.Errorf("%s has no Compose file in %s", c.name, filepath.Join(c.original, ref)), next)
	}
	return afterRemoval(box, fmt.Errorf("read the project as %s has it: %w", c.name, err))
}
