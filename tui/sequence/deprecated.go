// Package sequence keeps the released names of internal/sequence.
//
// Deprecated: this package is a detail of ddsctl. Its names keep working, but it gets no new ones.
package sequence

import (
	"github.com/ddsctl/ddsctl/internal/sequence"
)

// Deprecated: see the package comment.
type (
	Diagram = sequence.Diagram
	Call    = sequence.Call
	Mark    = sequence.Mark
)
