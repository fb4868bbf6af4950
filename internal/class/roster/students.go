package roster

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// reading collects what the tables of a file contain.
type reading struct {
	entries []entry
	bad     class.Problems
	notes   []string
}

// entry is a student in a table.
type entry struct {
	class.Listed
	sheet string // "" if only one table is read
}

// place returns where the entry is in the file.
func (e entry) place() string {
	if e.sheet == "" {
		return fmt.Sprintf("line %d", e.Line)
	}
	return fmt.Sprintf("line %d of the sheet %q", e.Line, e.sheet)
}

func (r *reading) note(format string, args ...any) {
	r.notes = append(r.notes, fmt.Sprintf(format, args...))
}

func (r *reading) problem(e entry, text string) {
	if e.sheet != "" {
		text = fmt.Sprintf("in the sheet %q: %s", e.sheet, text)
	}
	r.bad = append(r.bad, class.Problem{Line: e.Line, Text: text})
}

// add reads the students of a table. several is whether other sheets are read, too.
func (r *reading) add(l *layout, several bool) {
	before, end := len(r.entries), l.end()
	for i, row := range l.rows {
		e := entry{Listed: l.student(row)}
		if several {
			e.sheet = l.sheet
		}
		switch {
		case row.open || i > l.header && l.swallowed(row):
			r.problem(e, `a quote (") is not closed at the end of its cell; close it, or remove it`)
		case i <= l.header || l.decoration(row, e.Listed):
		case i >= end || remark(e.Listed):
			r.note("%s was left out, because it is not a student: %.60q", e.place(), row.text())
		case e.Name != "" || identified(e.Listed):
			r.addStudent(e, l.damage(row, e.Listed))
		case row.hasError():
			r.note("%s was left out, because it has no name: %.60q", e.place(), row.text())
		}
	}
	if several {
		r.note("the sheet %q was read; students: %d", l.sheet, len(r.entries)-before)
	}
}

// addStudent adds a student, or the problem of the row.
func (r *reading) addStudent(e entry, damage string) {
	var err error
	e.Listed, err = e.Clean()
	switch {
	case damage != "":
		r.problem(e, damage)
		return
	case err != nil:
		r.problem(e, reasonOf(err))
		return
	case strings.ContainsRune(e.Name, utf8.RuneError):
		r.note("%s: letters of %s were lost when the file was saved in another encoding", e.place(), e.Name)
	case grouped.MatchString(e.Number):
		r.note("%s: the number %s keeps its separators; if a spreadsheet has added them, format the column as text", e.place(), e.Number)
	}
	r.entries = append(r.entries, e)
}

// reasonOf returns what is wrong with a student.
func reasonOf(err error) string {
	if malformed, ok := errors.AsType[class.MalformedError](err); ok {
		return malformed.Reason
	}
	return err.Error()
}

// swallowed reports whether two stray quotes have made one name of several lines.
func (l *layout) swallowed(r row) bool {
	return l.separator != "" && l.width() > 1 && slices.ContainsFunc(slices.Concat(l.columns[full], l.columns[first], l.columns[last]), func(at int) bool {
		if at >= len(r.cells) {
			return false
		}
		line, _, several := strings.Cut(strings.TrimSpace(r.cells[at]), "\n")
		return several && strings.Contains(strings.TrimRight(line, ", "), l.separator)
	})
}

// damage returns why the values of a row cannot be trusted, or "".
func (l *layout) damage(r row, one class.Listed) string {
	if n := l.width(); l.separator != "" && len(r.cells) > n {
		// Empty cells at the end do no harm, unless they were pushed there by a name such as "Lovelace, Ada".
		pushed := slices.ContainsFunc(l.columns[full], func(at int) bool {
			return strings.HasPrefix(r.cells[at+1], " ") && userfile.FilledCells(r.cells[at+1])
		})
		if pushed || slices.ContainsFunc(r.cells[n:], userfile.FilledCells) {
			return fmt.Sprintf("it has %d cells, but the headings have %d; put a text that contains %q in quotes, or add a heading", len(r.cells), n, l.separator)
		}
	}
	for _, id := range []identifier{byNumber, byCanvasID, byLogin} {
		if cutNumber.MatchString(id.of(one)) {
			return fmt.Sprintf("a spreadsheet has cut the %s to %s; import the original file, or one in which the column is text", id.name, id.of(one))
		}
	}
	if text := r.at(0); l.width() == 1 && slices.ContainsFunc(strings.Split(text, ","), func(part string) bool {
		return strings.Contains(part, "@") || strings.Contains(text, ",") && hasWord(part) && !strings.ContainsFunc(part, unicode.IsLetter)
	}) {
		return fmt.Sprintf("%q is not just a name; start the list with a heading for each column, such as: Name,Number,E-mail", text)
	}
	return ""
}

