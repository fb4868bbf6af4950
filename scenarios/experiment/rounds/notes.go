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

	doubt  string // the note in a few words, if it rules out a pass
	isOpen bool   // more rounds may remove the doubt
}

// isLasting reports whether the note rules out a pass, however many rounds follow.
func (n Note) isLasting() bool { return n.doubt != "" && !n.isOpen }

// recoveryNotes names what has not recovered, and what makes the change recover later than the control.
func recoveryNotes(control, own Side, back Figure) (notes []Note) {
	add := func(text string, r Round) {
		notes = append(notes, Note{Text: strings.TrimSpace(text + " " + r.Recovery.Advice())})
	}

	for _, s := range []Side{control, own} {
		if at := slices.IndexFunc(s.Rounds, Round.isBroken); at >= 0 {
			add(fmt.Sprintf("After the fault was healed, %s did not recover in %d of %d rounds: %s.",
				s.Label, s.count(Round.isBroken), len(s.Rounds), s.Rounds[at].Recovery.Broken), s.Rounds[at])
		}
	}

	at := slices.IndexFunc(own.Rounds, func(r Round) bool { return r.Recovery.Last != "" })
	if at >= 0 && back.MayHarm {
		r := own.Rounds[at]
		add(fmt.Sprintf("In round %d, %s took %s to recover. The last symptom was: %s.",
			at+1, own.Label, r.Recovery, r.Recovery.Last), r)
	}
	return notes
}

// contentNotes questions responses that only look successful. Only the user can say whether they are right.
func (p Plan) contentNotes(control, own Side) (notes []Note) {
	for _, at := range p.pages() {
		if c := contentOf(at, control, own); c.differs() {
			notes = append(notes, p.noteOn(at, c))
		}
	}
	return notes
}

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
	var readers []string
	for _, w := range p.Workloads {
		if !speaksHTTP(w) {
			readers = append(readers, w.Name)
		}
	}

	for _, at := range p.pages() {
		c := contentOf(at, control, own)
		isCompared := c.differs() || (c.isExact && c.sampled > 0)
		if !at.isChecked && !isCompared {
			readers = append(readers, at.workload)
		}
	}

	if writers := p.uncheckedWriters(); writers != nil {
		notes = append(notes, Note{Text: fmt.Sprintf(
			"Not checked: whether the writes (%s) were stored. To check that, declare an invariant in lab.yaml.",
			strings.Join(writers, ", "))})
	}
	if readers != nil {
		notes = append(notes, Note{Text: fmt.Sprintf(
			"Not checked: whether the responses (%s) are right. They vary even without the fault, "+
				"or could not be sampled.",
			strings.Join(slices.Compact(readers), ", "))})
	}
	return notes
}
