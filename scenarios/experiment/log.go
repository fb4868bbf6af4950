package experiment

import (
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
)

// maxEdits is the number of rows of edits that a Log keeps.
const maxEdits = 20

// Entry is a trial with the design that it has tested.
type Entry struct {
	Trial

	// Version and Edit are those of the design's trylist.Lineage.
	Version string `json:"version"`
	Edit    string `json:"edit,omitempty"`
	// Diff has the lines in which the design differs from the control.
	Diff []trylist.Line `json:"diff,omitempty"`
	// EditLines has the user's own lines, in which the design differs from its Base.
	EditLines []trylist.Line `json:"edit_lines,omitempty"`
}

// Log has the latest trial of each row of an experiment, in the order in which the rows were first run.
type Log []Entry

// Of returns the entries of one version of the lab. Only they can be compared.
func (l Log) Of(version string) Log {
	return slices.DeleteFunc(slices.Clone(l), func(e Entry) bool { return e.Version != version })
}

// With returns the log with an entry in its row. The first edit makes room if there are too many.
func (l Log) With(entry Entry) Log {
	l = slices.Clone(l)
	isRow := func(e Entry) bool { return e.Version == entry.Version && e.Row() == entry.Row() }
	if i := slices.IndexFunc(l, isRow); i >= 0 {
		l[i] = entry
		return l
	}

	var edits []int
	l = append(l, entry)
	for i, e := range l {
		if e.Edit != "" {
			edits = append(edits, i)
		}
	}
	if len(edits) > maxEdits {
		return slices.Delete(l, edits[0], edits[0]+1)
	}
	return l
}

// Find returns the entry of a row, or the zero Entry.
func (l Log) Find(row string) Entry {
	if i := slices.IndexFunc(l, func(e Entry) bool { return e.Row() == row }); i >= 0 {
		return l[i]
	}
	return Entry{}
}

// Table returns the table of a log that has one version.
func (l Log) Table(e format.Experiment) Table {
	table := Table{Experiment: e}
	for _, entry := range l.inOrder() {
		table.Trials = append(table.Trials, entry.Trial)
	}
	return table
}

// Next returns the entry for a trial of the design that a lab runs, which is still to be measured. An edit gets the
// row that it has had before, or else a new one.
func (l Log) Next(e format.Experiment, lab trylist.Setup, spared bool) Entry {
	next := Entry{Version: lab.Version, Edit: lab.Edit, EditLines: lab.EditLines, Diff: lab.FromControl[e.Name]}
	next.Design, next.Spared = givenName(e, lab, spared), spared
	if lab.Edit == "" {
		return next
	}

	l, next.Base = l.Of(lab.Version), next.Design
	if i := slices.IndexFunc(l, func(old Entry) bool { return old.Edit == lab.Edit && old.Spared == spared }); i >= 0 {
		next.Design = l[i].Design
		return next
	}
	next.Design = l.editName(lab.EditLines)
	return next
}

// givenName returns the name of the author's design that runs, or that the user has edited.
func givenName(e format.Experiment, lab trylist.Setup, spared bool) string {
	designs := Designs(e)
	runs := func(d Design) bool { return d.Variant == lab.Variant && d.Spared == spared }
	if i := slices.IndexFunc(designs, runs); i >= 0 {
		return designs[i].Label
	}
	if lab.Variant == "" {
		return "no variant"
	}

	if i := slices.IndexFunc(lab.Entries, func(e format.Try) bool { return e.Variant == lab.Variant }); i >= 0 {
		return lab.Entries[i].Label
	}
	return "variant " + lab.Variant
}
