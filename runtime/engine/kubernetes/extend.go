package kubernetes

import (
	"context"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Extend moves the expiry of faults. It skips those that are not active, or do not expire.
func (l *Links) Extend(ctx context.Context, ask wire.ExtendAsk) error {
	records, err := l.Records(ctx)
	changed := map[string]any{}
	for _, r := range records {
		if r.Expires != nil && slices.Contains(ask.IDs, r.ID) {
			r.Expires, r.Overdue = new(time.Now().Add(ask.For)), false
			changed[r.ID] = encode(r)
		}
	}

	if len(changed) == 0 {
		return err
	}
	return l.write(ctx, changed)
}
