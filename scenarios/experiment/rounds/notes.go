package rounds

import (
	"fmt"
	"slices"
	"strings"
)

// Note is something that a reviewer should know, and the figures do not show.
type Note struct {
	Text string `json:"text"`
	// Example has lines to show as they are. They describe responses, and quote none.
	Example []string `json:"example,omitempty"`
	// Excerpts quote those responses. They may contain personal data, so they are in no report.
	Excerpts []string `json:"-" yaml:"-"`

	doubt string // the note in a few words, if it rules out a pass
}

func brokenNotes(sides ...Side) (notes []Note) {
	for _, s := range sides {
		at := slices.IndexFunc(s.Rounds, Round.isBroken)
		if at < 0 {
			continue
		}

		notes = append(notes, Note{Text: fmt.Sprintf(
			"After the fault was healed, %s did not recover in %d of %d rounds, and was started again each time: %s.",
			s.Label, s.count(Round.isBroken), len(s.Rounds), s.Rounds[at].Recovery.Broken)})
	}
	return notes
}

// doubts returns the signs that the change only looks successful. Only the user can say whether it is right.
func (p Plan) doubts(control, own Side) (notes []Note) {
	untaken := 0
	for _, r := range own.Rounds {
		untaken += r.Untaken
	}
	if untaken > 0 {
		notes = append(notes, Note{doubt: "confirmed writes may be lost", Text: fmt.Sprintf(
			"About %d writes were confirmed while nothing behind the service took them, and they did not arrive after "+
				"the recovery. If they are kept elsewhere, prove it: %s.", untaken, readBackAdvice)})
	}

	for _, at := range p.pages() {
		if c := contentOf(at, control, own); c.differs() {
			notes = append(notes, p.noteOn(at, c))
		}
	}
	return slices.DeleteFunc(notes, func(n Note) bool { return n.doubt == "" })
}

const readBackAdvice = "give the workload in lab.yaml a step that reads each write back, with expect_body"

// noteOn describes unusual responses. They are no doubt if the user has said what is right.
func (p Plan) noteOn(at page, c content) Note {
	n := Note{Example: c.example(), Excerpts: c.excerpts()}
	n.Text = fmt.Sprintf("%d of %d sampled responses (%s) differ from the healthy ones", len(c.unusual), c.sampled,
		at.workload)
	if c.isExact {
		n.Text += ", which never vary"
	}
	n.Text += "."

	if !at.isChecked && !p.mayChange(at.workload) {
		n.doubt = "responses differ from the healthy ones"
		n.Text += " If that is intended, say what a right response contains: declare the workload in lab.yaml, with " +
			"expect_body."
	}
	return n
}

func (p Plan) mayChange(workload string) bool {
	may := p.Experiment.May
	return may != nil && (slices.Contains(may.Change, workload) || slices.Contains(may.Change, "*"))
}

// unchecked says what a pass does not prove.
func (p Plan) unchecked(control, own Side) (notes []Note) {
	var writers, readers []string
	for _, w := range p.blindWriters() {
		writers = append(writers, w.Name)
	}
	for _, w := range p.Workloads {
		if !speaksHTTP(w) {
			readers = append(readers, w.Name)
		}
	}

	for _, at := range p.pages() {
		switch c := contentOf(at, control, own); {
		case c.differs():
			notes = append(notes, p.noteOn(at, c))
		case !at.isChecked && (!c.isExact || c.sampled == 0):
			readers = append(readers, at.workload)
		}
	}

	if writers != nil {
		notes = append(notes, Note{Text: fmt.Sprintf(
			"Not checked: whether the writes (%s) were stored. To check that, %s.",
			strings.Join(writers, ", "), readBackAdvice)})
	}
	if readers != nil {
		notes = append(notes, Note{Text: fmt.Sprintf(
			"Not checked: whether the responses (%s) are right. They vary even without the fault, "+
				"or could not be sampled.",
			strings.Join(slices.Compact(readers), ", "))})
	}
	return notes
}
