package study

import (
	"context"
	"errors"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/trials"
)

func (t *trial) hasExperiments() bool {
	return t.lab.Format != nil && len(t.lab.Format.Experiments) > 0
}

// experiments starts the lab, and tests its experiments. They are only recorded if nothing else is.
func (t *trial) experiments(ctx context.Context) error {
	if err := t.requireAbsent(ctx, t.lab); err != nil {
		return err
	}

	recorder := t.recorder
	if len(t.report.Findings) > 0 {
		recorder = nil
	}

	up, err := t.ws.Ensure(ctx, t.request(t.original, ""))
	if err == nil {
		err = trials.Prove(ctx, t.ws, up, recorder, func(f Finding) { t.add(f) })
	}
	return errors.Join(err, up.Cleanup(ctx))
}
