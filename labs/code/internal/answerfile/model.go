package answerfile

import (
	"cmp"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/lib/spelling"
)

// ModelSolution is how an exercise is passed: the key solution in the answers file. A learner's copy contains only its
// numbers, which are sealed.
type ModelSolution struct {
	// About is one sentence on the idea of a task's solution. A lecture shows it above the change.
	About string `yaml:"about" wording:"true"`
	// Number is a right answer to a question about a number, as a learner would type it.
	Number string `yaml:"number"`
	// Personal is the right answer to the personal form of that question: a plain number or a placeholder.
	Personal string `yaml:"personal" wording:"true"`
	// Variant is a variant that solves the task: its replacements for the task's files are the first edits.
	Variant string `yaml:"variant"`
	// Edits change the files of a task with files, in order.
	Edits []Replacement `yaml:"edits"`
	// Commands are the command lines that a learner types for a task, after the edits.
	Commands []string `yaml:"commands"`
	// Then are further rounds, for a task in which the order of the changes matters.
	Then []Round `yaml:"then"`
}

// Round is a part of a solution: edits that are applied together, and the command lines after them.
type Round struct {
	Edits    []Replacement `yaml:"edits"`
	Commands []string      `yaml:"commands"`
}

// Rounds returns all rounds of a solution, in order.
func (s ModelSolution) Rounds() []Round { return append([]Round{{s.Edits, s.Commands}}, s.Then...) }

// Acts reports whether a solution has an edit or a command.
func (s ModelSolution) Acts() bool {
	return slices.ContainsFunc(s.Rounds(), func(r Round) bool { return len(r.Edits)+len(r.Commands) > 0 })
}

// WrongSolution is a tempting way to do a task without its idea: an entry of the key wrong in the answers file.
type WrongSolution struct {
	// About describes it in a few words.
	About string `yaml:"about" wording:"true"`
	// Fails is a part of the text of the check that must reject it.
	Fails string `yaml:"fails" wording:"true"`
	// Variant, Edits, Commands and Then are like those of a ModelSolution.
	Variant  string        `yaml:"variant"`
	Edits    []Replacement `yaml:"edits"`
	Commands []string      `yaml:"commands"`
	Then     []Round       `yaml:"then"`
	// Undo are command lines that remove what it has left in the data of running nodes.
	Undo []string `yaml:"undo"`
}

// Solution returns what the learner does.
func (w WrongSolution) Solution() ModelSolution {
	return ModelSolution{Variant: w.Variant, Edits: w.Edits, Commands: w.Commands, Then: w.Then}
}

// Check returns the position of the check that must reject the solution.
func (w WrongSolution) Check(e format.Exercise) (int, error) {
	var found []int
	var texts []string
	for i, c := range e.Checks() {
		texts = append(texts, strconv.Quote(c.Text))
		if strings.Contains(c.Text, w.Fails) {
			found = append(found, i)
		}
	}
	if len(found) != 1 {
		return 0, fmt.Errorf("%q is in the text of %d checks: quote exactly one of %s",
			w.Fails, len(found), strings.Join(texts, ", "))
	}
	return found[0], nil
}

// Replacement replaces every occurrence of a text in a file. If Old is empty, it appends New.
type Replacement struct {
	File string `yaml:"file"`
	Old  string `yaml:"old"`
	New  string `yaml:"new"`
}

// Apply returns the text of the file after the replacement. If the file's lines end with CRLF, so do those of Old and
// New.
func (r Replacement) Apply(text string) (string, error) {
	if crlf := strings.NewReplacer("\r\n", "\r\n", "\n", "\r\n"); endsLinesWithCRLF(text) {
		r.Old, r.New = crlf.Replace(r.Old), crlf.Replace(r.New)
	}
	switch {
	case r.Old == "":
		return text + r.New, nil
	case !strings.Contains(text, r.Old):
		return text, fmt.Errorf("%s does not contain %q", r.File, r.Old)
	}
	return strings.ReplaceAll(text, r.Old, r.New), nil
}

func endsLinesWithCRLF(text string) bool {
	lines := strings.Count(text, "\n")
	return lines > 0 && strings.Count(text, "\r\n") == lines
}

