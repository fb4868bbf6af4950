package classcopy

import (
	"bytes"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/dotenv"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// This file finds out which hidden files of its folder a lab needs. The others are its author's private files.

// variablesFile is the file that Compose reads without being told to.
const variablesFile = ".env"

// IsHidden reports whether the name of a file, or of a folder that contains it, starts with a dot.
func IsHidden(name string) bool { return strings.Contains("/"+name, "/.") }

// HiddenNeeds is what the Compose files and Dockerfiles of a lab refer to.
type HiddenNeeds struct {
	paths map[string]bool // hidden files and folders
	words map[string]bool // everything that may be the name of a variable
}

var (
	composeComment  = lazyre.New(`(?m)(^|\s)#.*$`)
	pathLike        = lazyre.New(`[\w./-]+`)
	word            = lazyre.New(`\w+`)
	composeVariable = lazyre.New(`\$\{?(\w+)`)
	copying         = lazyre.New(`(?mi)^\s*(COPY|ADD)\s.*$`)
)

// NeededHidden reads the YAML files and Dockerfiles of a lab, except those that skip selects.
func NeededHidden(files fs.FS, skip func(name string) bool) (HiddenNeeds, error) {
	n := HiddenNeeds{paths: map[string]bool{}, words: map[string]bool{}}
	return n, fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		if IsHidden(name) || skip(name) {
			if entry.IsDir() {
				return fs.SkipDir
			}
			return nil
		}
		isYAML := path.Ext(name) == ".yaml" || path.Ext(name) == ".yml"
		if entry.IsDir() || !isYAML && !strings.Contains(entry.Name(), "Dockerfile") {
			return nil
		}
		text, _ := userfile.ReadIn(files, name, userfile.Compose) // what cannot be read refers to nothing
		text = composeComment.ReplaceAll(text, nil)
		switch {
		case !isYAML:
			n.addPaths(path.Dir(name), bytes.Join(copying.FindAll(text, -1), []byte("\n")))
		case entry.Name() == "lab.yaml": // mostly prose, but its workloads can have variables
			for _, match := range composeVariable.FindAllSubmatch(text, -1) {
				n.words[string(match[1])] = true
			}
		default:
			n.addPaths(path.Dir(name), text)
			for _, match := range word.FindAll(text, -1) {
				n.words[string(match)] = true
			}
		}
		return nil
	})
}

func (n HiddenNeeds) addPaths(folder string, text []byte) {
	for _, match := range pathLike.FindAll(text, -1) {
		if name := path.Join(folder, string(match)); match[0] != '/' && name != "." && IsHidden(name) {
			n.paths[name] = true
		}
	}
}

// Allows reports whether a file or folder is not hidden, or the lab needs it. No lab needs a repository's history.
func (n HiddenNeeds) Allows(name string) bool {
	switch {
	case !IsHidden(name):
		return true
	case slices.Contains(strings.Split(name, "/"), ".git"):
		return false
	case !IsHidden(path.Dir(name)) || path.Dir(name) == ".":
		if base := path.Base(name); base == ".dockerignore" || base == variablesFile {
			return true
		}
	}
	for named := range n.paths {
		if name == named || strings.HasPrefix(named, name+"/") {
			return true
		}
		if inside, ok := strings.CutPrefix(name, named+"/"); ok && !IsHidden(inside) {
			return true
		}
	}
	return false
}

// Unused reports whether a file is a .env of which the lab needs nothing.
func (n HiddenNeeds) Unused(files fs.FS, name string) bool {
	if path.Base(name) != variablesFile || n.paths[name] {
		return false
	}
	text, err := userfile.ReadIn(files, name, userfile.Text)
	if err == nil {
		text, err = n.Reduce(name, text)
	}
	return err == nil && len(text) == 0
}

// Reduce returns what the lab needs of a file. Of a .env that no file names, these are the variables that it uses.
func (n HiddenNeeds) Reduce(name string, content []byte) ([]byte, error) {
	if path.Base(name) != variablesFile || n.paths[name] {
		return content, nil
	}
	values, err := dotenv.UnmarshalBytesWithLookup(content, func(string) (string, bool) { return "", false })
	if err != nil {
		return nil, err
	}
	quoted := strings.NewReplacer(`\`, `\\`, `"`, `\"`, "$", "$$", "\n", `\n`)
	text := []byte{}
	for _, key := range slices.Sorted(maps.Keys(values)) {
		if n.words[key] || strings.HasPrefix(key, "COMPOSE_") {
			text = fmt.Appendf(text, "%s=\"%s\"\n", key, quoted.Replace(values[key]))
		}
	}
	return text, nil
}
