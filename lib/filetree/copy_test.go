//go:build linux

package filetree

import (
	"bytes"
	"context"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

// tree is an original with the place for its copy.
type tree struct {
	t        *testing.T
	from, to string
}

func newTree(t *testing.T, files ...string) tree {
	tr := tree{t, t.TempDir(), filepath.Join(t.TempDir(), "below", "copy")}
	for _, name := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(tr.original(name)), 0o755))
		require.NoError(t, os.WriteFile(tr.original(name), []byte(name), 0o644))
	}
	return tr
}

func (tr tree) original(name string) string { return filepath.Join(tr.from, name) }
func (tr tree) copied(name string) string   { return filepath.Join(tr.to, name) }

func (tr tree) copy(options Options) Report {
	report, err := Copy(tr.t.Context(), tr.from, tr.to, options)
	require.NoError(tr.t, err)
	return report
}

func (tr tree) stat(path string) (fs.FileInfo, *syscall.Stat_t) {
	info, err := os.Lstat(path)
	require.NoError(tr.t, err)
	return info, info.Sys().(*syscall.Stat_t)
}

func (tr tree) read(path string) []byte {
	data, err := os.ReadFile(path)
	require.NoError(tr.t, err)
	return data
}

func TestHolesAndHardLinksTakeNoSpaceInACopy(t *testing.T) {
	tr := newTree(t, "sparse")
	file, err := os.OpenFile(tr.original("sparse"), os.O_WRONLY, 0)
	require.NoError(t, err)
	_, err = file.WriteAt([]byte("middle"), 4<<20)
	require.NoError(t, err)
	require.NoError(t, file.Truncate(8<<20))
	require.NoError(t, file.Close())
	require.NoError(t, os.WriteFile(tr.original("segment"), bytes.Repeat([]byte("x"), 1<<20), 0o644))
	require.NoError(t, os.Link(tr.original("segment"), tr.original("snapshot")))

	size, err := Measure(t.Context(), tr.from, Options{})
	require.NoError(t, err)
	require.InDelta(t, 1<<20, size.Bytes, 300<<10)

	var copied int64
	require.Empty(t, tr.copy(Options{Progress: func(bytes int64) { copied = bytes }}))
	require.Equal(t, size.Bytes, copied, "the progress ends at the measured size")

	require.True(t, bytes.Equal(tr.read(tr.original("sparse")), tr.read(tr.copied("sparse"))))
	_, sparse := tr.stat(tr.copied("sparse"))
	require.Less(t, sparse.Blocks*512, int64(300<<10))

	original, _ := tr.stat(tr.original("segment"))
	segment, _ := tr.stat(tr.copied("segment"))
	snapshot, _ := tr.stat(tr.copied("snapshot"))
	require.True(t, os.SameFile(segment, snapshot))
	require.False(t, os.SameFile(segment, original), "a write to the copy would change the original")
}

func TestACopyKeepsModesTimesLinksAndPipes(t *testing.T) {
	tr := newTree(t, "closed/script")
	require.NoError(t, os.Symlink("/nowhere", tr.original("link")))
	require.NoError(t, unix.Mkfifo(tr.original("pipe"), 0o640))
	earlier := time.Now().Add(-time.Hour)
	for name, mode := range map[string]fs.FileMode{"closed/script": 0o550 | fs.ModeSetuid, "closed": 0o500} {
		require.NoError(t, os.Chmod(tr.original(name), mode))
		require.NoError(t, os.Chtimes(tr.original(name), earlier, earlier))
	}
	t.Cleanup(func() { _, _ = os.Chmod(tr.original("closed"), 0o700), os.Chmod(tr.copied("closed"), 0o700) })

	require.Empty(t, tr.copy(Options{}))

	for _, name := range []string{".", "closed", "closed/script", "pipe"} {
		original, _ := tr.stat(tr.original(name))
		copied, _ := tr.stat(tr.copied(name))
		require.Equal(t, []any{original.Mode(), original.ModTime()}, []any{copied.Mode(), copied.ModTime()}, name)
		require.False(t, os.SameFile(original, copied), name)
	}
	target, err := os.Readlink(tr.copied("link"))
	require.NoError(t, err)
	require.Equal(t, "/nowhere", target)
}

func TestACopyKeepsExtendedAttributesAlsoOfAReadOnlyFile(t *testing.T) {
	tr := newTree(t, "image")
	if err := unix.Setxattr(tr.original("image"), "user.type", []byte("png"), 0); err != nil {
		t.Skip("the temporary folder has no extended attributes")
	}
	require.NoError(t, os.Chmod(tr.original("image"), 0o444))

	require.Empty(t, tr.copy(Options{}))

	value := make([]byte, 3)
	_, err := unix.Getxattr(tr.copied("image"), "user.type", value)
	require.NoError(t, err)
	require.Equal(t, "png", string(value))
}

