package userfile

import "bytes"

// Format is a kind of file that people mistake for CSV. Its text completes the sentence "the file is".
type Format string

// The formats.
const (
	Workbook    Format = "a workbook (.xlsx)"
	OldWorkbook Format = "an old Excel file (.xls), or has a password"
	PDF         Format = "a PDF"
	WebPage     Format = "a web page, although its name may end in .xls"
)

// FormatOf returns the format of a file, or "" if it can be CSV.
func FormatOf(file []byte) Format {
	switch start := bytes.TrimLeft(file[:min(len(file), 512)], "\ufeff \r\n\t"); {
	case bytes.HasPrefix(file, []byte("PK\x03\x04")):
		return Workbook
	case bytes.HasPrefix(file, []byte("\xd0\xcf\x11\xe0")):
		return OldWorkbook
	case bytes.HasPrefix(file, []byte("%PDF")):
		return PDF
	case bytes.HasPrefix(start, []byte("<")):
		return WebPage
	}
	return ""
}
