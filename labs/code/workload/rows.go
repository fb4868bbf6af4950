package workload

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/ddsctl/ddsctl/lib/braces"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// inBraces matches what can be a heading in braces.
var inBraces = lazyre.New(`\{[^{}"\n]+\}`)

// withRows returns the Spec with the text of its CSV file.
func (s Spec) withRows(file []byte) (Spec, error) {
	if format := userfile.FormatOf(file); format != "" {
		return s, fmt.Errorf("is %s: save it as CSV", format)
	}

	used := s.wordsInBraces()
	if err := checkLimits(file, used); err != nil {
		return s, err
	}

	text, err := userfile.DecodeCSV(file)
	if err != nil {
		return s, err
	}
	t, err := tableBelowTitle(text, used)
	if err != nil {
		return s, err
	}
	s.Inputs.CSV = t.text + "\n"
	return s.withColumnNames(), t.checkHeadings(used)
}

// checkLimits checks the number and the length of the lines, and the number of columns. It keeps only the start of
// the file, so that a huge one is refused at once.
func checkLimits(file []byte, used words) error {
	start, err := userfile.CheckCSVLines(file)
	if err != nil {
		return err
	}

	text, _ := userfile.DecodeCSV(start) // withRows reports the error
	if _, err := tableBelowTitle(text, used); !errors.Is(err, errNoRows) {
		return err
	}
	return nil
}

func tableBelowTitle(text string, used words) (table, error) {
	t, err := tableOf(text)
	if err != nil {
		return t, err
	}
	return tableOf(t.withoutTitle(used))
}

// words is a set of headings, in the form that folded returns.
type words map[string]bool

// folded returns a heading without the differences that people do not mean: case, spaces around it, and how its accents
// are encoded.
func folded(heading string) string {
	return strings.ToLower(norm.NFC.String(strings.TrimSpace(heading)))
}

// wordsInBraces returns everything in the workload that may refer to a column.
func (s Spec) wordsInBraces() words {
	used := words{}
	s.rewrite(func(_ place, text string) string {
		for _, found := range inBraces.FindAllString(text, -1) {
			if word := folded(found[1 : len(found)-1]); word != "" {
				used[word] = true
			}
		}
		return text
	})
	return used
}

// name reports whether one of the words is a heading, or the name of its placeholder.
func (w words) name(heading string) bool { return w[folded(heading)] || w[folded(spelled(heading))] }

// withoutTitle returns the text with empty lines in place of a title. It takes a later row for the headings if that is
// the first with a column that the workload uses, and has more cells than the first row.
func (t table) withoutTitle(used words) string {
	const maxTitle = 20 // rows
	text := t.text
	if slices.ContainsFunc(t.headings, used.name) {
		return text
	}
	titleCells := filledCells(t.headings)
	for _, separator := range userfile.CSVSeparators {
		above := 0
		for row := range (userfile.CSVDialect{Separator: separator}).Rows(userfile.CSVStart(text)) {
			if above > 0 && filledCells(row.Cells) > titleCells && slices.ContainsFunc(row.Cells, used.name) {
				return strings.Repeat("\n", row.Line-1) + strings.SplitN(text, "\n", row.Line)[row.Line-1]
			}
			above++
			if above > maxTitle {
				break
			}
		}
	}
	return text
}

func filledCells(cells []string) (n int) {
	for _, cell := range cells {
		if userfile.FilledCells(cell) {
			n++
		}
	}
	return n
}

// checkHeadings returns an error if a word of the workload can mean two things, or if the first row is probably data.
func (t table) checkHeadings(used words) error {
	anyUsed := slices.ContainsFunc(t.headings, used.name) || slices.ContainsFunc(t.columns, used.name)
	for i, column := range t.columns {
		heading := strings.TrimSpace(t.headings[i])
		valid := identifier.MatchString(heading)
		switch {
		case heading == column || heading == "":
		case valid && (used.name(heading) || !anyUsed):
			return fmt.Errorf("has a column %s, which is already a placeholder: rename the column", heading)
		case used[folded(heading)] && t.isRepeated(i):
			return fmt.Errorf("has the heading of column %d twice: rename one of the columns", i+1)
		case !anyUsed:
			return errors.New("has no column that the workload uses: the first line must name the columns, " +
				"and the workload must have such a name in braces")
		}
	}
	return nil
}

func (t table) isRepeated(column int) bool {
	heading := folded(t.headings[column])
	return slices.ContainsFunc(t.headings[:column], func(other string) bool { return folded(other) == heading })
}

// withColumnNames returns the Spec with the name of a column's placeholder in place of a heading that is not a valid
// name: {First name} becomes {First_name}.
func (s Spec) withColumnNames() Spec {
	t, _ := tableOf(s.Inputs.CSV) // Validate reports the error
	names := map[string]string{}
	for i, column := range t.columns {
		if heading := t.headings[i]; strings.ContainsFunc(heading, unicode.IsLetter) {
			names[folded(heading)] = "{" + column + "}"
		}
	}
	if len(names) == 0 {
		return s
	}
	return s.rewrite(func(_ place, text string) string {
		return inBraces.ReplaceAllStringFunc(text, func(found string) string {
			word := found[1 : len(found)-1]
			if word != strings.TrimSpace(word) || identifier.MatchString(word) {
				return found
			}
			return cmp.Or(names[folded(word)], found)
		})
	})
}

// rows checks the rows of the CSV file, and that each of them fits the JSON bodies of the operations.
func (c *check) rows(s Spec, field string, ops []Operation) {
	if s.Inputs.CSV == "" {
		return
	}
	t, err := tableOf(s.Inputs.CSV)
	if err == nil {
		err = t.check(t.unquotedValues(field, ops))
	}
	if err != nil {
		c.add("csv", s.CSV+" "+err.Error())
	}
}

func (t table) check(values []unquotedValue) error {
	var text []byte
	for row, err := range t.rows() {
		if err != nil {
			return err
		}
		for _, v := range values {
			if text = v.fill(text[:0], row.Cells); !json.Valid(text) {
				return fmt.Errorf(`has no JSON value in line %d for %s, which %s has without quotes: `+
					`write "%[2]s" to send it as text, or correct the cell (a number is written as 7 or 1.5)`,
					row.Line, v.text, v.field)
			}
		}
	}
	return nil
}

// unquotedValue is a value of a JSON body that cells fill outside of quotes.
type unquotedValue struct {
	field, text string
	around      []string // the texts before, between and after the cells
	columns     []int
}

func (t table) unquotedValues(field string, ops []Operation) (all []unquotedValue) {
	for i, op := range ops {
		if op.FormBody() {
			continue
		}
		for _, text := range braces.Unquoted(op.Body, op.Headers) {
			v := unquotedValue{field: fmt.Sprintf("%s[%d].body", field, i), text: text}
			done := 0
			for _, at := range filled.FindAllStringIndex(text, -1) {
				if column := slices.Index(t.columns, text[at[0]+1:at[1]-1]); column >= 0 {
					v.around = append(v.around, filled.ReplaceAllString(text[done:at[0]], "1"))
					v.columns = append(v.columns, column)
					done = at[1]
				}
			}
			v.around = append(v.around, filled.ReplaceAllString(text[done:], "1"))
			if len(v.columns) > 0 {
				all = append(all, v)
			}
		}
	}
	return all
}

// fill appends the value for a row to b.
func (v unquotedValue) fill(b []byte, cells []string) []byte {
	for i, column := range v.columns {
		b = append(append(b, v.around[i]...), cells[column]...)
	}
	return append(b, v.around[len(v.columns)]...)
}
