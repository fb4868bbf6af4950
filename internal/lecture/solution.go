package lecture

import (
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/internal/lecture/slide"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// editedFiles are the files of a lab with the solutions of the tasks so far.
type editedFiles struct {
	lab   *labs.Lab
	texts map[string]string // of the files that have changed
}

// apply adds a solution. It returns the hunks of its changes, and its commands.
func (f editedFiles) apply(s labs.ModelSolution) (blocks []slide.Block) {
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
			blocks = append(blocks, slide.Diff(name, before[name], f.texts[name])...)
		}
		blocks = append(blocks, slide.Commands(guidetext.TrimChores(round.Commands)))
	}
	return blocks
}

func (f editedFiles) read(name string) string {
	if text, ok := f.texts[name]; ok {
		return text
	}
	text, _ := f.lab.ConfinedFile(name) // running the task reports a file that cannot be read
	return string(text)
}
