package board

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/attention"
)

// This file decides who needs attention. A mark that is part of a total is listed until the instructor has accepted it
// or set its points, if
//
//   - it is doubtful, so that its points are withheld (judged.go), or
//   - its points count, although the class has not seen evidence that is only this student's, or
//   - its source lacks a file (attempt.go), or
//   - an import has made it late.
//
// A student is also listed while the last upload is unusable, if work is missing (missing.go), and if the lecturer has
// changed a lab in a way that affects the grade (edited.go, added.go).

// attentionList collects the findings of a class at some time.
type attentionList struct {
	attention.List
	board *Board
	now   time.Time
	// uses is the number of students whom a name can mean on a command line.
	uses map[string]int
	// assigned has the findings that concern each of the board's assignments, in their order.
	assigned []attention.List
}

func (b *Board) newAttentionList(v View, now time.Time) *attentionList {
	l := &attentionList{board: b, now: now, uses: map[string]int{}, assigned: make([]attention.List, len(b.assigned))}
	for _, row := range slices.Concat(v.Students, v.Dropped) {
		for _, name := range []string{row.Name, row.Number, row.Email, row.Login, row.CanvasID} {
			l.uses[class.Fold(name)]++
		}
	}
	return l
}

// add adds the findings of a student.
func (l *attentionList) add(s *student, label string, marks []Mark) {
	b, who := l.board, attention.Person{ID: s.ID, Name: label, Handle: s.Name}
	if l.uses[class.Fold(s.Name)] > 1 || strings.HasPrefix(s.Name, "-") || strings.Contains(s.Name, "/") {
		who.Handle = s.ID
	}
	var findings []attention.Finding
	results := b.results(s)
	for _, m := range marks {
		add := func(f attention.Finding, found bool) {
			if found {
				f.Exercises = []string{m.Lab + "/" + m.Exercise}
				findings = append(findings, f)
			}
		}
		r := results[m.Lab][m.Exercise]
		add(b.removedFinding(m, r, marks))
		if m.Set || m.Excused || !b.counts(m.Lab, m.Exercise) {
			continue
		}
		if m.Judged == class.Pending {
			l.Pending++
		}
		add(b.finding(s, m, r))
		add(b.keyFinding(s, m))
		add(b.leftOutFinding(m, r))
	}
	for _, u := range b.unusableUploads(s) {
		reason := attention.Reason{Kind: attention.Upload, Why: u.Why}
		findings = append(findings, attention.Finding{Reason: reason, Files: u.Files, Choices: u.Choices})
	}
	for _, a := range b.assigned {
		if !a.Excuses(s.Student) {
			findings = append(findings, b.addedFindings(s, a, marks, l.now)...)
			findings = append(findings, b.withdrawnFindings(s, a, l.now)...)
		}
	}
	findings = append(findings, b.missingFindings(s, l.now)...)
	l.Add(who, findings)
	for i, a := range b.assigned {
		isOther := func(f attention.Finding) bool { return a.Excuses(s.Student) || !concerns(f, a) }
		l.assigned[i].Add(who, without(findings, isOther))
	}
}

// concerns reports whether a finding is about an assignment, or about all of a student's work.
func concerns(f attention.Finding, a class.Assignment) bool {
	if f.Assignment != "" {
		return f.Assignment == a.Name
	}
	return len(f.Exercises) == 0 || slices.ContainsFunc(f.Exercises, func(name string) bool {
		lab, id, _ := strings.Cut(name, "/")
		return a.Includes(lab, id)
	})
}

// byAssignment returns the entries of each assignment that has any.
func (l *attentionList) byAssignment() map[string][]class.Attention {
	all := map[string][]class.Attention{}
	for i, a := range l.board.assigned {
		l.assigned[i].Pending = l.Pending // it holds up every gradebook
		if entries := l.assigned[i].ByReason(); len(entries) > 0 {
			all[a.Name] = entries
		}
	}
	return all
}

