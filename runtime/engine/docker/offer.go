package docker

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/moby/buildkit/session"
	"github.com/moby/buildkit/session/filesync"
	"github.com/tonistiigi/fsutil"
	"github.com/tonistiigi/fsutil/types"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// offerContext lets BuildKit read the build context through the session. A tar in the request is not enough: the engine
// can read it only once, and a frontend from `# syntax=` asks for it again.
func offerContext(spec engine.BuildSpec) (session.Attachable, error) {
	files, err := list(spec.Context, runtime.GOOS)
	if err != nil {
		return nil, fmt.Errorf("read the build context: %w", err)
	}
	// The caller has left out the ignored files. An ignore file for the Dockerfile keeps BuildKit from applying
	// .dockerignore on top of that.
	ignore := filepath.FromSlash(cmp.Or(spec.Dockerfile, "Dockerfile") + ".dockerignore")
	dockerfile := files.withSeal(spec).with(ignore, "#\n")
	return filesync.NewFSSyncProvider(filesync.StaticDirSource{"context": files, "dockerfile": dockerfile}), nil
}

// offer is the list of files that BuildKit can read, sorted as fsutil.ComparePath does. A frontend chooses the paths
// that it asks for, and gets nothing that is not in the list: no ignored file, and nothing behind a symbolic link.
type offer []offered

type offered struct {
	stat *types.Stat // with the separators of this system, and fixed times and owners
	open func() (io.ReadCloser, error)
}

// list returns the files of a folder that is on the system goos.
func list(folder fs.FS, goos string) (files offer, err error) {
	err = fs.WalkDir(folder, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		stat := &types.Stat{Path: filepath.FromSlash(name), Mode: uint32(info.Mode().Type() | modeOf(info, goos))}
		switch info.Mode().Type() {
		case 0:
			stat.Size = info.Size()
		case fs.ModeSymlink:
			stat.Mode |= 0o777
			stat.Linkname, err = fs.ReadLink(folder, name)
		case fs.ModeDir:
		default:
			return nil // a socket or a device is not part of an image
		}
		files = append(files, offered{stat, func() (io.ReadCloser, error) { return folder.Open(name) }})
		return err
	})
	slices.SortFunc(files, func(a, b offered) int { return fsutil.ComparePath(a.stat.Path, b.stat.Path) })
	return files, err
}

func (o offer) find(path string) (int, bool) {
	return slices.BinarySearchFunc(o, path, func(f offered, path string) int { return fsutil.ComparePath(f.stat.Path, path) })
}

// with returns a copy in which a file has the given text.
func (o offer) with(path, text string) offer {
	file := offered{&types.Stat{Path: path, Mode: 0o644, Size: int64(len(text))},
		func() (io.ReadCloser, error) { return io.NopCloser(strings.NewReader(text)), nil }}
	at, found := o.find(path)
	rest := o[at:]
	if found {
		rest = rest[1:]
	}
	return slices.Concat(o[:at], offer{file}, rest)
}

// Walk implements fsutil.FS. It visits target and everything below it, except the root.
func (o offer) Walk(ctx context.Context, target string, visit fs.WalkDirFunc) error {
	const separator = string(filepath.Separator)
	below := func(path, folder string) bool { return folder == "." || strings.HasPrefix(path, folder+separator) }
	target = filepath.Join(".", target)
	if target != "." {
		at, _ := o.find(target)
		o = o[at:]
	}
	skipped := ""
	for _, file := range o {
		path := file.stat.Path
		if ctx.Err() != nil || path != target && !below(path, target) {
			break
		}
		if skipped != "" && below(path, skipped) {
			continue
		}
		switch err := visit(path, &fsutil.DirEntryInfo{Stat: file.stat}, nil); {
		case errors.Is(err, fs.SkipDir) && file.stat.IsDir():
			skipped = path
		case errors.Is(err, fs.SkipDir):
			skipped = filepath.Dir(path)
		case err != nil:
			return err
		}
	}
	return ctx.Err()
}

// Open implements fsutil.FS. It reports an error on the first read, because fsutil would send an empty file instead.
func (o offer) Open(path string) (io.ReadCloser, error) {
	at, found := o.find(filepath.FromSlash(path))
	if !found || !fs.FileMode(o[at].stat.Mode).IsRegular() {
		return unreadable{&fs.PathError{Op: "open", Path: path, Err: fs.ErrNotExist}}, nil
	}
	file, err := o[at].open()
	if err != nil {
		return unreadable{err}, nil
	}
	return file, nil
}

type unreadable struct{ err error }

func (u unreadable) Read([]byte) (int, error) { return 0, u.err }
func (unreadable) Close() error               { return nil }
