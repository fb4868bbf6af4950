package implement

import (
	"bytes"
	"embed"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// support contains the code that the starters of a language share, and the starter for a Dockerfile.
//
//go:embed support
var support embed.FS

// Starter returns the files that a learner starts with, by name.
func (p *Pattern) Starter(l Language) (map[string][]byte, error) {
	if l.Name == Docker.Name {
		text, err := support.ReadFile("support/docker/starter.txt")
		return map[string][]byte{l.main: text}, err
	}
	text, err := p.File("starter/" + l.main)
	if err != nil {
		return nil, hint.Wrap(fmt.Errorf("%s has no starter in %s: %w", p.Name, l.Name, err),
			"choose another language, or create %s yourself", l.main)
	}
	files := map[string][]byte{l.main: text}
	if l.Name == Go.Name { // for the learner's editor
		files["go.mod"] = []byte("module program\n\ngo 1.24\n")
	}
	shared, _ := fs.Glob(support, "support/"+l.Name+"/*") // the pattern is valid
	for _, name := range shared {
		stem, _, _ := strings.Cut(path.Base(name), ".")
		if !bytes.Contains(text, []byte(stem+".")) { // as in Json.parse, or in require("./web.js")
			continue
		}
		if files[path.Base(name)], err = support.ReadFile(name); err != nil {
			return nil, err
		}
	}
	return files, nil
}

// StartFolder is like OpenFolder, but it writes the starter if there is no program, and the contract if that is
// missing. It never overwrites a file.
func StartFolder(p *Pattern, dir string, language Language) (Folder, error) {
	f, found, err := inspect(dir, language)
	if err != nil {
		return f, err
	}
	if found {
		// The folder may be read-only, and the screen shows the contract too.
		_ = workbench.Create(filepath.Join(dir, contractFile), []byte(p.Contract()))
		return f, nil
	}
	files, err := p.Starter(f.Language)
	if err != nil {
		return f, err
	}
	files[contractFile] = []byte(p.Contract())
	err = os.MkdirAll(dir, 0o755)
	for name, content := range files {
		if err == nil {
			err = workbench.Create(filepath.Join(dir, name), content)
		}
	}
	if err != nil {
		return f, hint.Wrap(fmt.Errorf("write the starter: %w", err), "name a folder that you can write to")
	}
	f.New = true
	return f, nil
}
