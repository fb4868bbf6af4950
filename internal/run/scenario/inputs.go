package scenario

import (
	"context"
	"errors"
	"io/fs"
	"path/filepath"
	"slices"

	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/attached"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// bind gives the scenario's traffic its variables and CSV files. A scenario can read the same variables as its lab. Its
// CSV files are in its own folder, or else in that of the lab.
func (r *scenarioRuns) bind(lab *labs.Lab) error {
	s := r.found.Scenario
	err := s.Bind(lab.Project.Environment, func(name string) ([]byte, error) {
		if r.found.File == "" {
			return lab.ConfinedFile(name)
		}
		text, err := workload.Folder(filepath.Dir(r.found.File))(name)
		if errors.Is(err, fs.ErrNotExist) {
			if text, other := lab.ConfinedFile(name); other == nil {
				return text, nil
			}
		}
		return text, err
	})
	if errors.Is(err, workload.ErrUnset) && lab.Source == labs.SourceCatalogue {
		return hint.Wrap(err, "a scenario on a lab of the catalogue cannot read your environment: run it on a copy, from `ddsctl lab init %s ./mine`", lab.Slug)
	}
	if err == nil {
		workspace.SayTraffic(r.ws.Console, s.Traffic()...)
	}
	return err
}

// checkModelFile refuses to write a model over a file of the lab, the rows of the scenario, or another model.
func (r *scenarioRuns) checkModelFile(lab *labs.Lab) error {
	inputs := lab.InputFiles()
	for _, spec := range r.found.Scenario.Workloads {
		if spec.CSV != "" {
			beside := filepath.Join(filepath.Dir(r.found.File), spec.CSV)
			inputs = append(inputs, beside, filepath.Join(lab.Source, spec.CSV))
		}
	}
	if err := overwrite.Check("--out", r.modelFile, inputs...); err != nil {
		return err
	}
	_, err := r.modelToUpdate(lab)
	return err
}

// bindAttached is bind for a project that ddsctl did not start.
func (r *scenarioRuns) bindAttached(ctx context.Context, project workspace.Lab) error {
	if !slices.ContainsFunc(r.found.Scenario.Traffic(), func(s workload.Spec) bool { return s.CSV != "" || len(s.Variables()) > 0 }) {
		return nil
	}
	client, err := r.ws.Engine(ctx)
	if err != nil {
		return err
	}
	lab, err := attached.Open(ctx, client, project.Name, project.State, workspace.Variables())
	if err != nil {
		return err
	}
	return r.bind(lab)
}

// hideSecrets masks the secrets in the texts of a run that come from the scenario's file or from its commands.
func hideSecrets(run *record.Record, secrets *redact.Filter, traffic []workload.Spec) {
	for _, spec := range traffic {
		spec.AddSecrets(secrets)
	}

	hide := secrets.Text
	run.Script, run.Error = hide(run.Script), hide(run.Error)
	for i := range run.Steps {
		step := &run.Steps[i]
		step.Text, step.Error, step.Output = hide(step.Text), hide(step.Error), hide(step.Output)
	}
}