// ReadSolutions reads the answers file again, and turns the variants of solutions into edits. The lab.yaml of an open
// lab contains the answers already.
func ReadSolutions(folder labfile.Folder) (File, error) {
	declared, err := folder.ReadFormat()
	if err != nil || declared == nil {
		return File{}, err
	}
	answers, err := read(folder, declared)
	if err != nil {
		return answers, err
	}

	var problems diag.Problems
	for _, e := range declared.Exercises {
		add := func(at, variant string, edits *[]Replacement) {
			first, err := editsOfVariant(folder.Files, declared, variant, e)
			if err != nil {
				problems = append(problems, answers.Problem(e.ID+at+".variant", "%s", err))
			}
			*edits = append(first, *edits...)
		}

		given := answers.ByID[e.ID]
		if given.Model != nil {
			add(".solution", given.Model.Variant, &given.Model.Edits)
		}
		for i, wrong := range given.Wrong {
			add(fmt.Sprintf(".wrong[%d]", i), wrong.Variant, &given.Wrong[i].Edits)
		}
	}
	return answers, problems.Err()
}

// editsOfVariant returns the edits that replace the files of a task as a variant does. There are none for "".
func editsOfVariant(files fs.FS, lab *format.Lab, name string, e format.Exercise) ([]Replacement, error) {
	v, known := lab.Variants[name]
	switch {
	case name == "":
		return nil, nil
	case !known:
		near := spelling.DidYouMean(name, slices.Collect(maps.Keys(lab.Variants)))
		return nil, fmt.Errorf("the lab has no variant %q%s", name, near)
	}

	var edits []Replacement
	for _, file := range cmp.Or(e.Edit, &format.Edit{}).Files {
		if v.Files[file] == "" {
			continue
		}
		given, givenErr := labfile.ReadText(files, file)
		solved, solvedErr := labfile.ReadText(files, v.Files[file])
		if err := cmp.Or(givenErr, solvedErr); err != nil {
			return nil, err
		}
		edits = append(edits, Replacement{File: file, Old: string(given), New: string(solved)})
	}
	if edits == nil {
		return nil, fmt.Errorf("the variant %q replaces none of the files of %q: write edits instead", name, e.ID)
	}
	return edits, nil
}

// RoundKey returns the path of a round of the solution at a path.
func RoundKey(at string, round int) string {
	if round == 0 {
		return at
	}
	return fmt.Sprintf("%s.then[%d]", at, round-1)
}

// mistake returns the key of a solution that does not fit its exercise and the reason, or two empty texts.
func (s *ModelSolution) mistake(at string, e format.Exercise) (key, why string) {
	if s == nil {
		return "", ""
	}
	if s.Number != "" && (e.Predict == nil || e.Predict.Number == nil) {
		return at + ".number", "does not ask for a number: leave out number"
	}
	if s.Personal != "" && e.Personal == nil {
		return at + ".personal", "has no personal form: leave out personal"
	}
	for i, round := range s.Rounds() {
		if key, why := round.mistake(RoundKey(at, i), e); why != "" {
			return key, why
		}
	}
	return "", ""
}

func (r Round) mistake(at string, e format.Exercise) (key, why string) {
	switch {
	case len(r.Commands) > 0 && e.Predict != nil:
		return at + ".commands", "is a question: leave out commands"
	case len(r.Edits) > 0 && e.Edit == nil:
		return at + ".edits", "has no files to edit: leave out edits"
	}
	for i, edit := range r.Edits {
		if !slices.Contains(e.Edit.Files, edit.File) {
			why := fmt.Sprintf("is about %s, not about %q", strings.Join(e.Edit.Files, ", "), edit.File)
			return fmt.Sprintf("%s.edits[%d]", at, i), why
		}
	}
	return "", ""
}

// mistake is like that of a solution, except that a wrong one may edit any file, as a learner can.
func (w WrongSolution) mistake(at string, e format.Exercise) (key, why string) {
	switch {
	case e.Predict != nil:
		return at, "is a question, and only tasks have wrong solutions: leave out wrong"
	case w.About == "":
		return at, "has a wrong solution without a description: add about"
	case w.Fails == "":
		return at, "has a wrong solution without fails: add the text of the check that must reject it"
	case !w.Solution().Acts() && w.Variant == "":
		return at, "has a wrong solution that does nothing: add edits or commands"
	}
	edits := func(r Round) bool { return len(r.Edits) > 0 }
	if i := slices.IndexFunc(w.Solution().Rounds(), edits); i >= 0 && e.Edit == nil {
		return RoundKey(at, i) + ".edits", "has no files to edit: leave out edits"
	}
	return "", ""
}
