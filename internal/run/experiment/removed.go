package experiment

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// afterRemoval lets an error name the files of a revision by their places in the working tree, and drops the advice
// that needs those files.
func afterRemoval(box sandbox.Sandbox, err error) error {
	folder := box.Path(beforeFolder)
	needsFiles := func(step string) bool { return strings.Contains(step, folder) }
	steps := slices.DeleteFunc(strings.Split(hint.Of(err), "; "), needsFiles)
	return hint.Wrap(reworded{err, strings.ReplaceAll(err.Error(), folder, "")}, "%s", strings.Join(steps, "; "))
}

// reworded is an error with another text.
type reworded struct {
	error

	text string
}

func (r reworded) Error() string { return r.text }
func (r reworded) Unwrap() error { return r.error }
