package lab

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// fileOf returns a file of a lab. If the lab has none of that name, it looks in those of ddsctl's images that the lab
// uses, where the name can also be IMAGE/FILE.
func fileOf(lab *labs.Lab, name string) ([]byte, error) {
	text, err := lab.File(name)
	if !errors.Is(err, fs.ErrNotExist) {
		return text, err
	}
	var found []string
	for _, service := range lab.Project.Services {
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
	return nil, hint.Wrap(fmt.Errorf("several images of %s have a file %s", lab.Slug, name), "name one: %s", strings.Join(found, ", "))
}
