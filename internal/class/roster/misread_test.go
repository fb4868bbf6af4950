package roster

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/charmap"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// result returns what a file gives: "NAME/NUMBER" for each student and then the notes, or the error with its hint.
func result(file []byte) string {
	list, notes, err := ReadWithNotes(file)
	if err != nil {
		return strings.TrimSpace("error: " + err.Error() + "\n" + hint.Of(err))
	}
	var students []string
	for _, one := range list {
		students = append(students, one.Name+"/"+one.Number)
	}
	return strings.Join(append([]string{strings.Join(students, " + ")}, notes...), "\n")
}

func sample(t *testing.T, name string) []byte {
	t.Helper()
	file, err := os.ReadFile("testdata/" + name)
	require.NoError(t, err)
	return file
}

const (
	oneBad    = "error: one line cannot be used; nothing was changed:\n  "
	twoBad    = "error: 2 of the lines cannot be used; nothing was changed:\n  "
	openQuote = `a quote (") is not closed at the end of its cell; close it, or remove it`
	extraCell = `it has 3 cells, but the headings have 2; put a text that contains "," in quotes, or add a heading`
	asText    = "; import the original file, or one in which the column is text"
	notUTF8   = "error: the file is not UTF-8, but perhaps Windows-1252 (line 2)\nsave it as CSV UTF-8 or .xlsx"
	leftOut   = "\nline %d was left out, because it is not a student: %q"
)

func TestAFileIsReadRightOrTheMessageNamesTheCause(t *testing.T) {
	for name, want := range map[string]string{
		"windows-1250.csv": notUTF8,
		"windows-1251.csv": notUTF8,
		"open-quote.csv":   oneBad + "line 2: " + openQuote,
		"extra-cell.csv":   twoBad + "line 2: " + extraCell + "\n  line 3: " + extraCell,
		"row-numbers.csv":  "Test Alpha/ + Demo Beta/",
		"footer.csv":       "Test Alpha/1 + Demo Beta/2" + fmt.Sprintf(leftOut, 5, "Total: 2 students"),
		"scientific.csv":   twoBad + "line 2: a spreadsheet has cut the number to 2.02412E+11" + asText + "\n  line 3: a spreadsheet has cut the number to 2.02413E+11" + asText,
		"zeros.xlsx":       "Test Alpha/0012345",
		"two-sheets.xlsx":  "Test Alpha/1 + Demo Beta/2\nthe sheet \"Group A\" was read; students: 1\nthe sheet \"Group B\" was read; students: 1",
		"joiners.csv":      "نمونه\u200cزاده آزمون/1 + ශ්\u200dරී නම/2 + Test Alpha/3",
	} {
		require.Equal(t, want, result(sample(t, name)), name)
	}
}

func ignored(heading string) string {
	return fmt.Sprintf("\nthese columns were ignored: %q; to import one, give it the heading Student number, Login, "+
		"E-mail or Group", heading)
}

