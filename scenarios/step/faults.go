package step

import (
	"context"
	"errors"
	"io"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Injector is the part of a Lab that injects and heals faults.
type Injector interface {
	Inject(ctx context.Context, spec fault.Spec) ([]telemetry.Fault, error)
	// Heal heals the faults with these IDs. Faults that are no longer active cause no error.
	Heal(ctx context.Context, ids ...string) error
}

// FaultsOnly returns a Lab for steps that inject faults and heal them by name. Others get errors.ErrUnsupported.
func FaultsOnly(i Injector) Lab { return faultsOnly{Injector: i} }

type faultsOnly struct {
	Injector
	NoSender
}

func (faultsOnly) Run(context.Context, string, []string, string, io.Writer) (int, error) {
	return 0, errors.ErrUnsupported
}

func (faultsOnly) Faults(context.Context) ([]telemetry.Fault, error) {
	return nil, errors.ErrUnsupported
}

func (faultsOnly) Scale(context.Context, map[string]int) error { return errors.ErrUnsupported }

func (faultsOnly) HealAll(context.Context) error { return errors.ErrUnsupported }

func (faultsOnly) SetTraffic(context.Context, string, workload.Change) error {
	return errors.ErrUnsupported
}

func (faultsOnly) RestoreTraffic(context.Context) error { return errors.ErrUnsupported }
