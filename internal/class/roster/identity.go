package roster

import (
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
)

// identifier is a value that only one student has.
type identifier struct {
	name string // in messages
	of   func(class.Listed) string
}

var (
	byClassID  = identifier{"ID", func(l class.Listed) string { return l.Student }}
	byCanvasID = identifier{"Canvas ID", func(l class.Listed) string { return l.CanvasID }}
	byNumber   = identifier{"number", func(l class.Listed) string { return l.Number }}
	byLogin    = identifier{"login", func(l class.Listed) string { return l.Login }}
	byEmail    = identifier{"e-mail address", func(l class.Listed) string { return l.Email }}
	byName     = identifier{"name", nameKey} // which several students may have
)

// columns are the identifiers that an instructor can trust, by their names in `class roster --match`.
var columns = map[string]identifier{"email": byEmail, "login": byLogin, "number": byNumber, "name": byName}

// Columns returns the columns that [CompareBy] accepts, the most reliable one first.
func Columns() []string { return []string{"email", "login", "number", "name"} }

func (id identifier) same(a, b class.Listed) bool { return id.key(a) != "" && id.key(a) == id.key(b) }

func (id identifier) differ(a, b class.Listed) bool { return differ(id.of(a), id.of(b)) }

// key returns the value of a student in the form in which it is compared.
func (id identifier) key(l class.Listed) string { return key(id.of(l)) }

// key returns an identifier in the form in which it is compared, or "" if it identifies no one. Spreadsheets remove the
// zeros at the start of a number, and add separators.
func key(text string) string {
	if strings.ContainsAny(text, ".,+' ") {
		if cutNumber.MatchString(text) {
			return ""
		}
		text = decimal.ReplaceAllString(text, "$1")
		if grouped.MatchString(text) {
			text = plain(text)
		}
	}
	if short := strings.TrimLeft(text, "0"); short != "" && strings.Trim(short, "0123456789") == "" {
		return short
	}
	return class.Fold(given(text))
}

// differ reports whether both texts are known and differ.
func differ(a, b string) bool {
	if a == "" || b == "" {
		return false
	}
	a, b = key(a), key(b)
	return a != "" && b != "" && a != b
}

// otherNumber reports whether two students differ in an identifier that never changes.
func otherNumber(a, b class.Listed) bool {
	return differ(a.Number, b.Number) || differ(a.CanvasID, b.CanvasID)
}

// differentIDs reports whether any identifier tells two students apart. A login that stands in for the e-mail address
// is compared only with logins.
func differentIDs(a, b class.Listed) bool {
	return otherNumber(a, b) || differ(a.Login, b.Login) || a.Email != a.Login && b.Email != b.Login && differ(a.Email, b.Email)
}

// Apart reports whether a number, an account or an e-mail address tells two students apart, so that they can have the
// same name.
func Apart(a, b class.Student) bool { return differentIDs(listed(a), listed(b)) }

func listed(s class.Student) class.Listed {
	return class.Listed{Student: s.ID, Name: s.Name, Family: s.Family, Number: s.Number, Email: s.Email, Group: s.Group, Accounts: s.Accounts}
}