func TestOtherFormsOfTheSameMistakes(t *testing.T) {
	for file, want := range map[string]string{
		// Quotes.
		"Name,Number\nAda,1\n\"Alan,2":                        oneBad + "line 3: " + openQuote,
		"Name,Number,Note\nAda,1,\"late\nAlan,2,\n":           oneBad + "line 2: " + openQuote,
		"Name,Number\n\"Ada,1\nAlan\",2\n":                    oneBad + "line 2: " + openQuote,
		"Ada\n\"Alan\nGrace\n":                                oneBad + "line 2: " + openQuote,
		"\"Autumn\nName,Number\nAda,1\n":                      oneBad + "line 1: " + openQuote,
		"Name,Number,Note\nAda,1,\"two,\nlines\"\nAlan,2,\n":  "Ada/1 + Alan/2" + ignored("Note"),
		"Name,Number\n\"Lovelace,\nAda\",1\n":                 "Ada Lovelace/1",
		"Name,Number\nRobert \"Bob\" Kahn,1\n'Ada't,\"2\"\n":  "Robert \"Bob\" Kahn/1 + 'Ada't/2",
		"Name, Number\n\"Ada Lovelace\", \"01\"\nAlan, '02\n": "Ada Lovelace/01 + Alan/02",
		// Cells.
		"Name,Number\nLovelace, Ada,\n":                oneBad + "line 2: " + extraCell,
		"Name,Number\nAda,1,\nAlan\n":                  "Ada/1 + Alan/",
		"Name\nLovelace, Ada\nKing, Jr.\n":             "Ada Lovelace/ + King, Jr./",
		"Ada Lovelace, 1815\n":                         oneBad + `line 1: "Ada Lovelace, 1815" is not just a name; start the list with a heading for each column, such as: Name,Number,E-mail`,
		"Name,Number\nA\u200bda\u00ad,\u202a1\u202c\n": "Ada/1",
		// Row numbers.
		",Name\n0,Ada\n1,Alan\n":                   "Ada/ + Alan/",
		"#\tName\n1\tAda\n":                        "Ada/",
		"1. Ada\n2) Alan\n- Grace\n":               "Ada/ + Alan/ + Grace/",
		"Number,Name,Student ID\n1,Ada,1815\n":     "Ada/1815" + ignored("Number"),
		"Number,Name,Matrikel (Uni)\n1,Ada,1815\n": "Ada/1815" + ignored("Number"),
		// Numbers.
		"Name,Number\nAda,-\nAlan,-\nGrace,n/a\nKay,#N/A\n": "Ada/ + Alan/ + Grace/ + Kay/",
		"Name,Number\nAda,1815.0\nAlan,1E5\n":               "Ada/1815 + Alan/1E5",
		"Name;Number\nAda;2,02412E+11\n":                    oneBad + "line 2: a spreadsheet has cut the number to 2,02412E+11" + asText,
		"Name;Number\nAda;1.234.567\n":                      "Ada/1.234.567\nline 2: the number 1.234.567 keeps its separators; if a spreadsheet has added them, format the column as text",
		"Name,Number\nAda,１８１５\n":                           "Ada/1815",
		// Footers.
		"Name,Number\nAda,1815\nAlan,191200\nTotal,193015\n": "Ada/1815 + Alan/191200" + fmt.Sprintf(leftOut, 4, "Total 193015"),
		"```csv\nName,Number\nAda,1\n```\n":                  "Ada/1",
		"| Name | Number |\n|---|--:|\n| Ada | 1 |\n":        "Ada/1",
		"Name,Number\nAda,1\nTotal,1\n":                      "Ada/1" + fmt.Sprintf(leftOut, 3, "Total 1"),
		"Name,Number\nAda,1\n\nPrinted on 2026-10-01\n":      "Ada/1" + fmt.Sprintf(leftOut, 4, "Printed on 2026-10-01"),
		"Ada\nPage 1 of 2\nAlan\n2 students\n":               "Ada/ + Alan/" + fmt.Sprintf(leftOut, 2, "Page 1 of 2") + fmt.Sprintf(leftOut, 4, "2 students"),
		"Name,Number\nTest Student,\nSum,18150\n\nCount Ada": "Test Student/ + Sum/18150 + Count Ada/",
		// Lost and stray characters.
		"Name,Number\nAda Lovelace,1815\nAlan\x01 Turing,1912\nGrace Hopper,1906\n": oneBad +
			"line 3: name: the invisible character U+0001 is not allowed; type the name again",
		"Name\nM\ufffdller\n": "M\ufffdller/\nline 2: letters of M\ufffdller were lost when the file was saved in another encoding",
	} {
		t.Run(file, func(t *testing.T) { require.Equal(t, want, result([]byte(file))) })
	}
}

