package score

import (
	"fmt"
	"slices"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/roster"
)

// changeRoster changes who is in the class, or how they are listed. No mark may change or move to another person.
func (t *term) changeRoster() {
	before := t.marksByPerson()
	switch m := pick(t, t.students...); t.random.IntN(5) {
	case 0:
		s := t.records[t.recordOf(m.person)]
		s.Dropped = !s.Dropped && len(t.board().View().Students) > 1
		t.store(s)
	case 1:
		t.joinAgain(m)
	default:
		t.importChangedList()
	}
	after := t.marksByPerson()
	for person, marks := range before {
		require.Equal(t.t, marks, after[person], "the marks of %s", person)
	}
}

// marksByPerson returns each student's marks by the e-mail address, which is the only value that no list gets wrong.
func (t *term) marksByPerson() map[string][]board.Mark {
	b, found := t.board(), map[string][]board.Mark{}
	view := b.View()
	for _, row := range slices.Concat(view.Students, view.Dropped) {
		require.NotContains(t.t, found, row.Email, "two students have this address")
		found[row.Email] = b.Marks(row.ID)
		for i := range found[row.Email] {
			found[row.Email][i].Name = ""
		}
	}
	return found
}

func (t *term) recordOf(id string) int {
	return slices.IndexFunc(t.records, func(s class.Student) bool { return s.ID == id })
}

// joinAgain lets a student go on under a second record, which the instructor merges.
func (t *term) joinAgain(m *machine) {
	if s := t.records[t.recordOf(m.person)]; s.Dropped || len(s.Records()) > 3 {
		return
	}
	second := class.Student{ID: fmt.Sprint(m.person, "-", len(t.records)), Name: fmt.Sprint("Guest ", len(t.records))}
	t.store(second)
	changed, err := roster.Merge(t.records, second.ID, m.person)
	require.NoError(t.t, err)
	t.store(changed...)
	m.id = second.ID
	clear(m.sent) // the machine submits everything again
}

// importChangedList imports a list as a university changes it. If it is refused, the instructor trusts the addresses.
func (t *term) importChangedList() {
	var list []class.Listed
	for _, s := range t.records {
		if s.MergedInto == "" {
			list = append(list, class.Listed{Name: s.Name, Number: s.Number, Email: s.Email})
		}
	}
	a, b := &list[t.random.IntN(len(list))], &list[t.random.IntN(len(list))]
	fresh := fmt.Sprint(t.now().Unix())
	switch t.random.IntN(6) {
	case 0:
		a.Number, b.Number = b.Number, a.Number
	case 1:
		a.Name, b.Name = b.Name, a.Name
	case 2:
		a.Number = fresh
	case 3:
		a.Name = "Student " + fresh
	case 4:
		a.Group = pick(t, "A", "B", "A, B")
	default: // the numbers count the rows, and a student enrols late, perhaps in the place of another one
		late, at := class.Listed{Name: "Student " + fresh, Email: fresh + "@example.org"}, t.random.IntN(len(list))
		list = slices.Replace(list, at, at+t.random.IntN(2), late)
		for i := range list {
			list[i].Number = fmt.Sprint(i + 1)
		}
	}
	found, bad := roster.Compare(t.records, list)
	if len(bad) > 0 {
		require.Empty(t.t, found.Students)
		found, bad = roster.CompareBy(t.records, list, "email")
		require.Empty(t.t, bad)
	}
	for _, s := range found.Students {
		if s.ID == "" {
			s.ID = fmt.Sprint("late-", len(t.records))
		}
		t.store(s)
	}
	again, bad := roster.Compare(t.records, list)
	require.Empty(t.t, bad)
	require.Empty(t.t, again.Students, "the class agrees with the list now")
}
