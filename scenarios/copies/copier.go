package copies

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/filetree"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// Stage is how far the copy of a folder or a volume has got.
type Stage int

// The stages, in their order.
const (
	Measuring Stage = iota
	Measured
	Copying
	Copied
)

// Progress describes the copy of a file, a folder or a volume.
type Progress struct {
	Original string `json:"-"` // a path, or "volume NAME"
	Stage    Stage  `json:"stage"`
	Bytes    int64  `json:"bytes"`
	Total    int64  `json:"total"`
}

// IsLarge reports whether the copy is large enough to be mentioned.
func (p Progress) IsLarge() bool { return p.Total >= 10e6 }

// Copier gives a private copy the mounted files and the volumes of its original, as they are (see package filetree).
// It is safe for concurrent use.
type Copier struct {
	engine Engine
	box    sandbox.Sandbox
	data   *Data

	mu    sync.Mutex
	notes []string
}

// NewCopier returns a Copier for a copy in a sandbox. Without data, the copy's volumes stay empty.
func NewCopier(e Engine, box sandbox.Sandbox, data *Data) *Copier {
	return &Copier{engine: e, box: box, data: data}
}

// CopyMounts copies the mounted files that an isolated project needs before it starts. It copies nothing unless all
// that the user can read fits into the sandbox.
func (c *Copier) CopyMounts(ctx context.Context, project *types.Project, show func(Progress)) error {
	for _, key := range slices.Sorted(maps.Keys(project.Volumes)) {
		if sandbox.ReplacesShared(project.Volumes[key]) && !c.data.has(key) {
			c.note("the copy has an empty volume in place of " + key)
		}
	}

	show = fromFolder(project.WorkingDir, show)
	if err := c.seedMounts(ctx, project, show); err != nil {
		return err
	}

	mounts := c.box.Uncopied(project)
	sizes, err := c.measure(ctx, mounts, show)
	if err != nil {
		return err
	}

	for i, m := range mounts {
		err := c.copyFiles(ctx, jobFor(m), sizes[i], show)
		if err == nil {
			err = c.box.MarkCopied(m)
		}
		if err != nil {
			return c.mountError(m.Original, err)
		}
	}
	return nil
}

// fromFolder returns a function that writes the paths in a project's folder as its Compose file does.
func fromFolder(folder string, show func(Progress)) func(Progress) {
	return func(p Progress) {
		if inside, ok := sandbox.Inside(folder, p.Original); ok && folder != "" {
			p.Original = "./" + strings.TrimPrefix(path.Join("/", inside), "/")
		}
		show(p)
	}
}

func jobFor(m sandbox.Mounted) job {
	return job{Action: copyAction, From: m.Original, To: m.Copy, Omit: m.Omit, AtLeast: sandbox.Readable}
}

// measure returns the size of each mount. If they do not fit together, its error names the largest.
func (c *Copier) measure(ctx context.Context, mounts []sandbox.Mounted, show func(Progress)) ([]filetree.Size, error) {
	if len(mounts) == 0 {
		return nil, nil
	}

	sizes := make([]filetree.Size, len(mounts))
	total, largest := int64(0), 0
	for i, m := range mounts {
		show(Progress{Original: m.Original, Stage: Measuring})
		size, err := filetree.Measure(ctx, m.Original, jobFor(m).options())
		if err != nil {
			return nil, c.mountError(m.Original, err)
		}

		sizes[i], total = size, total+size.Bytes
		if size.Bytes > sizes[largest].Bytes {
			largest = i
		}
	}

	if err := filetree.CheckRoom(c.box.Path(), total); err != nil {
		return nil, c.mountError(mounts[largest].Original, err)
	}
	return sizes, nil
}

func (c *Copier) mountError(original string, err error) error {
	err = fmt.Errorf("copy the mounted %s to %s: %w", original, filepath.Dir(c.box.Path()), err)
	return sandbox.AdviseOnRoom(err)
}

// Complete finishes a copy of a file or a folder that the user has made in the sandbox. It adds the files that the user
// may not read, and gives all files their owners.
func (c *Copier) Complete(ctx context.Context, original, copied string, show func(Progress)) error {
	size, err := filetree.Measure(ctx, original, filetree.Options{})
	if err == nil && size.NeedsRoot && c.hasRoot() {
		j := job{Action: copyAction, From: original, To: copied, Completes: new(filetree.CurrentUser())}
		err = c.copyFiles(ctx, j, size, show)
	}

	if err != nil {
		return c.mountError(original, err)
	}
	return nil
}

