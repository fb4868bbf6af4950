package lint

import (
	"fmt"
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/answerfile"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// solutions tries the edits in the answers file in memory, in the order of `ddsctl lab test`.
func (l *linter) solutions(answers answerfile.File) {
	solved := map[string]string{} // the files that the solutions so far have changed
	for _, e := range inLessonOrder(l.lab) {
		given := answers.ByID[e.ID]
		for i, wrong := range given.Wrong {
			at := fmt.Sprintf("%s.wrong[%d]", e.ID, i)
			if _, err := wrong.Check(e); err != nil {
				l.found = append(l.found, answers.Problem(at+".fails", "%s", err))
			}
			if key, err := l.edit(maps.Clone(solved), at, wrong.Solution()); err != nil {
				l.found = append(l.found, answers.Problem(key, "%s", err))
			}
		}
		if given.Model == nil {
			continue
		}
		if key, err := l.edit(solved, e.ID+".solution", *given.Model); err != nil {
			problem := answers.Problem(key, "%s", err)
			problem.Severity = diag.Warning // such a lab must still load
			l.found = append(l.found, problem)
		}
	}
}

// edit applies a solution to the texts of files. If an edit does not apply, it returns its key and the reason.
func (l *linter) edit(texts map[string]string, at string, s answerfile.ModelSolution) (key string, err error) {
	for i, round := range s.Rounds() {
		for k, edit := range round.Edits {
			key = fmt.Sprintf("%s.edits[%d]", answerfile.RoundKey(at, i), k)
			if _, read := texts[edit.File]; !read {
				text, err := userfile.ReadIn(l.folder.Files, edit.File, userfile.Compose)
				if err != nil {
					return key, fmt.Errorf("cannot edit %q: %w; name a file in the lab's folder", edit.File, err)
				}
				texts[edit.File] = string(text)
			}
			texts[edit.File], err = edit.Apply(texts[edit.File])
			if err != nil && s.Variant != "" && i+k == 0 {
				return at + ".variant", fmt.Errorf("an earlier solution changes %s: write edits instead", edit.File)
			}
			if err != nil {
				return key, fmt.Errorf("%w: quote the file as earlier edits and solutions leave it", err)
			}
		}
	}
	return "", nil
}

func inLessonOrder(lab *format.Lab) []format.Exercise {
	position := func(e format.Exercise) int {
		return slices.IndexFunc(lab.Lesson, func(s format.LessonStep) bool { return s.Exercise == e.ID })
	}
	return slices.SortedStableFunc(slices.Values(lab.Exercises), func(a, b format.Exercise) int {
		return position(a) - position(b)
	})
}
