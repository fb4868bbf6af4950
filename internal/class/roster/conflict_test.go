package roster

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func lines(t *testing.T, file []byte) []class.Listed {
	list, err := Read(file)
	require.NoError(t, err)
	return list
}

func TestACorrectedListMovesNoMarks(t *testing.T) {
	const lena = "the class has for Lena Hartmann"
	for name, want := range map[string]struct{ problem, number string }{
		"swapped": {"line 3: Omar Haddad (5143, omar@example.org) has the number that " + lena, "5142"},
		"running": {"line 4: Emil Fuchs (3, emil@example.org) has the number that " + lena, "4"},
		"typo":    {"line 2: Lena Hartmann (5143, lena@example.org) has the e-mail address that " + lena, "5143"},
	} {
		t.Run(name, func(t *testing.T) {
			known := imported(t, nil, sample(t, "changed/"+name+"-before.csv"))
			list := lines(t, sample(t, "changed/"+name+"-after.csv"))
			found, bad := Compare(known, list)
			require.ErrorContains(t, bad, want.problem)
			require.Empty(t, found.Students)
			require.Contains(t, Advice(known, list), "add --match email")

			found, bad = CompareBy(known, list, "email")
			require.Empty(t, bad)
			isLena := func(s class.Student) bool { return s.Email == "lena@example.org" }
			expected := known[slices.IndexFunc(known, isLena)]
			expected.Number = want.number
			require.Contains(t, found.Students, expected)
			require.Empty(t, found.Report.Others)
		})
	}
}

func TestOnlyACertainLineChangesAStudent(t *testing.T) {
	const both, number = "Name,Number,E-mail\n", "Name,Number\n"
	for name, c := range map[string]struct{ before, after, advice string }{
		"a new name":    {both + "Ada Byron,1,a@x.org", both + "Augusta King,1,a@x.org", ""},
		"a new address": {both + "Ada,1815,a@x.org", both + "Ada,1815,b@x.org", ""},
		"a namesake":    {both + "Ada,1815,a@x.org", both + "Ada,1816,b@x.org", ""},
		"shifted rows":  {number + "Li Wang,1", number + "Wei Wang,1\nLi Wang,2", "add --match name"},
		"a reused row":  {number + "Li Wang,1", number + "Wei Wang,1", "add --match name"},
		"a typo":        {number + "Ada,1851", number + "Ada,1815", "add --match name"},
		"another name":  {number + "Ada Byron,1815", number + "Alan Turing,1815", "--match"},
		"swapped addresses": {
			both + "Ada,1815,a@x.org\nAlan,1912,b@x.org", both + "Ada,1815,b@x.org\nAlan,1912,a@x.org",
			"add --match number",
		},
		"swapped names": {
			both + "Ada,1815,a@x.org\nAlan,1912,b@x.org", both + "Alan,1815,a@x.org\nAda,1912,b@x.org", "--match",
		},
		"two records": {both + "Ada,1815,\nA. Byron,,a@x.org", both + "Ada,1815,a@x.org", "--merge"},
	} {
		t.Run(name, func(t *testing.T) {
			known, list := imported(t, nil, []byte(c.before)), lines(t, []byte(c.after))
			found, bad := Compare(known, list)
			if c.advice == "" {
				require.Empty(t, bad)
				require.Len(t, found.Students, 1)
				return
			}
			require.NotEmpty(t, bad)
			require.Contains(t, Advice(known, list), c.advice)
		})
	}
}

func TestAStudentWhoHasLeftLosesAReusedNumber(t *testing.T) {
	known := []class.Student{{ID: "a", Name: "Ada", Number: "1", Email: "a@x.org"}}
	found, bad := CompareBy(known, []class.Listed{{Name: "Bea", Number: "1", Email: "b@x.org"}}, "email")
	require.Empty(t, bad)
	require.Equal(t, []class.Student{
		{Name: "Bea", Number: "1", Email: "b@x.org"}, {ID: "a", Name: "Ada", Email: "a@x.org"},
	}, found.Students)
	require.Equal(t, []string{"number: none, because Bea has 1"}, found.Report.Changed[0].What)
}

func TestAStudentKeepsAllGroups(t *testing.T) {
	for file, want := range map[string][]string{"two-lines.csv": {"A", "B"}, "one-cell.csv": {"Lab A", "Tutorial 2"}} {
		lena := imported(t, nil, sample(t, "changed/"+file))[0]
		require.Equal(t, want, class.Groups(lena.Group))
		for _, group := range want {
			require.True(t, class.Assignment{Excused: []class.Excuse{{Group: group}}}.Excuses(lena), group)
		}
		require.False(t, class.InGroup(lena.Group, "Lab"))
	}
	require.Equal(t, "A, 2", imported(t, nil, []byte("Name,Lab group,Tutorial\nAda,A,2\n"))[0].Group)
	require.True(t, class.InGroup("Mon, 10:00, Tue, 12:00", "mon,10:00"))
	require.False(t, class.InGroup("Mon, 10:00, Tue, 12:00", "Mon, 12:00"))
	for _, section := range []string{"Lab A", "Lecture", "Lab A and Lecture"} {
		require.True(t, class.InGroup("Lab A and Lecture", section), "as Canvas lists sections")
	}
}

func TestAListUndoesNoMergeAndNoDrop(t *testing.T) {
	file := []byte("Name,Number\nAda Byron,1815\nAda King,1816\nAlan,1912\n")
	known := imported(t, nil, file)
	merged, err := Merge(known, known[1].ID, known[0].ID)
	require.NoError(t, err)
	known[2].Dropped = true
	found, bad := Compare(append(merged, known[2]), lines(t, file))
	require.Empty(t, bad)
	require.Empty(t, found.Students)
	require.Equal(t, []string{"Alan"}, found.Report.Dropped)
}
