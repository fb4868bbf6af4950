package roster

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/gradebook"
	"github.com/ddsctl/ddsctl/lib/property"
)

// imported returns the students of a class after the import of a file.
func imported(t require.TestingT, known []class.Student, file []byte) []class.Student {
	list, err := Read(file)
	require.NoError(t, err)
	found, bad := Compare(known, list)
	require.Empty(t, bad)
	all := slices.Clone(known)
	for _, s := range found.Students {
		if s.ID == "" {
			s.ID = fmt.Sprintf("%016x", len(all))
			all = append(all, s)
		}
		all[slices.IndexFunc(all, func(old class.Student) bool { return old.ID == s.ID })] = s
	}
	return all
}

// exported returns the marks of a class in which every student has tried two exercises of each lab.
func exported(t require.TestingT, students []class.Student, format string, labs ...string) []byte {
	b := board.New(board.Course{})
	for _, s := range students {
		b.Join(s)
		for _, lab := range labs {
			b.Submit(class.Record{Student: s.ID, Key: lab, Lab: lab, Exercises: map[string]class.Exercise{"a": {Attempts: 1, Worth: 2}, "b": {Attempts: 1, Worth: 2}}})
		}
	}
	var file bytes.Buffer
	if f, found := gradebook.Find(format); found {
		_, err := f.Write(&file, b.Export(time.Time{}))
		require.NoError(t, err)
	} else {
		require.NoError(t, b.Export(time.Time{}).CSV(&file))
	}
	return file.Bytes()
}

const (
	smiths       = "Student,ID,SIS Login ID,Section\n\"Smith, John\",1042,jsmith1,S1\n\"Smith, John\",1043,jsmith2,S1\n"
	canvasHeader = "Student,ID,SIS User ID,SIS Login ID,Section\n    Points Possible,,,,\n"
	smithsExport = canvasHeader + "John Smith,1042,,jsmith1,S1\nJohn Smith,1043,,jsmith2,S1\n"
)

// withoutQuotes returns an export in a form that is easy to read.
func withoutQuotes(file []byte) string {
	return strings.NewReplacer(`"`, "", "\ufeff", "").Replace(string(file))
}

func TestEachIdentifierKeepsItsMeaningFromImportToExport(t *testing.T) {
	for name, c := range map[string]struct {
		files        []string
		format, want string
	}{
		"Canvas without SIS IDs": {[]string{smiths}, "canvas", smithsExport},
		"Canvas with all three": {[]string{"Student,ID,SIS User ID,SIS Login ID,Section\nAda,7,1042,ada,A\nAlan,1042,,alan,A\n"},
			"canvas", canvasHeader + "Ada,7,1042,ada,A\nAlan,1042,,alan,A\n"},
		"Canvas with its own ID only": {[]string{"Student,ID,Section,Email task (5)\n  Points Possible,,,3\nAda,7,A,2\n\"Student, Test\",8,A,\n"}, "canvas", canvasHeader + "Ada,7,,,A\n"},
		"Canvas's class roster": {[]string{"Student Name,Student ID,Student SIS ID,Email,Section Name\nAda,7,01815,ada@example.org,A\n"},
			"canvas", canvasHeader + "Ada,7,01815,ada@example.org,A\n"},
		"Canvas's groups":            {[]string{"name,canvas_user_id,user_id,login_id,sections\nAda,7,1815,ada,A\n"}, "canvas", canvasHeader + "Ada,7,1815,ada,A\n"},
		"an ID that is not Canvas's": {[]string{"Student,ID,Section\nAda,1815,A\n"}, "canvas", canvasHeader + "Ada,,1815,,A\n"},
		"a login does not replace the address": {[]string{"Name,Email\nAda,ada@example.org\n", "Student,ID,SIS Login ID,Section\nAda,7,al1@example.org,A\n"},
			"moodle", "Email address,Name,Total (%),Username\nada@example.org,Ada,,al1@example.org\n"},
		"Moodle's username": {[]string{"First name,Last name,Username\nAda,Lovelace,ada\n"},
			"moodle", "Username,Name,Total (%)\nada,Ada Lovelace,\n"},
		"a username like an address": {[]string{"Name,Username\nAda,al1@example.org\n"},
			"moodle", "Username,Name,Total (%),Email address\nal1@example.org,Ada,,al1@example.org\n"},
		"Moodle's username and number": {[]string{"Name,Username,ID number\nAda,ada,1815\n"},
			"moodle", "ID number,Name,Total (%),Username\n1815,Ada,,ada\n"},
		"a number that some do not have": {[]string{"Name,Username,ID number\nAda,ada,1815\nAlan,alan,\n"},
			"moodle", "Username,Name,Total (%)\nada,Ada,\nalan,Alan,\n"},
		"Moodle's own id is no number": {[]string{"id,username,firstname,lastname,idnumber\n3,ada,Ada,Lovelace,\n"},
			"moodle", "Username,Name,Total (%)\nada,Ada Lovelace,\n"},
	} {
		t.Run(name, func(t *testing.T) {
			var students []class.Student
			for _, file := range c.files {
				students = imported(t, students, []byte(file))
			}
			require.Equal(t, c.want, withoutQuotes(exported(t, students, c.format)))
		})
	}
}

