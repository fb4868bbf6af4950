package roster

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
)

// Difference is what a list changes in a class.
type Difference struct {
	// Students are the new and the changed students. New ones have no ID.
	Students []class.Student
	// Report describes the changes.
	Report class.Imported
}

// Compare finds the students of a list in the class: by their identifiers, and last by name. It returns a problem for
// each line that fits several students, or whose name and identifiers disagree with the class. Students who are not in
// the list stay as they are. Groups that differ only in case or spaces get the spelling that the class has, or else the
// first one in the list.
func Compare(known []class.Student, list []class.Listed) (Difference, class.Problems) {
	return CompareBy(known, list, "")
}

// CompareBy is like [Compare], but trusts one of the [Columns]: a line is about the student with the same value there,
// and not about a student with another value, whatever the other columns say. A student who is not in the list loses
// an identifier that the list gives to another one.
func CompareBy(known []class.Student, list []class.Listed, column string) (Difference, class.Problems) {
	m := matching{owner: map[int]int{}, taken: map[int]bool{}, settled: map[int]bool{}}
	known, m.list = withoutMerged(known, list)
	for _, s := range known {
		m.known = append(m.known, listed(s))
	}
	m.holders = holdersOf(m.known)
	if id, found := columns[column]; found {
		m.trust(id)
	}
	m.find(byClassID.of, byClassID.of, never)
	m.find(byCanvasID.key, byCanvasID.key, never)
	// Earlier versions stored a Canvas ID or a login as the number if the list had no other one.
	m.find(byNumber.key, byCanvasID.key, func(s, one class.Listed) bool { return s.CanvasID != "" || nameKey(s) != nameKey(one) })
	m.find(byNumber.key, byNumber.key, never)
	m.find(byLogin.key, byLogin.key, otherNumber)
	m.find(byNumber.key, byLogin.key, func(s, one class.Listed) bool {
		return s.Login != "" || cmp.Or(one.Number, one.CanvasID) != "" && nameKey(s) != nameKey(one)
	})
	m.find(byEmail.key, byEmail.key, otherNumber)
	again := map[string]int{}
	for i, one := range m.list {
		if _, found := m.owner[i]; !found {
			again[nameKey(one)]++
		}
	}
	// If the list has two new students of one name, it does not say which of them has joined already.
	m.find(nameKey, nameKey, func(s, one class.Listed) bool { return again[nameKey(one)] > 1 || differentIDs(s, one) })
	m.conflicts()
	if len(m.bad) > 0 {
		return Difference{}, m.bad.Sorted()
	}
	out := m.difference(known)
	out.Report.Same += len(list) - len(m.list)
	return out, nil
}

func never(_, _ class.Listed) bool { return false }

// withoutMerged returns the students without their merged records, and the lines that are not about such a record.
func withoutMerged(known []class.Student, list []class.Listed) ([]class.Student, []class.Listed) {
	list = slices.Clone(list)
	for _, s := range known {
		if s.MergedInto == "" {
			continue
		}
		record, kept := listed(s), listed(find(known, s.MergedInto))
		list = slices.DeleteFunc(list, func(one class.Listed) bool {
			if nameKey(record) != nameKey(one) {
				return false
			}
			own, other := compared(record, one), compared(kept, one)
			fitsKept := other.differ == 0 && (other.same > 0 || nameKey(kept) == nameKey(one))
			return own.differ == 0 && (own.same > 0 || !identified(one)) && !fitsKept
		})
	}
	return slices.DeleteFunc(slices.Clone(known), func(s class.Student) bool { return s.MergedInto != "" }), list
}

// trust matches the lines and students that are the only ones with a value in a column.
func (m *matching) trust(id identifier) {
	m.trusted = &id
	lines := holdersOf(m.list)
	for i, one := range m.list {
		if students := m.holders.of(id, one); len(students) == 1 && len(lines.of(id, one)) == 1 {
			m.owner[i], m.taken[students[0]], m.settled[i] = students[0], true, true
		}
	}
}

// nameKey returns a name in the form in which it is compared. A student may have joined as "Lovelace, Ada".
func nameKey(l class.Listed) string {
	name, _ := turned(l.Name)
	return class.Fold(name)
}

// matching assigns the students of a class to the lines of a list.
type matching struct {
	known, list []class.Listed
	owner       map[int]int  // index of the student for each line that has one
	taken       map[int]bool // by index of the student
	holders     holders
	trusted     *identifier  // nil if the instructor has named no column
	settled     map[int]bool // lines that need no further check
	bad         class.Problems
}

// find assigns the student with the same key to each line that has none, unless other tells them apart.
func (m *matching) find(ofStudent, ofLine func(class.Listed) string, other func(s, one class.Listed) bool) {
	students := map[string][]int{}
	for at, s := range m.known {
		if k := ofStudent(s); k != "" && !m.taken[at] {
			students[k] = append(students[k], at)
		}
	}
	for i, one := range m.list {
		if _, found := m.owner[i]; found || m.settled[i] {
			continue
		}
		found := slices.DeleteFunc(slices.Clone(students[ofLine(one)]), func(at int) bool {
			return m.taken[at] || m.released(at, one) || other(m.known[at], one)
		})
		switch len(found) {
		case 0:
		case 1:
			m.owner[i], m.taken[found[0]] = found[0], true
		default:
			m.settled[i] = true
			m.bad = append(m.bad, class.Problem{Line: one.Line, Text: fmt.Sprintf("the class has %d students to whom %s can refer; add the number to the list", len(found), one.Name)})
		}
	}
}

