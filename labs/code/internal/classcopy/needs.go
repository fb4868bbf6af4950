package classcopy

import (
	"io/fs"
	"path"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// These patterns match names in lower case.
var (
	// standardName matches what a lab contains without referring to it.
	standardName = lazyre.New(`^((lab|incidents)\.yaml|guide\.md|(docker-)?compose(\.override)?\.ya?ml|` +
		`implement|starter|(licen[cs]e|copying|notice)(\.\w+)?)$`)
	// backupName matches what editors and file managers call a backup or a copy.
	backupName = lazyre.New(`~$|^#.*#$|\.(bak|backup|old|orig|rej|save|swp)(\.\w+)?$|` +
		`^copy of | \(?copy\)?( \(?\d+\)?)?(\.\w+)?$`)
	// archiveName matches what people call an earlier state of a file, or a folder for such files.
	archiveName  = lazyre.New(`(^|[ _-])(old|bak|backups?)\d*(\.\w+)?$|^old[ _-]| \(\d+\)(\.\w+)?$`)
	solutionName = lazyre.New(`(^|[^a-z])solutions?([^a-z]|$)`)
	answersName  = lazyre.New(`(^|[^a-z])(answers|incidents)([^a-z]|$)`)
)

// findNeeded reads the standard files of the lab, then those that they refer to, and so on.
func (h *handout) findNeeded() error {
	read := map[string]bool{}
	for before := -1; before < len(read); {
		before = len(read)
		err := fs.WalkDir(h.files, ".", func(name string, entry fs.DirEntry, err error) error {
			if err != nil || name == "." || read[name] {
				return err
			}
			switch _, ok := h.admit(name, entry); {
			case !ok && entry.IsDir():
				return fs.SkipDir
			case ok && !entry.IsDir():
				text, _ := labfile.ReadText(h.files, name) // what cannot be read refers to nothing
				h.mentions.Add(name, text)
				read[name] = true
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// isNeeded reports whether the lab needs an entry of a folder that it needs. Everything in a subfolder counts, except
// for leftovers.
func (h *handout) isNeeded(name string) bool {
	if h.isLab(path.Dir(name)) && standardName.MatchString(strings.ToLower(path.Base(name))) {
		return true
	}
	if h.looksLeftOver(name) {
		return h.mentions.Names(name)
	}
	return !h.isLab(path.Dir(name)) || IsHidden(name) || h.mentions.Uses(name)
}

// looksLeftOver reports whether a file or folder has the name of a backup or of a solution.
func (h *handout) looksLeftOver(name string) bool {
	base := strings.ToLower(path.Base(name))
	if backupName.MatchString(base) {
		return true
	}
	if !h.isLab(path.Dir(name)) { // the files of a program or a web site can have any name
		info, err := fs.Stat(h.files, name)
		return err == nil && info.IsDir() && solutionName.MatchString(base)
	}
	return answersName.MatchString(base) || solutionName.MatchString(base) || archiveName.MatchString(base)
}

func (h *handout) isLab(folder string) bool {
	return h.sealed[path.Join(folder, labfile.Format)] != nil
}

// isIncidents reports whether a file has the cases of a lab, which students get sealed.
func (h *handout) isIncidents(name string) bool {
	return path.Base(name) == labfile.Incidents && h.isLab(path.Dir(name))
}
