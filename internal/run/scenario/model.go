package scenario

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/scenarios/library"
	"github.com/ddsctl/ddsctl/scenarios/script"
	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
)

// EditedModel is a model from a user's file. It describes one variant of a lab, and its changes apply to all others.
type EditedModel struct {
	file string
	// base is the model that ddsctl derives for the variant that edited describes.
	edited, base *model.Model
}

// ReadModel reads a model of the lab that ref names. first is the variant of that lab which is simulated first.
func ReadModel(
	ctx context.Context, file string, source workspace.Source, ref string, first *labs.Lab,
) (*EditedModel, error) {
	m, err := stoppable.Call(ctx, func() (*model.Model, error) {
		text, err := userfile.Read(file, userfile.Text)
		if err != nil {
			return nil, fmt.Errorf("read the model: %w", err)
		}
		return model.Decode(file, text)
	})
	if err != nil {
		return nil, err
	}
	if m.Lab != first.Slug {
		return nil, hint.Wrap(fmt.Errorf("%s is a model of the lab %s, not of %s", file, m.Lab, first.Slug),
			"choose another model with --model")
	}

	described := first
	if m.Variant != nil && *m.Variant != first.Variant {
		source.Variant = *m.Variant
		if described, err = source.Open(ctx, ref); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
	}
	return &EditedModel{file: file, edited: m, base: model.Of(described)}, nil
}

// For returns the model of a variant with the user's changes, and warns of those that conflict with the variant. If e
// is nil, there are no changes.
func (e *EditedModel) For(con *console.Console, lab *labs.Lab) (*model.Model, error) {
	if e == nil {
		return model.Of(lab), nil
	}

	design := designOf(lab.Variant)
	m, notes := e.edited.ApplyTo(model.Of(lab), e.base)
	for _, note := range notes {
		con.Warn(fmt.Sprintf("with %s, %s %s", e.file, design, note))
	}
	if err := m.Validate(); err != nil {
		return nil, hint.Wrap(fmt.Errorf("the changes in %s do not fit %s: %w", e.file, design, err),
			"keep the services that it calls in the model, or simulate a copy of the scenario without this design")
	}
	return m, nil
}

// modelFile returns the default path of a scenario's model.
func modelFile(found library.Found) string {
	if found.File == "" {
		return found.Name + model.Ending
	}
	return strings.TrimSuffix(found.File, filepath.Ext(found.File)) + model.Ending
}

// modelToUpdate returns the text of the model that Measure is about to write, or nil if there is none yet. It returns
// an error if the file is not a model of this design, because it may have edits.
func (r *scenarioRuns) modelToUpdate(lab *labs.Lab) ([]byte, error) {
	if info, err := os.Stat(r.modelFile); err != nil || !info.Mode().IsRegular() || info.Size() == 0 {
		return nil, nil
	}
	text, err := userfile.Read(r.modelFile, userfile.Text)
	var m *model.Model
	if err == nil {
		m, err = model.Decode(r.modelFile, text)
	}

	switch {
	case err != nil:
	case m.Lab != lab.Slug:
		err = fmt.Errorf("it is a model of the lab %s, not of %s", m.Lab, lab.Slug)
	case m.Variant != nil && *m.Variant != lab.Variant:
		err = fmt.Errorf("it describes %s, but %s would be measured", designOf(*m.Variant), designOf(lab.Variant))
	default:
		return text, nil
	}
	return nil, r.cannotUpdate(err)
}

func (r *scenarioRuns) cannotUpdate(cause error) error {
	return hint.Wrap(fmt.Errorf("cannot add the times to %s: %w", r.modelFile, cause),
		"correct or remove that file, or write a new model with --out FILE")
}

// saveModel writes a measured model, or adds its times to the existing file.
func (r *scenarioRuns) saveModel(lab *labs.Lab, m *model.Model) error {
	text, err := r.modelToUpdate(lab)
	if err != nil {
		return err
	}
	if text == nil {
		return overwrite.Replace(r.modelFile, 0o644, m.Encode)
	}

	if text, err = m.Update(r.modelFile, text); err != nil {
		return r.cannotUpdate(err)
	}
	r.ws.Say("updating the times in %s; its other values and its comments stay", r.modelFile)
	return overwrite.Replace(r.modelFile, 0o644, func(w io.Writer) error {
		_, err := w.Write(text)
		return err
	})
}

// readModel reads the model in a file, or else the scenario's default one. It returns nil if there is neither.
func (r *scenarioRuns) readModel(ctx context.Context, file string, first *labs.Lab) (*EditedModel, error) {
	if file == "" {
		file = modelFile(r.found)
		if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) {
			return nil, nil
		}
	}

	edited, err := ReadModel(ctx, file, r.source(script.Compare{}), r.found.Lab(), first)
	if err == nil {
		r.ws.Say("using the model %s", file)
	}
	return edited, err
}
