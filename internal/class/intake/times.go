package intake

import (
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/assign"
)

// This file decides when imported work counts. For each assignment, the first of these applies:
//
//  1. the time that the instructor gives for it,
//  2. the time of this import, if the work claims to be in time, but the assignment was collected without it,
//  3. the time of the upload, if the course system tells it,
//  4. the student's clock.
//
// Only the first one changes the time of work that the class has already.

// work is what one submission of a file has for one assignment.
type work struct {
	*Planned
	exercises []string
	// offset is added to a time that several submissions share. They keep their order, because a hint costs only
	// before a pass.
	offset time.Duration
}

func (w work) set(t class.Timing) {
	for _, id := range w.exercises {
		w.Import.Times[id] = t
	}
}

func (w work) time() time.Time {
	if t, set := w.Import.Times[w.exercises[0]]; set {
		return t.At
	}
	return w.Received
}

// byAssignment divides the submissions of a file by the position of the assignment. Other work has the position -1.
func (p *Planner) byAssignment(all []Planned) map[int][]work {
	found := map[int][]work{}
	for i, s := range all {
		exercises := map[int][]string{}
		for id := range s.Exercises {
			at := slices.IndexFunc(p.class.Assignments, func(a class.Assignment) bool { return a.Includes(s.Lab, id) })
			exercises[at] = append(exercises[at], id)
		}
		for at, ids := range exercises {
			found[at] = append(found[at], work{&all[i], ids, offsetOf(i, len(all))})
		}
	}
	return found
}

func offsetOf(position, count int) time.Duration {
	return time.Duration(position+1-count) * time.Microsecond
}

// clockTime returns when the submission at a position in a file was made by the student's clock: after the class was
// created, and not in the future.
func (p *Planner) clockTime(done time.Time, position, count int) time.Time {
	switch {
	case done.After(p.options.Now):
		return p.options.Now.Add(offsetOf(position, count))
	case done.Before(p.class.Made):
		return p.class.Made.Add(time.Duration(position) * time.Microsecond)
	}
	return done
}

// setTimes gives the submissions of a file their times. It returns the assignments that the file has work for, and an
// error if the instructor must decide.
func (p *Planner) setTimes(f File, owner class.Student, all []Planned) (assignments []string, err error) {
	divided := p.byAssignment(all)
	for at := -1; at < len(p.class.Assignments); at++ {
		var a class.Assignment
		if len(divided[at]) == 0 {
			continue
		}
		if at >= 0 {
			a = p.class.Assignments[at]
			assignments = append(assignments, a.Name)
		}
		if err := p.setTimesIn(a, f, owner, divided[at]); err != nil {
			return nil, err
		}
	}
	return assignments, nil
}

func (p *Planner) setTimesIn(a class.Assignment, f File, owner class.Student, list []work) error {
	fresh := slices.DeleteFunc(slices.Clone(list), func(w work) bool { return !w.isNew })
	closed := p.whyClosed(a, owner)
	if p.isForStudent(f.from, owner) {
		switch {
		case p.isForAssignment(a):
			p.decide(list, len(fresh) == 0)
			return nil
		case len(p.options.Assignments) > 0 || !p.isOver(a):
		case len(fresh) > 0 && (f.from.late || closed != ""): // without the time, this work is refused or late anyway
			p.decide(fresh, false)
			return nil
		default:
			p.ambiguous[a.Name] = true
		}
	}
	p.useUploadTime(a, f.from, fresh)
	due := a.DueFor(owner)
	isInTime := func(w work) bool { return !w.time().After(due) }
	if !p.isOver(a) || !due.Before(p.options.Now) || !slices.ContainsFunc(fresh, isInTime) {
		return nil
	}
	isAccepted := p.accepts(f.from, owner)
	wasRefused := owner.Upload != nil && slices.Contains(owner.Upload.Files, f.Name)
	switch {
	case isAccepted && (f.from.late || wasRefused):
	case closed != "":
		for _, w := range fresh {
			w.set(class.Timing{At: p.options.Now.Add(w.offset), Why: closed, Since: p.options.Now})
		}
	case f.from.late:
		return lateError(f, owner, a)
	}
	return nil
}

// whyClosed returns why new work for an assignment cannot have been handed in on time, or "" if it can.
func (p *Planner) whyClosed(a class.Assignment, owner class.Student) string {
	collected := p.class.Collected[a.Name]
	switch {
	case collected.After(a.DueFor(owner)) && owner.Upload != nil && !owner.Upload.Settled:
		return fmt.Sprintf("it replaces an upload that could not be used, and you imported the files for %s on %s",
			a.Name, inWords(collected))
	case collected.After(a.DueFor(owner)):
		return fmt.Sprintf("it was not among the files for %s that you imported on %s", a.Name, inWords(collected))
	case p.late[[2]string{owner.ID, a.Name}]:
		return "it came after late work for " + a.Name
	}
	return ""
}

func inWords(t time.Time) string { return t.Local().Format("2006-01-02 at 15:04 MST") }

func (p *Planner) isOver(a class.Assignment) bool {
	return !a.Due.IsZero() && a.Due.Before(p.options.Now)
}

// isForStudent reports whether the instructor has given a time that can be meant for a file. If Canvas calls some files
// late, it is not meant for those that Canvas got in time.
func (p *Planner) isForStudent(from sender, owner class.Student) bool {
	o := p.options
	switch {
	case o.Received.IsZero() && !o.ByClock:
		return false
	case len(o.Students) > 0:
		return slices.Contains(o.Students, owner.ID)
	}
	return o.ByClock || !p.hasLateFiles || from.system != canvas || from.late
}

// isForAssignment reports whether the instructor's time is meant for an assignment: it is named, or it is the only one
// that is over. Each file has the work of all weeks, so the files do not tell.
func (p *Planner) isForAssignment(a class.Assignment) bool {
	if len(p.options.Assignments) > 0 {
		return slices.Contains(p.options.Assignments, a.Name)
	}
	isOtherOver := func(other class.Assignment) bool { return other.Name != a.Name && p.isOver(other) }
	return !slices.ContainsFunc(p.class.Assignments, isOtherOver)
}

// decide gives work the instructor's time. Each download repeats the files that were in time, so stored work becomes
// later only if its student is named, and has nothing new that the time could be meant for.
func (p *Planner) decide(list []work, isCorrection bool) {
	o := p.options
	for _, w := range list {
		t := class.Timing{At: w.Received, Decided: true, Later: !w.Time.After(o.Now), Since: o.Now}
		if !o.ByClock {
			t.At, t.Later = o.Received.Add(w.offset), isCorrection && len(o.Students) > 0
			t.Why = "with --received, you have given it the time " + inWords(o.Received)
		}
		w.set(t)
	}
}

// useUploadTime gives work the time at which Blackboard got it. That only makes it later, because a student can also
// give a file such a name.
func (p *Planner) useUploadTime(a class.Assignment, from sender, fresh []work) {
	if from.uploaded == "" || len(fresh) == 0 {
		return
	}
	zone, err := assign.Zone(a.Zone)
	if err != nil {
		zone = time.Local
	}
	at, err := time.ParseInLocation(blackboardTime, from.uploaded, zone)
	if err != nil || at.After(p.options.Now) {
		return
	}
	for _, w := range fresh {
		if at.Add(w.offset).After(w.Received) {
			why := "Blackboard got the file on " + inWords(at)
			w.set(class.Timing{At: at.Add(w.offset), Why: why, Since: p.options.Now})
		}
	}
}
