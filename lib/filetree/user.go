package filetree

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// User is a Unix user with its groups.
type User struct {
	ID     int   `json:"id"`
	Groups []int `json:"groups"`
}

// CurrentUser returns the user of this process.
func CurrentUser() User {
	groups, _ := os.Getgroups() // Windows has none
	return User{ID: os.Getuid(), Groups: append(groups, os.Getgid())}
}

// Owns reports whether a file belongs to the user. On Windows, every file does.
func (u User) Owns(info fs.FileInfo) bool {
	user, _, isKnown := ownerOf(info)
	return !isKnown || user == u.ID
}

// canCopy reports whether the user can read a file, and give a copy its owner.
func (u User) canCopy(info fs.FileInfo) bool {
	_, group, isKnown := ownerOf(info)
	if !isKnown || u.ID == 0 {
		return true
	}

	canGiveOwner := u.Owns(info) && slices.Contains(u.Groups, group)
	return u.mayRead(info) && (canGiveOwner || u.canStandIn(info))
}

// canStandIn reports whether a copy that belongs to the user gives everybody the same rights as its original, whatever
// its group. That is common on macOS, where a new file gets the group of its folder.
func (u User) canStandIn(info fs.FileInfo) bool {
	groupMatters := info.Mode()>>3&0o7 != info.Mode()&0o7 || info.Mode()&fs.ModeSetgid != 0
	return u.Owns(info) && !groupMatters
}

// mayRead reports whether the mode of a file lets the user read it.
func (u User) mayRead(info fs.FileInfo) bool {
	needed := fs.FileMode(0o4)
	if info.IsDir() {
		needed = 0o5
	}

	switch user, group, _ := ownerOf(info); {
	case user == u.ID:
		needed <<= 6
	case slices.Contains(u.Groups, group):
		needed <<= 3
	}
	return info.Mode()&needed == needed
}

// hiddenFiles finds the files that a user may not read, or that are in such a folder.
type hiddenFiles struct{ latest string }

// has must get the files in the order of a walk.
func (h *hiddenFiles) has(u User, path string, info fs.FileInfo) bool {
	if h.latest != "" && strings.HasPrefix(path, h.latest) {
		return true
	}
	if u.mayRead(info) {
		return false
	}

	h.latest = path + string(filepath.Separator)
	return true
}

// complete copies a file that the user could not, or gives the user's copy its owner. A file that the user could read
// and has not copied was left out on purpose.
func (c *copier) complete(ctx context.Context, path string, info fs.FileInfo) error {
	to, isHidden := c.target(path), c.hidden.has(*c.Completes, path, info)
	copied, err := os.Lstat(to)
	switch isMissing := errors.Is(err, fs.ErrNotExist); {
	case isMissing && isHidden:
		return c.copy(ctx, path, info)
	case !isMissing && err != nil:
		return err
	case isMissing, copied.Mode().Type() != info.Mode().Type():
		return skip(fs.FileInfoToDirEntry(info))
	case info.IsDir():
		return c.copy(ctx, path, info)
	}

	c.copyOwner(path, info)
	if copied.Mode()&(fs.ModeSetuid|fs.ModeSetgid) != 0 { // a new owner clears them
		return os.Chmod(to, copied.Mode())
	}
	return nil
}
