package invariant

// Change is what a try has done to an invariant.
type Change int

// The changes. Only Held and Unchanged are a pass, and only Worsened is a violation.
const (
	// Unchecked means that the invariant could not be measured, or that it could not have become worse.
	Unchecked Change = iota
	// Held means that it held both before and after the try.
	Held
	// Unchanged means that it was broken before, and that its number is still the same.
	Unchanged
	// Shifted means that it was broken before, and that its number has changed without getting worse. One error can
	// cancel another one, as a duplicated credit does after a duplicated debit.
	Shifted
	// Worsened means that it has broken, or that its number is further from its range.
	Worsened
)

// Passes reports whether the invariant has survived the try.
func (c Change) Passes() bool { return c == Held || c == Unchanged }

// Refutes reports whether this change in another try of the same fault shows that a violation was chance. What the
// fault has lost cannot be lost again, so only a try in which the invariant held throughout does.
func (c Change) Refutes() bool { return c == Held }

// Masked reports whether an earlier violation may have hidden what the try has done.
func (c Change) Masked() bool { return c == Unchanged || c == Shifted }

// Ledger compares the readings of invariants, and remembers the numbers at which they cannot get worse. Invariants go
// by their names. The zero value is ready to use.
type Ledger struct {
	latest map[string]float64
	worst  map[string]float64
}

// Compare returns what a try has done to an invariant.
func (l *Ledger) Compare(name string, before, after Reading) Change {
	if l.latest == nil {
		l.latest, l.worst = map[string]float64{}, map[string]float64{}
	}
	l.latest[name] = after.Number
	switch {
	case after.Err != nil, !before.Usable():
		return Unchecked
	case after.worseThan(before):
		if l.Exhausted(name, before) { // it was not, after all
			delete(l.worst, name)
		}
		return Worsened
	case before.Excess == 0:
		return Held
	case after.Number != before.Number:
		return Shifted
	case l.Exhausted(name, before):
		return Unchecked
	}
	return Unchanged
}

// NoteRepetition takes the latest change of an invariant as that of a fault which has broken it before. If the same
// fault leaves the number as it is, there may be nothing left to lose.
func (l *Ledger) NoteRepetition(name string, c Change) {
	switch c {
	case Unchanged:
		l.worst[name] = l.latest[name]
	case Held:
		delete(l.worst, name)
	}
}

// Exhausted reports whether an invariant is broken in such a way that a further fault may not show: it has no number,
// it counts an empty store, or a repetition has failed to make this number worse.
func (l *Ledger) Exhausted(name string, r Reading) bool {
	if r.Err != nil || r.Excess == 0 {
		return false
	}
	worst, known := l.worst[name]
	return !r.Counted || r.Number == 0 || known && r.Number == worst
}
