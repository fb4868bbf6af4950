// Package filetree copies files and folders as they are: with their modes, times and owners, their hard and symbolic
// links, their holes, their extended attributes and their named pipes. It never copies a socket or a device, because
// those lead to something outside the files.
//
//	size, err := filetree.Measure(ctx, from, options)
//	err = filetree.CheckRoom(to, size.Bytes)
//	report, err := filetree.Copy(ctx, from, to, options)
package filetree

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
)

// Options select the files to copy, and say how. The zero value copies everything as it is.
type Options struct {
	// Omit, if set, reports whether a file or a folder of the original is left out.
	Omit func(path string) bool
	// AtLeast are permissions that each file gets in any case. If there are any, each folder gets all of its owner's
	// permissions, so that the owner can remove the copy.
	AtLeast fs.FileMode
	// Completes, if set, is a user who has already copied what they could. Only the files that this user may not read
	// are added, and all files get their owners.
	Completes *User
	// Progress, if set, gets the number of bytes that have been copied so far, counted like Size.Bytes.
	Progress func(bytes int64)
}

// A Flaw is a way in which a copy differs from its original.
type Flaw string

// The flaws of a copy.
const (
	Unreadable    Flaw = "unreadable"     // the file may not be read, and is missing
	Special       Flaw = "special"        // the file is missing, because it is a socket, a device or the like
	LostOwner     Flaw = "lost owner"     // the copy has another user or group
	LostAttribute Flaw = "lost attribute" // the copy lacks an extended attribute
	Changed       Flaw = "changed"        // the file has changed while the tree was being copied
)

// Report has the first file with each flaw, by its path relative to the original. The original itself is ".".
type Report map[Flaw]string

// Copy copies a file, a symbolic link or a folder. It follows no link, and replaces no file. The folders of the copy
// may exist already. A missing original is no error.
func Copy(ctx context.Context, from, to string, options Options) (Report, error) {
	if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
		return nil, err
	}

	c := copier{Options: options, from: from, to: to, user: CurrentUser(), report: Report{}, links: map[fileID]string{}}
	if err := walk(ctx, from, c.omits, c.visit(ctx), c.lacks); err != nil {
		return nil, err
	}

	// Folders come last, because their modes may forbid new files, and each new file changes their times.
	for _, folder := range slices.Backward(c.folders) {
		if err := c.copyMetadata(folder.path, folder.info); err != nil {
			return nil, err
		}
	}
	c.findChange()
	return c.report, nil
}

type copier struct {
	Options
	from, to string
	user     User

	report  Report
	copied  int64
	links   map[fileID]string // the copies of files with several names
	folders []folder
	seen    []version
	hidden  hiddenFiles
}

type folder struct {
	path string
	info fs.FileInfo
}

// version identifies the contents of a file at the time when it was copied.
type version struct {
	path           string
	size, modified int64
}

func versionOf(path string, info fs.FileInfo) version {
	return version{path, info.Size(), info.ModTime().UnixNano()}
}

func (c *copier) omits(path string) bool { return path == c.to || (c.Omit != nil && c.Omit(path)) }

func (c *copier) relative(path string) string {
	relative, _ := filepath.Rel(c.from, path) // the walk only finds paths below the original
	return relative
}

func (c *copier) target(path string) string { return filepath.Join(c.to, c.relative(path)) }

func (c *copier) note(flaw Flaw, path string) {
	if _, isKnown := c.report[flaw]; !isKnown {
		c.report[flaw] = c.relative(path)
	}
}

func (c *copier) lacks(path string) { c.note(Unreadable, path) }

func (c *copier) advance(bytes int64) {
	c.copied += bytes
	if c.Progress != nil {
		c.Progress(c.copied)
	}
}

func (c *copier) visit(ctx context.Context) func(string, fs.FileInfo) error {
	return func(path string, info fs.FileInfo) error {
		if c.Completes != nil {
			return c.complete(ctx, path, info)
		}
		return c.copy(ctx, path, info)
	}
}

func (c *copier) copy(ctx context.Context, path string, info fs.FileInfo) error {
	to, mode := c.target(path), info.Mode()
	if !isCopied(mode) {
		c.note(Special, path)
		return nil
	}
	if mode.IsDir() || mode.IsRegular() {
		c.seen = append(c.seen, versionOf(path, info))
	}

	id, hasOtherNames := idOf(info)
	if first, isKnown := c.links[id]; hasOtherNames && isKnown {
		return os.Link(first, to)
	}

	var err error
	switch mode.Type() {
	case fs.ModeDir:
		c.folders = append(c.folders, folder{path, info})
		c.advance(blockSize)
		return makeFolder(to)
	case fs.ModeSymlink:
		err = copyLink(path, to)
	case fs.ModeNamedPipe:
		if err = makePipe(to); isUnsupported(err) {
			c.note(Special, path)
			return nil
		}
	default:
		err = copyContents(ctx, path, to, c.advance)
	}
	if err != nil {
		return err
	}

	if hasOtherNames {
		c.links[id] = to
	}
	return c.copyMetadata(path, info)
}

func isCopied(mode fs.FileMode) bool {
	return slices.Contains([]fs.FileMode{0, fs.ModeDir, fs.ModeSymlink, fs.ModeNamedPipe}, mode.Type())
}

// makeFolder accepts a folder that exists, but no link to one.
func makeFolder(path string) error {
	err := os.Mkdir(path, 0o700)
	if errors.Is(err, fs.ErrExist) {
		if info, _ := os.Lstat(path); info != nil && info.IsDir() {
			return nil
		}
	}
	return err
}

func copyLink(from, to string) error {
	target, err := os.Readlink(from)
	if err != nil {
		return readError{err}
	}
	return os.Symlink(target, to)
}

// copyMetadata keeps to an order: a new owner clears capabilities and the set-user-ID bit, and only a writable file
// takes attributes.
func (c *copier) copyMetadata(path string, info fs.FileInfo) error {
	to, mode := c.target(path), info.Mode()|c.AtLeast
	c.copyOwner(path, info)
	if mode.Type() == fs.ModeSymlink {
		return nil
	}

	if !copyAttributes(path, to) {
		c.note(LostAttribute, path)
	}
	if mode.IsDir() && c.AtLeast != 0 {
		mode |= 0o700
	}
	return errors.Join(os.Chmod(to, mode), os.Chtimes(to, info.ModTime(), info.ModTime()))
}

func (c *copier) copyOwner(path string, info fs.FileInfo) {
	if !CopyOwner(info, c.target(path)) && !c.user.canStandIn(info) {
		c.note(LostOwner, path)
	}
}

// findChange looks at the originals again. If none has changed since it was copied, the copy has the state of a single
// moment, like a disk after a power failure.
func (c *copier) findChange() {
	for _, was := range c.seen {
		if info, err := os.Lstat(was.path); err != nil || versionOf(was.path, info) != was {
			c.note(Changed, was.path)
			return
		}
	}
}
