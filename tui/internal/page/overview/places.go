package overview

import "slices"

// place is where an entry is in the list.
type place struct{ column, row int }

// arrange returns the places of some groups of entries, and the number of rows. Each of several groups gets a column if
// there are enough. Otherwise, the entries fill the columns one by one.
func arrange(groups []int, columns int) (places []place, rows int) {
	groups = slices.DeleteFunc(groups, func(size int) bool { return size == 0 })
	for column, size := range groups {
		for row := range size {
			places = append(places, place{column, row})
		}
	}
	if len(groups) > 1 && len(groups) <= columns {
		return places, slices.Max(groups)
	}

	rows = (len(places) + columns - 1) / columns
	for i := range places {
		places[i] = place{i / rows, i % rows}
	}
	return places, rows
}

// beside returns the entry that is nearest to another in the next column (1) or the previous one (-1). Without such a
// column, it returns the last or the first entry.
func beside(places []place, from, direction int) int {
	for i, at := range slices.Backward(places) {
		if at.column == places[from].column+direction && at.row <= places[from].row {
			return i
		}
	}
	return max(direction*(len(places)-1), 0)
}
