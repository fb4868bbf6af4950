package cases

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// Change is an entry in the list of recent changes.
type Change struct {
	Node  string             `yaml:"node" jsonschema:"required,minLength=1" names:"target"`
	Text  string             `yaml:"text" jsonschema:"required,minLength=1" wording:"true"`
	Edits []labs.Replacement `yaml:"edits" jsonschema:"required,minItems=1"`
}

// Recent returns the changes that the learner sees, in an order that gives nothing away.
func (c Case) Recent() []Change {
	all := slices.Clone(c.Harmless)
	if c.Change != nil {
		all = append(all, *c.Change)
	}
	rank := func(change Change) []byte {
		sum := sha256.Sum256(fmt.Appendf(nil, "%d %s", c.Seed, change.Text))
		return sum[:]
	}
	slices.SortStableFunc(all, func(a, b Change) int { return bytes.Compare(rank(a), rank(b)) })
	return all
}

// Solution returns the right answer as a learner types it.
func (c Case) Solution() Answer {
	if c.Change == nil {
		return c.Truth()
	}
	i := slices.IndexFunc(c.Recent(), func(change Change) bool { return reflect.DeepEqual(change, *c.Change) })
	return Answer{[]string{strconv.Itoa(i + 1)}, badChange}
}

func (c Case) judgeChange(a Answer) (Judgement, error) {
	recent := c.Recent()
	if len(recent) == 0 {
		return Judgement{}, hint.Wrap(errors.New("there are no recent changes"), "name a place and a kind")
	}
	number, err := strconv.Atoi(strings.Join(a.Place, " "))
	if err != nil || number < 1 || number > len(recent) {
		return Judgement{}, hint.Wrap(fmt.Errorf("a change has a number from 1 to %d", len(recent)),
			"`ddsctl incident changes` lists them; then answer, for example: change 1")
	}
	return Judgement{Right: reflect.DeepEqual(&recent[number-1], c.Change)}, nil
}

// HasFiles reports whether the learner gets a copy of the lab's files.
func (c Case) HasFiles() bool { return len(c.Recent())+len(c.Edits)+len(c.Repair())+len(c.Wrong) > 0 }

// SharesLab reports whether another case can be tried in the lab that was started for this one.
func (c Case) SharesLab(other Case) bool {
	original := func(c Case) bool { return c.Fault != nil && len(c.Edits) == 0 }
	return c.Variant == other.Variant && c.HasFiles() == other.HasFiles() && original(c) && original(other)
}

// Setup returns the edits that turn the lab's files into those of the healthy system.
func (c Case) Setup() []labs.Replacement {
	if c.Change == nil {
		return c.Edits
	}
	return slices.Concat(c.Edits, reverted(editsOf(c.Harmless)))
}

// Release returns the edits that start the case. The harmless changes go out together with the harmful one, so that a
// restart does not give it away.
func (c Case) Release() []labs.Replacement {
	if c.Change == nil {
		return nil
	}
	return slices.Concat(editsOf(c.Harmless), c.Change.Edits)
}

// Repair returns the edits of the remedy.
func (c Case) Repair() []labs.Replacement {
	switch {
	case c.Remedy == nil:
		return nil
	case c.Remedy.Revert:
		return slices.Concat(reverted(c.Change.Edits), c.Remedy.Edits)
	}
	return c.Remedy.Edits
}

// Rollback returns the edits that take all recent changes back.
func (c Case) Rollback() []labs.Replacement { return reverted(editsOf(c.Recent())) }

func editsOf(changes []Change) (all []labs.Replacement) {
	for _, change := range changes {
		all = append(all, change.Edits...)
	}
	return all
}

func reverted(edits []labs.Replacement) (back []labs.Replacement) {
	for _, e := range slices.Backward(edits) {
		back = append(back, labs.Replacement{File: e.File, Old: e.New, New: e.Old})
	}
	return back
}

// Substitutes returns the files that the variant of a lab uses, by the names of those that they replace.
func Substitutes(lab *labs.Lab) map[string]string {
	if lab.Format == nil {
		return nil
	}
	return lab.Format.Variants[lab.Variant].Files
}

// textOf returns a file of a lab, or the one that its variant uses instead.
func textOf(lab *labs.Lab, file string) (string, error) {
	text, err := lab.File(cmp.Or(Substitutes(lab)[file], file))
	return strings.ReplaceAll(string(text), "\r\n", "\n"), err
}

// edited returns the texts of a lab's files after edits, by their names.
func edited(lab *labs.Lab, edits []labs.Replacement) (map[string]string, error) {
	texts := map[string]string{}
	for _, e := range edits {
		name := cmp.Or(Substitutes(lab)[e.File], e.File)
		if strings.HasPrefix(name, ".") { // one of them limits what a lab from a class may read
			return nil, fmt.Errorf("cannot edit %s: the name must not start with a dot", name)
		}
		if _, known := texts[name]; !known {
			text, err := textOf(lab, e.File)
			if err != nil {
				return nil, err
			}
			texts[name] = text
		}
		if n := strings.Count(texts[name], e.Old); n != 1 {
			return nil, fmt.Errorf("%s must contain %q once, but contains it %d times", name, e.Old, n)
		}
		texts[name] = strings.Replace(texts[name], e.Old, e.New, 1)
	}
	return texts, nil
}

// Edit changes the files in a copy of a lab. It also adds those of its variant, which a learner's copy lacks.
func Edit(copied *labs.Lab, edits []labs.Replacement) error {
	texts, err := edited(copied, edits)
	if err != nil {
		return err
	}
	for _, name := range Substitutes(copied) {
		text, err := copied.File(name)
		if err != nil {
			return err
		}
		texts[name] = cmp.Or(texts[name], string(text))
	}
	root, err := os.OpenRoot(copied.Source)
	if err != nil {
		return err
	}
	defer root.Close()
	for name, text := range texts {
		if err := root.WriteFile(name, []byte(text), 0o644); err != nil {
			return err
		}
	}
	return nil
}
