package gradebook

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/assign"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// Request is what the instructor wants to export, with `class export` or on the page. Both get the same File.
type Request struct {
	// Format is the name of a Choice.
	Format string
	// Assignment is the only one to export, or "" for all.
	Assignment string
	// Group is the only one to export, or "" for all students.
	Group string
	// Early also grades started work that is not due yet.
	Early bool
}

// Choice is a format that a Request can name.
type Choice struct{ Name, Title string }

// Choices returns the Formats, and the two with a line for each mark.
func Choices() (all []Choice) {
	for _, f := range Formats {
		all = append(all, Choice{f.Name, f.Title})
	}
	return append(all, Choice{"csv", "Each exercise (CSV)"}, Choice{"json", "Each exercise (JSON)"})
}

// ChoiceNames returns the names of the Choices.
func ChoiceNames() (names []string) {
	for _, c := range Choices() {
		names = append(names, c.Name)
	}
	return names
}

// Check returns an error if no class could fulfil the request.
func (q Request) Check() error {
	switch {
	case !slices.Contains(ChoiceNames(), q.Format):
		return fmt.Errorf("unknown format %.40q: use one of %s", q.Format, strings.Join(ChoiceNames(), ", "))
	case q.Assignment != "" && q.Format == "json":
		return errors.New("one assignment needs another format, such as moodle; in JSON, each grade names its own")
	case q.Group != "" && q.Format == "json":
		return errors.New("one group needs another format, such as moodle; in JSON, each student has the field group")
	}
	return nil
}

// Select returns the part of a class's marks that the request asks for.
func (q Request) Select(marks board.Export, assignments []class.Assignment) (board.Export, error) {
	if q.Assignment != "" {
		a, err := assign.Named(assignments, q.Assignment)
		if err != nil {
			return marks, err
		}
		marks = marks.Only(a)
	}
	if q.Group != "" {
		if marks = marks.OnlyGroup(q.Group); len(marks.Students) == 0 {
			return marks, fmt.Errorf("no student is in the group %.40q", q.Group)
		}
	}
	if q.Early {
		marks = marks.Early()
	}
	return marks, nil
}

// File is an export, with what the instructor should know before using it.
type File struct {
	Name, MediaType string
	Text            []byte
	// Students is the number of students in the file.
	Students int
	// Notes name the students and the grades that are missing, with the reasons.
	Notes []string
}

// File writes the marks that Select has returned.
func (q Request) File(marks board.Export) (File, error) {
	var text bytes.Buffer
	var err error
	out := File{Students: len(marks.Students)}
	switch f, isGradebook := Find(q.Format); {
	case isGradebook:
		var missing []string
		missing, err = f.Write(&text, marks)
		out.Name, out.MediaType = f.File, f.Content
		out.Students -= len(missing)
		out.Notes = slices.Concat(note("left out, because the file would not identify them", missing),
			f.Notes(withoutStudents(marks, missing), q.Early))
	case q.Format == "csv":
		missing := withoutMarks(marks)
		out.Name, out.MediaType = "class.csv", "text/csv; charset=utf-8"
		out.Students -= len(missing)
		out.Notes = note("left out, because they have no result in any exercise", missing)
		err = marks.CSV(&text)
	default:
		out.Name, out.MediaType = "class.json", "application/json"
		err = output.Print(&text, output.JSON, marks, output.Rows{})
	}
	out.Notes = append(out.Notes, note("left out, because they are dropped", marks.Dropped)...)
	if errors.Is(err, ErrNobody) {
		err = hint.Wrap(err, "import a list of students with `ddsctl class roster --import FILE`, "+
			"or use the format gradebook")
	}

	isSeparator := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	parts := slices.Concat(strings.FieldsFunc(q.Group, isSeparator), strings.Fields(q.Assignment))
	out.Name = strings.Join(append(parts, out.Name), "-")
	out.Text = text.Bytes()
	return out, err
}

// withoutStudents returns an export without the students who have some labels, and without their marks.
func withoutStudents(marks board.Export, labels []string) board.Export {
	isGone := map[string]bool{}
	for _, row := range marks.Students {
		isGone[row.ID] = slices.Contains(labels, row.Label())
	}

	marks.Students = slices.DeleteFunc(slices.Clone(marks.Students), func(row board.Row) bool { return isGone[row.ID] })
	marks.Marks = slices.DeleteFunc(slices.Clone(marks.Marks), func(m board.Mark) bool { return isGone[m.Student] })
	return marks
}

// withoutMarks returns the labels of the students who have no mark.
func withoutMarks(marks board.Export) (labels []string) {
	hasMark := map[string]bool{}
	for _, m := range marks.Marks {
		hasMark[m.Student] = true
	}

	for _, row := range marks.Students {
		if !hasMark[row.ID] {
			labels = append(labels, row.Label())
		}
	}
	return labels
}
