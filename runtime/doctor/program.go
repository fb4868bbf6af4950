package doctor

import "github.com/ddsctl/ddsctl/runtime/supply/program"

// Program reports the source of the Linux program for containers. err is the reason if there is none. Most labs cannot
// start without it.
func Program(found program.Prospect, err error) Result {
	const name = "program for containers"
	if err != nil {
		return Result{name, Failed, err.Error(), NextStep(err)}
	}
	result := Result{name, OK, found.Text, ""}
	if !found.Ready {
		result.Next = "`ddsctl image build node` gets it now"
	}
	return result
}

// NoWire replaces the results of Wire if there is no program to query the kernel with.
func NoWire() Result {
	return Result{"links", Skipped, "the engine's kernel can only be checked when there is a program for containers", ""}
}