func TestTheErrorOfASpreadsheetIsAnEmptyCell(t *testing.T) {
	for _, text := range []string{
		"#REF!", "#VALUE!", "#NV", "#BEZUG!", "#DIV/0!", "#NAME?", "#¿NOMBRE?", "#¡VALOR!", "#N/D", "#Н/Д", "#ДЕЛ/0!",
		"#NENÍ_K_DISPOZICI", "#DEĞER!", "#値!", "#ERROR!", "Err:502", "Fehler:511",
	} {
		file := strings.ReplaceAll("Name,Number,E-mail,Group\nAda,X,X,X\nAlan,X,X,X\n", "X", text)
		list, _, err := ReadWithNotes([]byte(file))
		require.NoError(t, err, text)
		require.Equal(t, []class.Listed{{Line: 2, Name: "Ada"}, {Line: 3, Name: "Alan"}}, list, text)
	}

	require.Equal(t, "Ada/0123 + Alan/AB12", result([]byte("Name,Number\nAda,#0123\nAlan,#AB12\n")))
	require.Equal(t, "Ada/1\nline 2 was left out, because it has no name: \"#REF! #REF!\"",
		result([]byte("Name,Number\n#REF!,#REF!\nAda,1\n")))
	require.Contains(t, result([]byte("Name,Number\n#REF!,2\nAda,1\n")), "line 2: student: the name is missing")
}

func TestAListInAnotherEncodingIsRefusedAndReadAsUTF8(t *testing.T) {
	for page, lists := range map[*charmap.Charmap][]string{
		charmap.Windows1252: {"Jürgen Groß", "Émile Lefèvre\nSøren Ødegård\nIgnacio Muñoz\nJoão Gonçalves", "JÜRGEN WEIß", "Þór Guðmundsson", "Róisín O’Neill"},
		charmap.Windows1250: {"Łukasz Wójcik", "Žofia Dvořáková", "Győző Szűcs\nŁucja Müller"},
		charmap.Windows1254: {"Aylin Yılmaz\nUğur Şahin"},
		charmap.Macintosh:   {"Jürgen Müller\nJörg Bär", "Émile Lefèvre\nJosé Muñoz"},
		charmap.Windows1253: {"Γιώργος Παπαδόπουλος"},
		charmap.Windows1251: {"Ольга Иванова", "Дмитро Шевченко\nAda Lovelace"},
	} {
		for _, names := range lists {
			t.Run(names, func(t *testing.T) {
				file, err := page.NewEncoder().String("Name\n" + names)
				require.NoError(t, err)
				require.Equal(t, notUTF8, result([]byte(file)))

				students, _, _ := strings.Cut(result([]byte("Name\n"+names)), "\n")
				require.Equal(t, strings.ReplaceAll(names, "\n", "/ + ")+"/", students)
			})
		}
	}
	require.Equal(t, "error: the file is not UTF-8 text: it has zero bytes, "+
		"like UTF-16 without a byte order mark (line 1)\nsave it as CSV UTF-8 or .xlsx",
		result([]byte("A\x00d\x00a\x00")))
	for encoding, name := range map[string]string{
		"GBK": "\xd5\xc5\xce\xb0\n\xc0\xee\xc3\xf7", "Shift JIS": "\x8eR\x93c\x91\xbe\x98Y", "Windows-1255": "\xe3\xe5\xe3 \xeb\xe4\xef",
		"UTF-8 and Windows-1252": "J\xc3\xbcrgen Zo\xeb",
	} {
		require.Equal(t, notUTF8, result([]byte("Name\n"+name)), encoding)
	}
}

func TestANumberOfAWorkbookIsReadAsItIsShown(t *testing.T) {
	for _, c := range [][3]string{
		{"12345", "0000000", "0012345"}, {"12345", "000", "12345"}, {"12345", `"S"00\-0000`, "S01-2345"}, {"12", "###0", "12"}, {"1.2345678E7", "", "12345678"},
		{"1234567", "#,##0", "1234567"}, {"12345", "0.00", "12345"}, {"12345", "@", "12345"}, {"202412345678", "0.00E+00", "202412345678"},
		{"202412000000", "0.00E+00", "2.02412E+11"}, {"1234567890123450000", "0", "1.23456789012345E+18"},
	} {
		require.Equal(t, c[2], shown(c[0], c[1]), c)
	}
}

