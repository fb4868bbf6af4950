package sharing

import (
	"context"
	"crypto/rand"
	"errors"
	"os"
	"path/filepath"

	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// TemporaryFolder returns the Folder of a Probe, or the system's temporary folder if no Probe can run.
func TemporaryFolder(ctx context.Context, e Engine) string {
	folder := os.TempDir()
	_ = WithProbe(ctx, e, func(p Probe) { folder = p.Folder(ctx) }) // Mounts.Check reports what matters
	return folder
}

// Folder returns a folder for temporary files that containers will mount. That is the system's temporary folder, unless
// the engine only sees ddsctl's cache, which is below the home folder. Check reports it if the engine sees neither.
func (p Probe) Folder(ctx context.Context) string {
	for _, folder := range sandbox.Parents() {
		if seen, err := p.seesMarkerIn(ctx, folder); err == nil && seen {
			return folder
		}
	}

	return os.TempDir()
}

// Mark puts a marker into a new folder. Check looks for it if a mount in that folder has no files of its own.
func Mark(folder string) error {
	return os.WriteFile(filepath.Join(folder, "marker-"+rand.Text()), []byte("ddsctl"), 0o600)
}

// seesMarkerIn reports whether the engine sees a new file in a folder.
func (p Probe) seesMarkerIn(ctx context.Context, parent string) (seen bool, err error) {
	if err := os.MkdirAll(parent, 0o700); err != nil {
		return false, err
	}
	folder, err := os.MkdirTemp(parent, "ddsctl-marker-")
	if err != nil {
		return false, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(folder)) }()

	if err := Mark(folder); err != nil {
		return false, err
	}
	path, err := filepath.EvalSymlinks(folder) // as the sources of mounts are
	if err == nil {
		path, err = filepath.Abs(path)
	}
	if err != nil {
		return false, err
	}

	findings, err := p.ask(ctx, []question{{Path: path, Sample: Sample(path)}})
	return err == nil && findings[0] == Same, err
}
