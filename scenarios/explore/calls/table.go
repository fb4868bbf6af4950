package calls

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Table has a row for each call and a column for each kind of fault, except those without a try that was made.
type Table struct {
	Kinds []string
	Rows  []Row
}

// Row is a call with a Cell for each kind.
type Row struct {
	Call  string
	Cells []Cell
}

// Cell is the result of a try. It is zero if there is no such try.
type Cell struct {
	State State
	// Text is what the user got. It is ? if the try is unknown.
	Text string
	// Findings are the numbers of the findings that the try belongs to, from 1.
	Findings []int
	// Unconfirmed is true if the try was not repeated for one of these findings.
	Unconfirmed bool
	// Detail is a longer explanation, or "".
	Detail string
}

// State classifies a Cell.
type State string

// The states.
const (
	Served    State = "served"  // the user's request has succeeded
	Changed   State = "changed" // it has succeeded late, or with another response
	Refused   State = "refused" // it has failed, which is no finding by itself
	Broken    State = "broken"
	Undecided State = "undecided"
)

// Words returns the text with the numbers of the findings, such as "201 18ms [2]".
func (c Cell) Words() string {
	var text strings.Builder
	text.WriteString(c.Text)
	for _, n := range c.Findings {
		fmt.Fprintf(&text, " [%d]", n)
	}
	if c.Unconfirmed {
		text.WriteString(" once")
	}
	return text.String()
}

// Table returns what the user got in each try.
func (r Result) Table() Table {
	cells := r.cells()
	var table Table
	for _, kind := range AllKindNames() {
		if slices.ContainsFunc(r.Outcomes, func(o Outcome) bool { return o.Kind == kind }) {
			table.Kinds = append(table.Kinds, kind)
		}
	}
	for _, recording := range r.Actions {
		for _, call := range recording.allCalls() {
			row := Row{Call: r.within(recording.Action, call.Words())}
			for _, kind := range table.Kinds {
				row.Cells = append(row.Cells, cells[place{recording.Action, call, kind}])
			}
			if slices.ContainsFunc(row.Cells, func(c Cell) bool { return c.State != "" }) {
				table.Rows = append(table.Rows, row)
			}
		}
	}
	return table
}

// place identifies a try.
type place struct {
	action Action
	call   Call
	kind   string
}

func (t Try) place() place { return place{t.Action, t.Call, t.Kind} }

// wasPossible reports whether the protocol of a try's call allows its fault.
func (r Result) wasPossible(u Untried) bool {
	return slices.Contains([]string{OverBudget, Unreachable, r.Stopped, r.recordingOf(u.Action).Stuck}, u.Why)
}

func (r Result) cells() map[place]Cell {
	cells := map[place]Cell{}
	for _, o := range r.Outcomes {
		cells[o.place()] = o.cell()
	}
	for i, f := range r.Findings {
		for _, t := range append([]Try{f.Try}, f.Also...) {
			c := cells[t.place()]
			c.Findings = append(c.Findings, i+1)
			same := func(other Try) bool { return other.place() == t.place() }
			c.Unconfirmed = c.Unconfirmed || same(f.Try) && !f.Repeated || slices.ContainsFunc(f.Unconfirmed, same)
			cells[t.place()] = c
		}
	}
	return cells
}

func (o Outcome) cell() Cell {
	if o.User == nil {
		return Cell{State: Undecided, Text: "?", Detail: o.Why}
	}
	c := Cell{State: Served, Text: o.User.Words(), Detail: o.User.Failure}
	switch {
	case o.Verdict == expect.Fails:
		c.State, c.Detail = Broken, o.Breaks()
	case o.Verdict == expect.Unknown:
		c.State, c.Detail = Undecided, o.Why
		c.Text += " ?"
	case o.User.Failed():
		c.State = Refused
	case o.User.Late || o.User.Difference != "":
		c.State = Changed
	}
	return c
}