// unusableUploads returns those of a student's records that are not settled.
func (b *Board) unusableUploads(s *student) (list []class.Upload) {
	for _, id := range s.Records() {
		record, _ := b.Student(id)
		if record.Upload != nil && !record.Upload.Settled {
			list = append(list, *record.Upload)
		}
	}
	return list
}

// finding returns what the instructor should decide about a mark.
func (b *Board) finding(s *student, m Mark, r *result) (f attention.Finding, found bool) {
	at := place{s.ID, m.Lab, m.Exercise}
	f.Points = m.Points
	_, known := b.course.marked(m.Lab, m.Exercise, r)
	switch {
	case m.Judged.Doubtful() && !known: // accepting it changes nothing, because the class lacks that version
		f.Reason = attention.Reason{Kind: attention.Withheld, Why: m.Why, Grade: b.asGrade(m)}
		return f, m.Points > 0
	case m.doubtful() && !m.Counts:
		f.Reason = attention.Reason{Kind: attention.Withheld, Why: m.Why}
		if m.Points > 0 || m.Judged == class.Shared {
			return f, true
		}
	case m.doubtful():
		f.Reason = attention.Reason{Kind: attention.Unproved, Why: m.Why}
		return f, true
	case m.Unproved != "" && m.Points > 0 && !b.isAccepted(at, r.changed()):
		f.Reason = attention.Reason{Kind: attention.Unproved, Why: m.Unproved}
		return f, true
	}
	if !m.Late {
		return f, false
	}
	return b.lateFinding(at, m, r)
}

// asGrade returns the points of a mark as a part of what its exercise is worth now.
func (b *Board) asGrade(m Mark) float64 {
	now, _ := b.course.exercise(m.Lab, m.Exercise)
	return cents(m.Points * float64(now.Worth) / float64(max(1, m.Worth)))
}

// lateFinding returns the finding for a mark that the last import has made late. If the student's clock says that the
// work was in time, and the instructor has not given its time, it stays listed after later imports.
func (b *Board) lateFinding(at place, m Mark, r *result) (f attention.Finding, found bool) {
	f.Received = r.best.received
	if m.Received != nil && r.solved(*m.Received) {
		f.Received = *m.Received
	}
	file := r.fileAt(f.Received)
	if file == nil || b.isAccepted(at, latest(r.changed(), file.Since)) {
		return f, false
	}
	f.Reason = attention.Reason{Kind: attention.Late, Assignment: m.Assignment}
	f.Why = cmp.Or(file.Why, "by the student's clock, it was done after the due time")
	isDisputed := file.Why != "" && !file.done.After(*m.Due)
	if isDisputed {
		f.Why += "; by the student's clock, it was in time"
		f.Source = file.source
	}
	f.Points = b.lostByLateness(at, m, r)
	return f, file.Since.Equal(b.lastImport) || isDisputed && !file.Decided
}

func (b *Board) lostByLateness(at place, m Mark, r *result) float64 {
	a, _ := b.assigned.find(at.lab, at.exercise)
	a.Late = 100
	return max(0, b.markIn(a, b.person(at.student), at.lab, at.exercise, r).Points-m.Points)
}

// Accept makes a doubtful mark count, or no longer.
func (b *Board) Accept(a class.Acceptance, accepted bool) {
	if accepted {
		b.accepted[place{a.Student, a.Lab, a.Exercise}] = a.Time
	} else {
		delete(b.accepted, place{a.Student, a.Lab, a.Exercise})
	}
}

// isAccepted reports whether the instructor has accepted a mark since it last changed. A student therefore cannot add
// unproved points to a mark that was accepted.
func (b *Board) isAccepted(p place, changed time.Time) bool {
	return b.inAnyRecord(p, func(own place) bool {
		at, accepted := b.accepted[own]
		return accepted && (at.IsZero() || !at.Before(changed))
	})
}

func latest(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}
