package roster

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/width"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// at returns the text of a cell without extra spaces and invisible characters. Joiners stay: class.Name knows which of
// them belong to the spelling.
func (r row) at(column int) string {
	if column >= len(r.cells) {
		return ""
	}
	return spaced(strings.Map(func(c rune) rune {
		if unicode.In(c, unicode.Cf, unicode.Variation_Selector) && !unicode.Is(unicode.Join_Control, c) {
			return -1
		}
		return c
	}, r.cells[column]))
}

// spreadsheetError matches what a spreadsheet writes for a formula that has failed. Each language has its own words, so
// it matches their form, as in #REF!, #NV, #¿NOMBRE? and #ДЕЛ/0!. LibreOffice also has errors such as Err:502.
var spreadsheetError = lazyre.New(`^#[¡¿]?[\p{Lu}\p{Lo}](?:[\p{Lu}\p{Lo}\p{Lm}\pM_./ !?！？]|/0)+$` +
	`|^(?:Err\pL*|Fehler|Fout|Fei?l|Fejl|Virhe|Hiba|Hata|Chyba|Błąd|Ошибка|エラー|错误) ?: ?5\d\d$`)

// value is like at, but returns "" for the error of a spreadsheet.
func (r row) value(column int) string {
	if text := r.at(column); !spreadsheetError.MatchString(text) {
		return text
	}
	return ""
}

// hasError reports whether a cell of the row is the error of a spreadsheet.
func (r row) hasError() bool {
	return slices.ContainsFunc(r.cells, func(text string) bool { return spreadsheetError.MatchString(spaced(text)) })
}

// text returns all cells of a row as one text.
func (r row) text() string {
	var cells []string
	for at := range r.cells {
		cells = append(cells, r.at(at))
	}
	return spaced(strings.Join(cells, " "))
}

// spaced returns a text with single spaces between its words.
func spaced(text string) string { return strings.Join(strings.Fields(text), " ") }

// cell returns the first text of a row in the columns of a role.
func (l *layout) cell(r row, what role) string {
	for _, at := range l.columns[what] {
		if text := r.value(at); text != "" {
			return text
		}
	}
	return ""
}

// id returns an identifier without what programs add to a number: '0123, #0123 and 123.0. Full-width digits become
// usual ones.
func (l *layout) id(r row, what role) string {
	for _, at := range l.columns[what] {
		if text := given(strings.TrimLeft(width.Fold.String(r.value(at)), "'#")); text != "" {
			return decimal.ReplaceAllString(text, "$1")
		}
	}
	return ""
}

// given returns "" for the texts that people and programs write for a missing value, and otherwise the text.
func given(text string) string {
	if !hasWord(text) || slices.Contains([]string{"n/a", "n.a.", "k.a.", "null", "none"}, strings.ToLower(text)) || text == "NA" || text == "NaN" {
		return ""
	}
	return text
}

func hasWord(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) })
}

// marker matches the number or bullet of an item in a list of names.
var marker = lazyre.New(`^(?:\d+[.):]?|[-*•]) `)

// student returns the values of a row.
func (l *layout) student(r row) class.Listed {
	one := class.Listed{Line: r.line, Number: l.id(r, number), Email: l.id(r, email),
		Login: l.id(r, login), CanvasID: l.id(r, canvasID)}
	if id := l.cell(r, classID); class.StudentID(id) {
		one.Student = id
	}
	for _, at := range l.columns[group] {
		if text := r.value(at); strings.Trim(text, "-–—") != "" {
			one.Group = withGroups(one.Group, text)
		}
	}
	switch id := l.id(r, anyID); {
	case strings.Contains(id, "@") && one.Login == "":
		one.Login = id
	case len(l.columns[number]) == 0:
		one.Number = id
	}
	if one.Email == "" && strings.Contains(one.Login, "@") {
		one.Email = one.Login // for the mail merge of personal links
	}
	if one.Name = spaced(l.cell(r, first) + " " + l.cell(r, infix) + " " + l.cell(r, last)); one.Name == "" {
		whole := l.cell(r, full)
		if l.width() == 1 && !summary.MatchString(whole) {
			whole = marker.ReplaceAllString(whole, "")
		}
		one.Name, one.Family = turned(whole)
	}
	if len(l.columns[first]) > 0 && one.Family == "" {
		one.Family = l.cell(r, last)
	}
	return one
}

// turned returns "Ada Lovelace" and the family name for "Lovelace, Ada". Other names stay as they are.
func turned(whole string) (name, family string) {
	suffixes := []string{"jr", "sr", "ii", "iii", "iv"}
	family, rest, _ := strings.Cut(whole, ",")
	if !userfile.FilledCells(rest) || strings.Contains(rest, ",") || slices.Contains(suffixes, plain(rest)) {
		return whole, ""
	}
	return spaced(rest + " " + family), spaced(family)
}
