package study

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/labs/mark"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// outOfScope returns the failure of a task whose copy has changes in files that no task is about. The checks assume
// the rest of the system as it was: with another load or other neighbours, they prove nothing.
func (l *Lab) outOfScope(ctx context.Context, ex format.Exercise) (failure exercise.Result, failed bool) {
	if ex.Edit == nil || l.Format.CopyOf == "" {
		return exercise.Result{}, false
	}
	beyond := changesBeyondTasks(ctx, l.Lab)
	if len(beyond) == 0 {
		return exercise.Result{}, false
	}
	return exercise.Result{Exercise: ex.ID, Verdict: expect.Fails, Worth: ex.Worth(), Checks: []exercise.Check{{
		Text:    "the task is solved in " + strings.Join(ex.Edit.Files, ", ") + ", and the rest is unchanged",
		Verdict: expect.Fails,
		Why: fmt.Sprintf("undo your changes in %s, and apply your copy; `ddsctl lab show %s %s` prints the original",
			strings.Join(beyond, ", "), l.Slug, beyond[0]),
	}}}, true
}

// changesBeyondTasks returns the files that no task lists, and whose settings differ from those in the catalogue.
// With another lab.yaml, the copy comes from another version or is a lab of its own, and there is nothing to compare.
func changesBeyondTasks(ctx context.Context, lab *labs.Lab) []string {
	changed, err := lab.ChangedFiles()
	original, known := originalOf(ctx, lab)
	if err != nil || !known || slices.Contains(changed, labs.FormatFile) {
		return nil
	}
	var listed []string
	for _, ex := range lab.Format.Exercises {
		if ex.Edit != nil {
			listed = append(listed, ex.Edit.Files...)
		}
	}
	return slices.DeleteFunc(changed, func(name string) bool {
		return slices.Contains(listed, name) || slices.Equal(settingsIn(lab, name), settingsIn(original, name))
	})
}

// incidental matches what does not change how a lab behaves: comments, its name, and the address of a published port.
var incidental = regexp.MustCompile(`(?m)(^|\s)#.*|^name:.*|\b\d+\.\d+\.\d+\.\d+:\d*:`)

// settingsIn returns the words of a file without the incidental ones, or none if it cannot be read.
func settingsIn(lab *labs.Lab, name string) []string {
	text, err := lab.File(name)
	if err == nil {
		text, err = mark.Text(name, text)
	}
	if err != nil {
		return nil
	}
	return strings.Fields(incidental.ReplaceAllString(string(text), ""))
}
