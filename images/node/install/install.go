// Package install copies the running program to a folder, for example a volume that containers of another image use.
// Init containers work the same way.
//
//	err := install.To("/data")
package install

import (
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
)

// To copies the running program to the folder, under its own name. An existing file is replaced atomically: processes
// that already run it continue with the old version.
func To(folder string) error {
	program, err := os.Executable()
	if err != nil {
		return fmt.Errorf("install: %w", err)
	}
	return Copy(program, filepath.Join(folder, filepath.Base(program)))
}

// Copy copies a program to the path, and makes it executable for everyone.
func Copy(program, path string) error {
	from, err := os.Open(program)
	if err != nil {
		return fmt.Errorf("install: %w", err)
	}
	defer func() { _ = from.Close() }()
	err = atomicfile.Write(path, 0o755, func(to io.Writer) error {
		_, err := io.Copy(to, from)
		return err
	})
	if err != nil {
		return fmt.Errorf("install: %w", err)
	}
	return nil
}
