package board

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// plainLetters maps letters that Unicode does not decompose to those beside which people look for them.
var plainLetters = strings.NewReplacer("ł", "l", "ø", "o", "đ", "d", "ð", "d", "ħ", "h", "ı", "i", "ß", "ss", "æ", "ae", "œ", "oe", "þ", "th", "ŋ", "n")

// sortKey returns a name as it is compared for sorting: without case and accents, so that Émile stands after Emil and
// not after Zoë.
func sortKey(name string) string {
	var b strings.Builder
	for _, r := range norm.NFD.String(strings.ToLower(name)) {
		switch {
		case unicode.Is(unicode.Mn, r):
		case unicode.IsLetter(r) || unicode.IsDigit(r):
			b.WriteRune(r)
		default: // a hyphen or an apostrophe separates like a space, and sorts before all letters
			b.WriteByte(' ')
		}
	}
	return plainLetters.Replace(b.String())
}

// sortStudents sorts students by family name if the instructor's roster gives it for any of them, and else by the whole
// name. The family name of a student whom the roster does not name is the last word.
func sortStudents(rows []Row) {
	families := slices.ContainsFunc(rows, func(r Row) bool { return r.Family != "" })
	key := func(r Row) string {
		switch {
		case !families:
			return sortKey(r.Name)
		case r.Family != "":
			return sortKey(r.Family) + "\x00" + sortKey(r.Name)
		}
		return sortKey(r.Name[strings.LastIndex(r.Name, " ")+1:]) + "\x00" + sortKey(r.Name)
	}
	keys := make(map[string]string, len(rows))
	for _, r := range rows {
		keys[r.ID] = key(r)
	}
	slices.SortFunc(rows, func(x, y Row) int {
		return cmp.Or(cmp.Compare(keys[x.ID], keys[y.ID]), cmp.Compare(x.Name, y.Name), cmp.Compare(x.ID, y.ID))
	})
}

// Listed returns the name as in an alphabetical list: "Lovelace, Ada" if the family name is known.
func (row Row) Listed() string {
	if given, found := strings.CutSuffix(row.Name, " "+row.Family); found && row.Family != "" {
		return row.Family + ", " + given
	}
	return row.Name
}
