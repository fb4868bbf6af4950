package labs

import (
	"cmp"
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/compose-spec/compose-go/v2/loader"

	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
)

// classMark is the contents of labfile.Class. It is the zero value for other labs.
type classMark struct {
	Version string `json:"version"`
	// Original is the folder that a copy was made from. It is "" in that folder itself.
	Original string `json:"original,omitempty"`
}

// MarkFromClass records that the lab in a folder is a version of a class's lab. The lab is then the original for its
// copies, like a lab of the catalogue, and cannot read the user's environment. It is confined like any other folder.
func MarkFromClass(dir, version string) error {
	text := classMark{Version: version}.text()
	if hasImplementation(os.DirFS(dir), ".") {
		if err := os.WriteFile(filepath.Join(dir, implementFolder, labfile.Class), text, 0o600); err != nil {
			return err
		}
	}
	return os.WriteFile(filepath.Join(dir, labfile.Class), text, 0o600)
}

func markOf(files fs.FS) (m classMark) {
	if text, err := labfile.ReadText(files, labfile.Class); err != nil || json.Unmarshal(text, &m) != nil {
		return classMark{}
	}
	return m
}

func (m classMark) text() []byte {
	text, _ := json.Marshal(m) // it has only strings
	return append(text, '\n')
}

// ofCopy returns the mark for a copy of the folder that has this mark.
func (m classMark) ofCopy(dir string) classMark {
	return classMark{Version: m.Version, Original: cmp.Or(m.Original, dir)}
}

// isOriginal reports whether the folder is the one that the class has sent.
func (m classMark) isOriginal() bool { return m.Version != "" && m.Original == "" }

// original returns the location of the lab that a copy was made from. Anybody can write a mark, so that folder must
// confirm it.
func (m classMark) original() (location, bool) {
	if m.Version == "" || !filepath.IsAbs(m.Original) {
		return location{}, false
	}
	files := os.DirFS(m.Original)
	return location{source: m.Original, dir: m.Original, shown: m.Original, files: files}, markOf(files) == classMark{Version: m.Version}
}

// inheritedName returns the name of its original for a copy of a class's lab that has only the name of its own folder,
// because its Compose file has none. Under that name, the student's work would count for no lab of the class.
func (l *Lab) inheritedName(own string) (string, bool) {
	original, isCopy := l.class.original()
	name := filepath.Base(original.dir)
	ofFolder := own == loader.NormalizeProjectName(filepath.Base(l.Source))
	return name, isCopy && ofFolder && name != own && name != implementFolder
}

// ClassVersion returns the version of a lab from a class, or of a copy of one. It is "" for other labs.
func (l *Lab) ClassVersion() string { return l.class.Version }

// IsOriginal reports whether the lab is from the catalogue or from a class, and not in a folder of the user's own.
func (l *Lab) IsOriginal() bool { return l.Source == SourceCatalogue || l.class.isOriginal() }

// Original returns the argument for Open of the lab that ChangedFiles compares a copy with. For an original, it returns
// that of the lab itself.
func (l *Lab) Original() string {
	if l.class.isOriginal() {
		return l.Source
	}
	if original, ok := l.class.original(); ok {
		return original.dir
	}
	return l.Slug
}
