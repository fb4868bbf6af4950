package embedded

import (
	"cmp"
	"context"
	"errors"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/exit"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// CanReplace reports whether a command that has failed can offer a lab's recording instead. Scripts get the error.
func CanReplace(con *console.Console, failure error, slug string) bool {
	return exit.Code(failure) == exit.Unreachable && con.FullScreen() && Has(slug)
}

// ForLiveLabs is the last line of a command that has shown a recording because it has found no engine.
const ForLiveLabs = "`ddsctl doctor` says what this machine needs for live labs."

// Offer asks whether to play a lab's recording. If the user declines, it returns the failure, which explains how to get
// an engine.
func Offer(ctx context.Context, con *console.Console, failure error, slug string) error {
	needed := "Docker"
	if errors.Is(failure, engine.ErrPermission) {
		needed = "access to Docker"
	}

	if con.Propose(ctx, "Play the recording of "+slug+"? A live lab needs "+needed+".") {
		return nil
	}
	return cmp.Or(ctx.Err(), failure)
}
