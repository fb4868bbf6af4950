package labtest

import (
	"context"
	"errors"

	"github.com/ddsctl/ddsctl/internal/run/trials"
	"github.com/ddsctl/ddsctl/labs/code/format"
)

func (t *tester) declaredExperiments() []format.Experiment {
	if t.lab.Format == nil {
		return nil
	}
	return t.lab.Format.Experiments
}

// experiments starts the lab, and tests some of its experiments. They are only recorded if nothing else is.
func (t *tester) experiments(ctx context.Context, chosen []format.Experiment) error {
	recorder := t.recorder
	if len(t.report.Findings) > 0 {
		recorder = nil
	}

	up, err := t.ws.Ensure(ctx, t.request(t.original, ""))
	if err == nil {
		err = trials.Prove(ctx, t.ws, up, chosen, recorder, func(f Finding) { t.add(f) })
	}
	return errors.Join(err, up.Cleanup(ctx))
}
