package roster

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/ddsctl/ddsctl/internal/class"
)

// identifiers are the values that a list can change, and that no two students may have in common.
var identifiers = []identifier{byNumber, byEmail, byLogin, byCanvasID}

// holders finds the students of a class by an identifier or by the name.
type holders map[[2]string][]int

func holdersOf(known []class.Listed) holders {
	h := holders{}
	for at, s := range known {
		for _, id := range append(identifiers, byName) {
			if k := id.key(s); k != "" {
				h[[2]string{id.name, k}] = append(h[[2]string{id.name, k}], at)
			}
		}
	}
	return h
}

func (h holders) of(id identifier, one class.Listed) []int { return h[[2]string{id.name, id.key(one)}] }

// conflicts adds a problem for each line that could be about another student than the one that it was matched with.
func (m *matching) conflicts() {
	for i, one := range m.list {
		if m.settled[i] {
			continue
		}
		if text := m.conflict(i, one); text != "" {
			m.bad = append(m.bad, class.Problem{Line: one.Line, Text: text})
		}
	}
}

func (m *matching) conflict(i int, one class.Listed) string {
	at, found := m.owner[i]
	if found {
		if text := m.doubt(at, one); text != "" {
			return text
		}
	}
	for _, id := range identifiers {
		holders := m.holders.of(id, one)
		if found && slices.Contains(holders, at) {
			continue
		}
		for _, other := range holders {
			if !m.released(other, one) {
				return disagreement(one, id, m.known[other])
			}
		}
	}
	if found {
		return ""
	}
	for _, other := range m.holders.of(byName, one) {
		// One identifier that differs may be a corrected typo. Two are those of a namesake.
		if s := m.known[other]; !m.taken[other] && !m.released(other, one) && compared(s, one).differ == 1 {
			return disagreement(one, byName, s)
		}
	}
	return ""
}

// released reports whether the column that the instructor trusts says that a line is not about a student. It cannot
// say so if the name and another identifier agree: then the value in that column has changed.
func (m *matching) released(at int, one class.Listed) bool {
	s := m.known[at]
	return m.trusted != nil && m.trusted.differ(s, one) && (!byName.same(s, one) || compared(s, one).personal == 0)
}

// doubt returns why a line may not be about the student whom an identifier has found, or "" if it is.
func (m *matching) doubt(at int, one class.Listed) string {
	s := m.known[at]
	c := compared(s, one)
	var sure bool
	switch {
	case nameKey(s) == nameKey(one):
		sure = c.differ == 0 || c.differ == 1 && c.personal > 0 || byClassID.same(s, one)
	case c.differ == 0 && len(m.holders.of(byName, one)) == 0:
		sure = c.same > 1 || c.personal > 0 && shareAWord(s.Name, one.Name)
	}
	if sure {
		return ""
	}
	return disagreement(one, c.by, s)
}

// comparison counts the identifiers that a student and a line have in common, and those that differ.
type comparison struct {
	same, differ int
	// personal is the number of common ones that cannot be the number of a row.
	personal int
	by       identifier // one of the common ones, or the name
}

func compared(s, one class.Listed) comparison {
	// Earlier versions stored a Canvas ID or a login as the number.
	switch number := key(s.Number); {
	case number == "" || number == key(one.Number):
	case s.CanvasID == "" && number == key(one.CanvasID):
		s.CanvasID, s.Number = s.Number, ""
	case s.Login == "" && number == key(one.Login):
		s.Login, s.Number = s.Number, ""
	}
	standsIn := s.Email == s.Login || one.Email == one.Login
	if standsIn && (!byEmail.same(s, one) || byLogin.same(s, one)) {
		one.Email = ""
	}
	c := comparison{by: byName}
	for _, id := range slices.Backward(append(identifiers, byClassID)) {
		switch {
		case id.same(s, one):
			c.same, c.by = c.same+1, id
			if id.name != byNumber.name || !isRowNumber(one.Number) {
				c.personal++
			}
		case id.name != byClassID.name && id.differ(s, one):
			c.differ++
		}
	}
	return c
}

// isRowNumber reports whether a number is so small that it may only count the rows of a list.
func isRowNumber(number string) bool {
	number = key(number)
	return len(number) < 4 && strings.Trim(number, "0123456789") == ""
}

func shareAWord(a, b string) bool {
	separates := func(r rune) bool { return unicode.IsSpace(r) || unicode.IsPunct(r) }
	words := func(name string) []string { return strings.FieldsFunc(class.Fold(name), separates) }
	return slices.ContainsFunc(words(a), func(word string) bool { return slices.Contains(words(b), word) })
}

func disagreement(one class.Listed, common identifier, s class.Listed) string {
	return fmt.Sprintf("%s has the %s that the class has for %s", described(one), common.name, described(s))
}

// described returns a student's name with the identifiers.
func described(l class.Listed) string {
	var values []string
	for _, id := range identifiers {
		if value := id.of(l); value != "" && !slices.Contains(values, value) {
			values = append(values, value)
		}
	}
	if len(values) == 0 {
		return l.Name
	}
	return fmt.Sprintf("%s (%s)", l.Name, strings.Join(values, ", "))
}

// Advice returns how the instructor can resolve the problems that [Compare] has found.
func Advice(known []class.Student, list []class.Listed) string {
	const merge = "\nif the class has two records of one student, combine them: " +
		"ddsctl class roster --merge 'DUPLICATE' 'STUDENT'"
	for _, column := range Columns() {
		if found, bad := CompareBy(known, list, column); len(bad) == 0 && keepsNames(known, found) {
			return fmt.Sprintf("correct the file; if it is right, add --match %s: grades then stay with the %s, "+
				"and the other values are corrected (--dry-run shows how)", column, columns[column].name) + merge
		}
	}
	return "correct the file; if it is right, name the column that grades stay with: --match " +
		strings.Join(Columns(), ", ") + " (--dry-run shows the result)" + merge
}

// keepsNames reports whether an import neither renames a student nor adds a second one with the same name.
func keepsNames(known []class.Student, found Difference) bool {
	owners := map[string][]string{}
	for _, s := range known {
		owners[nameKey(listed(s))] = append(owners[nameKey(listed(s))], s.ID)
	}
	return !slices.ContainsFunc(found.Students, func(s class.Student) bool {
		ids := owners[nameKey(listed(s))]
		return (s.ID != "" || len(ids) > 0) && !slices.Contains(ids, s.ID)
	})
}
