package labs

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/answerfile"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// learnerCopy describes how a learner's copy differs from the original. The zero value is a complete copy.
type learnerCopy struct {
	omitted []string // the answers file, reference solutions, and files of variants, which often solve a task
	format  []byte   // lab.yaml
}

// copyForLearner returns the copy of a lab that contains no readable answers. For a lab of the catalogue, it contains
// no other solutions either. The result is always the same.
func copyForLearner(original location) (learnerCopy, error) {
	lab, err := original.folder().ReadFormat()
	if lab != nil && markOf(original.files).isOriginal() { // it is sealed already
		return learnerCopy{omitted: append(solvingFiles(lab), implementFolder, labfile.Incidents)}, nil
	}
	if original.inside == nil && (lab == nil || lab.Answers == "") {
		return learnerCopy{}, nil // any other folder is copied as it is, even if it is no valid lab
	}
	if err != nil {
		return learnerCopy{}, err
	}
	text, err := labfile.ReadText(original.files, FormatFile)
	if err == nil {
		text, err = answerfile.WithSealedAnswers(original.folder(), lab, text)
	}
	if err != nil {
		return learnerCopy{}, hint.Wrap(err, "correct the lab, or copy it with its answers in plain text: `ddsctl lab init --all`")
	}
	c := learnerCopy{omitted: []string{lab.Answers}, format: text}
	if lab, err = format.Decode(FormatFile, text); err != nil || original.inside == nil {
		return c, err
	}
	if text, err = answerfile.WithSealedHints(lab, text); err != nil {
		return learnerCopy{}, err
	}
	c.omitted = append(append(c.omitted, implementFolder, labfile.Solution, labfile.Incidents), solvingFiles(lab)...)
	c.format = fmt.Appendf(text, "\n# If a file of a variant is not in this folder, it comes from this lab of the catalogue.\ncopy_of: %s\n", original.slug)
	return c, nil
}

// solvingFiles returns the files of all variants, except for the variants and files in which the learner has to solve a task.
func solvingFiles(lab *format.Lab) []string {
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
	if lab == nil {
		return nil
	}
	var originals []location // without one, the caller reports the missing file if it is needed
	if lab.CopyOf != "" {
		if original, err := originalOf(lab.CopyOf); err == nil {
			originals = append(originals, original)
		}
	}
	if original, ok := markOf(files).original(); ok {
		originals = append(originals, original)
	}
	if len(originals) == 0 {
		return nil
	}
	found := map[string][]byte{}
	for _, v := range lab.Variants {
		for _, name := range variantFiles(v) {
			if _, err := fs.Stat(files, name); !errors.Is(err, fs.ErrNotExist) {
				continue
			}
			for _, original := range originals {
				if text, err := userfile.ReadIn(original.files, name, userfile.Compose); err == nil {
					found[name] = text
				}
			}
		}
	}
	return found
}
