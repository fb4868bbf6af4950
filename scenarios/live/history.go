package live

import (
	"context"
	"io"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/history/drive"
)

// RecordHistory lets the lab's traffic client use the lab as several concurrent clients, and writes their operations
// and results to w. It returns after the history's duration and the final reads.
func (l *Lab) RecordHistory(ctx context.Context, spec drive.Spec, w io.Writer) error {
	client, err := l.helper(ctx, engine.HelperClient)
	if err != nil {
		return err
	}
	spec.Targets = l.Moved.Each(spec.Targets)
	return drive.Record(ctx, client, spec, w)
}
