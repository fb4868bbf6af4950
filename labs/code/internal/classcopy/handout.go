package classcopy

import (
	"context"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/answerfile"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// This file decides what students get of a lecturer's lab. It is the code behind labs.InitForClass.

// Write copies what students get of a lab into a new folder. It returns the names of the files in the copy, and of
// those that it left out.
func Write(ctx context.Context, from, dir string) (files, omitted []string, err error) {
	root, err := filepath.Abs(from)
	if err == nil {
		root, err = filepath.EvalSymlinks(root)
	}
	if err != nil {
		return nil, nil, err
	}
	h := &handout{root: root, files: os.DirFS(root), sealed: map[string][]byte{}}
	if err := fs.WalkDir(h.files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() {
			return err
		}
		if name != "." && IsHidden(name) || slices.Contains(h.secret, name) {
			return fs.SkipDir
		}
		return h.seal(name, from)
	}); err != nil {
		return nil, nil, err
	}
	if h.needed, err = NeededHidden(h.files, h.isSecret); err != nil {
		return nil, nil, err
	}
	if err := h.findNeeded(); err != nil {
		return nil, nil, err
	}
	c := &labfile.Copier{Dir: dir, Rewrite: h.rewrite}
	if err := c.Prepare(); err != nil {
		return nil, nil, err
	}
	if err := fs.WalkDir(h.files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		if file, ok := h.admit(name, entry); ok {
			return c.Copy(ctx, h.files, name, file)
		}
		omitted = append(omitted, name)
		if entry.IsDir() {
			return fs.SkipDir
		}
		return nil
	}); err != nil {
		return nil, nil, err
	}
	for name := range h.sealed { // for the answers that are written in a lab.yaml itself
		if slices.Contains(c.Files(), name) {
			if _, err := answerfile.Seal(filepath.Join(dir, path.Dir(name)), rand.NewChaCha8([32]byte{})); err != nil {
				return nil, nil, err
			}
		}
	}
	return c.Files(), omitted, nil
}

// handout decides what students get of a lecturer's folder.
type handout struct {
	root   string // absolute, without links
	files  fs.FS
	sealed map[string][]byte // the texts that replace each lab.yaml
	secret []string          // files and folders with answers or solutions
	ids    []string          // of all exercises, as regular expressions
	needed HiddenNeeds
	// mentions has the texts of the files that students get.
	mentions ReferenceIndex
}

// seal prepares the lab.yaml of a folder, if it has one.
func (h *handout) seal(folder, shown string) error {
	files, err := fs.Sub(h.files, folder)
	if err != nil {
		return err
	}
	place := labfile.Folder{Shown: filepath.Join(shown, folder), Files: files}
	lab, err := place.ReadFormat()
	if err != nil || lab == nil {
		return err
	}
	h.secret = append(h.secret, path.Join(folder, labfile.Solution))
	if lab.Answers != "" {
		h.secret = append(h.secret, path.Join(folder, lab.Answers))
	}
	for _, e := range lab.Exercises {
		h.ids = append(h.ids, regexp.QuoteMeta(e.ID))
	}
	text, err := labfile.ReadText(files, labfile.Format)
	if err != nil {
		return err
	}
	if plain := labfile.InBlockStyle(text); labfile.SameFormat(text, plain) {
		if lab, err = format.Decode(labfile.Format, plain); err != nil {
			return err
		}
		text = plain
	}
	if text, err = answerfile.WithSealedAnswers(place, lab, text); err != nil {
		return err
	}
	if lab, err = format.Decode(labfile.Format, text); err != nil {
		return err
	}
	h.sealed[path.Join(folder, labfile.Format)], err = answerfile.WithSealedHints(lab, text)
	return err
}

// isSecret reports whether the name of a file or folder shows that it has answers or solutions. That includes the
// backups that editors make, such as lab.yaml~.
func (h *handout) isSecret(name string) bool {
	base := strings.ToLower(path.Base(name))
	isBackupOf := func(file string) bool { return strings.HasPrefix(strings.TrimLeft(base, ".#"), file) }
	if h.sealed[name] == nil && isBackupOf(labfile.Format) || base == labfile.Class {
		return true
	}
	return slices.ContainsFunc(h.secret, func(secret string) bool {
		return labfile.Within(strings.ToLower(name), strings.ToLower(secret)) ||
			(path.Ext(secret) != "" && isBackupOf(path.Base(secret)))
	})
}

// causes matches a version of an incidents.yaml.
var causes = lazyre.New(`(?s)\bcases"?:.*\bfault"?:.*\bcause"?:|\bcases"?:.*\bcause"?:.*\bfault"?:`)

// hasAnswers reports whether a file looks like a version of the lab's answers file, lab.yaml or incidents.yaml,
// whatever its name is.
func (h *handout) hasAnswers(name string) bool {
	if h.sealed[name] != nil || h.isIncidents(name) {
		return false
	}
	text, _ := labfile.ReadText(h.files, name) // they are not larger than that
	if found := causes.Match(text); found || len(h.ids) == 0 {
		return found
	}
	id := `["']?(` + strings.Join(h.ids, "|") + `)["']?`
	answers := `^` + id + `:\s*(#[^\n]*\s*)*\{?\s*(answer|explanation|misconceptions|solution):`
	return regexp.MustCompile(`(?ms)` + answers + `|^exercises:.*\bid: ` + id + `[\s,]`).Match(text)
}

// admit returns the file or folder that students get under a name, and false if they get none. A link becomes a copy of
// the file that it points to, if they get that file as it is.
func (h *handout) admit(name string, entry fs.DirEntry) (fs.DirEntry, bool) {
	if h.isSecret(name) || !h.isNeeded(name) || !h.needed.Allows(name) {
		return nil, false
	}
	if entry.IsDir() {
		return entry, true
	}
	if entry.Type()&fs.ModeSymlink != 0 {
		target, err := filepath.EvalSymlinks(filepath.Join(h.root, name))
		if err != nil || !labfile.Within(target, h.root) {
			return nil, false
		}
		inside := filepath.ToSlash(strings.TrimPrefix(target, h.root+string(filepath.Separator)))
		if h.isSecret(inside) || h.sealed[inside] != nil || h.isIncidents(inside) || IsHidden(inside) {
			return nil, false
		}
	}
	info, err := fs.Stat(h.files, name)
	if err != nil || !info.Mode().IsRegular() {
		return nil, false
	}
	return fs.FileInfoToDirEntry(info), !h.hasAnswers(name) && !h.needed.Unused(h.files, name)
}

// rewrite returns the contents of a file as students get it.
func (h *handout) rewrite(name string, content []byte) ([]byte, error) {
	if text := h.sealed[name]; text != nil {
		return text, nil
	}
	if h.isIncidents(name) {
		return answerfile.SealIncidents(content)
	}
	text, err := h.needed.Reduce(name, content)
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", name, err)
	}
	return text, nil
}
