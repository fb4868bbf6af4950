package implement

import (
	"archive/tar"
	"context"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/lib/ostest"
)

func folderWith(t *testing.T, files ...string) Folder {
	dir := t.TempDir()
	for _, name := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte("# "+name), 0o600))
	}
	f, err := OpenFolder(dir, Language{})
	require.NoError(t, err)
	return f
}

func TestTheFilesDetermineTheLanguage(t *testing.T) {
	require.Equal(t, "go", folderWith(t, "main.go").Language.Name)
	require.Equal(t, "docker", folderWith(t, "main.py", "Dockerfile").Language.Name, "a Dockerfile is there to be used")
	_, err := OpenFolder(folderWith(t, "main.py").Dir, Go)
	require.ErrorContains(t, err, "it has no main.go")
}

// archived returns the names of the files that are sent to the compiler.
func archived(t *testing.T, f Folder) (names []string) {
	archive, err := f.archive()
	require.NoError(t, err)
	r := tar.NewReader(archive)
	for header, err := r.Next(); err == nil; header, err = r.Next() {
		names = append(names, header.Name)
	}
	return names
}

func TestAVirtualEnvironmentIsLeftOutWhateverItsName(t *testing.T) {
	f := folderWith(t, "main.py", "env/pyvenv.cfg", "env/lib/pip.py", "c/conda-meta/history", "c/a.py", "envs/mine.py")
	require.Equal(t, []string{"envs/mine.py", "main.py"}, archived(t, f))
}

func TestAPackageMayBeCalledTarget(t *testing.T) {
	require.Equal(t, []string{"main.go", "target/target.go"}, archived(t, folderWith(t, "main.go", "target/target.go")))
}

func TestAProgramThatIsTooLargeNamesItsLargestPart(t *testing.T) {
	f := folderWith(t, "main.py", "libs/a.py")
	require.NoError(t, workbench.Create(filepath.Join(f.Dir, "libs", "b.py"), make([]byte, maxSource)))
	_, err := f.archive()
	require.ErrorContains(t, err, `the largest part, "libs"`)
}

func TestOnlyRegularSourceFilesLeaveTheFolder(t *testing.T) {
	f := folderWith(t, "main.py", "ring/hash.py", "notes.txt", ".env", ".#main.py", ".venv/lib.py",
		"venv/lib.py", "__pycache__/main.py")
	secret := folderWith(t, "main.py")
	ostest.Symlink(t, secret.Main(), filepath.Join(f.Dir, "secret.py"))
	require.NoError(t, os.Symlink(secret.Dir, filepath.Join(f.Dir, "outside")))
	require.Equal(t, []string{"main.py", "ring/hash.py"}, archived(t, f))

	require.NoError(t, os.Rename(filepath.Join(f.Dir, "secret.py"), f.Main()))
	_, err := f.archive()
	require.ErrorContains(t, err, "is not a regular file")
}

func TestOnlyAChangeOfTheProgramIsASave(t *testing.T) {
	f := folderWith(t, "main.py")
	before := f.files().Version()
	for _, name := range []string{"junit.xml", ".main.py.swp", "main.py~", contractFile} {
		require.NoError(t, workbench.Create(filepath.Join(f.Dir, name), nil))
	}
	require.Equal(t, before, f.files().Version())

	ctx, stop := context.WithCancel(t.Context())
	var watching sync.WaitGroup
	defer watching.Wait()
	defer stop()
	saved := make(chan struct{}, 1)
	watching.Go(func() { f.files().Watch(ctx, before, saved) })
	require.NoError(t, workbench.Create(f.Main()+".new", []byte("as many editors save")))
	require.NoError(t, os.Rename(f.Main()+".new", f.Main()))
	select {
	case <-saved:
	case <-time.After(time.Minute):
		t.Fatal("the save was not noticed")
	}
}
