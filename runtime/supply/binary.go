package supply

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/supply/program"
)

// binary is the program in ddsctl/node.
type binary struct {
	program.Program
	hash string // changes with the image
}

// newBinary combines everything that determines the image: the executable and the files around it.
func newBinary(p program.Program) binary {
	sum := sha256.Sum256([]byte(fmt.Sprint(nodeLayout, nodeChanges, p.ID)))
	return binary{p, hex.EncodeToString(sum[:])}
}

// reference returns the name of the image for an executable.
func (b binary) reference() string { return images.Prefix + images.Node + ":" + b.hash[:tagLength] }

// infoTimeout is the timeout for querying the engine's architecture if the caller has no context.
const infoTimeout = 5 * time.Second

// Arch returns the engine's architecture as Go names it, or "" if it is unknown.
func (s *Supply) Arch(ctx context.Context) (string, error) {
	if known := s.arch.Load(); known != nil {
		return *known, nil
	}
	info, err := s.engine.Info(ctx)
	if err != nil {
		return "", err
	}
	arch := goArch(info.Arch)
	s.arch.Store(&arch)
	return arch, nil
}

// finder returns a Finder that can pull the released image through the engine.
func (c *call) finder() program.Finder {
	finder := c.options.Program
	finder.Named = cmp.Or(c.options.NodeBinary, c.options.Environment(EnvNodeBinary))
	finder.LockDir = cmp.Or(finder.LockDir, c.options.LockDir)
	if _, ok := c.engine.(saver); ok {
		finder.Released = c.released
	}
	return finder
}

// nodeBinary returns the file that becomes /ddsctl. It does not create one.
func (s *Supply) nodeBinary(ctx context.Context) (binary, error) {
	arch, err := s.Arch(ctx)
	if err != nil {
		return binary{}, err
	}
	p, err := newCall(s, nil).finder().Look(arch)
	if err != nil {
		return binary{}, err
	}
	return newBinary(p), nil
}

// Program reports the source of the program for containers without creating it.
func (s *Supply) Program(ctx context.Context) (program.Prospect, error) {
	arch, err := s.Arch(ctx)
	if err != nil {
		return program.Prospect{}, err
	}
	return newCall(s, nil).finder().Prospect(arch)
}

// obtainBinary returns the file that becomes /ddsctl and creates it if necessary.
func (c *call) obtainBinary(ctx context.Context, asked string) (binary, error) {
	arch, err := c.Arch(ctx)
	if err != nil {
		return binary{}, err
	}
	p, err := c.finder().Get(ctx, arch, func(progress engine.ImageProgress) {
		progress.Image = asked
		c.say(progress)
	})
	if err != nil {
		return binary{}, err
	}
	return newBinary(p), nil
}

// saver is implemented by engines that can export an image like `docker save`.
type saver interface {
	SaveImage(ctx context.Context, ref string) (io.ReadCloser, error)
}

// released pulls a released image, passes its content to read, and removes the image again unless it existed before.
func (c *call) released(ctx context.Context, ref string, read func(saved io.Reader) error) error {
	_, found, err := c.find(ctx, ref)
	if err != nil {
		return err
	}
	if !found {
		err := c.pull(ctx, ref, installed("go")) // the other source is a build
		c.endProgress(ref)
		if err != nil {
			return fmt.Errorf("%w (try `docker pull %s`)", err, ref)
		}
		defer func() { _ = c.engine.RemoveImage(context.WithoutCancel(ctx), ref) }() // it would only use disk space
	}
	saved, err := c.engine.(saver).SaveImage(ctx, ref)
	if err != nil {
		return err
	}
	return errors.Join(read(saved), saved.Close())
}
