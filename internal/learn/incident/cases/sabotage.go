package cases

import (
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/internal/learn/saboteur"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// Fake is a remedy that repairs nothing.
type Fake struct {
	About string `yaml:"about" jsonschema:"required,minLength=1"`
	// Edits turn the lab into the faked one: the broken lab if an author has written them, and otherwise the repaired
	// one. Without any, the users are silenced.
	Edits []labs.Replacement `yaml:"edits" jsonschema:"required"`
}

// Undo returns the edits that take the fake back.
func (f Fake) Undo() []labs.Replacement { return reverted(f.Edits) }

// Fakes derives the fake remedies of a case from the files that it shows to the learner. The last one silences the
// users.
func (c Case) Fakes(lab *labs.Lab) ([]Fake, error) {
	if c.Remedy == nil {
		return nil, nil
	}
	silence := Fake{About: saboteur.Silence.About}
	if c.Fault != nil { // no file is at fault, and applying one may start a node that is meant to stay down
		return []Fake{silence}, nil
	}
	var files []string
	for _, e := range slices.Concat(editsOf(c.Recent()), c.Edits, c.Repair()) {
		files = append(files, e.File)
	}
	slices.Sort(files)
	var fakes []Fake
	for _, file := range slices.Compact(files) {
		wrong, right, err := c.textsOf(lab, file)
		if err != nil {
			return nil, err
		}
		if saboteur.IsProgram(file) {
			for _, s := range saboteur.Breaking(file, right) {
				fakes = append(fakes, Fake{s.About, []labs.Replacement{{File: file, Old: right, New: s.Text}}})
			}
		}
		if c.Change == nil { // the repaired lab has got rid of the message, so there is no error to swallow
			continue
		}
		for _, s := range saboteur.Swallowing(file, wrong, right) {
			hide := labs.Replacement{File: file, Old: wrong, New: s.Text}
			fakes = append(fakes, Fake{s.About, append(reverted(c.Repair()), hide)})
		}
	}
	return append(fakes, silence), nil
}

// textsOf returns a file of the lab during the case, and after its remedy.
func (c Case) textsOf(lab *labs.Lab, file string) (wrong, right string, err error) {
	after := func(edits ...[]labs.Replacement) (string, error) {
		own := slices.DeleteFunc(slices.Concat(edits...), func(e labs.Replacement) bool { return e.File != file })
		if len(own) == 0 {
			return textOf(lab, file)
		}
		texts, err := edited(lab, own)
		if err != nil {
			return "", err
		}
		return slices.Collect(maps.Values(texts))[0], nil
	}
	if wrong, err = after(c.Setup(), c.Release()); err != nil {
		return "", "", err
	}
	right, err = after(c.Setup(), c.Release(), c.Repair())
	return wrong, right, err
}
