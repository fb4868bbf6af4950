package board

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func TestNamesAreSortedAsPeopleExpect(t *testing.T) {
	want := []string{"ada", "Eda Çelik", "Édith", "Emil Novák", "Émile Lefèvre", "Łukasz Wójcik", "Lydia", "Müller, Jürgen", "Mulligan, Ann", "Quentin O'Neill", "Søren", "Sorin", "Zoë", "Žofia", "Дмитро", "山田"}
	b := New(course)
	for i := range want { // join in another order
		name := want[(i*5)%len(want)]
		b.Join(class.Student{ID: name, Name: name})
	}
	var got []string
	for _, row := range b.View().Students {
		got = append(got, row.Name)
	}
	require.Equal(t, want, got)
}

func TestStudentsAreSortedByFamilyNameIfTheRosterGivesIt(t *testing.T) {
	b := New(course)
	for _, s := range []class.Student{{ID: "1", Name: "Zoë van der Berg", Family: "Berg"}, {ID: "2", Name: "Ada Lovelace", Family: "Lovelace"}, {ID: "3", Name: "Xóchitl Ángel"}, {ID: "4", Name: "Cher"},
		{ID: "5", Name: "Bea Lovelace", Family: "Lovelace"}} {
		b.Join(s)
	}
	var got []string
	for _, row := range b.View().Students {
		got = append(got, row.Listed())
	}
	require.Equal(t, []string{"Xóchitl Ángel", "Berg, Zoë van der", "Cher", "Lovelace, Ada", "Lovelace, Bea"}, got)
}

func TestTheSearchFindsNamesAsTheyArePrintedAndTyped(t *testing.T) {
	for typed, name := range map[string]string{
		"lukasz": "Łukasz Wójcik", "soren": "Søren Kierkegaard", "yildiz": "Aylin Yıldız",
		"Weiss": "Charlotte Weiß", "Müller, Zoë": "Zoë Müller", "mueller": "Zoë Müller",
		"oneill": "Quentin O’Neill", "O'Neill": "Quentin O’Neill",
		"ipek": "İpek Kaya", "张伟": "Wei Zhang 张伟",
	} {
		require.True(t, Search(typed)(Row{Name: name}), typed)
		require.False(t, Search(typed)(Row{Name: "Zoë Adams"}), typed)
	}
}

func TestNamesakesGetAnIdentifierThatDiffers(t *testing.T) {
	b := New(Course{})
	b.Join(class.Student{ID: "1", Name: "Jan", Email: "family@example.org", CanvasID: "7"})
	b.Join(class.Student{ID: "2", Name: "jan", Email: "family@example.org"})
	b.Join(class.Student{ID: "3", Name: "Zoë", Number: "0042"})

	v := b.View()
	for i, want := range []string{"Jan (7)", "jan (2)", "Zoë"} {
		require.Equal(t, want, v.Students[i].Label())
		named, err := v.Named(want)
		require.NoError(t, err)
		require.Equal(t, v.Students[i].ID, named.ID)
	}
}
