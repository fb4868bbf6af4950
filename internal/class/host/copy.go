package host

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/store"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
)

// ErrNoCopy means that a dry run is not possible.
var ErrNoCopy = errors.New("the grades cannot be shown, because the class cannot be copied")

// OnCopy calls use with a temporary copy of a class, which is opened with config. It closes c before, unless it returns
// ErrNoCopy.
func OnCopy(ctx context.Context, c *client.Client, config Config, use func(*client.Client) error) (err error) {
	if config.Data, err = os.MkdirTemp("", "ddsctl-class-"); err != nil {
		return fmt.Errorf("%w: %w", ErrNoCopy, err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(config.Data)) }()

	backup := filepath.Join(config.Data, "class.db")
	err = atomicfile.Write(backup, 0o600, func(w io.Writer) error {
		_, err := c.Backup(ctx, w)
		return err
	})
	if err == nil {
		err = store.Restore(config.Data, backup)
	}
	if err != nil {
		return fmt.Errorf("%w: %w", ErrNoCopy, err)
	}

	original, err := c.Overview(ctx)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrNoCopy, err)
	}
	errOther := fmt.Errorf("%w: its etcd cluster has it under another prefix", ErrNoCopy)
	copied, err := Open(ctx, config)
	switch {
	case errors.Is(err, ErrNoClass):
		return errOther
	case err != nil && config.Labs == "": // otherwise the mistake is probably in a lab
		return fmt.Errorf("%w: %w", ErrNoCopy, err)
	case err != nil:
		return err
	}
	defer copied.Close()

	same, err := copied.Overview(ctx)
	if err != nil {
		return err
	}
	if !same.Made.Equal(original.Made) {
		return errOther
	}
	c.Close()
	return use(copied)
}
