package server

import (
	"cmp"
	"html/template"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// rowsPerPage is the number of students that the instructor's page shows at a time.
const rowsPerPage = 100

// table is the part of the students that a request selects with the parameters find, group, sort, order and
// page.
type table struct {
	Find, Group, sort, order string
	Shown                    []deskRow
	// Groups are those of all students.
	Groups []string
	// First and Last are the positions of the shown students among the Found ones.
	First, Last, Found int
	// Previous and Next are the addresses of those pages, or "".
	Previous, Next string
}

// tableOf selects among rows, which are sorted by name. It changes them.
func tableOf(rows []deskRow, query url.Values) table {
	t := table{Find: query.Get("find"), sort: cmp.Or(query.Get("sort"), "name"), order: "ascending"}
	t.Group, t.Groups = query.Get("group"), withChosen(groupsOf(rows), query.Get("group"))
	matches := t.search()
	rows = slices.DeleteFunc(rows, func(r deskRow) bool {
		isInGroup := t.Group == "" || class.InGroup(r.Group, t.Group)
		return !isInGroup || !matches(r.Row)
	})

	sign := 1
	if query.Get("order") == "descending" {
		t.order, sign = "descending", -1
	}
	slices.SortFunc(rows, func(x, y deskRow) int {
		return cmp.Or(sign*cmp.Compare(x.value(t.sort), y.value(t.sort)), x.position-y.position)
	})
	page, _ := strconv.Atoi(query.Get("page")) // otherwise it is the first one
	page = min(max(1, page), 1+(len(rows)-1)/rowsPerPage)
	t.First, t.Last, t.Found = (page-1)*rowsPerPage+1, min(page*rowsPerPage, len(rows)), len(rows)
	t.Shown = rows[t.First-1 : t.Last]
	if page > 1 {
		t.Previous = t.address(page - 1)
	}
	if t.Last < t.Found {
		t.Next = t.address(page + 1)
	}
	return t
}

// groupsOf returns the groups of some students, sorted and each in one spelling.
func groupsOf[Row interface{ Groups() []string }](rows []Row) (groups []string) {
	for _, r := range rows {
		groups = append(groups, r.Groups()...)
	}
	compare := func(x, y string) int { return strings.Compare(class.FoldGroup(x), class.FoldGroup(y)) }
	slices.SortStableFunc(groups, compare)
	return slices.CompactFunc(groups, func(x, y string) bool { return compare(x, y) == 0 })
}

// withChosen returns the options of a menu. They include the chosen one even if it no longer exists, because the menu
// must show what the page selects.
func withChosen(options []string, chosen string) []string {
	if chosen == "" || slices.Contains(options, chosen) {
		return options
	}
	return append(options, chosen)
}

// search returns the test for the text in the search field. The name of a group, with or without the word "group",
// selects only that group: a name such as A is also a part of most students' names.
func (t table) search() func(board.Row) bool {
	plain := func(name string) string { return strings.TrimPrefix(class.FoldGroup(name), "group") }
	for _, group := range t.Groups {
		if plain(group) == plain(t.Find) && plain(group) != "" {
			return func(row board.Row) bool { return class.InGroup(row.Group, group) }
		}
	}
	return board.Search(t.Find)
}

func (t table) address(page int) string {
	query := url.Values{"find": {t.Find}, "sort": {t.sort}, "order": {t.order}, "page": {strconv.Itoa(page)}}
	query.Set("group", t.Group)
	return "/?" + query.Encode() + "#roster-title"
}

// Order returns ascending or descending for the column that the table is sorted by, and otherwise "".
func (t table) Order(column string) string {
	if column != t.sort {
		return ""
	}
	return t.order
}

// value returns what a column is sorted by.
func (r deskRow) value(column string) float64 {
	switch lab, isLab := strings.CutPrefix(column, "lab "); {
	case isLab:
		p, _ := inLab(r.Row, lab)
		return share(p.Passed, p.Of)
	case column == "points":
		return r.Points
	case column == "check":
		return float64(r.Check)
	case column == "last":
		return float64(cmp.Or(r.Last, new(time.Time)).UnixMilli())
	}
	return float64(r.position)
}

// namesApart returns a text of an entry as HTML in which each name has a writing direction of its own. Otherwise, a
// browser mixes the words of neighbouring names that are written from right to left.
func namesApart(entry class.Attention, text string) template.HTML {
	var names, pairs []string
	for _, who := range append([]class.Concerned{{Name: entry.Name}}, entry.Students...) {
		if strings.ContainsFunc(who.Name, func(r rune) bool { return r > unicode.MaxLatin1 }) {
			names = append(names, template.HTMLEscapeString(who.Name), template.HTMLEscapeString(quote.Words(who.Name)))
		}
	}
	slices.SortFunc(names, func(x, y string) int { return len(y) - len(x) }) // one may begin with another
	for _, name := range names {
		pairs = append(pairs, name, "<bdi>"+name+"</bdi>")
	}
	escaped := strings.NewReplacer(pairs...).Replace(template.HTMLEscapeString(text))
	return template.HTML(escaped)
}
