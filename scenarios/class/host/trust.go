package host

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/scenarios/class"
	"github.com/ddsctl/ddsctl/scenarios/class/store"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// withTrust returns the offers with their reasons for --trust. It opens each lab as a student does, because the
// lecturer's folder may be gone.
func (c Config) withTrust(ctx context.Context, kept *store.Store, offers []class.Offer) []class.Offer {
	for i := range offers {
		if err := findTrust(ctx, kept, &offers[i]); err != nil {
			c.say("warning: students may not be able to open %s: %v", offers[i].Lab, err)
		}
	}
	return offers
}

func findTrust(ctx context.Context, kept *store.Store, o *class.Offer) (err error) {
	files, err := filesOf(ctx, kept, *o)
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
	var h handout
	if err := h.check(ctx, dir, o.Lab); err != nil {
		return err
	}
	lab, err := labs.Open(ctx, dir, labs.Options{Trust: true}) // nothing in it is run
	if err != nil {
		return err
	}
	o.Unconfined = h.needsTrust
	o.OwnCommands = lesson.NeedsTrust(ctx, lab)
	return nil
}

// filesOf returns the files of a stored lab.
func filesOf(ctx context.Context, kept *store.Store, o class.Offer) (*zip.Reader, error) {
	archive, err := kept.Archive(ctx, o)
	if err != nil {
		return nil, err
	}
	files, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return nil, fmt.Errorf("unpack it: %w", err)
	}
	return files, nil
}
