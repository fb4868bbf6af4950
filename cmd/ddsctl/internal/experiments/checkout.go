package experiments

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/revision"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/internal/sandbox"
	"github.com/ddsctl/ddsctl/labs"
)

// maxSettingsSize is the size up to which an ignored file may hold settings that only the revision reads.
const maxSettingsSize = 1 << 20

// beforeFolder is the folder of a sandbox that has the files of the revision.
const beforeFolder = "before"

// checkout is a project as a revision has it, in a sandbox.
type checkout struct {
	root     string // of the revision's files
	original string // the root of the working tree
	ref      string // opens the lab
	lab      *labs.Lab
}

// checkOut writes the files of a revision to the sandbox, with the ignored files that the working tree's project uses.
func checkOut(ctx context.Context, ws *workspace.Workspace, o Options, commit revision.Revision, after *labs.Lab) (
	c checkout, err error,
) {
	if commit.Caveat != "" {
		ws.Say("note: %s", commit.Caveat)
	}

	done := ws.Waiting("the files of " + o.Before)
	c, err = export(ctx, ws.Sandbox, commit, o.Ref, after)
	var shared []string
	if err == nil {
		shared, err = c.addIgnored(ctx, commit, after)
	}
	done()
	if err != nil {
		return c, err
	}
	if len(shared) > 0 {
		ws.Say("note: both sides get the same %s, which Git does not track", someOf(shared))
	}

	source := o.request(c.ref).Source
	source.Name = after.Project.Name
	if c.lab, err = openSide(ctx, source, c.ref, o.Before); err != nil {
		return c, fmt.Errorf("read the project as %s has it: %w", o.Before, err)
	}
	return c, c.requireOwnFiles(ws.Sandbox, o.Before)
}

func someOf(names []string) string {
	const most = 5
	if len(names) > most {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
	}
	return strings.Join(names, ", ")
}

// export puts the files below the path of their originals, so that no relative path leads out of the sandbox.
func export(ctx context.Context, box sandbox.Sandbox, commit revision.Revision, ref string, after *labs.Lab) (
	checkout, error,
) {
	volume := filepath.VolumeName(commit.Root)
	c := checkout{root: box.Path(beforeFolder, commit.Root[len(volume):]), original: commit.Root}

	c.ref = c.pathOf(after.Source)
	if info, err := os.Stat(ref); err == nil && !info.IsDir() {
		c.ref = filepath.Join(c.ref, filepath.Base(ref))
	}
	return c, commit.Export(ctx, c.root)
}

// pathOf returns the place of a file of the working tree in the checkout. Any other path stays as it is.
func (c checkout) pathOf(original string) string {
	if inside, ok := sandbox.Inside(c.original, original); ok {
		return filepath.Join(c.root, inside)
	}
	return original
}

// addIgnored copies the ignored files that a project uses, and returns their names. It also copies the small ones in
// the project's folder.
func (c checkout) addIgnored(ctx context.Context, commit revision.Revision, after *labs.Lab) ([]string, error) {
	ignored, err := commit.Ignored(ctx)
	if err != nil {
		return nil, err
	}
	if folder, ok := sandbox.Inside(c.original, after.Source); ok {
		ignored = append(ignored, filepath.Join(folder, ".env")) // also if it is only untracked
	}

	var used []string
	inputs := inputsOf(after)
	for _, name := range ignored {
		from, to := filepath.Join(c.original, name), filepath.Join(c.root, name)
		info, err := os.Stat(from)
		if _, missing := os.Lstat(to); err != nil || missing == nil || !within(c.root, to) {
			continue
		}

		overlaps := func(input string) bool { return within(input, from) || within(from, input) }
		isUsed := slices.ContainsFunc(inputs, overlaps)
		isSmall := info.Mode().IsRegular() && info.Size() <= maxSettingsSize && within(after.Source, filepath.Dir(from))
		if !isUsed && !isSmall {
			continue
		}
		if err := sandbox.CopyFolder(ctx, from, to); err != nil {
			return nil, err
		}
		if isUsed {
			used = append(used, filepath.ToSlash(name))
		}
	}
	return used, nil
}

func within(folder, path string) bool {
	_, inside := sandbox.Inside(folder, path)
	return inside
}

// requireOwnFiles refuses a revision that would run the files of the working tree, or lack those beside the repository.
func (c checkout) requireOwnFiles(box sandbox.Sandbox, name string) error {
	for _, input := range inputsOf(c.lab) {
		beside, inSandbox := sandbox.Inside(box.Path(beforeFolder), input)
		switch {
		case within(c.root, input):
		case inSandbox:
			return hint.Wrap(fmt.Errorf("%s uses /%s, which is outside the Git repository", name, beside),
				"move it into the repository, or give it an absolute path")
		case within(input, c.root): // the whole machine, as for monitoring
		case within(c.original, input), within(input, c.original):
			return hint.Wrap(fmt.Errorf("%s would use %s, and so run the files of the working tree", name, input),
				"write the path relative to the Compose file, and commit that")
		}
	}
	return nil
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

// runsLike reports whether the revision has the same settings and files as the working tree.
func (c checkout) runsLike(ctx context.Context, after *labs.Lab) (bool, error) {
	if settingsOf(c.lab, c.root) != settingsOf(after, c.original) ||
		!maps.EqualFunc(c.lab.Contents, after.Contents, bytes.Equal) {
		return false, nil
	}

	for _, path := range containerFiles(after) {
		if !within(c.original, path) {
			continue
		}

		own, err := digestsOf(ctx, c.pathOf(path))
		other, otherErr := digestsOf(ctx, path)
		if err != nil || otherErr != nil || !maps.Equal(own, other) { // what cannot be read may differ
			return false, ctx.Err()
		}
	}
	return true, nil
}

// settingsOf returns a lab's Compose settings without the place of its folder and of its repository.
func settingsOf(lab *labs.Lab, root string) string {
	inJSON := func(path string) string {
		text, _ := json.Marshal(path) // a string has no error
		return strings.Trim(string(text), `"`)
	}

	folder, _ := sandbox.Inside(root, lab.Source)
	text, _ := json.Marshal(lab.Project) // it was read from files
	return strings.NewReplacer(inJSON(lab.Source), inJSON(filepath.Join("/", folder)),
		inJSON(filepath.Join(root, folder)), inJSON(filepath.Join("/", folder)), inJSON(root), "").Replace(string(text))
}

// digestsOf identifies the contents of the files at or below a path, by their relative paths.
func digestsOf(ctx context.Context, root string) (map[string]string, error) {
	digests := map[string]string{}
	if real, err := filepath.EvalSymlinks(root); err == nil {
		root = real
	}

	err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || ctx.Err() != nil:
			return errors.Join(err, ctx.Err())
		case entry.Name() == ".git" && entry.IsDir():
			return fs.SkipDir
		case entry.Name() == ".git":
		case entry.Type() == fs.ModeSymlink:
			digests[path[len(root):]], err = os.Readlink(path)
		case entry.Type().IsRegular():
			digests[path[len(root):]], err = digestOf(path)
		}
		return err
	})
	if errors.Is(err, fs.ErrNotExist) && len(digests) == 0 { // the engine creates a missing folder
		return digests, nil
	}
	return digests, err
}

// digestOf covers what Git stores about a file: its contents, and whether it is executable.
func digestOf(path string) (string, error) {
	file, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer func() { _ = file.Close() }()

	info, err := file.Stat()
	if err != nil {
		return "", err
	}
	sum := sha256.New()
	_, err = io.Copy(sum, file)
	return fmt.Sprintf("%x %o", sum.Sum(nil), info.Mode()&0o100), err
}
