package sharing

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// The findings of lookForSockets.
const (
	noSocket    Finding = "no socket"
	maybeSocket Finding = "maybe a socket"
)

// FindSocket returns the first Unix socket or named pipe at or below a path, or "" if there is none. A container can
// write to both, even through a read-only mount. Like a mount, FindSocket follows a symbolic link only at the root.
// It returns an error if it could not see every file.
func FindSocket(ctx context.Context, root string) (found string, err error) {
	if root, err = filepath.EvalSymlinks(root); err != nil {
		return "", err
	}

	var unseen error
	err = filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		switch {
		case err == nil && entry.Type()&(fs.ModeSocket|fs.ModeNamedPipe) != 0:
			found, unseen = path, nil
			return fs.SkipAll
		case err != nil && !os.IsNotExist(err):
			unseen = err
		}
		return ctx.Err()
	})
	if err != nil {
		return "", err
	}
	return found, unseen
}

// HasNoSocket is like FindSocket, but looks as root from inside a container, so it also sees volumes and the folders of
// other users. It reports whether it has seen every file, and found nothing.
func (p Probe) HasNoSocket(ctx context.Context, kind engine.MountKind, source string) (bool, error) {
	findings, err := p.run(ctx, []question{{Path: source, Sockets: true, kind: kind}})
	return err == nil && findings[0] == noSocket, err
}

// lookForSockets answers the question of HasNoSocket.
func lookForSockets(ctx context.Context, path string) Finding {
	if found, err := FindSocket(ctx, path); err != nil || found != "" {
		return maybeSocket
	}
	return noSocket
}
