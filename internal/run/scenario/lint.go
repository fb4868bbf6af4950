package scenario

import (
	"cmp"
	"context"
	"maps"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/namecheck"
	"github.com/ddsctl/ddsctl/scenarios/library"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

// Lint checks the scenario that ref names against the files of its lab. If that fails, and the lab is an attached project,
// it checks the scenario against that project, which Run would use.
func Lint(ctx context.Context, ws *workspace.Workspace, ref string, trust bool) error {
	found, err := library.Open(ref)
	if err != nil {
		return err
	}
	problems := found.Check(ctx, labs.Options{Trust: trust})
	if problems == nil {
		for _, warning := range namesInFigures(ctx, found, trust) {
			ws.Say("%s", warning)
		}
		return nil
	}
	running, _ := ws.Running(ctx) // without an engine, nothing is attached
	for _, l := range running {
		if !l.Attached() || !l.Matches(found.Lab()) || needsVariant(found) {
			continue
		}
		if definition, ok := ws.Definition(ctx, l); ok {
			return found.Scenario.Check(settingOf(definition, l.State), found.Scenario.Compare...)
		}
	}
	return problems
}

// namesInFigures warns of the names in figures that no run has. Such a scenario still runs, so they are not errors.
func namesInFigures(ctx context.Context, found library.Found, trust bool) (warnings diag.Problems) {
	s, known := found.Scenario, namecheck.Known{Services: map[string]int{}}
	for _, spec := range s.Workloads {
		known.Workloads = append(known.Workloads, spec.WithDefaults().Name)
	}
	for _, entry := range append([]script.Compare{{}}, s.Compare...) {
		options := labs.Options{Trust: trust, Variant: cmp.Or(entry.Variant, s.Variant)}
		if lab, err := labs.Open(ctx, found.Lab(), options); err == nil {
			setting := library.SettingOf(lab)
			maps.Copy(known.Services, setting.Services)
			known.Workloads = append(known.Workloads, setting.Workloads...)
		}
	}

	for _, m := range known.Check(namecheck.In("figures", s.Figures)...) {
		if !known.IsReplica(m.Name) { // a step may add it
			warning := s.Problem(m.Path, "%s", m.Message)
			warning.Severity = diag.Warning
			warnings = append(warnings, warning)
		}
	}
	return warnings
}

// needsVariant reports whether a scenario starts a variant, which is not possible in an attached project.
func needsVariant(found library.Found) bool {
	for _, entry := range found.Scenario.Compare {
		if entry.Variant != "" {
			return true
		}
	}
	return found.Scenario.Variant != ""
}
