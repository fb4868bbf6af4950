package sheet

import (
	"archive/zip"
	"bytes"
	"encoding/csv"
	"encoding/xml"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/lib/property"
)

// cells splits a line of a CSV file as spreadsheets do. A cell that begins with a quote ends at the next separator after
// the closing quote; quotes elsewhere are ordinary characters.
func cells(line string, separator rune) []string {
	var list []string
	var cell strings.Builder
	runes := []rune(line)
	quoted, begun := false, false
	for i := 0; i < len(runes); i++ {
		r := runes[i]
		switch {
		case quoted && r == '"' && i+1 < len(runes) && runes[i+1] == '"':
			cell.WriteRune('"')
			i++
		case quoted && r == '"':
			quoted = false
		case !quoted && !begun && r == '"':
			quoted, begun = true, true
		case !quoted && r == separator:
			list = append(list, cell.String())
			cell.Reset()
			begun = false
		default:
			cell.WriteRune(r)
			begun = true
		}
	}
	return append(list, cell.String())
}

var separators = map[string]rune{"comma": ',', "semicolon": ';', "tab": '\t', "bar": '|'}

// live returns the cells that a spreadsheet would calculate.
func live(t require.TestingT, table Table) []string {
	var text bytes.Buffer
	require.NoError(t, table.CSV(&text))
	var found []string
	for _, separator := range separators {
		for line := range strings.Lines(strings.TrimPrefix(text.String(), mark)) {
			for _, cell := range cells(strings.TrimSuffix(line, "\n"), separator) {
				if cell = strings.TrimLeft(cell, " \""); cell != "" && strings.ContainsAny(cell[:1], "=+-@") {
					found = append(found, cell)
				}
			}
		}
	}
	return found
}

func TestTextIsNeverAFormulaWhicheverSeparatorTheSpreadsheetUses(t *testing.T) {
	names := []string{"Eve;=1+1;", "=2+2", "Eve,=1+1,", "a\t=3+3", `x";"=1+1;"`, "+4", "x; -5+3", "x|@SUM(1)", "-1"}
	for _, name := range names {
		require.Empty(t, live(t, Table{Header: []string{"id", "name", "points"}, Rows: [][]any{{"207", name, 5}, {name, "", 1.5}}}), name)
	}
	property.Check(t, func(t *rapid.T) {
		name := rapid.StringOfN(rapid.RuneFrom([]rune(`;,|"'=+-@ 1a`+"\t")), 0, 12, -1).Draw(t, "name")
		require.Empty(t, live(t, Table{Header: []string{"id", "name"}, Rows: [][]any{{"207", name}, {name, 1}}}))
	})
	// The check itself finds a live formula.
	require.Equal(t, "=1+1", cells(`"207","Eve;=1+1;",5`, ';')[1])
}

func TestOrdinaryNamesAreNotChanged(t *testing.T) {
	for _, name := range []string{"José García-Núñez", "Müller, Jürgen (Gr. 2)", "Quentin O'Neill", "Wei Zhang 张伟", "ada@example.org", "0042"} {
		require.Equal(t, name, Text(name))
		var text bytes.Buffer
		require.NoError(t, Table{Header: []string{"name"}, Rows: [][]any{{name}}}.CSV(&text))
		lines, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(text.String(), mark))).ReadAll()
		require.NoError(t, err)
		require.Equal(t, [][]string{{"name"}, {name}}, lines)
	}
}

func TestAWorkbookKeepsTextAsItIs(t *testing.T) {
	var file bytes.Buffer
	name := `=2+2 <b> & "x" ` + "\x01"
	require.NoError(t, Table{Name: "Marks", Header: []string{"name", "points", "empty"}, Rows: [][]any{{name, 2.5, nil}, {"0042", 3, ""}}}.XLSX(&file))
	book, err := zip.NewReader(bytes.NewReader(file.Bytes()), int64(file.Len()))
	require.NoError(t, err)
	for _, part := range book.File { // every part is well-formed
		in, err := part.Open()
		require.NoError(t, err)
		decoder := xml.NewDecoder(in)
		for err == nil {
			_, err = decoder.Token()
		}
		require.ErrorIs(t, err, io.EOF, part.Name)
		require.NoError(t, in.Close())
	}
	in, err := book.Open("xl/worksheets/sheet1.xml")
	require.NoError(t, err)
	var read struct {
		Rows []struct {
			Cells []struct {
				Place string `xml:"r,attr"`
				Kind  string `xml:"t,attr"`
				Text  string `xml:"is>t"`
				Value string `xml:"v"`
			} `xml:"c"`
		} `xml:"sheetData>row"`
	}
	require.NoError(t, xml.NewDecoder(in).Decode(&read))
	require.Len(t, read.Rows, 3)
	require.Equal(t, strings.ReplaceAll(name, "\x01", "\ufffd"), read.Rows[1].Cells[0].Text)
	require.Equal(t, "inlineStr", read.Rows[1].Cells[0].Kind)
	require.Equal(t, "2.5", read.Rows[1].Cells[1].Value)
	require.Equal(t, "0042", read.Rows[2].Cells[0].Text, "a student's number keeps its zeros")
	require.Len(t, read.Rows[2].Cells, 2, "an empty text is an empty cell")
}

func TestColumnsHaveLetters(t *testing.T) {
	for i, want := range map[int]string{0: "A", 25: "Z", 26: "AA", 51: "AZ", 52: "BA", 701: "ZZ", 702: "AAA"} {
		require.Equal(t, want, column(i))
	}
}
