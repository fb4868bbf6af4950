package invariant

import (
	"errors"
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
)

// stock returns a reading of a number that must be 10.
func stock(n float64) Reading { return Reading{Counted: true, Number: n, Excess: math.Abs(n - 10)} }

var (
	broken     = Reading{Excess: math.Inf(1)} // it has no number
	unreadable = Reading{Err: errors.New("the engine is gone")}
)

func TestATryIsBlamedOnlyForWhatItMadeWorse(t *testing.T) {
	for name, c := range map[string]struct {
		before, after Reading
		want          Change
	}{
		"it holds":                   {stock(10), stock(10), Held},
		"it holds without a number":  {Reading{}, Reading{}, Held},
		"it moves within its range":  {Reading{Counted: true, Number: 1}, Reading{Counted: true, Number: 2}, Held},
		"it breaks":                  {stock(10), stock(9), Worsened},
		"it breaks without a number": {Reading{}, broken, Worsened},
		"it gets worse":              {stock(9), stock(8), Worsened},
		"it loses its number":        {stock(9), broken, Worsened},
		"it stays broken":            {stock(9), stock(9), Unchanged},
		"an error cancels another":   {stock(9), stock(10), Shifted},
		"it errs on the other side":  {stock(9), stock(11), Shifted},
		"nothing is left to lose":    {stock(0), stock(0), Unchecked},
		"it had no number":           {broken, Reading{}, Unchecked},
		"unmeasured before":          {unreadable, stock(9), Unchecked},
		"unmeasured afterwards":      {stock(10), unreadable, Unchecked},
	} {
		assert.Equal(t, c.want, new(Ledger).Compare("stock", c.before, c.after), name)
	}
}

func TestWhatAChangeMeans(t *testing.T) {
	for change, want := range map[Change]struct{ passes, refutes, masked bool }{
		Unchecked: {},
		Held:      {passes: true, refutes: true},
		Unchanged: {passes: true, masked: true},
		Shifted:   {masked: true},
		Worsened:  {},
	} {
		assert.Equal(t, want.passes, change.Passes(), change)
		assert.Equal(t, want.refutes, change.Refutes(), change)
		assert.Equal(t, want.masked, change.Masked(), change)
	}
}

func TestWhichReadingsCanHideAFurtherFault(t *testing.T) {
	var l Ledger
	assert.True(t, l.Exhausted("stock", broken))
	assert.True(t, l.Exhausted("stock", Reading{Excess: 1, Number: 7}), "its number was not counted")
	assert.True(t, l.Exhausted("stock", stock(0)))
	assert.False(t, l.Exhausted("stock", stock(7)))
	assert.False(t, l.Exhausted("stock", Reading{Counted: true}), "0 is in its range")
	assert.False(t, l.Exhausted("stock", Reading{Excess: 1, Err: unreadable.Err}))
}

func TestANumberThatARepetitionCannotWorsenProvesNothing(t *testing.T) {
	stuck := func() *Ledger {
		l := new(Ledger)
		l.NoteRepetition("stock", l.Compare("stock", stock(7), stock(7)))
		return l
	}
	assert.Equal(t, Unchecked, stuck().Compare("stock", stock(7), stock(7)))
	assert.Equal(t, Unchanged, stuck().Compare("stock", stock(6), stock(6)))
	assert.Equal(t, Unchanged, stuck().Compare("orders", stock(7), stock(7)))

	l := stuck()
	assert.Equal(t, Worsened, l.Compare("stock", stock(9), stock(8)))
	assert.True(t, l.Exhausted("stock", stock(7)), "that was at another number")
	assert.Equal(t, Worsened, l.Compare("stock", stock(7), stock(6)))
	assert.False(t, l.Exhausted("stock", stock(7)), "it could get worse after all")

	l = stuck()
	l.NoteRepetition("stock", l.Compare("stock", stock(10), stock(10)))
	assert.False(t, l.Exhausted("stock", stock(7)), "it has been repaired")
}