func (c *Copier) hasRoot() bool {
	_, runsContainers := c.engine.(runner)
	return runsContainers
}

// copyFiles does a job on this machine's files.
func (c *Copier) copyFiles(ctx context.Context, j job, size filetree.Size, show func(Progress)) (err error) {
	var report filetree.Report
	show = about(j.From, show)
	if size.NeedsRoot && c.hasRoot() {
		report, err = c.copyAsRoot(ctx, j, show)
	} else {
		report, err = j.copy(ctx, size.Bytes, show)
	}

	c.noteFlaws(report, func(file string) string { return filepath.Join(j.From, file) })
	return err
}

// copyAsRoot mounts the whole sandbox, because the user may not be allowed to create the folders around the copy.
func (c *Copier) copyAsRoot(ctx context.Context, j job, show func(Progress)) (filetree.Report, error) {
	inside, isInside := sandbox.Inside(c.box.Path(), j.To)
	if !isInside {
		return nil, fmt.Errorf("%s is outside the copy's folder", j.To)
	}
	_ = os.MkdirAll(filepath.Dir(j.To), 0o755) // if root has to create them, the user cannot add other mounts there

	mounts := []engine.Mount{
		{Kind: engine.MountBind, Source: j.From, Target: fromPath, ReadOnly: true},
		{Kind: engine.MountBind, Source: c.box.Path(), Target: toPath},
	}
	j.From, j.To = fromPath, path.Join(toPath, filepath.ToSlash(inside))
	return runAsRoot(ctx, c.engine, c.box, mounts, j, show)
}

// FillVolume returns a function for lifecycle.UpOptions.FillVolume. It copies the contents of the original's volume, if
// there is one, into a new volume of the copy. It mounts the original read-only.
func (c *Copier) FillVolume(show func(Progress)) func(context.Context, engine.Volume) error {
	return func(ctx context.Context, volume engine.Volume) error {
		original := c.data.originalOf(volume)
		if original == "" {
			return nil
		}

		report, err := copyVolume(ctx, c.engine, c.box, original, volume.Name, about("volume "+original, show))
		c.noteFlaws(report, func(file string) string { return path.Join("/", file) + " in the volume " + original })
		if err == nil {
			return nil
		}

		err = fmt.Errorf("copy the volume %s: %w", original, err)
		if filetree.IsFull(err) {
			return hint.Wrap(err, "free space on the engine's disk (`docker system df` shows what uses it), "+
				"or test the project itself: start it first with `ddsctl lab up`")
		}
		return err
	}
}

// copyVolume copies the contents of a volume, which it mounts read-only, into an empty one.
func copyVolume(ctx context.Context, e Engine, box sandbox.Sandbox, from, to string, show func(Progress)) (
	filetree.Report, error,
) {
	mounts := []engine.Mount{
		{Kind: engine.MountVolume, Source: from, Target: fromPath, ReadOnly: true},
		{Kind: engine.MountVolume, Source: to, Target: toPath},
	}
	return runAsRoot(ctx, e, box, mounts, job{Action: copyAction, From: fromPath, To: toPath}, show)
}

// about returns a function that names the original in the progress of a job.
func about(original string, show func(Progress)) func(Progress) {
	return func(p Progress) {
		p.Original = original
		show(p)
	}
}

// flawTexts describe each flaw with the name of a file.
var flawTexts = map[filetree.Flaw]string{
	filetree.Unreadable:    "the copy lacks files that cannot be read, such as %s",
	filetree.Special:       "the copy lacks sockets and other special files, such as %s",
	filetree.LostOwner:     "some files have another owner in the copy, such as %s",
	filetree.LostAttribute: "the copy lacks the extended attributes of some files, such as %s",
	filetree.Changed: "%s changed while it was being copied, so the copy's data may be inconsistent; " +
		"if that matters, stop the program that writes there",
}

func (c *Copier) noteFlaws(report filetree.Report, nameOf func(file string) string) {
	for _, flaw := range slices.Sorted(maps.Keys(report)) {
		c.note(fmt.Sprintf(flawTexts[flaw], nameOf(report[flaw])))
	}
}

func (c *Copier) note(text string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.notes = append(c.notes, text)
}

// TakeNotes returns how the copy differs from its original, and forgets that.
func (c *Copier) TakeNotes() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	notes := c.notes
	c.notes = nil
	return notes
}
