package supply

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"strings"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/network"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// folder returns the build context of one of ddsctl's own images: its Dockerfile, the folder files, the list of
// downloads and the shared files. The README is not part of the image.
func (s *Supply) folder(name string) (fs.FS, error) {
	if _, err := fs.Stat(s.options.Folders, name+"/Dockerfile"); err != nil {
		known := append(images.NamesIn(s.options.Folders), images.Node)
		return nil, hint.Wrap(unknownImage(name, known), "`ddsctl image list` shows the images; the name of your own image must not begin with %s", images.Prefix)
	}
	sub, err := fs.Sub(s.options.Folders, name)
	if err != nil {
		return nil, err
	}
	return s.withShared(name, buildContext{FS: sub, keep: func(path string, _ bool) bool {
		return path == "Dockerfile" || path == fetchList || path == "files" || strings.HasPrefix(path, "files/")
	}})
}

// ownFolder provides ddsctl/NAME.
func (c *call) ownFolder(ctx context.Context, t *task, r Request, name string) (id, how string, err error) {
	folder, err := c.folder(name)
	if err != nil {
		return "", "", err
	}
	hash, err := hashOf(folder)
	if err != nil {
		return "", "", fmt.Errorf("image %s: %w", r.Ref, err)
	}
	if id, ok, err := c.current(ctx, r, hash); ok || err != nil {
		return id, present, err
	}
	whole, err := c.withFetched(ctx, r.Ref, folder)
	if err != nil {
		return "", "", err
	}
	id, err = c.build(ctx, t, engine.BuildSpec{Tag: r.Ref, Context: whole, NoCache: r.Force,
		Labels: map[string]string{engine.LabelImageHash: hash, engine.LabelImage: name}}, func() (string, bool, error) { return c.current(ctx, r, hash) })
	if hint.Of(err) != "" || err != nil && ctx.Err() != nil { // a hint about its base image, or an interruption
		return "", "", err
	}
	if err != nil {
		return "", "", diagnosis.Mirror(hint.Output.Wrap(err, "the lines above are the last ones of the build; "+
			"`ddsctl image build %s` tries again, and `ddsctl doctor` checks what a build needs", name))
	}
	return id, built, nil
}

// current returns the image's ID if it exists and was built from content with the given hash.
func (c *call) current(ctx context.Context, r Request, hash string) (id string, ok bool, err error) {
	if r.Force {
		return "", false, nil
	}
	image, found, err := c.find(ctx, r.Ref)
	if err != nil || !found || image.Labels[engine.LabelImageHash] != hash {
		return "", false, err
	}
	return image.ID, true, nil
}

// build provides the base images and then builds the image, unless already reports that another process has just built
// it.
func (c *call) build(ctx context.Context, t *task, spec engine.BuildSpec, already func() (string, bool, error)) (string, error) {
	if err := c.prepareBases(ctx, t, &spec); err != nil {
		return "", err
	}
	release, err := c.slot(ctx)
	if err != nil {
		return "", err
	}
	defer release()
	unlock, err := c.lockImage(ctx, spec.Tag, engine.StageBuild)
	if err != nil {
		return "", err
	}
	defer unlock()
	if id, ok, err := already(); ok || err != nil {
		return id, err
	}
	if err := c.claimNames(ctx, &spec); err != nil {
		return "", err
	}
	spec.Seal = spec.Labels[engine.LabelImageHash]
	c.proxies(&spec)
	label := engine.LabelImage + "=" + spec.Labels[engine.LabelImage]
	before, err := c.labelled(ctx, label)
	if err != nil {
		return "", err
	}
	id, err := c.engine.BuildImage(ctx, spec, c.say)
	c.tidy(ctx, label, before)
	if err != nil {
		return "", BuildError{err}
	}
	image, err := c.engine.Image(ctx, spec.Tag) // the ID under which the image will be found next time
	if err != nil {
		return id, err
	}
	return image.ID, nil
}

// BuildError means that the engine has tried to build an image, and has failed.
type BuildError struct{ Err error }

func (e BuildError) Error() string { return e.Err.Error() }
func (e BuildError) Unwrap() error { return e.Err }

// proxies passes the proxies of the environment to the build; the engine's client adds those of Docker's configuration.
func (c *call) proxies(spec *engine.BuildSpec) {
	args := network.ProxyForBuilds(c.options.Environment)
	maps.Copy(args, spec.Args)
	spec.Args = args
}

// hashOf returns a hash of a folder's content: names, types, executable bits and data.
func hashOf(folder fs.FS) (string, error) {
	sum := sha256.New()
	err := fs.WalkDir(folder, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		switch kind := entry.Type(); {
		case kind.IsDir():
			fmt.Fprintf(sum, "dir %q\n", name)
		case kind&fs.ModeSymlink != 0:
			target, err := fs.ReadLink(folder, name)
			if err != nil {
				return err
			}
			fmt.Fprintf(sum, "link %q %q\n", name, target)
		case kind.IsRegular():
			return hashFile(sum, folder, name, entry)
		}
		return nil
	})
	if err != nil {
		return "", fmt.Errorf("read the build context: %w", err)
	}
	return hex.EncodeToString(sum.Sum(nil)), nil
}

func hashFile(sum io.Writer, folder fs.FS, name string, entry fs.DirEntry) error {
	info, err := entry.Info()
	if err != nil {
		return err
	}
	file, err := folder.Open(name)
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }()
	fmt.Fprintf(sum, "file %q %d %v\n", name, info.Size(), info.Mode().Perm()&0o111 != 0)
	_, err = io.Copy(sum, file)
	return err
}
