package board

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/ddsctl/ddsctl/internal/class"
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

// Label returns the name, with what tells the student from namesakes: "Ada Lovelace (0042)".
func (row Row) Label() string { return Labelled(row.Name, row.Tag) }

// Labelled returns a name with the Tag of its Row.
func Labelled(name, tag string) string {
	if tag == "" {
		return name
	}
	return name + " (" + tag + ")"
}

// tagsOf returns an identifier for each student whose name another one has too, by ID. Commands accept it as a name.
func tagsOf(people []*student) map[string]string {
	namesakes := map[string][]*student{}
	for _, s := range people {
		name := class.Fold(s.Name)
		namesakes[name] = append(namesakes[name], s)
	}

	tags := map[string]string{}
	for _, group := range namesakes {
		if len(group) == 1 {
			continue
		}
		uses := map[string]int{}
		for _, s := range group {
			for _, id := range s.identifiers() {
				uses[class.Fold(id)]++
			}
		}
		for _, s := range group {
			own := without(s.identifiers(), func(id string) bool { return uses[class.Fold(id)] > 1 })
			tags[s.ID] = cmp.Or(append(own, s.ID)...)
		}
	}
	return tags
}

func (s *student) identifiers() []string {
	return slices.Compact([]string{s.Number, s.Login, s.Email, s.CanvasID})
}

// Other ways to type a name, besides leaving out its accents.
var (
	spelledOut    = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "ø", "oe", "å", "aa", "đ", "dj")
	noPunctuation = strings.NewReplacer("'", "", "’", "", "-", "")
)

// Search returns a test for the students whose name, identifiers or groups contain each word of a text. It ignores
// case, accents and punctuation.
func Search(text string) func(Row) bool {
	words := strings.Fields(sortKey(text))
	return func(row Row) bool {
		if len(words) == 0 {
			return true
		}

		name := strings.ToLower(row.Name)
		all := sortKey(strings.Join([]string{
			name, spelledOut.Replace(name), noPunctuation.Replace(name),
			row.Tag, row.Number, row.Login, row.Email, row.CanvasID, row.Group,
		}, " "))
		return !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(all, word) })
	}
}