// decoration reports whether a row belongs to the form of the list: a rule, a Markdown fence, the headings of the next
// page, the last line of HIS, or what Canvas adds.
func (l *layout) decoration(r row, one class.Listed) bool {
	switch plain(one.Name) {
	case "pointspossible", "manualposting":
		return one.Number == ""
	case "teststudent", "studenttest":
		return l.canvas && one.Number == ""
	}
	text := r.text()
	return !hasWord(text) || strings.HasPrefix(text, "```") || plain(text) == "endhissheet" || l.header >= 0 && slices.Equal(r.cells, l.rows[l.header].cells)
}

// summary matches what people write below a list, in the languages of the headings.
var summary = lazyre.New(userfile.SummaryRow.String() +
	`|^\d+ (?:students?|participants?|rows|records|studierende|teilnehmer|étudiants|estudiantes|alumnos)$` +
	`|^(?:page|seite) \d`)

// remark reports whether a row has a text such as "Total: 30" in place of a name, and nothing that identifies a student.
func remark(one class.Listed) bool {
	return !identified(one) && (summary.MatchString(one.Name) || strings.Contains(one.Name+" ", ": ") || strings.HasPrefix(one.Name, "#"))
}

func identified(one class.Listed) bool {
	return cmp.Or(one.Student, one.Number, one.Email, one.Login, one.CanvasID) != ""
}

// end returns the index of the first row of the footer, or the number of rows if there is none.
func (l *layout) end() int {
	end := len(l.rows)
	for end > l.header+1 && l.footer(end-1) {
		end--
	}
	return end
}

// footer reports whether a row at the end of a table is not a student.
func (l *layout) footer(i int) bool {
	r := l.rows[i]
	one := l.student(r)
	switch {
	case l.decoration(r, one) || remark(one):
		return true
	case one.Name == "":
		return !strings.Contains(r.text(), "@") && (!identified(one) || strings.ContainsAny(cmp.Or(one.Number, one.Login, one.Email), ": "))
	case summary.MatchString(one.Name): // its number is a count or a sum
		return one.Email == "" && one.Student == ""
	}
	// A text with a date or a number, set apart from students who have identifiers.
	return i > l.header+1 && !identified(one) && r.line > l.rows[i-1].line+1 && strings.ContainsFunc(one.Name, unicode.IsDigit) && identified(l.student(l.rows[l.header+1]))
}

// students returns the students of all tables, or all problems.
func (r *reading) students() ([]class.Listed, error) {
	all := r.unique()
	switch {
	case len(r.bad) > 0:
		return nil, r.bad.Sorted()
	case len(all) > class.MaxListed:
		return nil, fmt.Errorf("the list has %d students; the maximum is %d", len(all), class.MaxListed)
	case len(all) == 0:
		return nil, errEmpty
	}
	list := make([]class.Listed, len(all))
	for i, e := range all {
		list[i] = e.Listed
	}
	return list, nil
}

// unique merges rows that name the same student twice, for example for two groups. It adds a problem for each row that
// may or may not be another student.
func (r *reading) unique() (out []entry) {
	type value struct{ kind, key string }
	seen, names := map[value]int{}, map[string][]int{}
	for _, e := range r.entries {
		ids := []identifier{byNumber, byCanvasID, byEmail, byLogin}
		if e.Student != "" { // the class has told its students apart already
			ids = []identifier{byClassID}
		}
		ids = slices.DeleteFunc(ids, func(id identifier) bool { return id.key(e.Listed) == "" })
		if i := slices.IndexFunc(ids, func(id identifier) bool { _, found := seen[value{id.name, id.key(e.Listed)}]; return found }); i >= 0 {
			before := &out[seen[value{ids[i].name, ids[i].key(e.Listed)}]]
			if class.Fold(before.Name) != class.Fold(e.Name) || differentIDs(before.Listed, e.Listed) {
				r.problem(e, fmt.Sprintf("%s has the same %s as %s in %s", e.Name, ids[i].name, before.Name, before.place()))
			}
			before.Group = withGroups(before.Group, e.Group)
			continue
		}
		name := class.Fold(e.Name)
		ambiguous := func(at int) bool { return e.Student == "" && !differentIDs(out[at].Listed, e.Listed) }
		if i := slices.IndexFunc(names[name], ambiguous); i >= 0 {
			r.problem(e, fmt.Sprintf("%s is also in %s, and no number, login or e-mail address tells them apart", e.Name, out[names[name][i]].place()))
		}
		for _, id := range ids {
			seen[value{id.name, id.key(e.Listed)}] = len(out)
		}
		names[name] = append(names[name], len(out))
		out = append(out, e)
	}
	return out
}
