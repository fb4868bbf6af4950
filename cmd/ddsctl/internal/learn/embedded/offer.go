package embedded

import (
	"context"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/exit"
)

// CanReplace reports whether a command that has failed can offer a lab's recording instead. Scripts get the error.
func CanReplace(con *console.Console, failure error, slug string) bool {
	return exit.Code(failure) == exit.Unreachable && con.FullScreen() && Has(slug)
}

// Offer prints why there is no engine, and asks whether to play a lab's recording. If the user declines, it returns
// the exit status of the failure.
func Offer(ctx context.Context, con *console.Console, failure error, slug string) error {
	code := con.Report(ctx, failure)

	con.Say("\nNo live lab can run, but ddsctl contains a recording of every lab.")
	if !con.Propose(ctx, "Play the recording of "+slug+"?") {
		return exit.Status(code)
	}
	return nil
}
