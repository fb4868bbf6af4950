package roster

import (
	"archive/zip"
	"bytes"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"

	"github.com/ddsctl/ddsctl/internal/class"
)

// workbookOf returns an .xlsx file with the given parts of xl/.
func workbookOf(t testing.TB, parts map[string]string) []byte {
	t.Helper()
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for name, text := range parts {
		f, err := w.Create("xl/" + name)
		require.NoError(t, err)
		_, err = f.Write([]byte(text))
		require.NoError(t, err)
	}
	require.NoError(t, w.Close())
	return b.Bytes()
}

const (
	twoSheets = `<workbook xmlns="http://schemas.openxmlformats.org/spreadsheetml/2006/main" xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships">
<sheets><sheet name="Notes" sheetId="1" r:id="rId1"/><sheet name="Students" sheetId="2" r:id="rId2"/></sheets></workbook>`
	twoLinks = `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">
<Relationship Id="rId1" Target="worksheets/sheet1.xml"/><Relationship Id="rId2" Target="/xl/worksheets/sheet2.xml"/></Relationships>`
	strangers = `<sst><si><t>Nachname</t></si><si><t>Vorname</t></si><si><t>Matrikel-Nr.</t></si><si><r><t>Weiß</t></r><r><t xml:space="preserve">-Groß</t></r></si></sst>`
	notes     = `<worksheet><sheetData><row r="1"><c r="A1" t="str"><v>Stand: 1. Oktober</v></c></row></sheetData></worksheet>`
	students  = `<worksheet><sheetData><row r="3"><c r="B3" t="s"><v>0</v></c><c r="C3" t="s"><v>1</v></c><c r="E3" t="s"><v>2</v></c></row>
<row r="5"><c r="B5" t="s"><v>3</v></c><c r="C5" t="inlineStr"><is><t>Charlotte</t></is></c><c r="E5"><v>1.2345678E7</v></c></row></sheetData></worksheet>`
)

func students2(t testing.TB) []byte {
	return workbookOf(t, map[string]string{"workbook.xml": twoSheets, "_rels/workbook.xml.rels": twoLinks, "sharedStrings.xml": strangers,
		"worksheets/sheet1.xml": notes, "worksheets/sheet2.xml": students})
}

func encoded(t testing.TB, order unicode.Endianness, bom unicode.BOMPolicy, text string) []byte {
	t.Helper()
	out, err := unicode.UTF16(order, bom).NewEncoder().Bytes([]byte(text))
	require.NoError(t, err)
	return out
}

