package workload

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/ddsctl/ddsctl/lib/userfile"
)

// This file finds the rows of a CSV file that are not data, such as units and totals. It knows no words. Each row is
// compared with the rest of its columns: what nearly all cells of a column are, its cell must be too, and its numbers
// must not be computed from the others.

// checkFit returns an error that names the rows that do not fit their columns.
func (s Spec) checkFit() error {
	const maxNamed = 5
	if s.SendAllRows {
		return nil
	}
	t, err := tableOf(s.Inputs.CSV)
	if err != nil {
		return err
	}

	columns, lastLine, err := t.profile(s.wordsInBraces())
	if err != nil {
		return err
	}

	var named []string
	for row, err := range t.rows() {
		if err != nil {
			return err
		}

		why := columns.misfit(row.Cells, row.Line == lastLine)
		if t.repeatsHeadings(row.Cells) {
			why = "repeats the headings"
		}
		if why != "" {
			named = append(named, fmt.Sprintf("line %d %s", row.Line, why))
		}
		if len(named) == maxNamed {
			break
		}
	}

	if named == nil {
		return nil
	}
	return fmt.Errorf("has a row that does not fit its columns, like one of units or totals (%s): "+
		"remove it, or add `send_all_rows: true` to the workload if it is data", strings.Join(named, "; "))
}

// repeatsHeadings reports whether a row begins a file that was appended, perhaps with its byte order mark.
func (t table) repeatsHeadings(cells []string) bool {
	const padding = " \ufeff"
	return len(cells) > 1 && slices.EqualFunc(cells, t.headings[:len(cells)], func(cell, heading string) bool {
		return strings.Trim(cell, padding) == strings.Trim(heading, padding)
	})
}

// profile describes each column of a table.
type profile []columnProfile

type columnProfile struct {
	name                   string
	used                   bool // by the workload
	empty, numbers, others int  // cells

	// The column's numbers, read with each of decimalMarks. above grows while the rows are compared.
	all, above [len(decimalMarks)]amounts
}

// decimalMarks are both tried, because 1,250 does not show which of them a file uses.
var decimalMarks = [...]rune{'.', ','}

// profile also returns the line of the last row.
func (t table) profile(used words) (columns profile, lastLine int, _ error) {
	for i, name := range t.columns {
		columns = append(columns, columnProfile{name: name, used: used.name(name) || used.name(t.headings[i])})
	}

	for row, err := range t.rows() {
		if err != nil {
			return nil, 0, err
		}
		lastLine = row.Line
		for i, cell := range row.Cells {
			columns[i].add(cell)
		}
	}
	return columns, lastLine, nil
}

func (c *columnProfile) add(cell string) {
	switch {
	case !userfile.FilledCells(cell):
		c.empty++
	case isNumber(cell):
		c.numbers++
		for i, mark := range decimalMarks {
			c.all[i].add(amountOf(cell, mark))
		}
	default:
		c.others++
	}
}

// nearlyAll reports whether the cells of one kind are the rule in a column, and the rest are exceptions.
func nearlyAll(cells, rest int) bool { return cells > 0 && rest <= 1+cells/10 }

// comparison counts how the cells of a row compare with their columns.
type comparison struct {
	filled, gaps   int    // in columns that are nearly always filled
	numbers, texts int    // in columns that have mostly numbers
	sums           int    // numbers that are the sum of the other rows
	text, sum      string // the first column with each
	sendsText      bool   // the workload would send a text where all but a few rows have numbers
	clearSum       bool   // a sum is much larger than any other number in its column
	trivialSum     bool   // a sum is what counting gives too, as in 1, 2, 3
}

