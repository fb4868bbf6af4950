package board

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
)

// Questions returns the decisions that grade a lab (LAB) or a question (LAB/EXERCISE) again by its current version.
// Students submit wrong numbers only in a lecturer's lab.
func (c Course) Questions(name string, at time.Time) (list []class.Regrade) {
	slug, id, single := strings.Cut(name, "/")
	l, _ := c.lab(slug)
	for _, e := range l.Exercises {
		hasAnswers := e.Kind == Choice || len(l.Versions) > 0
		if e.hasKey() && hasAnswers && (!single || e.ID == id) {
			list = append(list, class.Regrade{Lab: slug, Exercise: e.ID, LabVersion: l.current(), Time: at})
		}
	}
	return list
}

// Regrade replaces the history of regradings. The last one of each question applies.
func (b *Board) Regrade(history []class.Regrade) {
	b.regrades = map[exerciseID]class.Regrade{}
	for _, r := range history {
		b.regrades[exerciseID{r.Lab, r.Exercise}] = r
	}
}

// Compare is like Regrade, and returns what the new history changes in some questions.
func (b *Board) Compare(history, questions []class.Regrade) class.Regraded {
	out := class.Regraded{Changes: []class.MarkChange{}, Unstored: []string{}}
	for _, q := range questions {
		out.Exercises = append(out.Exercises, q.Lab+"/"+q.Exercise)
	}
	before := b.Export(time.Time{}).Marks
	b.Regrade(history)
	tags := tagsOf(b.people())
	for i, m := range b.Export(time.Time{}).Marks {
		m.Name = Labelled(m.Name, tags[m.Student])
		if !slices.Contains(out.Exercises, m.Lab+"/"+m.Exercise) {
			continue
		}
		if old := before[i].reliable(); old != m.reliable() {
			out.Changes = append(out.Changes, class.MarkChange{
				Student: m.Student, Name: m.Name, Lab: m.Lab, Exercise: m.Exercise,
				Before: old, After: m.reliable(), Worth: m.Worth,
			})
		}
		r := b.person(m.Student).labs[m.Lab][m.Exercise]
		mayGain := r != nil && r.unstored.top() > 0 && m.Passed == nil && !m.Set
		if mayGain && !slices.Contains(out.Unstored, m.Name) {
			out.Unstored = append(out.Unstored, m.Name)
		}
	}
	return out
}

// reliable returns the points of a mark, unless a doubt keeps them from counting.
func (m Mark) reliable() float64 {
	if m.doubtful() && !m.Counts {
		return 0
	}
	return m.Points
}

// answer is a stored answer, with the claim that first had it and its position there.
type answer struct {
	class.Answer
	first    claim
	position int
}

// asked identifies an answer.
type asked struct{ key, seed, version string }

// addAnswers stores the answers of a claim.
func (r *result) addAnswers(c claim) {
	wrong := 0
	for i, a := range c.answers {
		if !a.Right {
			wrong++
		}
		r.addAnswer(answer{a, claim{received: c.received, key: c.key}, i})
	}
	if c.Wrong != nil && *c.Wrong > wrong && c.Revealed == nil {
		r.unstored.add(c.received, float64(*c.Wrong))
	}
}

// addAnswer stores an answer, unless it was received earlier.
func (r *result) addAnswer(a answer) {
	id := asked{a.Key, a.Seed, a.LabVersion}
	if old, known := r.answers[id]; known && !a.first.before(old.first) {
		return
	}
	if r.answers == nil {
		r.answers = map[asked]answer{}
	}
	r.answers[id] = a
}

// answersOf returns the answers that a student has given to the own form of a question before its answer was revealed,
// the first one first. A right answer may be only in its evidence.
func (b *Board) answersOf(p place, r *result) []answer {
	list := slices.Collect(maps.Values(r.answers))
	stored := len(list)
	for piece, received := range r.proofs {
		if b.course.Judged == nil || !r.solved(received) {
			continue
		}
		j, _ := b.course.Judged(p.lab, p.exercise, piece.digest)
		if j.Answer == "" || slices.ContainsFunc(list[:stored], func(a answer) bool { return a.Key == j.Answer }) {
			continue
		}
		a := class.Answer{Key: j.Answer, Seed: j.Seed, LabVersion: j.LabVersion, Hints: r.passed.Hints}
		a.Right = j.Verdict == class.Confirmed
		a.Before = *cmp.Or(r.passed.Wrong, new(max(0, r.passed.Attempts-1)))
		list = append(list, answer{Answer: a, first: claim{received: received, key: piece.digest}})
	}
	list = slices.DeleteFunc(list, func(a answer) bool {
		tooLate := !r.revealed.IsZero() && a.first.received.After(r.revealed)
		return tooLate || b.foreign(p, class.Judgement{Seed: a.Seed, LabVersion: a.LabVersion}) != ""
	})
	slices.SortFunc(list, func(x, y answer) int {
		return cmp.Or(x.first.compare(y.first), cmp.Compare(x.position, y.position))
	})
	return list
}

// gradedBy returns the exercise whose answer key applies to an answer. An answer to other choices keeps its own key.
func (c Course) gradedBy(by class.Regrade, a answer) versioned {
	l, _ := c.lab(by.Lab)
	offered := func(v Version) bool { return v.Name == a.LabVersion && !v.Since.After(by.Time) }
	x, _ := c.exerciseIn(by.Lab, by.LabVersion, by.Exercise)
	if a.LabVersion != "" && !slices.ContainsFunc(l.Versions, offered) || c.misreads(by.Lab, x, a) {
		x, _ = c.exerciseIn(by.Lab, a.LabVersion, by.Exercise)
	}
	return x
}

// regraded returns a result as if the corrected answer key had always applied. If that makes no difference, it is r.
func (b *Board) regraded(p place, by class.Regrade, r *result) *result {
	wrong, changed := map[string]bool{}, false
	for _, a := range b.answersOf(p, r) {
		x := b.course.gradedBy(by, a)
		right := x.isRight(p.lab, a)
		changed = changed || right != a.Right
		if !right {
			wrong[a.Key] = true
			continue
		}
		// One of the wrong answers that were only counted may have been this one.
		counted := int(r.unstored.until(a.first.received.Add(-1)))
		before := max(len(wrong), a.Before, counted-1)
		mayLose := a.Right || (r.passed.exists() && *cmp.Or(r.passed.Wrong, new(0)) < before)
		if (!changed && before >= counted) || (x.Kind == Number && mayLose) {
			return r
		}
		return r.passedWith(a, x, before)
	}
	if !changed {
		return r
	}
	out := &result{state: r.state, failed: r.failed, hints: r.hints, revealed: r.revealed, regraded: true}
	out.state.Passed = nil
	out.wrong.add(by.Time, max(float64(len(wrong)), r.wrong.top()))
	return out
}

// passedWith returns the result in which an answer has passed a question, after a number of wrong ones.
func (r *result) passedWith(a answer, x versioned, wrong int) *result {
	at := a.first.received
	out := &result{state: r.state, facts: r.facts, regraded: true, byKey: !a.Right}
	out.state.Passed = cmp.Or(r.state.Passed, &at)
	out.hints.add(at, max(float64(a.Hints), r.hints.until(at.Add(-1))))
	c := a.first
	c.Exercise = class.Exercise{
		Attempts: wrong + 1, Points: float64(x.Worth), Worth: x.Worth, Passed: &at, Wrong: &wrong,
		LabVersion: x.version,
	}
	out.passed, out.finished = c, c
	if a.Right { // it needs evidence, like any other pass
		out.proof, out.proofs = r.proof, r.proofs
	}
	return out
}
