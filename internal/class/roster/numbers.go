package roster

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// styles are the formats of a workbook's cells.
type styles struct {
	Formats []struct {
		ID   int    `xml:"numFmtId,attr"`
		Code string `xml:"formatCode,attr"`
	} `xml:"numFmts>numFmt"`
	Cells []struct {
		Format int `xml:"numFmtId,attr"`
	} `xml:"cellXfs>xf"`
}

// format returns the number format of a style, or "" if it does not matter for an identifier.
func (s styles) format(style int) string {
	const (
		scientific = 11  // a built-in format
		maxFormats = 256 // Excel allows about 250 of a workbook's own
		maxCode    = 255
	)
	if style < 0 || style >= len(s.Cells) {
		return ""
	}
	if s.Cells[style].Format == scientific {
		return "0.00E+00"
	}
	for _, f := range s.Formats[:min(len(s.Formats), maxFormats)] {
		if f.ID == s.Cells[style].Format && len(f.Code) <= maxCode {
			return f.Code
		}
	}
	return ""
}

// formatPart matches a digit or a fixed text in a number format.
var formatPart = lazyre.New(`[0#]|"[^"]*"|\\.|[- ]`)

// shown returns a whole number of a workbook with all its digits, and with the zeros and texts of a format such as
// 0000000 or "S"00\-000. A number that has lost digits is returned with an exponent.
func shown(value, format string) string {
	f, err := strconv.ParseFloat(value, 64)
	if err != nil || f < 0 || f != math.Trunc(f) {
		return value
	}
	digits := strconv.FormatFloat(f, 'f', 0, 64)
	// Spreadsheets keep 15 digits. They give the scientific format to a cut number that they read from a CSV file.
	if len(digits) > 15 || strings.Contains(format, "E+") && strings.HasSuffix(digits, "0000") {
		return strconv.FormatFloat(f, 'E', -1, 64)
	}
	parts := formatPart.FindAllString(format, -1)
	first := slices.IndexFunc(parts, func(p string) bool { return p == "0" || p == "#" })
	if first < 0 || strings.Join(parts, "") != format {
		return digits
	}
	for i, part := range slices.Backward(parts) {
		switch {
		case part != "0" && part != "#":
			parts[i] = strings.Trim(strings.TrimPrefix(part, `\`), `"`)
		case digits == "":
			parts[i] = strings.Trim(part, "#")
		case i == first:
			parts[i] = digits
		default:
			parts[i], digits = digits[len(digits)-1:], digits[:len(digits)-1]
		}
	}
	return strings.Join(parts, "")
}

// What spreadsheets and other programs do to a student's number.
var (
	cutNumber = lazyre.New(`^\d(?:[.,]\d+[eE]\+?|[eE]\+)\d+$`)
	decimal   = lazyre.New(`^(\d+)[.,]00?$`)
	grouped   = lazyre.New(`^\d{1,3}(?:[.,' ]\d{3})+(?:[.,]00)?$`)
)
