package roster

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

const usualHeadings = "Name,Number,E-mail,Group"

// noteIgnored names the headings of the columns that are not read. It leaves out the points in a gradebook.
func (r *reading) noteIgnored(l *layout) {
	if l.header < 0 {
		return
	}

	isUsed := map[int]bool{}
	for _, columns := range l.columns {
		for _, at := range columns {
			isUsed[at] = true
		}
	}
	var ignored []string
	for at, heading := range l.rows[l.header].cells {
		if l.headings[at] != "" && !isUsed[at] {
			ignored = append(ignored, heading)
		}
	}

	note := fmt.Sprintf("these columns were ignored: %s; to import one, give it the heading Student number, Login, "+
		"E-mail or Group", quoted(ignored))
	if len(ignored) > 0 && !slices.Contains(r.notes, note) { // several sheets have the same headings
		r.notes = append(r.notes, note)
	}
}

// noHeadings returns the error for a file without a known heading for the names. It quotes the first line as the table
// with the most columns has it.
func noHeadings(tables []table) error {
	var cells []string
	for _, t := range tables {
		if len(t.rows) > 0 && len(t.rows[0].cells) > len(cells) {
			cells = t.rows[0].cells
		}
	}

	const problem = "no line of the file has the headings of a list of students"
	if !slices.ContainsFunc(cells, userfile.FilledCells) {
		return hint.Wrap(errors.New(problem), "add a first line with headings such as: %s", usualHeadings)
	}
	return hint.Wrap(fmt.Errorf("%s: the first one has %s, and none of these is a known heading for names",
		problem, quoted(cells)),
		"if these are headings, rename them to First name, Last name, Number, E-mail and Group; "+
			"otherwise add a first line with headings such as: %s", usualHeadings)
}

// quoted lists the first of some cells.
func quoted(cells []string) string {
	const maxListed = 12

	var listed []string
	for _, cell := range cells[:min(len(cells), maxListed)] {
		listed = append(listed, fmt.Sprintf("%.40q", strings.TrimSpace(cell)))
	}
	if more := len(cells) - maxListed; more > 0 {
		listed = append(listed, fmt.Sprintf("and %d more", more))
	}
	return strings.Join(listed, ", ")
}
