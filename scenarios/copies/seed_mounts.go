package copies

import (
	"context"
	"os"
	"path/filepath"
	"time"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/filetree"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// seededFolder is a mounted file or folder of a project, with the place where a Seed has its contents.
type seededFolder struct{ original, saved string }

// seedMounts copies those mounts of a project, or those parts of them, that a Seed has.
func (c *Copier) seedMounts(ctx context.Context, project *types.Project, show func(Progress)) error {
	if c.data == nil {
		return nil
	}

	for _, m := range c.box.Uncopied(project) {
		for _, f := range c.data.folders {
			part, saved := m, f.saved
			if inside, ok := sandbox.Inside(f.original, m.Original); ok {
				saved = filepath.Join(f.saved, inside)
			} else if inside, ok := sandbox.Inside(m.Original, f.original); ok {
				part.Original, part.Copy = f.original, filepath.Join(m.Copy, inside)
			} else {
				continue
			}

			if err := c.seedMount(ctx, part, saved, show); err != nil {
				return c.mountError(part.Original, err)
			}
		}
	}
	return nil
}

// seedMount copies a saved folder, except for the files that the project has changed. It takes these from the project,
// as `git pull` would on a server.
func (c *Copier) seedMount(ctx context.Context, m sandbox.Mounted, saved string, show func(Progress)) error {
	j := job{Action: copyAction, From: saved, To: m.Copy, AtLeast: sandbox.Readable}
	for _, file := range c.data.changed {
		inside, err := filepath.Rel(m.Original, file)
		if err != nil || !filepath.IsLocal(inside) {
			continue
		}

		j.Omit = append(j.Omit, inside)
		if err := copyAsNew(ctx, file, filepath.Join(m.Copy, inside)); err != nil {
			return err
		}
	}

	size, err := filetree.Measure(ctx, saved, j.options())
	if err != nil {
		return err
	}
	if err := c.copyFiles(ctx, j, size, about(m.Original, show)); err != nil {
		return err
	}
	return c.box.MarkCopied(m)
}

// copyAsNew copies a file, if it exists, and gives it the current time, so that caches of its old version are stale.
func copyAsNew(ctx context.Context, from, to string) error {
	info, missing := os.Lstat(from)
	if missing != nil || info.IsDir() {
		return nil
	}

	if err := sandbox.CopyAsIs(ctx, from, to); err != nil || !info.Mode().IsRegular() {
		return err
	}
	return os.Chtimes(to, time.Time{}, time.Now())
}
