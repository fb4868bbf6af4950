package screen

// Tier classifies the size of the terminal.
type Tier int

// The tiers, from the smallest to the largest.
const (
	TooSmall Tier = iota // only a message
	Lists                // lists instead of the graph
	Graph                // the graph or a list, with other panels below
)

// Minimum size of the terminal, in columns and rows.
const (
	MinWidth  = 20
	MinHeight = 5
)

// Sizes of the terminal from which pages show more.
const (
	// LiveHeight has room for the live lab above a text.
	LiveHeight = 18
	// TabsHeight has room for the tabs above a crowded page.
	TabsHeight = 30
	// TextWidth is the width of a text that has the lab beside it.
	TextWidth = 84

	minGraphBeside = 76
)

// Tier returns the tier of the terminal's size.
func (s *Screen) Tier() Tier {
	switch {
	case s.Width < MinWidth || s.Height < MinHeight:
		return TooSmall
	case s.Width < 80 || s.Height < 16:
		return Lists
	}
	return Graph
}

// Wide reports whether the topology fits beside a text.
func (s *Screen) Wide() bool { return s.Width >= TextWidth+minGraphBeside && s.Tier() == Graph }

// PageRows returns the number of rows by which a list scrolls for one page.
func (s *Screen) PageRows() int { return max(s.Height-6, 1) }
