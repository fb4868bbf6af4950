package labs

import (
	"io/fs"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// This file finds the manifests that a lab has for kubectl. ddsctl itself never applies them.

// IsManifest reports whether a file or folder of a lab belongs to its manifests for kubectl.
func IsManifest(name string) bool {
	top, _, _ := strings.Cut(name, "/")
	return name == labfile.Kustomization || top == labfile.Manifests
}

// Manifests returns the names of the lab's kustomization and of the files in its folder kubernetes. It returns nil if
// the lab has no kustomization.
func (l *Lab) Manifests() []string {
	if l.files == nil {
		return nil
	}
	return manifestsOf(l.files)
}

func manifestsOf(files fs.FS) []string {
	if _, err := fs.Stat(files, labfile.Kustomization); err != nil {
		return nil
	}

	names, _ := fs.Glob(files, labfile.Manifests+"/*.*") // the pattern is valid
	return append([]string{labfile.Kustomization}, names...)
}

// imageKey matches the image of a container in block style.
var imageKey = lazyre.New(`(?m)^[ -]*image: +["']?([^\s"']+)`)

// ManifestImages returns the images of ddsctl that the lab's manifests name, sorted.
func (l *Lab) ManifestImages() ([]string, error) {
	var refs []string
	for _, name := range l.Manifests() {
		text, err := l.File(name)
		if err != nil {
			return nil, err
		}

		for _, match := range imageKey.FindAllStringSubmatch(string(text), -1) {
			if images.IsOwn(match[1]) {
				refs = append(refs, match[1])
			}
		}
	}

	slices.Sort(refs)
	return slices.Compact(refs), nil
}
