package handout

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// Files returns the files in the archive of a lab.
func Files(archive []byte) (fs.FS, error) {
	files, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return nil, fmt.Errorf("unpack it: %w", err)
	}
	return files, nil
}

// FindTrust sets an offer's reasons for --trust. It opens the lab as a student does, because the lecturer's folder may
// be gone.
func FindTrust(ctx context.Context, o *class.Offer, archive []byte) (err error) {
	files, err := Files(archive)
	if err != nil {
		return err
	}
	temporary, err := os.MkdirTemp("", "ddsctl-lab-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temporary)) }()
	dir := filepath.Join(temporary, o.Lab)
	if err := os.CopyFS(dir, files); err != nil {
		return err
	}
	if err := labs.MarkFromClass(dir, o.Version); err != nil {
		return err
	}
	var h Lab
	if err := h.check(ctx, dir, o.Lab); err != nil {
		return err
	}
	lab, err := labs.Open(ctx, dir, labs.Options{Trust: true}) // nothing in it is run
	if err != nil {
		return err
	}
	o.Unconfined = h.NeedsTrust
	o.OwnCommands = lesson.NeedsTrust(ctx, lab)
	return nil
}
