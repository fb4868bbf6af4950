package roster

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func TestAListUpdatesTheStudentsItNames(t *testing.T) {
	known := []class.Student{
		{ID: "a", Name: "Ada Byron", Number: "1815", Group: "A"}, {ID: "b", Name: "alan turing"}, {ID: "c", Name: "Grace Hopper", Email: "grace@example.org"},
		{ID: "d", Name: "Hannah Müller"}, {ID: "e", Name: "Guest"}, {ID: "f", Name: "Alan Kay", Number: "0005"},
	}
	list := []class.Listed{
		{Line: 2, Name: "Ada Lovelace", Number: "1815"}, {Line: 3, Name: "Alan Turing", Number: "1912"}, {Line: 4, Name: "Grace Murray Hopper", Email: "Grace@Example.org"},
		{Line: 5, Name: "Hannah Müller", Number: "7"}, {Line: 6, Name: "Hannah Müller", Number: "8"}, {Line: 7, Name: "Alan Kay", Number: "5"}, {Line: 8, Name: "Alan Kay", Number: "6"},
	}
	found, bad := Compare(known, list)
	require.Empty(t, bad)
	require.Equal(t, []class.Student{
		{ID: "a", Name: "Ada Lovelace", Number: "1815", Group: "A"}, {ID: "b", Name: "Alan Turing", Number: "1912"}, {ID: "c", Name: "Grace Murray Hopper", Email: "Grace@Example.org"},
		{Name: "Hannah Müller", Number: "7"}, {Name: "Hannah Müller", Number: "8"}, {Name: "Alan Kay", Number: "6"},
	}, found.Students)
	require.Equal(t, 1, found.Report.Same)
	require.Equal(t, []string{"Guest", "Hannah Müller"}, found.Report.Others, "the list does not say which Hannah has joined")
	require.Equal(t, []string{"name: Ada Byron -> Ada Lovelace"}, found.Report.Changed[0].What)
	require.Equal(t, []string{"name: alan turing -> Alan Turing", "number: 1912"}, found.Report.Changed[1].What)

	again, bad := Compare(append(found.Students, known[5]), list)
	require.Empty(t, bad)
	require.Empty(t, again.Students, "the same list again changes nothing")
	require.Equal(t, len(list), again.Report.Same)
}

func TestALineThatFitsTwoStudentsIsAProblem(t *testing.T) {
	_, bad := Compare([]class.Student{{ID: "a", Name: "Ada", Number: "1"}, {ID: "b", Name: "Ada", Number: "2"}}, []class.Listed{{Line: 2, Name: "Ada"}})
	require.Len(t, bad, 1)
	require.Equal(t, 2, bad[0].Line)
}

func BenchmarkCompare(b *testing.B) {
	known, list := make([]class.Student, class.MaxListed), make([]class.Listed, class.MaxListed)
	for i := range known {
		known[i] = class.Student{ID: fmt.Sprint(i), Name: fmt.Sprintf("Jürgen %d", i), Number: fmt.Sprint(i)}
		list[i] = class.Listed{Line: i, Name: fmt.Sprintf("Jürgen %d", i+class.MaxListed/2)}
	}
	for b.Loop() {
		Compare(known, list)
	}
}
