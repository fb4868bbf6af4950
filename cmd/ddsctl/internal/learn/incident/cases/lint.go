package cases

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/labs/mark"
	"github.com/ddsctl/ddsctl/runtime/fault"
)

// Lint returns the problems of the incidents.yaml of a lab, which open reads with a variant. A lab that cannot be
// opened at all has none.
func Lint(open func(variant string) (*labs.Lab, error)) (found mark.Problems) {
	lab, err := open("")
	if err != nil {
		return nil
	}
	name, _, _ := lab.Incidents()
	all, err := Of(lab)
	if errors.As(err, &found) {
		return found
	}
	if err != nil {
		return mark.Problems{{File: name, Severity: mark.Error, Text: strings.TrimPrefix(err.Error(), name+": ")}}
	}
	for _, c := range all {
		if err := c.lint(open); err != nil {
			text := fmt.Sprintf("case %d: %v", c.Seed, err)
			found = append(found, mark.Problem{File: name, Severity: mark.Error, Text: text})
		}
	}
	return found
}

// lint returns a mistake that only shows when the case is played or tested.
func (c Case) lint(open func(variant string) (*labs.Lab, error)) error {
	lab, err := open(c.Variant)
	if err != nil {
		return err
	}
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
			return fmt.Errorf("wrong: %q needs edits, and its case needs a remedy", wrong.About)
		}
		undone := slices.Concat(c.Setup(), c.Release(), wrong.Edits, wrong.Undo(), c.Repair())
		if _, err := edited(lab, undone); err != nil {
			return fmt.Errorf("wrong: %s: %w", wrong.About, err)
		}
	}
	for _, name := range c.namedNodes() {
		if lacks(lab, name) {
			return fmt.Errorf("the lab has no node %s", name)
		}
	}
	faults := [][]string{c.Fault, c.Decoy}
	for _, step := range c.Prepare {
		faults = append(faults, step.Inject)
	}
	for _, words := range faults {
		if words == nil {
			continue
		}
		spec, err := fault.Parse(words)
		if err = cmp.Or(err, spec.Validate()); err != nil {
			return err
		}
		for _, name := range names(strings.Join(spec.Targets, " ")) {
			if lacks(lab, name) {
				return fmt.Errorf("the lab has no node %s", name)
			}
		}
	}
	return nil
}

// namedNodes returns the nodes of the case's changes, proofs and message.
func (c Case) namedNodes() (all []string) {
	for _, change := range c.Recent() {
		all = append(all, change.Node)
	}
	for _, p := range c.Proofs {
		if p.Command != nil {
			all = append(all, p.Command.Node)
		}
	}
	if c.Message != nil {
		all = append(all, c.Message.Node, c.Message.Send.Node)
	}
	return all
}

var plainName = regexp.MustCompile(`^[\w.-]+$`)

// lacks reports whether a target is a plain name, and neither that of a lab's service or replica nor one of ddsctl's.
func lacks(lab *labs.Lab, name string) bool {
	for service, config := range lab.Project.Services {
		replica, err := strconv.Atoi(strings.TrimPrefix(name, service+"-"))
		if strings.EqualFold(name, service) || name == config.ContainerName || err == nil && replica > 0 {
			return false
		}
	}
	return plainName.MatchString(name) && !slices.Contains([]string{format.ClientName, "host"}, name)
}
