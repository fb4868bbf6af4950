// Package symptom decides which nodes of a lab deserve attention, and why. A figure alone is never enough. A mark needs
// one of three reasons:
//
//   - a change from the past of the same operation on the same link, or of the same node,
//   - a difference from the node's peers,
//   - harm that reaches users.
//
// The last two need no past, so they also work for an observer who arrives in the middle of a fault. Trouble is
// followed down the links, and the mark goes to the last node whose own calls do not explain it. New trouble that a
// known fault can cause is never blamed on another node.
//
// A Tracker follows a running lab, and Compare judges a period against a healthy one. Both only calculate.
package symptom

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Kind is what is wrong, in one or two words.
type Kind string

// The kinds of marks. A Symptom has one of the first three.
const (
	Fails    Kind = "fails"
	NoAnswer Kind = "no answer"
	Slow     Kind = "slow"
	Rejects  Kind = "rejects"   // it turns requests away on purpose, as a rate limiter does
	CutOff   Kind = "cut off"   // its calls get no response, although the same server is fine for others
	SlowLink Kind = "slow link" // they are slow, although it is
	Behind   Kind = "behind"    // a subscriber does not keep up
	Hot      Kind = "hot"       // it gets far more requests than its peers
	CPULimit Kind = "CPU limit"
	Memory   Kind = "memory"
	Queue    Kind = "queue"
	Backlog  Kind = "backlog"   // the workers of a queue do not keep up
	NotReady Kind = "not ready" // its readiness probe fails, but something else explains that
	Overload Kind = "at limit"  // ddsctl's client does not send all the requests that are due
)

// Mark is a finding about a running node.
type Mark struct {
	Kind   Kind
	Text   string // a few words with a figure, such as "fails 35 %"
	Short  string // Text for a narrow box, or "" if it has no shorter form
	Reason string // one sentence
	// Cause is true if others suffer from the node, and false if it is only strained, or if that is not certain.
	Cause bool
	// Caller is the node that sent the failed requests. It is empty if the mark is not about failed requests.
	Caller string

	// afterShare is the part of Reason that follows its percentage. It is empty unless Text has the same percentage.
	afterShare string
}

// ofFailures adds what a mark about failed requests needs for WithShares.
func (m Mark) ofFailures(s Symptom) Mark {
	m.Caller = s.From
	if s.percentage == numfmt.Percent(s.share) {
		m.afterShare = s.what + s.why + "."
	}
	return m
}

// WithShares replaces the percentages in a mark about failed requests: ofNode goes into Text, and ofCaller into
// Reason. If a fraction is zero, or if Reason counts different requests than Text, the old figure stays.
func (m Mark) WithShares(ofNode, ofCaller float64) Mark {
	if m.afterShare != "" && ofCaller > 0 {
		m.Reason = numfmt.Percent(ofCaller) + m.afterShare
	}
	if ofNode > 0 {
		m.Text = m.Kind.withShare(ofNode)
	}
	return m
}

// Tracker finds the marks in consecutive Snapshots, and learns what is usual while there are none. The zero value is
// ready to use.
type Tracker struct {
	links  map[key]*linkState
	nodes  map[string]*nodeState
	clock  time.Time
	recent []telemetry.Snapshot
}

// Add processes the next Snapshot.
func (t *Tracker) Add(s telemetry.Snapshot) {
	lab := t.read(s)
	lab.findSymptoms()
	found := lab.blame()
	for _, n := range lab.order {
		n.judge(lab, found)
	}
	if len(s.Faults) == 0 {
		lab.learn()
	}
}

// Of returns the marks of a node, the most important first.
func (t *Tracker) Of(node string) []Mark {
	state := t.nodes[node]
	if state == nil {
		return nil
	}
	var marks []Mark
	if state.unready.Kind != "" {
		marks = append(marks, state.unready)
	}
	for _, one := range []settled{state.trouble, state.heat, state.strain} {
		repeated := slices.ContainsFunc(marks, func(m Mark) bool { return m.Kind == one.shown.Kind })
		if one.shown.Kind != "" && !repeated {
			marks = append(marks, one.shown)
		}
	}
	return marks
}

// settled is a mark that does not flicker: it appears and disappears only after several Snapshots that agree.
type settled struct {
	shown   Mark
	dissent int // Snapshots in a row that disagree
}

// The numbers of Snapshots after which a mark changes. One pause of a program makes its requests slow for a moment.
const (
	appearAfter     = 2
	appearAfterSlow = 4
	disappearAfter  = 4
)

func (s *settled) see(now Mark) {
	needed := appearAfter
	switch {
	case (s.shown.Kind == "") == (now.Kind == ""):
		needed = 0
	case now.Kind == "":
		needed = disappearAfter
	case now.Kind == Slow || now.Kind == SlowLink || now.Kind == Hot || now.Kind == Queue:
		needed = appearAfterSlow
	}
	s.dissent++
	if s.dissent >= needed {
		*s = settled{shown: now}
	}
}
