package supply

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"strings"

	"github.com/ddsctl/ddsctl/lib/userfile"
)

// sharedList is the file in an image's folder that lists files of other images. sharedDir is where its Dockerfile finds
// them.
const (
	sharedList = "shared.txt"
	sharedDir  = "shared"
)

// withShared adds the files that an image shares with others to its build context, and so to its hash.
func (s *Supply) withShared(name string, folder fs.FS) (fs.FS, error) {
	list, err := userfile.ReadIn(s.options.Folders, path.Join(name, sharedList), userfile.Compose)
	if errors.Is(err, fs.ErrNotExist) {
		return folder, nil
	}
	if err != nil {
		return nil, fmt.Errorf("image %s: %w", name, err)
	}

	files := map[string]origin{}
	for file := range strings.FieldsSeq(string(list)) {
		files[path.Base(file)] = origin{s.options.Folders, file}
	}
	return withSubfolder{FS: folder, name: sharedDir, files: files}, nil
}
