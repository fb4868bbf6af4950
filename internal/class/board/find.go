package board

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
)

// Named returns the student with the given ID or number, or else with that name, e-mail address or account.
func (v View) Named(who string) (Row, error) {
	var found []Row
	for _, row := range slices.Concat(v.Students, v.Dropped) {
		if row.ID == who || (who != "" && row.Number == who) {
			return row, nil
		}
		same := func(text string) bool { return text != "" && class.Fold(text) == class.Fold(who) }
		if same(row.Name) || same(row.Label()) || same(row.Email) || same(row.Login) || same(row.CanvasID) {
			found = append(found, row)
		}
	}
	switch len(found) {
	case 0:
		return Row{}, fmt.Errorf("no student in this class is called %q", who)
	case 1:
		return found[0], nil
	}
	var text strings.Builder
	fmt.Fprintf(&text, "%d students are called %q; use the ID:", len(found), who)
	for _, row := range found {
		fmt.Fprintf(&text, "\n  %s  %s", row.ID,
			strings.TrimSpace(Identifiers(row.Number, row.Accounts)+" "+row.Email))
	}
	return Row{}, errors.New(text.String())
}

// AllNamed returns the students with some names, each one once.
func (v View) AllNamed(names []string) (rows []Row, err error) {
	for _, name := range names {
		row, err := v.Named(name)
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(rows, func(other Row) bool { return other.ID == row.ID }) {
			rows = append(rows, row)
		}
	}
	return rows, nil
}

// EachNamed is like AllNamed, but returns one student for each name.
func (v View) EachNamed(names []string) (rows []Row, err error) {
	rows = make([]Row, len(names))
	for i, name := range names {
		if rows[i], err = v.Named(name); err != nil {
			return nil, err
		}
	}
	return rows, nil
}

// Identifiers returns a student's number, login and Canvas ID for a table.
func Identifiers(number string, a class.Accounts) string {
	var all []string
	for _, id := range [][2]string{{"", number}, {"login ", a.Login}, {"Canvas ID ", a.CanvasID}} {
		if id[1] != "" {
			all = append(all, id[0]+id[1])
		}
	}
	return strings.Join(all, ", ")
}
