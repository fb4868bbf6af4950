package labs

import (
	"bytes"
	"errors"
	"io/fs"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// ChangedFiles returns the files in which a copy of a lab differs from the original in the catalogue or the class.
// Files that only the copy has do not count, and neither do the guide, the answers, the manifests for kubectl and
// the changes of InitForLearner. The list is empty for originals and for labs that are not a copy of one.
func (l *Lab) ChangedFiles() ([]string, error) {
	if l.IsOriginal() || l.files == nil {
		return nil, nil
	}
	original, err := originalOf(l.Slug)
	if l.class.Version != "" {
		var there bool
		if original, there = l.class.original(); !there {
			return nil, nil
		}
		err = nil
	}
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	declared, err := original.folder().ReadFormat()
	if err != nil || declared == nil {
		return nil, err
	}
	lent := borrowed(l.Format, l.files)
	ignored := []string{GuideFile, labfile.Incidents, labfile.Class, declared.Answers}
	ignored = append(ignored, manifestsOf(original.files)...)
	var changed []string
	err = fs.WalkDir(original.files, ".", func(name string, entry fs.DirEntry, err error) error {
		if name == implementFolder { // it is a lab of its own
			return fs.SkipDir
		}
		if err != nil || entry.IsDir() || slices.Contains(ignored, name) || lent[name] != nil {
			return err
		}
		want, err := fs.ReadFile(original.files, name)
		if err != nil {
			return err
		}
		have, err := userfile.ReadIn(l.files, name, userfile.Compose)
		same := bytes.Equal(have, want) || name == FormatFile && labfile.SameFormat(have, want)
		if err != nil || !same {
			changed = append(changed, name)
		}
		return nil
	})
	return changed, err
}
