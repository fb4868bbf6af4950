package server

import (
	"fmt"
	"net/url"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestALargeClassIsSortedAndSearchedAcrossItsPages(t *testing.T) {
	show := func(address string) table {
		var rows []deskRow
		for i := range 250 {
			rows = append(rows, deskRow{Name: fmt.Sprint("Zoë ", i), Points: float64(i), position: i})
		}
		u, err := url.Parse(address)
		require.NoError(t, err)
		return tableOf(rows, u.Query())
	}
	best := show("/?sort=points&order=descending")
	require.Equal(t, []any{100, "Zoë 249", ""}, []any{len(best.Shown), best.Shown[0].Name, best.Previous})
	last := show(show(best.Next).Next)
	require.Equal(t, []any{50, "Zoë 49", ""}, []any{len(last.Shown), last.Shown[0].Name, last.Next})
	require.Equal(t, "Zoë 249", show("/?find=zoe+249&page=9").Shown[0].Name)
	require.Empty(t, show("/?find=nobody&page=-1").Shown)
}

func TestAGroupIsChosenOrSearchedByItsName(t *testing.T) {
	show := func(query url.Values) (names string, groups []string) {
		var rows []deskRow
		for i, group := range []string{"A", "a and B", "Group 1", "Group 10, B", ""} {
			rows = append(rows, deskRow{Name: fmt.Sprint("Ada ", i), Group: group, position: i})
		}
		table := tableOf(rows, query)
		for _, r := range table.Shown {
			names += r.Name[len("Ada "):]
		}
		return names, table.Groups
	}

	for text, want := range map[string]string{"A": "01", "Group a": "01", "b": "13", "group 1": "2", "ad": "01234"} {
		names, groups := show(url.Values{"find": {text}})
		require.Equal(t, want, names, text)
		require.Equal(t, []string{"A", "B", "Group 1", "Group 10"}, groups)
	}
	names, _ := show(url.Values{"group": {"B"}, "find": {"ada 3"}})
	require.Equal(t, "3", names)
	require.Contains(t, table{Group: "B"}.address(2), "group=B")
}
