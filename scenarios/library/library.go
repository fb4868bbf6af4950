// Package library contains the scenarios that come with ddsctl. It also opens scenarios in other files.
//
//	entries, err := library.List()
//	found, err := library.Open("shard-loss")        // from the library
//	found, err := library.Open("./tests/loss.yaml") // from a file
//
// To add a scenario, add its file: SLUG.yaml.
package library

import (
	"cmp"
	"embed"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/paths"
	"github.com/ddsctl/ddsctl/lib/spelling"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

//go:embed *.yaml
var embedded embed.FS

// ending is the extension of scenario files.
const ending = ".yaml"

// Found is an opened scenario.
type Found struct {
	// Name is the slug, or the name of the file without its extension.
	Name string
	// File is the path of the file, or "" for a scenario of the library.
	File     string
	Scenario *script.Scenario
	// Text is the original text of the file.
	Text []byte
}

// Lab returns the scenario's lab in the form that labs.Open accepts. A folder is relative to the scenario's file.
func (f Found) Lab() string {
	lab := f.Scenario.Lab
	folder := lab == "." || lab == ".." || strings.ContainsAny(lab, `/\`)
	if f.File == "" || !folder || paths.Host.Rooted(lab) {
		return lab
	}
	joined := filepath.Join(filepath.Dir(f.File), lab)
	if filepath.IsAbs(joined) {
		return joined
	}
	return "." + string(filepath.Separator) + joined
}

// List returns the scenarios of the library, sorted by lab and name.
func List() ([]Found, error) {
	files, err := fs.Glob(embedded, "*"+ending)
	if err != nil {
		return nil, err
	}
	var all []Found
	for _, file := range files {
		found, err := Open(strings.TrimSuffix(file, ending))
		if err != nil {
			return nil, err
		}
		all = append(all, found)
	}
	slices.SortFunc(all, func(a, b Found) int {
		return cmp.Or(cmp.Compare(a.Scenario.Lab, b.Scenario.Lab), cmp.Compare(a.Name, b.Name))
	})
	return all, nil
}

// Names returns the sorted slugs of the library.
func Names() []string {
	files, _ := fs.Glob(embedded, "*"+ending) // the pattern is valid
	for i := range files {
		files[i] = strings.TrimSuffix(files[i], ending)
	}
	return files
}

// Open opens a scenario, given by its slug in the library or its file. Errors in the scenario have a file, line and
// column.
func Open(ref string) (Found, error) {
	if strings.ContainsAny(ref, `/\`) || strings.HasSuffix(ref, ".yaml") || strings.HasSuffix(ref, ".yml") {
		return openFile(ref)
	}
	text, err := embedded.ReadFile(ref + ending)
	if err != nil {
		err := fmt.Errorf("there is no scenario %q: %w", ref, fs.ErrNotExist)
		if near := spelling.Nearest(ref, Names()); near != "" {
			return Found{}, hint.Wrap(err, "did you mean %s? `ddsctl scenario list` lists all scenarios; write a file with its extension, such as ./%s.yaml", near, ref)
		}
		return Found{}, hint.Wrap(err, "`ddsctl scenario list` lists all scenarios; write a file with its extension, such as ./%s.yaml", ref)
	}
	s, err := script.Decode(ref+ending, text)
	if err != nil {
		return Found{}, err
	}
	return Found{Name: ref, Scenario: s, Text: text}, nil
}

func openFile(path string) (Found, error) {
	text, err := userfile.Read(path, userfile.Text)
	if err != nil {
		return Found{}, fmt.Errorf("read the scenario: %w", err)
	}
	s, err := script.Decode(path, text)
	if err != nil {
		return Found{}, err
	}
	name := filepath.Base(path)
	return Found{Name: strings.TrimSuffix(name, filepath.Ext(name)), File: path, Scenario: s, Text: text}, nil
}