func TestASocketIsLeftOutUnderEachOfItsNames(t *testing.T) {
	tr := newTree(t)
	t.Chdir(tr.from) // the path of a socket must be short
	listener, err := new(net.ListenConfig).Listen(t.Context(), "unix", "db.sock")
	require.NoError(t, err)
	defer func() { _ = listener.Close() }()
	require.NoError(t, os.Link("db.sock", "other.sock"))

	require.Equal(t, Report{Special: "db.sock"}, tr.copy(Options{}))

	copied, err := os.ReadDir(tr.to)
	require.NoError(t, err)
	require.Empty(t, copied)
}

func TestAFileThatChangesDuringTheCopyIsReported(t *testing.T) {
	for name, change := range map[string]func(tree) error{
		"a": func(tr tree) error { return os.WriteFile(tr.original("a"), []byte("longer"), 0o644) },
		".": func(tr tree) error { return os.Remove(tr.original("c")) },
	} {
		tr := newTree(t, "a", "b", "c")
		require.NoError(t, os.Chtimes(tr.from, time.Time{}, time.Now().Add(-time.Hour)))
		afterA := func(path string) bool {
			if path == tr.original("b") {
				require.NoError(t, change(tr))
			}
			return false
		}

		require.Equal(t, Report{Changed: name}, tr.copy(Options{Omit: afterA}))
	}
}

func TestACopyNeverWritesThroughALinkInItsPlace(t *testing.T) {
	for _, name := range []string{"folder", "folder/file"} {
		tr, outside := newTree(t, "folder/file"), newTree(t, "folder/file")
		require.NoError(t, os.WriteFile(outside.original("folder/file"), []byte("precious"), 0o644))
		require.NoError(t, os.MkdirAll(filepath.Dir(tr.copied(name)), 0o755))
		require.NoError(t, os.Symlink(outside.original(name), tr.copied(name)))

		_, err := Copy(t.Context(), tr.from, tr.to, Options{})
		require.ErrorIs(t, err, fs.ErrExist)
		require.Equal(t, "precious", string(tr.read(outside.original("folder/file"))))
	}
}

func TestAnInterruptionEndsACopy(t *testing.T) {
	tr := newTree(t, "a", "b")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()

	_, err := Copy(ctx, tr.from, tr.to, Options{Progress: func(int64) { cancel() }})
	require.ErrorIs(t, err, context.Canceled)
	require.NoFileExists(t, tr.copied("b"))
}

func TestTooLittleRoomIsRefusedWithBothSizes(t *testing.T) {
	missing := filepath.Join(t.TempDir(), "not", "yet")
	require.NoError(t, CheckRoom(missing, 1))

	err := CheckRoom(missing, 1<<62)
	require.True(t, IsFull(err))
	require.Regexp(t, `^the copy needs \d.+, but the free space is \d.+B$`, err)
	require.False(t, IsFull(fs.ErrPermission))
}

// owned is a file with a mode, a user and a group.
type owned struct {
	fs.FileInfo
	mode        fs.FileMode
	user, group uint32
}

func (o owned) Mode() fs.FileMode { return o.mode }
func (o owned) IsDir() bool       { return o.mode.IsDir() }
func (o owned) Sys() any          { return &syscall.Stat_t{Uid: o.user, Gid: o.group} }

func TestAUserOnlyCopiesWhatKeepsItsRights(t *testing.T) {
	user := User{ID: 1000, Groups: []int{1000, 27}}
	for file, want := range map[owned]bool{
		{mode: 0o640, user: 1000, group: 27}:                true,
		{mode: 0o644, user: 1000, group: 0}:                 true,
		{mode: 0o640, user: 1000, group: 33}:                false,
		{mode: 0o644, user: 999, group: 1000}:               false,
		{mode: 0o200, user: 1000, group: 1000}:              false,
		{mode: 0o600 | fs.ModeDir, user: 1000, group: 1000}: false,
	} {
		require.Equal(t, want, user.canCopy(file), "%v %d:%d", file.mode, file.user, file.group)
	}
}

func TestRootCompletesWhatAUserCouldNotCopy(t *testing.T) {
	ostest.NeedsRoot(t, "give files to other users")
	const database = 999
	tr := newTree(t, "tracked", "added", "secret", "closed/table")
	require.NoError(t, os.Chmod(tr.from, 0o755))
	require.NoError(t, os.Chmod(tr.original("secret"), 0o600))
	require.NoError(t, os.Chmod(tr.original("closed"), 0o700))
	for _, name := range []string{".", "tracked", "added", "secret", "closed", "closed/table"} {
		require.NoError(t, os.Chown(tr.original(name), database, database))
	}
	require.NoError(t, os.MkdirAll(tr.copied("closed"), 0o700))
	require.NoError(t, os.WriteFile(tr.copied("tracked"), []byte("older"), 0o644))

	require.Empty(t, tr.copy(Options{Completes: &User{ID: 1000}}))

	for _, name := range []string{".", "tracked", "secret", "closed", "closed/table"} {
		_, stat := tr.stat(tr.copied(name))
		require.Equal(t, []uint32{database, database}, []uint32{stat.Uid, stat.Gid}, name)
	}
	require.Equal(t, "older", string(tr.read(tr.copied("tracked"))))
	require.Equal(t, "closed/table", string(tr.read(tr.copied("closed/table"))))
	require.NoFileExists(t, tr.copied("added"), "the user has left it out")
}
