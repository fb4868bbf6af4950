package cases

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/namecheck"
	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/scenarios/library"
)

// Lint returns the problems of the incidents.yaml of a lab, which open reads with a variant. A lab that cannot be
// opened at all has none.
func Lint(open func(variant string) (*labs.Lab, error)) (found diag.Problems) {
	lab, err := open("")
	if err != nil {
		return nil
	}
	name, text, _ := lab.Incidents()
	all, err := Of(lab)
	if errors.As(err, &found) {
		return found
	}
	if err != nil {
		return diag.Problems{{File: name, Severity: diag.Error, Text: strings.TrimPrefix(err.Error(), name+": ")}}
	}

	var file File
	places, _ := strict.Decode(name, text, &file, "") // Of has read it
	for i, c := range all {
		lab, err := open(c.Variant)
		if err == nil {
			err = c.lint(lab)
			uses := slices.Concat(namecheck.In(fmt.Sprintf("cases[%d]", i), c),
				namecheck.In("changes", c.Harmless), namecheck.In("proofs", c.Proofs))
			found = append(found, lintNames(lab, places, uses)...)
		}
		if err != nil {
			found = append(found, places.Problem(fmt.Sprintf("cases[%d]", i), "incident %d: %v", c.Seed, err))
		}
	}
	found.Sort()
	return slices.Compact(found)
}

// lint returns a mistake that only shows when the case is played or tested.
func (c Case) lint(lab *labs.Lab) error {
	if err := c.Sign.lint(); err != nil {
		return fmt.Errorf("sign: %w", err)
	}
	if _, err := edited(lab, slices.Concat(c.Setup(), c.Release(), c.Repair())); err != nil {
		return err
	}
	if _, err := edited(lab, reverted(editsOf(c.Harmless))); err != nil {
		return fmt.Errorf("changes: %w", err)
	}
	for _, wrong := range c.Wrong {
		if c.Remedy == nil || len(wrong.Edits) == 0 {
			return fmt.Errorf("wrong: %q needs edits, and its incident needs a remedy", wrong.About)
		}
		undone := slices.Concat(c.Setup(), c.Release(), wrong.Edits, wrong.Undo(), c.Repair())
		if _, err := edited(lab, undone); err != nil {
			return fmt.Errorf("wrong: %s: %w", wrong.About, err)
		}
	}
	for _, u := range namecheck.In("", c) {
		if u.Kind != namecheck.Fault {
			continue
		}
		spec, err := fault.Parse(u.Words)
		if err = cmp.Or(err, spec.Validate()); err != nil {
			return err
		}
	}
	return nil
}

// essential matches the keys in which a wrong name is an error. In other keys, it is only a warning.
var essential = lazyre.New(`(fault|decoy|inject)\[\d+]$|^(changes|proofs).*\.node$|\.(change|message)\.`)

// lintNames returns the names that the lab of a case does not have.
func lintNames(lab *labs.Lab, places *strict.Places, uses []namecheck.Use) (found diag.Problems) {
	known := namecheck.Known(library.SettingOf(lab))
	for _, m := range known.Check(uses...) {
		problem := places.Problem(m.Path, "%s", m.Message)
		if !essential.MatchString(m.Path) || !isPlain(m.Name) || known.IsReplica(m.Name) {
			problem.Severity = diag.Warning
		}
		found = append(found, problem)
	}
	return found
}

var isPlain = lazyre.New(`^[\w.-]+$`).MatchString