// Commit 77363af stored these lists with the Canvas ID, the username or a damaged value as the number.
func TestImportingTheListAgainRepairsAnOlderClass(t *testing.T) {
	old := []class.Student{{ID: "a", Name: "John Smith", Family: "Smith", Number: "1042", Group: "S1"}, {ID: "b", Name: "John Smith", Family: "Smith", Number: "1043", Group: "S1"}}
	require.Equal(t, smithsExport, withoutQuotes(exported(t, imported(t, old, []byte(smiths)), "canvas")))

	now := imported(t, []class.Student{{ID: "a", Name: "Ada Byron", Number: "ada"}}, []byte("Name,Username\nAda Lovelace,ada\n"))
	require.Equal(t, "Username,Name,Total (%),ID number\nada,Ada Lovelace,,ada\n",
		withoutQuotes(exported(t, now, "moodle")))

	for _, damaged := range []string{"2.02412E+11", "202412345678.0", "202,412,345,678", "-"} {
		now = imported(t, []class.Student{{ID: "a", Name: "Ada", Number: damaged}}, []byte("Name,Number\nAda,202412345678\n"))
		require.Equal(t, []class.Student{{ID: "a", Name: "Ada", Number: "202412345678"}}, now)
	}
}

func TestACanvasIDIsNotTakenForTheNumberOfAnotherStudent(t *testing.T) {
	ada := class.Student{ID: "a", Name: "Ada", Number: "1042"}
	now := imported(t, []class.Student{ada}, []byte(smiths))
	require.Len(t, now, 3)
	require.Equal(t, ada, now[0])
}

// requireSameAfterImport exports a class in each format, and imports the file again.
func requireSameAfterImport(t require.TestingT, students []class.Student) {
	for _, format := range []string{"gradebook", "xlsx", "moodle", "canvas", "csv"} {
		file := exported(t, students, format, "cache", "email", "email-queue", "group", "login", "name")
		require.Equal(t, students, imported(t, students, file), format)
	}
}

func TestAnExportThatIsImportedAgainChangesNothing(t *testing.T) {
	students := []class.Student{
		{Name: "Test;=3+3", Number: "0042"}, {Name: "=1+1", Email: "eve@example.org", Group: "-1"}, {Name: "'t Hooft", Number: "2", Group: "Lab A"},
		{Name: "Lovelace, Ada", Number: "3", Group: "lab a"}, {Name: "Martin King, Jr.", Family: "King", Number: "4"}, {Name: "Guest"}, {Name: "Total: 3"},
		{Name: "John Smith", Login: "jsmith1", CanvasID: "3"}, {Name: "John Smith", Login: "jsmith2"},
		{Name: "John Smith"},
		{Name: "Grace", Email: "grace@example.org", Login: "gh1@example.org"},
		{Name: "نمونه\u200cزاده", Number: "5", Group: "گروه\u200cها"},
	}
	for i := range students {
		students[i].ID = fmt.Sprintf("%016x", i)
		requireSameAfterImport(t, []class.Student{students[i], {ID: "ffffffffffffffff", Name: "Zoë", Number: "9", Email: "z@example.org"}})
	}
	requireSameAfterImport(t, students)
}

func TestNoNameChangesOnTheWayThroughAnExport(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		name, err := class.Name(rapid.StringOfN(rapid.RuneFrom([]rune(`;,|"'=+-@#:. 1aß`)), 1, 10, -1).Draw(t, "name"))
		if err != nil {
			return
		}
		s := class.Student{ID: "0123456789abcdef", Name: name, Number: rapid.SampledFrom([]string{"", "007"}).Draw(t, "number")}
		requireSameAfterImport(t, []class.Student{s, {ID: "ffffffffffffffff", Name: "Zoë", Number: "9"}})
	})
}
