package experiment

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/git/gittest"
	"github.com/ddsctl/ddsctl/lib/ostest"
)

const mountsPages = "services: {web: {image: a, volumes: [./pages:/pages]}}"

func modeOf(t *testing.T, root, name string) fs.FileMode {
	t.Helper()
	info, err := os.Lstat(filepath.Join(root, name))
	require.NoError(t, err)
	return info.Mode() &^ fs.ModeDir
}

func TestBothSidesHaveTheModesThatGitDoesNotStore(t *testing.T) {
	ostest.NeedsUnix(t, "file modes")
	r := newRepository(t, files{
		"deploy/compose.yaml": mountsPages, "deploy/pages/.gitkeep": "", "deploy/pages/key": "key",
		"deploy/pages/edited": "old", "deploy/pages/run": "run", "deploy/pages/old/moved": "moved",
		".gitignore": "cache",
	})
	r.Write("deploy/pages/edited", "new")
	r.Write("deploy/pages/more/cache/page", "cached")
	r.Git("mv", "deploy/pages/old", "deploy/pages/new")
	for name, mode := range map[string]fs.FileMode{
		".": 0o777, "key": 0o440, "edited": 0o666, "run": 0o750, "new": 0o777 | fs.ModeSticky, "new/moved": 0o664,
		"more": 0o773, "more/cache": 0o770,
	} {
		require.NoError(t, os.Chmod(r.Path("deploy/pages/"+name), mode))
	}

	control := r.control("HEAD")
	for name, want := range map[string]fs.FileMode{
		".": 0o777, "key": 0o440, "edited": 0o666, "old": 0o777 | fs.ModeSticky, "old/moved": 0o664,
		"more": 0o773, "more/cache": 0o770,
		"run": 0o640, // Git sees that it has become executable
	} {
		require.Equal(t, want, modeOf(t, control, "deploy/pages/"+name), name)
	}
	requireFiles(t, control, files{"deploy/pages/edited": "old"})

	r.Git("config", "core.fileMode", "false")
	r.Write("deploy/pages/run", "edited")
	require.Equal(t, fs.FileMode(0o750), modeOf(t, r.control("HEAD"), "deploy/pages/run"))
}

func TestBothSidesHaveTheEmptyFolders(t *testing.T) {
	r := newRepository(t, files{
		"deploy/compose.yaml": "services: {web: {image: a, volumes: ['./app:/app:ro', /app/uploads, ./data:/data]}}",
		"deploy/app/main.py":  "", ".gitignore": "tmp",
	})
	empty := []string{"app/uploads", "app/var/log/web", "app/tmp"}
	for _, name := range empty {
		require.NoError(t, os.MkdirAll(r.Path("deploy/"+name), 0o755))
	}
	r.Write("deploy/app/feature/new.py", "")
	r.Write("deploy/data/new", "")

	control := r.control("HEAD")
	for _, name := range append(empty, "data") {
		require.DirExists(t, filepath.Join(control, "deploy", name))
	}
	require.NoDirExists(t, filepath.Join(control, "deploy/app/feature"))
	require.NoFileExists(t, filepath.Join(control, "deploy/data/new"))
}

func TestBothSidesHaveTheLineEndingsThatGitConverts(t *testing.T) {
	for _, c := range []struct{ autocrlf, old, now, want string }{
		{"true", "old\n", "old\n", "old\n"},
		{"true", "old\n", "new\n", "old\n"},
		{"true", "old\r\n", "new\r\n", "old\r\n"},
		{"input", "old\r\n", "old\r\n", "old\r\n"},
		{"input", "old\r\n", "new\r\n", "old\r\n"},
		{"false", "old\r\n", "old\n", "old\r\n"}, // this is the user's change
	} {
		r := newRepository(t, files{"deploy/compose.yaml": mountsPages})
		r.Git("config", "core.autocrlf", c.autocrlf)
		r.Commit(files{"deploy/pages/start.sh": c.old})
		r.Write("deploy/pages/start.sh", c.now)

		got, err := os.ReadFile(filepath.Join(r.control("HEAD"), "deploy/pages/start.sh"))
		require.NoError(t, err)
		require.Equal(t, c.want, string(got), "%+q", c)
	}
}

func TestABuildThatReadsTheRepositoryGetsACopyAtTheRevision(t *testing.T) {
	r := newRepository(t, files{"compose.yaml": "services: {web: {build: .}}", "Dockerfile": "COPY .git /.git"})
	r.folder = "."
	first, second := r.Git("rev-parse", "HEAD"), r.Commit(files{"main.py": "new"})

	control := gittest.Repository{T: t, Root: r.control("HEAD~1")}
	require.Equal(t, first, control.Git("rev-parse", "HEAD"))
	require.Empty(t, control.Git("status", "--porcelain"))
	require.Equal(t, second, r.Git("rev-parse", "HEAD"))
	require.Empty(t, r.Git("status", "--porcelain"))

	r.Commit(files{".dockerignore": ".git"})
	require.NoDirExists(t, filepath.Join(r.control("HEAD"), ".git"))
}

func TestARevisionHasASubmoduleThatWasMovedOrRemoved(t *testing.T) {
	for _, change := range [][]string{
		{"mv", "deploy/pages/library", "deploy/pages/vendor"}, {"rm", "--quiet", "deploy/pages/library"},
	} {
		r := newRepository(t, files{"deploy/compose.yaml": mountsPages})
		r.Git("submodule", "add", gittest.New(t, files{"retry.py": "old"}).URL(), "deploy/pages/library")
		r.Commit(nil)
		r.Git(change...)

		requireFiles(t, r.control("HEAD"), files{"deploy/pages/library/retry.py": "old"})
	}
}

func TestBothSidesHaveTheIgnoredFilesOfASubmodule(t *testing.T) {
	r := newRepository(t, files{"deploy/compose.yaml": mountsPages})
	r.Git("submodule", "add", gittest.New(t, files{".gitignore": "built"}).URL(), "deploy/pages/library")
	r.Commit(nil)
	r.Write("deploy/pages/library/built", "output")

	requireFiles(t, r.control("HEAD"), files{"deploy/pages/library/built": "output"})
	d := r.difference(imagesHere{})
	require.Empty(t, d.Services)
	require.Equal(t, []string{"pages/library/built"}, d.undeclared.files)
}

func TestAHookOfALinkedWorktreeComparesTheProjectsOwnFolder(t *testing.T) {
	const project = "services: {web: {image: a, volumes: ['./conf:/conf:ro']}}"
	r := newRepository(t, files{
		"compose.yaml": project, "conf/a": "root", "deploy/compose.yaml": project, "deploy/conf/a": "shop",
	})
	linked := filepath.Join(t.TempDir(), "linked")
	r.Git("worktree", "add", "--quiet", linked, "-b", "feature")
	r.Root = linked

	repository := strings.TrimSpace(r.Git("rev-parse", "--absolute-git-dir"))
	t.Setenv("GIT_DIR", repository)
	t.Setenv("GIT_INDEX_FILE", filepath.Join(repository, "index"))

	_, same, err := r.checkOut()
	require.NoError(t, err)
	require.True(t, same)

	r.Write("deploy/conf/a", "changed")
	_, same, err = r.checkOut()
	require.NoError(t, err)
	require.False(t, same)
}
