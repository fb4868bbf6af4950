package class

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"
)

// Limits of a roster.
const (
	MaxListed = 5_000 // students in a roster
	maxField  = 200   // characters in an identifier or a group
)

// Listed is a student in an instructor's roster.
type Listed struct {
	// Line is the line in the instructor's file, for messages.
	Line int    `json:"line"`
	Name string `json:"name"`
	// Family is the family name, if the roster tells which part of the name it is.
	Family string `json:"family,omitempty"`
	Number string `json:"number,omitempty"`
	Email  string `json:"email,omitempty"`
	Group  string `json:"group,omitempty"`
	Accounts
	// Student is the student's ID in a class, if the roster is an export of that class.
	Student string `json:"student,omitempty"`
}

// Accounts identify a student in learning platforms. They are not the university's number of the student, which Moodle
// calls "ID number" and Canvas "SIS User ID".
type Accounts struct {
	// Login is Moodle's "Username" or Canvas's "SIS Login ID".
	Login string `json:"login,omitempty"`
	// CanvasID is the number that Canvas itself has given to the student: its column "ID".
	CanvasID string `json:"canvas_id,omitempty"`
}

// Clean returns the student in the stored form, or an error if something is invalid.
func (l Listed) Clean() (Listed, error) {
	if strings.TrimSpace(l.Name) == "" {
		return l, malformed("student: the name is missing")
	}
	name, err := Name(l.Name)
	if err != nil {
		return l, err
	}
	l.Name = name
	l.Family, _ = Name(l.Family) // "" if it is missing or invalid: it only sorts
	for what, text := range map[string]*string{
		"number": &l.Number, "e-mail address": &l.Email, "group": &l.Group, "login": &l.Login, "Canvas ID": &l.CanvasID, "ID": &l.Student,
	} {
		valid := utf8.ValidString(*text)
		*text = withoutStrayMarks(*text)
		if !valid || utf8.RuneCountInString(*text) > maxField || strings.ContainsFunc(*text, func(r rune) bool { return !printable(r) }) {
			return l, malformed("student: the %s of %s is too long, or has characters that cannot be printed",
				what, name)
		}
	}
	if at := strings.Index(l.Email, "@"); l.Email != "" && (at < 1 || at == len(l.Email)-1 || strings.ContainsAny(l.Email, " ,;<>")) {
		return l, malformed("student: %q is not an e-mail address", l.Email)
	}
	return l, nil
}

// Problem is what is wrong with a line of a roster.
type Problem struct {
	Line int    `json:"line"`
	Text string `json:"text"`
}

// Problems are all problems of a roster. As an error, it has one line for each.
type Problems []Problem

func (p Problems) Error() string {
	const most = 20
	lines := []string{fmt.Sprintf("%d of the lines cannot be used; nothing was changed:", len(p))}
	if len(p) == 1 {
		lines[0] = "one line cannot be used; nothing was changed:"
	}
	for _, one := range p[:min(len(p), most)] {
		lines = append(lines, fmt.Sprintf("line %d: %s", one.Line, one.Text))
	}
	if len(p) > most {
		lines = append(lines, fmt.Sprintf("and %d more", len(p)-most))
	}
	return strings.Join(lines, "\n  ")
}

// Sorted returns the problems by line.
func (p Problems) Sorted() Problems {
	slices.SortStableFunc(p, func(a, b Problem) int { return cmp.Compare(a.Line, b.Line) })
	return p
}

// RosterRequest is the body of POST /api/roster, with which an instructor imports a roster.
type RosterRequest struct {
	Students []Listed `json:"students"`
	// DryRun reports what would change, and changes nothing.
	DryRun bool `json:"dry_run,omitempty"`
	// Match is the column that identifies students if the others disagree with it, or "".
	Match string `json:"match,omitempty"`
}

// Imported is what an imported roster changes. `class roster --import -o json` prints it, so its JSON must stay
// compatible.
type Imported struct {
	Added   []Change `json:"added"`
	Changed []Change `json:"changed"`
	Same    int      `json:"unchanged"`
	// Others are the students of the class whom the roster does not name. They stay in the class.
	Others []string `json:"others"`
	// Dropped are the dropped students whom the roster names. They stay dropped.
	Dropped []string `json:"dropped,omitempty"`
}

// Change is a student whom a roster adds or changes.
type Change struct {
	Listed
	ID   string   `json:"id,omitempty"`
	What []string `json:"what,omitempty"`
}
