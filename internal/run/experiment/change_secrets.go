package experiment

import (
	"context"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/scenarios/live"
)

// secretsOf returns the secrets of a copy's own files and containers, and those of the working tree, whose workloads
// it gets. lab is nil if the copy has not started.
func (s *sideCopy) secretsOf(ctx context.Context, up *workspace.Ensured, lab *live.Lab) *redact.Filter {
	all := []*redact.Filter{up.Files.Secrets(), s.after.Secrets()}
	if lab != nil {
		all = append(all, lab.Secrets(ctx))
	}
	return redact.Join(all...)
}
