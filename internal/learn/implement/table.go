package implement

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// tableRow is a row of the contract's first table with the columns request, status and a description.
type tableRow struct {
	request, status, text string
}

var (
	tableHead    = lazyre.New(`^\| request \| status \|`)
	requestInRow = lazyre.New("`([A-Z]+) (/[^`? ]*)")
	placeholder  = lazyre.New(`[A-Z]{2,}`)
	statusInRow  = lazyre.New(`\b[1-5](\d\d|xx)\b`)
)

// rows returns the table of the requests that the program serves. An empty first cell repeats the one above.
func (p *Pattern) rows() (rows []tableRow) {
	text, _ := p.File(labs.GuideFile) // Contract reports if it is missing
	lines := strings.Split(string(text), "\n")
	head := slices.IndexFunc(lines, tableHead.MatchString)
	if head < 0 {
		return nil
	}
	var request string
	for _, line := range lines[min(head+2, len(lines)):] {
		cells := strings.Split(line, "|")
		if len(cells) < 5 {
			break
		}
		if cell := strings.TrimSpace(cells[1]); cell != "" {
			request = cell
		}
		rows = append(rows, tableRow{request, strings.TrimSpace(cells[2]), strings.TrimSpace(cells[3])})
	}
	return rows
}

// describes reports whether the row is about a request such as "PUT /joins/bread". A word in capitals is any text.
func (r tableRow) describes(route string) bool {
	found := requestInRow.FindStringSubmatch(r.request)
	if found == nil {
		return false
	}
	path := placeholder.ReplaceAllString(regexp.QuoteMeta(found[2]), ".*")
	return regexp.MustCompile(`^` + found[1] + " " + path + `($|\?)`).MatchString(route)
}

func (r tableRow) has(status int) bool {
	return slices.ContainsFunc(statusInRow.FindAllString(r.status, -1), func(listed string) bool {
		return strings.HasPrefix(strconv.Itoa(status), strings.TrimRight(listed, "x"))
	})
}

// rowsFor returns the rows that a request breaks: those of the statuses that it should have got, or else that of its
// own status. A row without a number stands for the statuses that no other row has.
func (p *Pattern) rowsFor(c culprit) (broken []tableRow) {
	all := slices.DeleteFunc(p.rows(), func(r tableRow) bool { return !r.describes(c.route) })
	statuses := c.wanted
	if got, err := strconv.Atoi(strings.Split(c.Response, " ")[0]); err == nil && len(statuses) == 0 {
		statuses = []int{got}
	}
	unlisted := slices.ContainsFunc(statuses, func(status int) bool {
		return !slices.ContainsFunc(all, func(r tableRow) bool { return r.has(status) })
	})
	for _, r := range all {
		if slices.ContainsFunc(statuses, r.has) || unlisted && !statusInRow.MatchString(r.status) {
			broken = append(broken, r)
		}
	}
	if broken == nil {
		return all
	}
	return broken
}

// quoteRows returns the rows of the table that a failure concerns, or "". That is so if a response has a wrong status,
// or if the broken rule refers to the table.
func (p *Pattern) quoteRows(rule int, culprits []culprit) string {
	byRule := strings.Contains(p.quote(rule), "table")
	for _, c := range slices.Backward(culprits) {
		if !slices.Contains(p.Format.Implement.Services, c.To) || !byRule && len(c.wanted) == 0 {
			continue
		}
		var b strings.Builder
		for i, r := range p.rowsFor(c) {
			if i == 0 {
				b.WriteString("The table for " + r.request + ":")
			}
			b.WriteString("\n  " + r.status + ": " + r.text)
		}
		return b.String()
	}
	return ""
}
