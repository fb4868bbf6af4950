package labs

import (
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"

	"github.com/ddsctl/ddsctl/internal/base/files/userfile"
	"github.com/ddsctl/ddsctl/labs/format"
)

// ChangedFiles returns the files in which a copy of a lab differs from the original in the catalogue or the class.
// Files that only the copy has do not count, and neither do the guide, the answers and the changes of InitForLearner. The
// list is empty for originals and for labs that are not a copy of one.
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
	declared, err := original.formatAlone()
	if err != nil || declared == nil {
		return nil, err
	}
	lent := borrowed(l.Format, l.files)
	var changed []string
	err = fs.WalkDir(original.files, ".", func(name string, entry fs.DirEntry, err error) error {
		if name == implementFolder { // it is a lab of its own
			return fs.SkipDir
		}
		if err != nil || entry.IsDir() || name == GuideFile || name == incidentsFile || name == classFile || name == declared.Answers || lent[name] != nil {
			return err
		}
		want, err := fs.ReadFile(original.files, name)
		if err != nil {
			return err
		}
		have, err := userfile.ReadIn(l.files, name, userfile.Compose)
		same := bytes.Equal(have, want) || name == FormatFile && sameLab(have, want)
		if err != nil || !same {
			changed = append(changed, name)
		}
		return nil
	})
	return changed, err
}

// sameLab reports whether two lab.yaml files are equal apart from their answers, seals and comments. Their bytes cannot
// be compared, because each version of ddsctl may seal a copy with other salts.
func sameLab(a, b []byte) bool {
	meaning := func(text []byte) ([]byte, error) {
		lab, err := format.Decode(FormatFile, text)
		if err != nil {
			return nil, err
		}
		lab.Answers, lab.CopyOf = "", ""
		for i, e := range lab.Exercises {
			lab.Exercises[i].Explanation, lab.Exercises[i].Personal = format.Secret{}, nil // older copies have no personal forms
			lab.Exercises[i].Misconceptions = format.Misconceptions{}
			if e.Predict != nil {
				e.Predict.Answer, e.Predict.Control = format.Answer{}, format.Secret{}
			}
		}
		return json.Marshal(lab)
	}
	a, errA := meaning(a)
	b, errB := meaning(b)
	return errA == nil && errB == nil && bytes.Equal(a, b)
}