func TestListsOfUniversitiesAreRead(t *testing.T) {
	german := []byte("\ufeffName;Vorname;Matrikelnummer;Gruppe\r\n" +
		"Müller;Jürgen;0123456;A\r\nLefèvre;Émile;0123457;B\r\n")
	jurgen := []class.Listed{{Line: 2, Name: "Jürgen Müller", Number: "0123456", Group: "A"}, {Line: 3, Name: "Émile Lefèvre", Number: "0123457", Group: "B"}}
	ada := []class.Listed{{Line: 2, Name: "Ada Lovelace", Number: "1815", Email: "ada@example.org", Group: "Group A, Group B"}}
	for name, test := range map[string]struct {
		file []byte
		want []class.Listed
	}{
		"Moodle's participants": {[]byte("\ufeff\"First name\",\"Last name\",\"ID number\",\"Email address\",Groups\nAda,Lovelace,1815,ada@example.org,\"Group A, Group B\"\n"), ada},
		"Moodle in French":      {[]byte("Prénom,Nom,\"Numéro d’identification\",\"Adresse de courriel\",Groupes\nAda,Lovelace,1815,ada@example.org,\"Group A, Group B\"\n"), ada},
		"Moodle in Spanish":     {[]byte("Nombre;Apellido(s);Número de ID;Dirección de correo;Grupos\nAda;Lovelace;1815;ada@example.org;Group A, Group B\n"), ada},
		"Canvas' gradebook": {[]byte("Student,ID,SIS User ID,SIS Login ID,Section,Homework 1 (7),Final Score\n    Points Possible,,,,,10,(read only)\n" +
			"\"Lovelace, Ada\",9001,1815,ada@example.org,\"Group A, Group B\",7,70\n\"Student, Test\",9002,,0badc0ffee,\"Group A, Group B\",,\n"),
			[]class.Listed{{Line: 3, Name: "Ada Lovelace", Number: "1815", Email: "ada@example.org",
				Group: "Group A, Group B", Login: "ada@example.org", CanvasID: "9001"}}},
		"Blackboard's gradebook": {encoded(t, unicode.LittleEndian, unicode.UseBOM, "\"Last Name\"\t\"First Name\"\t\"Username\"\t\"Student ID\"\t\"Last Access\"\t\"Week 1 [Total Pts: 10]\"\n"+
			"\"Lovelace\"\t\"Ada\"\t\"alove\"\t\"1815\"\t\"2026-10-01\"\t\"7\"\n"),
			[]class.Listed{{Line: 2, Name: "Ada Lovelace", Number: "1815", Login: "alove"}}},
		"Blackboard without student IDs": {[]byte("Last Name,First Name,Username,Student ID\nLovelace,Ada,alove,\n"),
			[]class.Listed{{Line: 2, Name: "Ada Lovelace", Login: "alove"}}},
		"Brightspace": {[]byte("OrgDefinedId,Last Name,First Name,Email,End-of-Line Indicator\n" +
			"#1815,Lovelace,Ada,ada@example.org,#\n"),
			[]class.Listed{{Line: 2, Name: "Ada Lovelace", Number: "1815", Email: "ada@example.org"}}},
		"HIS": {[]byte("startHISsheet\nmtknr;sortname;nachname;vorname;bewertung\n" +
			"1815;Lovelace,Ada;Lovelace;Ada;\nendHISsheet\n"),
			[]class.Listed{{Line: 3, Name: "Ada Lovelace", Number: "1815"}}},
		"CAMPUSonline": {[]byte("REGISTRATION_NUMBER_OF_STUDENT;FAMILY_NAME_OF_STUDENT;FIRST_NAME_OF_STUDENT;EMAIL_ADDRESS_OF_STUDENT;GRADE\n01815;Lovelace;Ada;ada@example.org;\n"),
			[]class.Listed{{Line: 2, Name: "Ada Lovelace", Number: "01815", Email: "ada@example.org"}}},
		"German, CSV UTF-8":      {german, jurgen},
		"German, UTF-16 BE":      {encoded(t, unicode.BigEndian, unicode.UseBOM, "Name\tVorname\tMatrikelnummer\tGruppe\nMüller\tJürgen\t0123456\tA\nLefèvre\tÉmile\t0123457\tB\n"), jurgen},
		"a title above, old Mac": {[]byte("Teilnehmerliste: Verteilte Systeme\r\rNr.;Gruppe;Vorname;Nachname;Matrikel-Nr.\r1;A;Ada;Lovelace;1815\r"), []class.Listed{{Line: 4, Name: "Ada Lovelace", Number: "1815", Group: "A"}}},
		"Excel's separator":      {[]byte("sep=;\nName;E-Mail\nAda Lovelace;ada@example.org\n"), []class.Listed{{Line: 3, Name: "Ada Lovelace", Email: "ada@example.org"}}},
		"numbers as text":        {[]byte("Name,Student ID\n\"Lovelace, Ada\",\"=\"\"01815\"\"\"\n"), []class.Listed{{Line: 2, Name: "Ada Lovelace", Number: "01815"}}},
		"a printed list": {[]byte("Verteilte Systeme, Nachnamen und Matrikelnummern aller Studierenden\nMatrikelnummer (Uni);Nachname/Familienname;Vorname(n);E-Mail (Uni)\n1815;Lovelace;Ada;ada@example.org\n" +
			"Matrikelnummer (Uni);Nachname/Familienname;Vorname(n);E-Mail (Uni)\n1912;Turing;Alan;\n;;;\nAnzahl: 2;;;\n"),
			[]class.Listed{{Line: 3, Name: "Ada Lovelace", Number: "1815", Email: "ada@example.org"}, {Line: 5, Name: "Alan Turing", Number: "1912"}}},
		"a Dutch name":       {[]byte("Voornaam;Tussenvoegsel;Achternaam;Studentnummer\nZoë;van der;Berg;7\n"), []class.Listed{{Line: 2, Name: "Zoë van der Berg", Number: "7"}}},
		"names only":         {[]byte("Ada Lovelace\n\nAlan Turing\n"), []class.Listed{{Line: 1, Name: "Ada Lovelace"}, {Line: 3, Name: "Alan Turing"}}},
		"family names first": {[]byte("Lovelace, Ada\nTuring, Alan\n"), []class.Listed{{Line: 1, Name: "Ada Lovelace"}, {Line: 2, Name: "Alan Turing"}}},
		"the second sheet":   {students2(t), []class.Listed{{Line: 5, Name: "Charlotte Weiß-Groß", Number: "12345678"}}},
		"one student, two degrees": {[]byte("Name,Number,Group\nAda Lovelace,1815,\nAda Lovelace,1815,A\nAda Lovelace,1816,B\n"),
			[]class.Listed{{Line: 2, Name: "Ada Lovelace", Number: "1815", Group: "A"}, {Line: 4, Name: "Ada Lovelace", Number: "1816", Group: "B"}}},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := Read(test.file)
			require.NoError(t, err)
			require.Equal(t, test.want, withoutFamily(got))
		})
	}
}

