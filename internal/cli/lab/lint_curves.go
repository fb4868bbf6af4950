package lab

import (
	"errors"
	"fmt"
	"path/filepath"

	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// lintCurves returns the steps of the lab in a folder that name a scenario or a figure that ddsctl does not have.
// labs.Lint reports a lab.yaml that cannot be read.
func lintCurves(dir string) (found []labs.Finding) {
	file := filepath.Join(dir, labs.FormatFile)
	text, err := userfile.ReadRegular(file, userfile.Text)
	if err != nil {
		return nil
	}
	lab, err := format.Decode(file, text)
	if err != nil {
		return nil
	}

	for i, step := range lab.Lesson {
		if step.Scenario == "" {
			continue
		}

		switch _, err := builtin.Curve(step); {
		case errors.Is(err, builtin.ErrNoCurve):
			problem := lab.Problem(fmt.Sprintf("lesson[%d]", i), "%s, so the card would say \"unknown\"; name a "+
				"figure that a built-in lesson shows", err)
			problem.Severity = diag.Warning
			found = append(found, problem)
		case err != nil:
			found = append(found, lab.Problem(fmt.Sprintf("lesson[%d]", i), "%s", err))
		}
	}
	return found
}
