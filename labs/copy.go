package labs

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/format"
)

// learnerCopy describes how a learner's copy differs from the lab in the catalogue. The zero value is a complete copy.
type learnerCopy struct {
	omitted []string // files of variants, which often solve a task
	format  []byte   // lab.yaml
}

// copyForLearner returns the copy of a lab of the catalogue that contains no solutions. The result is always the same.
func copyForLearner(original location) (learnerCopy, error) {
	text, err := readBounded(original.files, FormatFile)
	if err != nil {
		return learnerCopy{}, err
	}
	lab, err := format.Decode(FormatFile, text)
	if err != nil {
		return learnerCopy{}, err
	}
	hints := map[string]string{}
	for i, e := range lab.Exercises {
		for j, h := range e.Hints {
			if h.Cost == 0 {
				continue
			}
			salt := sha256.Sum256([]byte(h.Text))
			sealed, err := format.SealText(e.ID, h.Text, salt[:format.SaltSize])
			if err != nil {
				return learnerCopy{}, err
			}
			hints[hintPath(i, j)] = written(sealed)
		}
	}
	lines, err := replaceValues(lab, strings.SplitAfter(string(text), "\n"), hints)
	if err != nil {
		return learnerCopy{}, err
	}
	lines = append(lines, fmt.Sprintf("\n# If a file of a variant is not in this folder, it comes from this lab of the catalogue.\ncopy_of: %s\n", original.slug))
	return learnerCopy{omitted: solutions(lab), format: []byte(strings.Join(lines, ""))}, nil
}

// solutions returns the files of all variants, except for the variants and files in which the learner has to solve a task.
func solutions(lab *format.Lab) []string {
	var all, needed []string
	for _, v := range lab.Variants {
		all = append(all, variantFiles(v)...)
	}
	for _, e := range lab.Exercises {
		if e.Edit != nil {
			needed = slices.Concat(needed, e.Edit.Files, variantFiles(lab.Variants[e.Variant]))
		}
	}
	return slices.DeleteFunc(all, func(name string) bool { return slices.Contains(needed, name) })
}

// variantFiles returns the files that a variant adds to a lab.
func variantFiles(v format.Variant) []string {
	files := slices.Collect(maps.Values(v.Files))
	if v.Compose != "" {
		files = append(files, v.Compose)
	}
	return files
}

// originalOf returns the location of a lab in the catalogue.
func originalOf(slug string) (location, error) {
	folder, err := find(slug)
	if err != nil {
		return location{}, err
	}
	return inCatalogue(embedded, folder)
}

// borrowed returns the files of variants that a copy does not contain, but its original does.
func borrowed(lab *format.Lab, files fs.FS) map[string][]byte {
	if lab == nil || lab.CopyOf == "" {
		return nil
	}
	original, err := originalOf(lab.CopyOf)
	if err != nil {
		return nil // the caller reports the missing file if it is needed
	}
	found := map[string][]byte{}
	for _, v := range lab.Variants {
		for _, name := range variantFiles(v) {
			if _, err := fs.Stat(files, name); !errors.Is(err, fs.ErrNotExist) {
				continue
			}
			if text, err := fs.ReadFile(original.files, name); err == nil {
				found[name] = text
			}
		}
	}
	return found
}
