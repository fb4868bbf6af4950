package offline

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/distribution/reference"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/internal/learn/implement"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/workspace/imagefile"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

const pullAlways = "always"

// Contents describes a file with images.
type Contents = imagefile.Contents

// store is a container engine that can save and load images.
type store interface {
	SaveImages(ctx context.Context, refs []string) (io.ReadCloser, error)
	LoadImages(ctx context.Context, saved io.Reader) error
	TagImage(ctx context.Context, source, target string) error
}

// machine is the engine at one end of the file's way.
type machine struct {
	store
	ws     *workspace.Workspace
	supply *supply.Supply
	arch   string
	// release allows other processes to remove unused images again.
	release func()
}

func connect(ctx context.Context, ws *workspace.Workspace) (m machine, err error) {
	m.ws = ws
	if m.supply, err = ws.Supply(ctx); err != nil {
		return m, err
	}
	client, err := ws.Reach(ctx)
	if err != nil {
		return m, err
	}
	m.store = client.(store) // Supply has refused a cluster
	if m.arch, err = m.supply.Arch(ctx); err != nil {
		return m, err
	}
	m.release, err = m.supply.Hold(ctx)
	return m, err
}

// Export provides the images of some labs, or of the whole catalogue, and writes them into a file. An existing file is
// replaced only when the new one is complete. A learner's program can be in Python, Go, or one of the languages.
func Export(
	ctx context.Context, ws *workspace.Workspace, file string, refs []string, trust bool,
	languages ...implement.Language,
) (Contents, error) {
	if err := overwrite.Check("--file", file, inputsOf(ctx, refs, trust)...); err != nil {
		return Contents{}, err
	}
	m, err := connect(ctx, ws)
	if err != nil {
		return Contents{}, err
	}
	defer m.release()
	requests, err := requestsOf(ctx, m.supply, refs, trust, languages...)
	if err != nil {
		return Contents{}, err
	}
	c := Contents{Version: imagefile.Version, Arch: m.arch}
	// The file is opened first, so that a folder that cannot be written is noticed before the builds.
	err = overwrite.Replace(file, 0o644, func(w io.Writer) (err error) {
		if c.Images, err = m.provide(ctx, requests); err != nil {
			return err
		}
		saved, err := m.SaveImages(ctx, c.Images)
		if err != nil {
			return err
		}
		defer func() { _ = saved.Close() }()
		shown := m.show(file, "packing", newCompleteReader(saved, c.Images))
		defer shown.close()
		buffered := bufio.NewWriterSize(w, 1<<20)
		if err := imagefile.Pack(buffered, c, shown); err != nil {
			return err
		}
		return buffered.Flush()
	})
	if errors.Is(err, errIncomplete) {
		err = hint.Wrap(err, "the engine has not kept them: remove that image and its base with `docker image rm`, "+
			"and export again")
	}
	if err != nil {
		return c, fmt.Errorf("export the images to %s: %w", file, err)
	}
	return c, nil
}

