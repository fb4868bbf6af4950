// Package labfile names and reads the files of a lab's folder.
package labfile

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// The files and folders that have a meaning in a lab's folder.
const (
	Format    = "lab.yaml"
	Guide     = "guide.md"
	Incidents = "incidents.yaml"
	// Class marks the folder of a lab that a student got from a class, and the copies of that folder.
	Class = ".class.json"
	// Solution is the folder with the reference solution of a program or a design.
	Solution = "solution"
	// Manifests is the folder with a lab's hand-written manifests for Kubernetes.
	Manifests = "kubernetes"
	// Kustomization lists the manifests. It is beside their folder, because it cannot read files above itself.
	Kustomization = "kustomization.yaml"
)

// Folder is a lab's folder, on disk or in the embedded catalogue.
type Folder struct {
	Files    fs.FS
	Shown    string // its name in messages
	Embedded bool
}

// ShownFile returns the name of one of the lab's files in messages.
func (f Folder) ShownFile(name string) string {
	if f.Embedded {
		return path.Join(f.Shown, name)
	}
	return filepath.Join(f.Shown, name)
}

// ReadText reads a lab.yaml, a guide or another text of a lab's folder.
func ReadText(fsys fs.FS, name string) ([]byte, error) {
	return userfile.ReadIn(fsys, name, userfile.Text)
}

// Replace replaces a file atomically, and keeps its permissions.
func Replace(name string, text []byte) error {
	info, err := os.Stat(name)
	if err != nil {
		return err
	}
	if err := atomicfile.Put(name, info.Mode().Perm(), text); err != nil {
		return fmt.Errorf("write %s: %w", name, err)
	}
	return nil
}
