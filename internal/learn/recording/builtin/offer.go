package builtin

import (
	"cmp"
	"context"
	"errors"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// CanReplace reports whether a command that has failed can offer a lab's recording instead. Scripts get the error.
func CanReplace(con *console.Console, failure error, slug string) bool {
	return exit.Code(failure) == exit.Unreachable && con.FullScreen() && con.CanAsk() && Has(slug)
}

// ForLiveLabs is the last line of a command that has shown a recording because it has found no engine.
const ForLiveLabs = "`ddsctl doctor` says what this machine needs for live labs."

// Offer asks whether to play a lab's recording. If the user declines, it returns the failure, which explains how to get
// an engine. An engine that is there but does not work is reported first, because its user expects a live lab.
func Offer(ctx context.Context, con *console.Console, failure error, slug string) error {
	question := "Play the recording of " + slug + "?"
	switch {
	case errors.Is(failure, engine.ErrPermission):
		question += " A live lab needs access to Docker."
	case NothingListens(failure):
		question += " A live lab needs Docker."
	default:
		failure = exit.Status(con.Report(ctx, failure))
	}

	if con.Propose(ctx, question) {
		return nil
	}
	return cmp.Or(ctx.Err(), failure)
}

// NothingListens reports whether a command has failed because the engine is not installed, or not started.
func NothingListens(failure error) bool {
	var absent interface{ NothingListens() }
	return errors.As(failure, &absent)
}