// misfit returns why a row does not fit, or "". It must get the rows in their order.
func (p profile) misfit(cells []string, isLast bool) string {
	var row comparison
	for i, cell := range cells {
		p[i].compare(cell, &row)
	}

	// A missing value is ordinary data, and so is a small number that happens to be a sum. Each needs a second sign.
	oddCells := row.texts + row.gaps
	hasSecondSign := isLast || row.sums > 1
	onlySums := hasSecondSign && row.sums == row.numbers && !row.trivialSum
	switch {
	case row.sendsText, row.texts > 0 && oddCells > max(row.numbers, 1):
		return "has text among the numbers of {" + row.text + "}"
	case row.clearSum, row.sums > 0 && (oddCells > 0 || onlySums):
		return "has the sum of {" + row.sum + "}"
	case row.gaps > max(row.filled, 1):
		return "lacks most of the cells that the other rows have"
	}
	return ""
}

func (c *columnProfile) compare(cell string, row *comparison) {
	cell = strings.TrimSpace(cell)
	if filled := c.numbers + c.others; filled > 1 && nearlyAll(filled, c.empty) {
		if cell == "" {
			row.gaps++
		} else {
			row.filled++
		}
	}

	switch {
	case cell == "" || c.numbers < c.others:
	case isNumber(cell):
		row.numbers++
		c.compareNumber(cell, row)
	case !isDigit(rune(cell[0])): // 12a can be one of the numbers
		row.texts++
		row.text = cmp.Or(row.text, c.name)
		if c.used && c.numbers > 1 && nearlyAll(c.numbers, c.others) {
			row.sendsText = true
		}
	}
}

func (c *columnProfile) compareNumber(cell string, row *comparison) {
	isSum := false
	for i, mark := range decimalMarks {
		amount, all, above := amountOf(cell, mark), c.all[i], c.above[i]
		c.above[i].add(amount)

		others := amounts{sum: all.sum - amount, count: all.count - 1}
		if !isSum && (above.addUpTo(amount) || others.addUpTo(amount)) {
			isSum = true
			row.sums++
			row.sum = cmp.Or(row.sum, c.name)
			row.clearSum = row.clearSum || math.Abs(amount) > 2*all.secondLargest
			row.trivialSum = row.trivialSum || math.Abs(amount) <= 3*all.smallest
		}
	}
}

// amounts sums up numbers other than zero. The three extremes have no sign.
type amounts struct {
	count                            int
	sum                              float64
	smallest, secondLargest, largest float64
}

func (a *amounts) add(amount float64) {
	size := math.Abs(amount)
	if size == 0 {
		return
	}

	a.count++
	a.sum += amount
	a.smallest = min(cmp.Or(a.smallest, size), size)
	a.secondLargest = max(a.secondLargest, min(a.largest, size))
	a.largest = max(a.largest, size)
}

// addUpTo reports whether there are several amounts, and total is their sum.
func (a amounts) addUpTo(total float64) bool {
	const rounding = 0.002 // a spreadsheet adds up the exact numbers, but saves the rounded ones
	return a.count > 1 && total != 0 && math.Abs(a.sum-total) <= rounding*math.Abs(total)
}

func isDigit(r rune) bool { return r >= '0' && r <= '9' }

// isNumber reports whether a cell is a number in any usual notation, a date or a time.
func isNumber(cell string) bool {
	const signs = "+-−.,'’%:/()"
	isOther := func(r rune) bool {
		return !isDigit(r) && !strings.ContainsRune(signs, r) && !unicode.In(r, unicode.Sc, unicode.White_Space)
	}
	return !strings.ContainsFunc(cell, isOther) && strings.ContainsFunc(cell, isDigit)
}

// amountOf returns the value of a number without its currency and thousands separators. That of a date is 0.
func amountOf(cell string, decimalMark rune) float64 {
	plain := make([]byte, 0, 32)
	for _, r := range cell {
		switch {
		case isDigit(r) || r == ':' || r == '/':
			plain = append(plain, byte(r))
		case r == decimalMark:
			plain = append(plain, '.')
		case r == '-' || r == '−' || r == '(':
			plain = append(plain, '-')
		}
	}

	amount, err := strconv.ParseFloat(string(plain), 64)
	if err != nil {
		return 0
	}
	return amount
}
