package lecture

import (
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/internal/learn/offtask"
	"github.com/ddsctl/ddsctl/internal/lecture/slide"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/guidetext"
)

// editedFiles are the files of a lab with the solutions of the tasks so far.
type editedFiles struct {
	lab   *labs.Lab
	texts map[string]string // of the files that have changed
}

// apply adds a solution. It returns its commands, and the whole lines that it changes.
func (f editedFiles) apply(s labs.ModelSolution) (b slide.Block) {
	for _, round := range s.Rounds() {
		before := map[string]string{}
		for _, edit := range round.Edits {
			text := f.read(edit.File)
			if _, seen := before[edit.File]; !seen {
				before[edit.File] = text
			}
			f.texts[edit.File], _ = edit.Apply(text) // running the task reports an edit that does not fit
		}

		for _, name := range slices.Sorted(maps.Keys(before)) {
			b = slide.Stack(b, slide.Diff(name, offtask.ChangedLines(before[name], f.texts[name])))
		}
		b = slide.Stack(b, slide.Commands(guidetext.TrimChores(round.Commands)))
	}
	return b
}

func (f editedFiles) read(name string) string {
	if text, ok := f.texts[name]; ok {
		return text
	}
	text, _ := f.lab.ConfinedFile(name) // running the task reports a file that cannot be read
	return string(text)
}