// book returns a workbook with the sheets S1, S2 and so on. A sheet that starts with "!" is hidden.
func book(t *testing.T, sheets ...string) []byte {
	parts := map[string]string{}
	var names, links string
	for i, rows := range sheets {
		state := "visible"
		if rest, hidden := strings.CutPrefix(rows, "!"); hidden {
			rows, state = rest, "hidden"
		}
		names += fmt.Sprintf(`<sheet name="S%d" state="%s" r:id="r%[1]d"/>`, i+1, state)
		links += fmt.Sprintf(`<Relationship Id="r%d" Target="%[1]d.xml"/>`, i+1)
		parts[fmt.Sprintf("%d.xml", i+1)] = "<worksheet><sheetData>" + rows + "</sheetData></worksheet>"
	}
	parts["workbook.xml"], parts["_rels/workbook.xml.rels"] = "<workbook><sheets>"+names+"</sheets></workbook>", "<Relationships>"+links+"</Relationships>"
	return workbookOf(t, parts)
}

func sheetRow(cells ...string) string {
	return `<row><c t="str"><v>` + strings.Join(cells, `</v></c><c t="str"><v>`) + "</v></c></row>"
}

func TestEverySheetIsReadOrNamed(t *testing.T) {
	head := sheetRow("Name", "Number")
	ada := head + sheetRow("Ada", "1")
	require.Equal(t, "Ada/1\n"+`the sheet "S2" was not read: it is hidden`+"\n"+`the sheet "S3" was not read: it has no students under the headings of "S1"`,
		result(book(t, ada, "!"+head+sheetRow("Alan", "2"), sheetRow("Name")+sheetRow("Tutor"), "")))
	require.Equal(t, oneBad+`line 2: in the sheet "S2": Alan has the same number as Ada in line 2 of the sheet "S1"`, result(book(t, ada, head+sheetRow("Alan", "1"))))
	require.Equal(t, "error: the list has headings, but no students", result(book(t, sheetRow("Name"))))
	many := make([]string, maxSheets+2)
	many[0] = ada
	require.Equal(t, "Ada/1\n"+`the sheet "S21" was not read: the limit is 20 sheets, so those after it were not read either`, result(book(t, many...)))
}

func TestEmptyCellsDoNotCountForTheLimits(t *testing.T) {
	ada := sheetRow("Name", "Number") + sheetRow("Ada", "1")
	require.Equal(t, "Ada/1", result(book(t, ada+`<row r="1048576"><c r="XFD1048576" s="1"/></row>`)))
	require.Equal(t, "Ada/1", result(book(t, ada+strings.Repeat(`<row><c s="1"/></row>`, 200_000))))
	require.Equal(t, "Ada/1", result([]byte("Name,Number\nAda,1"+strings.Repeat(",", 16_000)+strings.Repeat("\n,", 200_000))))
}

func TestALimitIsNamedOnce(t *testing.T) {
	const want = "error: the list has more than 20000 lines or 1000 columns\n" + shorten
	require.Equal(t, want, result([]byte("Name\n"+numbered(30_000))))
	require.Equal(t, want, result(book(t, `<row><c r="XFD1"><v>1</v></c></row>`)))
	require.Equal(t, "error: the workbook is too large: the limit is 64 MiB unpacked\n"+shorten, result(book(t, strings.Repeat(" ", maxUnpacked))))
}

func TestGroupsThatDifferInCaseOrSpacesAreOne(t *testing.T) {
	students := imported(t, nil, sample(t, "groups.csv"))
	students = imported(t, students, []byte("Name,Email,Group\nCase Three,c3@example.org,LABA\nCase Four,c4@example.org,Lab B\n"))
	var groups []string
	for _, s := range students {
		groups = append(groups, s.Group)
	}
	require.Equal(t, []string{"Lab A", "Lab A", "Lab A", "Lab B"}, groups)
	require.Equal(t, []class.Student{{ID: "a", Name: "Ada", Group: "Lab A"}}, imported(t, []class.Student{{ID: "a", Name: "Ada", Group: "Lab A"}}, []byte("Name,Group\nAda,lab a\n")))
}