func TestAListOfNamesWithManyAlphabetsIsRead(t *testing.T) {
	file, err := os.ReadFile("testdata/names.txt")
	require.NoError(t, err)
	got, err := Read(file)
	require.NoError(t, err)
	require.Len(t, got, 30)
	require.Equal(t, "Yuki 山田", got[27].Name)
}

func TestAWorkbookOfLibreOfficeIsRead(t *testing.T) {
	file, err := os.ReadFile("testdata/libreoffice.xlsx")
	require.NoError(t, err)
	got, err := Read(file)
	require.NoError(t, err)
	require.Equal(t, []class.Listed{{Line: 4, Name: "Jürgen Müller", Number: "1234567", Email: "j@example.org"}, {Line: 5, Name: "Zoë Weiß", Number: "12345678", Email: "z@example.org"}}, withoutFamily(got))
}

// withoutFamily removes the family names, which TestTheFamilyNameIsKeptForSorting checks.
func withoutFamily(list []class.Listed) []class.Listed {
	for i := range list {
		list[i].Family = ""
	}
	return list
}

func TestTheFamilyNameIsKeptForSorting(t *testing.T) {
	for file, want := range map[string]string{
		"Vorname;Nachname\nAda;Lovelace\n": "Lovelace", "Name\n\"van der Berg, Zoë\"\n": "van der Berg", "Voornaam;Tussenvoegsel;Achternaam\nZoë;van der;Berg\n": "Berg", "Name\nAda Lovelace\n": "",
	} {
		got, err := Read([]byte(file))
		require.NoError(t, err)
		require.Equal(t, want, got[0].Family, file)
	}
}

func TestEveryBadLineIsNamed(t *testing.T) {
	_, err := Read([]byte("Name,Number,E-mail\nAda Lovelace,1,ada@example.org\n,2,\nАda Lovelace,3,\nAlan Turing,4,alan\nGrace Hopper,1,\nAda Lovelace,,\nAlan Kay,5,ADA@example.org\n,6,\n"))
	var bad class.Problems
	require.ErrorAs(t, err, &bad)
	var lines []int
	for _, p := range bad {
		lines = append(lines, p.Line)
	}
	require.Equal(t, []int{3, 4, 5, 6, 7, 8, 9}, lines, err)
	require.ErrorContains(t, err, "line 3: student: the name is missing")
	require.ErrorContains(t, err, `line 5: student: "alan" is not an e-mail address`)
	require.ErrorContains(t, err, "line 6: Grace Hopper has the same number as Ada Lovelace in line 2")
}

func TestWhatIsNoListIsRefusedWithTheNextStep(t *testing.T) {
	zipped := workbookOf(t, map[string]string{"other.xml": ""})
	bomb := workbookOf(t, map[string]string{"workbook.xml": twoSheets, "_rels/workbook.xml.rels": twoLinks, "worksheets/sheet1.xml": "<worksheet>" + strings.Repeat(" ", maxUnpacked)})
	for want, file := range map[string][]byte{
		"old Excel file": []byte("\xd0\xcf\x11\xe0\xa1\xb1"), "is a PDF": []byte("%PDF-1.7"), "is a web page": []byte("\r\n<html><table>"), "not an .xlsx workbook": zipped,
		"too large": bomb, "has the headings": []byte("1,2,3\n4,5,6\n"), "no students": []byte("Name,Number\n"), "no line of the file": {}, "more than 16 MB": make([]byte, MaxFile+1),
		"the maximum is 5000": []byte("Name\n" + numbered(class.MaxListed+1)), "more than 20000 lines": []byte(strings.Repeat("a\n", maxRows+1)), "not valid UTF-16": []byte("\xff\xfe\x00\xd8\x00\xd8"),
	} {
		_, err := Read(file)
		require.ErrorContains(t, err, want, want)
	}
}

func numbered(n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "Student %d\n", i)
	}
	return b.String()
}

// FuzzRead checks that no file makes the reader panic, and that it returns only students whom the class accepts.
func FuzzRead(f *testing.F) {
	f.Add([]byte("Name;Vorname\nLovelace;Ada\n"))
	f.Add([]byte("\xff\xfeN\x00a\x00m\x00e\x00\n\x00A\x00"))
	f.Add(students2(f))
	f.Fuzz(func(t *testing.T, file []byte) {
		list, err := Read(file)
		if err != nil {
			return
		}
		require.NotEmpty(t, list)
		for _, one := range list {
			again, err := one.Clean()
			require.NoError(t, err)
			require.Equal(t, one, again)
			require.Positive(t, one.Line)
		}
	})
}