// provide builds or pulls images, and returns their names with tags.
func (m machine) provide(ctx context.Context, requests []supply.Request) (names []string, err error) {
	progress := m.ws.Progress()
	ids, err := m.supply.Ensure(ctx, requests, console.Steps(progress).Image)
	progress.Close()
	if err != nil {
		return nil, err
	}
	for _, r := range requests {
		own, err := m.supply.Reference(r.Ref)
		if err == nil && own != r.Ref { // another version of ddsctl may have taken the plain name
			err = m.supply.Tag(ctx, ids[r.Ref], r.Ref)
		}
		if err != nil {
			return nil, err
		}
		names = append(names, tagged(r.Ref), tagged(own))
		if r.Policy == pullAlways && !images.IsOwn(r.Ref) && r.Build == nil && r.Ref != supply.Base {
			m.ws.Warn(r.Ref + " has `pull_policy: always`, so its lab does not start without a network")
		}
		if strings.Contains(r.Ref, "@") {
			m.ws.Warn(r.Ref + " is named by a digest, which most engines forget when they load an image: name it by a tag")
		}
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}

// tagged adds the default tag to a name that has none.
func tagged(ref string) string {
	named, err := reference.ParseNormalizedNamed(ref)
	if err != nil {
		return ref
	}
	return reference.FamiliarString(reference.TagNameOnly(named))
}

// Import adds the images in a file to the engine.
func Import(ctx context.Context, ws *workspace.Workspace, file string) (Contents, error) {
	opened, err := os.Open(file) // it is streamed, so it needs no size limit
	if err != nil {
		return Contents{}, fmt.Errorf("import images: %w", err)
	}
	defer func() { _ = opened.Close() }()
	m, err := connect(ctx, ws)
	if err != nil {
		return Contents{}, err
	}
	defer m.release()
	c, saved, err := imagefile.Unpack(opened, m.arch)
	if err != nil {
		return c, fmt.Errorf("import %s: %w", file, err)
	}
	before, err := m.supply.List(ctx)
	if err != nil {
		return c, err
	}
	foreign, err := m.foreignImages(ctx, c.Images)
	if err != nil {
		return c, err
	}
	shown := m.show(file, "loading", newCompleteReader(saved, c.Images))
	err = m.LoadImages(ctx, shown)
	shown.close()
	err = errors.Join(err, m.restoreNames(context.WithoutCancel(ctx), foreign)) // a failed import may have taken some
	if damage := shown.failure.Load(); damage != nil {
		next := "copy it again"
		if errors.Is(*damage, errIncomplete) {
			next = "export it again"
		}
		return c, hint.Wrap(fmt.Errorf("import %s: the file is incomplete or damaged: %w", file, *damage), "%s", next)
	}
	if err != nil && diagnosis.LacksSpace(err) {
		err = hint.Wrap(err, "free some of the engine's disk space (see `docker system df`), and import the file again")
	}
	if err != nil {
		return c, fmt.Errorf("import %s: %w", file, err)
	}
	return c, m.reconcile(ctx, before, c)
}

// reconcile deals with the images of another version of ddsctl. They do not replace current ones, which could not be
// built again without a network.
func (m machine) reconcile(ctx context.Context, before []supply.Own, c Contents) error {
	after, err := m.supply.List(ctx)
	if err != nil {
		return err
	}
	replaced, stale := outdated(before, after, c)
	for _, image := range replaced {
		if err := m.TagImage(ctx, image.ID, image.Ref); err != nil {
			return err
		}
	}
	if len(stale) > 0 {
		return hint.Wrap(fmt.Errorf("the file is from another version of ddsctl, and this one would need a network to build %s again", strings.Join(stale, ", ")),
			"use the version of ddsctl that wrote the file, or export it again with this one; the other images were imported")
	}
	return nil
}

// outdated compares ddsctl's own images before and after an import. It returns the current ones that have lost their
// names to those of another version, and the names for which there is no current one.
func outdated(before, after []supply.Own, c Contents) (replaced []supply.Own, stale []string) {
	for i, image := range after {
		switch {
		case image.State != supply.OwnStale || !slices.Contains(c.Images, tagged(image.Ref)):
		case image.Ref == helper.DefaultImage: // it is created from the executable, without a network
		case before[i].State == supply.OwnPresent:
			replaced = append(replaced, before[i])
		default:
			stale = append(stale, image.Ref)
		}
	}
	return replaced, stale
}

// counter shows how much of a stream was read, and remembers why reading failed.
type counter struct {
	r           io.Reader
	progress    *output.Progress
	file, doing string
	done, shown int64
	failure     atomic.Pointer[error] // the engine's client may still be reading when its call returns
}

func (m machine) show(file, doing string, r io.Reader) *counter {
	c := &counter{r: r, progress: m.ws.Progress(), file: file, doing: doing}
	c.progress.Update(file, file, output.Working, doing)
	return c
}

func (c *counter) Read(p []byte) (int, error) {
	n, err := c.r.Read(p)
	if err != nil && err != io.EOF {
		c.failure.Store(&err)
	}
	c.done += int64(n)
	if c.done-c.shown >= 8<<20 {
		c.shown = c.done
		c.progress.Update(c.file, c.file, output.Working, c.doing+" "+numfmt.Bytes(float64(c.done)))
	}
	return n, err
}

func (c *counter) close() {
	c.progress.Drop(c.file)
	c.progress.Close()
}