func (m *matching) difference(known []class.Student) Difference {
	out := Difference{Report: class.Imported{Added: []class.Change{}, Changed: []class.Change{}, Others: []string{}}}
	groups := map[string]string{}
	for _, one := range slices.Concat(m.known, m.list) {
		for _, group := range class.Groups(one.Group) {
			groups[class.FoldGroup(group)] = cmp.Or(groups[class.FoldGroup(group)], group)
		}
	}
	for i, one := range m.list {
		one.Group = respelled(one.Group, groups)
		at, found := m.owner[i]
		if !found {
			out.Students = append(out.Students, class.Student{Name: one.Name, Family: one.Family, Number: one.Number, Email: one.Email, Group: one.Group, Accounts: one.Accounts})
			out.Report.Added = append(out.Report.Added, class.Change{Listed: one})
			continue
		}
		s := known[at]
		if s.Dropped {
			out.Report.Dropped = append(out.Report.Dropped, s.Name)
		}
		what := update(&s, news(s, one))
		if len(what) == 0 {
			out.Report.Same++
			continue
		}
		out.Students = append(out.Students, s)
		out.Report.Changed = append(out.Report.Changed, class.Change{Listed: one, ID: s.ID, What: what})
	}
	for at, s := range known {
		if !m.taken[at] && !s.Dropped {
			out.Report.Others = append(out.Report.Others, s.Name)
		}
	}
	slices.Sort(out.Report.Others)
	if m.trusted != nil {
		m.withdraw(known, &out)
	}
	return out
}

// withdraw takes from the students the identifiers that the list gives to others, so that no export names two students
// in the same way.
func (m *matching) withdraw(known []class.Student, out *Difference) {
	lines := holdersOf(m.list)
	for at, s := range known {
		changed := slices.IndexFunc(out.Students, func(other class.Student) bool { return other.ID == s.ID })
		if changed >= 0 {
			s = out.Students[changed]
		}
		isOwn := func(line int) bool { owner, found := m.owner[line]; return found && owner == at }
		change := class.Change{ID: s.ID}
		for i, value := range []*string{&s.Number, &s.Email, &s.Login, &s.CanvasID} { // in the order of identifiers
			if others := lines.of(identifiers[i], listed(s)); len(others) > 0 && !slices.ContainsFunc(others, isOwn) {
				taker := m.list[others[0]]
				what := fmt.Sprintf("%s: none, because %s has %s", identifiers[i].name, taker.Name, *value)
				*value = ""
				change.Listed, change.What = listed(s), append(change.What, what)
				change.Line = taker.Line
			}
		}
		switch {
		case change.What == nil:
			continue
		case changed >= 0:
			out.Students[changed] = s
		default:
			out.Students = append(out.Students, s)
		}
		out.Report.Changed = append(out.Report.Changed, change)
	}
}

// respelled returns a student's groups in the spellings that the class uses.
func respelled(groups string, spellings map[string]string) string {
	list := class.Groups(groups)
	for i, group := range list {
		list[i] = spellings[class.FoldGroup(group)]
	}
	return strings.Join(list, ", ")
}

// withGroups returns a student's groups with further ones.
func withGroups(groups, further string) string {
	if groups == "" || further == "" || class.InGroup(groups, further) {
		return cmp.Or(groups, further)
	}
	return groups + ", " + further
}

// news returns a line without the values that are only another form of what the class has.
func news(s class.Student, one class.Listed) class.Listed {
	if name, _ := turned(s.Name); name != s.Name && name == one.Name {
		one.Name, one.Family = "", ""
	}
	if strings.TrimLeft(s.Number, "0") == one.Number { // a spreadsheet has removed the zeros
		one.Number = ""
	}
	if class.InGroup(s.Group, one.Group) && class.InGroup(one.Group, s.Group) {
		one.Group = ""
	}
	if one.Email == one.Login && s.Email != "" { // one of the two may stand in for the other
		if s.Login == "" && one.Login == s.Email {
			one.Login = ""
		}
		if s.Email != s.Login {
			one.Email = ""
		}
	}
	return one
}

// update gives a student the values of a line, and describes the changes. A missing value changes nothing.
func update(s *class.Student, one class.Listed) (what []string) {
	if s.CanvasID == "" && one.Number == "" && one.CanvasID != "" && s.Number == one.CanvasID {
		what, s.Number = append(what, fmt.Sprintf("number: none, because %s is the Canvas ID", s.Number)), ""
	}
	for _, field := range []struct {
		name string
		old  *string
		now  string
	}{
		{"name", &s.Name, one.Name}, {"family name", &s.Family, one.Family}, {"number", &s.Number, one.Number}, {"e-mail", &s.Email, one.Email},
		{"group", &s.Group, one.Group}, {"login", &s.Login, one.Login}, {"Canvas ID", &s.CanvasID, one.CanvasID},
	} {
		if field.now != "" && field.now != *field.old {
			what = append(what, fmt.Sprintf("%s: %s", field.name, strings.TrimPrefix(*field.old+" -> "+field.now, " -> ")))
			*field.old = field.now
		}
	}
	return what
}
