package grader

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/labcopy"
	"github.com/ddsctl/ddsctl/internal/learn/offtask"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// original returns the lab that the learner's copy was made from.
func (b *taskCopy) original(ctx context.Context) (*labs.Lab, error) {
	original, err := labs.Open(ctx, b.lab.Original(), labs.Options{Inspect: true})
	if err != nil {
		return nil, fmt.Errorf("%s is not a copy of a lab of the catalogue or of your class", b.files.Dir)
	}
	return original, nil
}

// RestoreFile resets a file of a task to its original text, and keeps the learner's version beside it.
func (g *Grader) RestoreFile(ctx context.Context, ex format.Exercise, name string) {
	done, err := g.copy.restore(ctx, ex, name)
	if err != nil {
		g.env.Report(ctx, fmt.Errorf("restore a file: %w", err))
		return
	}
	g.copy.restored = g.copy.files.Version()
	g.env.Say("%s", done)
}

// filesNamed returns the files that a learner can mean by a path. That is the longest one with which the path ends, or
// else those with its last element, or all for "".
func filesNamed(files []string, name string) []string {
	for end := filepath.ToSlash(name); end != ""; _, end, _ = strings.Cut(end, "/") {
		if slices.Contains(files, end) {
			return []string{end}
		}
	}
	return slices.DeleteFunc(slices.Clone(files), func(file string) bool {
		return name != "" && filepath.Base(name) != filepath.Base(file)
	})
}

// restore returns a sentence about what it has done. name is a path of the learner's, or its end.
func (b *taskCopy) restore(ctx context.Context, ex format.Exercise, name string) (string, error) {
	files := filesNamed(ex.Edit.Files, name)
	if len(files) != 1 {
		return "", hint.Wrap(fmt.Errorf("this task is about %s", strings.Join(ex.Edit.Files, ", ")),
			"name one of them: `u %s`", ex.Edit.Files[0])
	}
	original, err := b.original(ctx)
	if err != nil {
		return "", err
	}
	given, err := original.File(files[0])
	if err != nil {
		return "", err
	}
	file := filepath.Join(b.files.Dir, files[0])
	_, missing := os.Stat(file)
	switch kept, err := labcopy.Restore(b.files.Absolute, files[0], given, 0o644, ".mine"); {
	case kept != "":
		return file + " is restored. Your version is in " + filepath.Join(b.files.Dir, kept) + ".", err
	case missing != nil:
		return file + " is restored.", err
	default:
		return file + " has not been changed.", err
	}
}

// Solution returns how the author's solution of a task differs from the learner's files, in Markdown. It returns "" if
// the lab has none, like those that a class hands out.
func (g *Grader) Solution(ctx context.Context, ex format.Exercise) string {
	b := g.copyOf(ex)
	if b == nil {
		return ""
	}
	ours, err := b.solvedFiles(ctx, ex)
	if err != nil || len(ours) == 0 {
		return ""
	}
	var text strings.Builder
	for _, name := range ex.Edit.Files {
		own, _ := userfile.ReadRegular(filepath.Join(b.files.Dir, name), userfile.Compose) // a missing one is empty
		switch solved, edited := ours[name]; {
		case !edited:
		case filepath.Ext(name) == ".py" && solved != string(own):
			text.WriteString(ourLines(name, string(own), solved))
		default:
			text.WriteString(difference(name, string(own), solved))
		}
	}
	return text.String()
}

// solvedFiles returns the files that the solution of a task edits, by name. They also have the solutions of the other
// tasks that the learner is done with, but not of those that are still open.
func (b *taskCopy) solvedFiles(ctx context.Context, ex format.Exercise) (map[string]string, error) {
	original, err := b.original(ctx)
	if err != nil {
		return nil, err
	}
	solutions, solutionsErr := original.ModelSolutions()
	done, doneErr := b.lab.Sheet().Load()
	if err := errors.Join(solutionsErr, doneErr); err != nil || !solutions[ex.ID].Acts() {
		return nil, err
	}
	files := map[string]string{}
	for _, task := range original.Format.Exercises {
		if state := done.Of(task.ID); task.ID != ex.ID && state.Passed == nil && state.Revealed == nil {
			continue
		}
		for _, round := range solutions[task.ID].Rounds() {
			for _, edit := range round.Edits {
				if err := editIn(files, original, edit); err != nil {
					return nil, err
				}
			}
		}
	}
	return files, nil
}

// editIn applies an edit to a file of a map, which it first reads from a lab if it is not there.
func editIn(files map[string]string, lab *labs.Lab, edit labs.Replacement) (err error) {
	if _, read := files[edit.File]; !read {
		given, err := lab.File(edit.File)
		if err != nil {
			return err
		}
		files[edit.File] = string(given)
	}
	files[edit.File], err = edit.Apply(files[edit.File])
	return err
}

// ourLines returns the part of our Python program that differs from the learner's, as whole functions in Markdown. Two
// solutions share some lines by chance, so their difference could not be read as a program.
func ourLines(name, yours, ours string) string {
	theirs, lines := strings.Split(yours, "\n"), strings.Split(ours, "\n")
	shared := min(len(theirs), len(lines))
	from, to := 0, len(lines)
	for from < shared-1 && theirs[from] == lines[from] {
		from++
	}
	for n := 1; from+n < shared && theirs[len(theirs)-n] == lines[to-1]; n++ {
		to--
	}

	isInside := func(line string) bool { return line == "" || line[0] == ' ' }
	for from > 0 && isInside(lines[from]) {
		from--
	}
	for to < len(lines) && isInside(lines[to]) {
		to++
	}
	code := strings.Trim(strings.Join(lines[from:to], "\n"), "\n")
	return fmt.Sprintf("\nOur `%s`, from line %d:\n\n```python\n%s\n```\n", name, from+1, code)
}

// difference returns the lines in which two versions of a file differ, in Markdown.
func difference(name, yours, ours string) string {
	changed := offtask.ChangedLines(yours, ours)
	if len(changed) == 0 {
		return fmt.Sprintf("\nYour `%s` is the same as ours.\n", name)
	}
	return fmt.Sprintf("\n`%s`: `-` is yours, `+` is ours.\n\n    %s\n", name, strings.Join(changed, "\n    "))
}
