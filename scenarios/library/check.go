package library

import (
	"context"
	"errors"
	"fmt"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

// Check reports what the scenario uses but its lab does not have: nodes, services and workloads. It needs no container
// engine.
func (f Found) Check(ctx context.Context, options labs.Options) error {
	entries := f.Scenario.Compare
	if len(entries) == 0 {
		entries = []script.Compare{{}}
	}
	var problems diag.Problems
	seen := map[string]bool{}
	for i, entry := range entries {
		at := "lab"
		options.Variant = f.Scenario.Variant
		if options.Variant != "" {
			at = "variant"
		}
		if entry.Variant != "" {
			options.Variant, at = entry.Variant, fmt.Sprintf("compare[%d].variant", i)
		}
		lab, err := labs.Open(ctx, f.Lab(), options)
		var found diag.Problems
		if err != nil {
			text := err.Error()
			if next := hint.Of(err); next != "" {
				text += "; " + next
			}
			found = diag.Problems{f.Scenario.Problem(at, "%s", text)}
		} else if err := f.Scenario.Check(SettingOf(lab), entry); err != nil && !errors.As(err, &found) {
			return err
		}
		for _, p := range found { // several runs may have the same problem
			if !seen[p.String()] {
				seen[p.String()] = true
				problems = append(problems, p)
			}
		}
	}
	return problems.Err()
}

// SettingOf returns what scenarios can refer to in a lab.
func SettingOf(lab *labs.Lab) script.Setting {
	s := script.Setting{Services: map[string]int{}, Others: []string{format.ClientName, wire.Host, wire.Outside, wire.Any}}
	for _, name := range lab.Project.ServiceNames() {
		config := lab.Project.Services[name]
		s.Services[name] = config.GetScale()
	}
	for _, spec := range lab.Workloads() {
		s.Workloads = append(s.Workloads, spec.WithDefaults().Name)
	}
	return s
}
