package labs

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// GuideFiles returns the files that the guide names and that ReadNamed can read, in the guide's order.
func (l *Lab) GuideFiles() []string {
	var names []string
	for _, match := range codeSpan.FindAllStringSubmatch(l.Guide(), -1) {
		name := match[1]
		if slices.Contains(names, name) {
			continue
		}
		if _, err := l.findNamed(name); err == nil {
			names = append(names, name)
		}
	}
	return names
}

// ReadNamed is like File, but also finds one of ddsctl's own sources by its path, such as images/node/tier/tier.go, and
// a file of one of ddsctl's images that the lab uses, whose name can also be IMAGE/FILE.
func (l *Lab) ReadNamed(name string) ([]byte, error) {
	text, err := l.findNamed(name)
	if err != nil && IsManifest(name) && len(l.Manifests()) > 0 { // such as their folder
		return nil, hint.Wrap(err, "name one of the manifests: %s", strings.Join(l.Manifests(), ", "))
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return text, err
	}

	if named := l.GuideFiles(); len(named) > 0 {
		return nil, hint.Wrap(err, "the guide names these files: %s", strings.Join(named, ", "))
	}
	return nil, err
}

func (l *Lab) findNamed(name string) ([]byte, error) {
	text, err := l.File(name)
	if !errors.Is(err, fs.ErrNotExist) {
		return text, err
	}
	if source, ok := images.Source(name); ok {
		return source, nil
	}

	var found []string
	for _, service := range l.Project.Services {
		image, own := images.Own(service.Image)
		file := strings.TrimPrefix(name, image+"/")
		if !own || !fs.ValidPath(file) || slices.Contains(found, image+"/"+file) {
			continue
		}
		for _, folder := range []string{"files", "."} {
			if content, err := fs.ReadFile(images.FS(), path.Join(image, folder, file)); err == nil {
				text, found = content, append(found, image+"/"+file)
				break
			}
		}
	}

	slices.Sort(found)
	switch len(found) {
	case 0:
		return nil, err
	case 1:
		return text, nil
	}
	return nil, hint.Wrap(fmt.Errorf("several images of %s have a file %s", l.Slug, name),
		"name one: %s", strings.Join(found, ", "))
}
