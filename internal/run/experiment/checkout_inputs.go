package experiment

import (
	"context"
	"errors"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/internal/git"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/compose"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// maxSettingsSize is the size up to which an ignored file may hold settings that only the revision reads.
const maxSettingsSize = 1 << 20

// fill writes the files that the revision's project needs. Only that project can name them, and it cannot be read
// without some of them, so those of the working tree's project come first. The caller reports an unreadable project.
func (c *checkout) fill(ctx context.Context, commit git.Revision, source workspace.Source, after *labs.Lab) (
	err error,
) {
	if c.files, err = commit.Export(ctx, c.root); err != nil {
		return err
	}

	guessed := slices.Concat(c.files.FilesIn(c.folder), c.pathsIn(c.original, after))
	if err := c.add(ctx, guessed); err != nil && !errors.Is(err, git.ErrNoSubmodule) {
		return err
	}

	lab, unreadable := source.Read(ctx, c.ref)
	if unreadable != nil && exists(c.ref) && !errors.Is(unreadable, compose.ErrNone) {
		if err := c.addAll(ctx); err != nil {
			return err
		}
		if lab, unreadable = source.Read(ctx, c.ref); unreadable != nil {
			return c.files.Add(ctx, guessed...) // a submodule that the clone lacks may be the cause
		}
	}

	// An optional file with variables can change the paths, once it is there.
	for added := []string(nil); unreadable == nil && !slices.Equal(added, c.pathsIn(c.root, lab)); {
		added = c.pathsIn(c.root, lab)
		if err := c.add(ctx, added); err != nil {
			return err
		}
		if readsRepository(lab, c.root) {
			if err := c.files.AddRepository(ctx); err != nil {
				return err
			}
		}
		lab, unreadable = source.Read(ctx, c.ref)
	}
	return c.files.MatchFolders(ctx)
}

// add writes the revision's files at or below some paths, and the ignored files of the working tree there.
func (c *checkout) add(ctx context.Context, paths []string) error {
	err := c.files.Add(ctx, paths...)
	if err != nil && !errors.Is(err, git.ErrNoSubmodule) {
		return err
	}

	if err := c.addIgnored(ctx, paths, c.folder); err != nil {
		return err
	}
	return err
}

// addAll writes every file that the revision's Compose files could read.
func (c *checkout) addAll(ctx context.Context) error {
	if err := c.files.Add(ctx, "."); err != nil && !errors.Is(err, git.ErrNoSubmodule) {
		return err
	}
	return c.addIgnored(ctx, nil, ".")
}

// addIgnored copies the ignored files among some paths, and the small ones in a folder.
func (c *checkout) addIgnored(ctx context.Context, paths []string, folder string) error {
	ignored, err := c.files.Ignored(ctx)
	if err != nil {
		return err
	}

	for _, name := range append(ignored, path.Join(c.folder, ".env")) { // also if it is only untracked
		from, to := filepath.Join(c.original, name), filepath.Join(c.root, name)
		info, err := os.Stat(from)
		if err != nil || exists(to) || !within(c.root, to) {
			continue
		}

		isUsed := slices.ContainsFunc(paths, func(other string) bool { return overlap(name, other) })
		isSmall := info.Mode().IsRegular() && info.Size() <= maxSettingsSize && isBelow(folder, name)
		if !isUsed && !isSmall {
			continue
		}

		if from, err = filepath.EvalSymlinks(from); err == nil {
			err = sandbox.CopyAsIs(ctx, from, to)
		}
		if err != nil {
			return err
		}
		if isUsed {
			c.ignored = append(c.ignored, name)
		}
	}
	return nil
}

// isBelow reports whether a relative path is a folder, or inside it. It does not look at the disk.
func isBelow(folder, name string) bool {
	inside, err := filepath.Rel(folder, name)
	return err == nil && filepath.IsLocal(inside)
}

func overlap(a, b string) bool { return isBelow(a, b) || isBelow(b, a) }

// pathsIn returns the inputs of a lab that are in the repository at root, relative to it and with slashes. An input
// that leads through a symbolic link is there both as it is written, and as it resolves.
func (c checkout) pathsIn(root string, lab *labs.Lab) (paths []string) {
	for _, input := range inputsOf(lab) {
		if resolved, inside := sandbox.Inside(root, input); inside {
			paths = append(paths, resolved)
		}

		fromFolder, err := filepath.Rel(lab.Source, input)
		if written := path.Join(c.folder, filepath.ToSlash(fromFolder)); err == nil && filepath.IsLocal(written) {
			paths = append(paths, written)
		}
	}

	slices.Sort(paths)
	return slices.Compact(paths)
}

// readsRepository reports whether the folder .git of root reaches a lab's containers.
func readsRepository(lab *labs.Lab, root string) bool {
	repository := filepath.Join(root, ".git")
	reaches := func(input string) bool { return within(root, input) && overlap(input, repository) }

	for _, service := range lab.Project.Services {
		if b := service.Build; b != nil {
			if reaches(b.Context) && !ignoresRepository(b) {
				return true
			}
			if slices.ContainsFunc(slices.Collect(maps.Values(b.AdditionalContexts)), reaches) {
				return true
			}
		}

		for _, m := range service.Volumes {
			if m.Type == types.VolumeTypeBind && reaches(m.Source) {
				return true
			}
		}
	}
	return false
}

func ignoresRepository(b *types.BuildConfig) bool {
	keep, err := supply.ReadDockerignore(os.DirFS(b.Context), filepath.ToSlash(b.Dockerfile))
	return err == nil && keep != nil && !keep(".git/HEAD", false)
}

// inputsOf returns the files and folders that a lab is made from.
func inputsOf(lab *labs.Lab) []string { return slices.Concat(lab.InputFiles(), containerFiles(lab)) }

// containerFiles returns the files and folders that reach a lab's containers through mounts and builds.
func containerFiles(lab *labs.Lab) (paths []string) {
	for _, service := range lab.Project.Services {
		for _, m := range service.Volumes {
			if m.Type == types.VolumeTypeBind {
				paths = append(paths, m.Source)
			}
		}

		if b := service.Build; b != nil {
			dockerfile := b.Dockerfile
			if !filepath.IsAbs(dockerfile) {
				dockerfile = filepath.Join(b.Context, dockerfile)
			}
			paths = slices.AppendSeq(append(paths, b.Context, dockerfile), maps.Values(b.AdditionalContexts))
		}
	}

	paths = slices.DeleteFunc(paths, func(path string) bool { return !filepath.IsAbs(path) }) // an image or a service
	slices.Sort(paths)
	return slices.Compact(paths)
}
