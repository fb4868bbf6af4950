package experiment

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

const (
	// maxNamed is the number of changes up to which an edit is named after them. More are named after the file.
	maxNamed = 4
	// maxName is the width of a name, without a count at its end.
	maxName = 30
	// minKey is the width to which a setting's key may be cut. If its values leave less, they stand alone.
	minKey = 9
)

// editName returns a new name for the row of an edit, such as "limit 20 → 40".
func (l Log) editName(lines []trylist.Line) string {
	name := "your edit"
	switch changes := replacementsIn(lines); {
	case len(changes) > maxNamed:
		name = "your " + cell.Middle(cell.Sanitize(lines[0].Where), maxName-len("your "))
	case len(changes) > 0:
		name = l.nameOf(changes)
	}

	free := name
	for n := 2; slices.ContainsFunc(l, func(e Entry) bool { return e.Design == free }); n++ {
		free = fmt.Sprintf("%s #%d", name, n)
	}
	return free
}

// nameOf lists some changes. If they do not fit, it names one that no other row has, and counts the others.
func (l Log) nameOf(changes []replacement) string {
	var names []string
	for i, r := range changes {
		if i > 0 && r.key == changes[i-1].key {
			r.key = ""
		}
		names = append(names, r.name())
	}
	if all := strings.Join(names, ", "); cell.Width(all) <= maxName {
		return all
	}

	isNew := func(r replacement) bool {
		return !slices.ContainsFunc(l, func(e Entry) bool { return slices.Contains(replacementsIn(e.EditLines), r) })
	}
	isAddition := func(r replacement) bool { return r.from == "" }
	candidates := slices.Concat(slices.DeleteFunc(slices.Clone(changes), isAddition), changes) // a new value says more
	named := candidates[max(slices.IndexFunc(candidates, isNew), 0)]
	return fmt.Sprintf("%s +%d", named.name(), len(changes)-1)
}

// name describes the change in at most maxName columns.
func (r replacement) name() string {
	const arrow = " → "
	key, from, to := cell.Sanitize(r.key), cell.Sanitize(r.from), cell.Sanitize(r.to)
	switch {
	case from == "":
		return firstWords("+ "+to, maxName)
	case to == "":
		return firstWords("- "+from, maxName)
	}

	if room := maxName - cell.Width(" "+from+arrow+to); key != "" && room >= min(cell.Width(key), minKey) {
		key = cell.Middle(key, room) + " "
	} else {
		key = ""
	}
	room := maxName - cell.Width(key+arrow)
	from = firstWords(from, max(room/2, room-cell.Width(to)))
	return key + from + arrow + firstWords(to, room-cell.Width(from))
}

// firstWords shortens a text to a width. It ends with a whole word if that keeps more than half of it.
func firstWords(text string, width int) string {
	if cell.Width(text) <= width {
		return text
	}

	kept := cell.Head(text, width-1)
	if end := strings.LastIndexByte(cell.Head(text, width), ' '); end > len(kept)/2 {
		kept = text[:end]
	}
	return kept + "…"
}
