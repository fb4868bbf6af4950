package labs

import (
	"bytes"
	"errors"
	"io/fs"
)

// ChangedFiles returns the files in which a copy of a lab differs from the original in the catalogue. Files that only the copy has do not count,
// and neither do the guide and the changes of InitForLearner. The list is empty for labs of the catalogue and for labs that are not a copy of one.
func (l *Lab) ChangedFiles() ([]string, error) {
	if l.Source == SourceCatalogue || l.files == nil {
		return nil, nil
	}
	original, err := originalOf(l.Slug)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	learner, err := copyForLearner(original)
	if err != nil {
		return nil, err
	}
	lent := borrowed(l.Format, l.files)
	var changed []string
	err = fs.WalkDir(original.files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || name == GuideFile || lent[name] != nil {
			return err
		}
		want, err := fs.ReadFile(original.files, name)
		if err != nil {
			return err
		}
		have, err := fs.ReadFile(l.files, name)
		same := bytes.Equal(have, want) || name == FormatFile && bytes.Equal(have, learner.format)
		if err != nil || !same {
			changed = append(changed, name)
		}
		return nil
	})
	return changed, err
}
