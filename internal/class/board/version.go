package board

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	numbers "github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/labs/code/format"
)

// Version is a lab as it was from some time on.
type Version struct {
	// Name is the class.LabVersion of a lecturer's lab, or "" for the time without one. The exercises are then those of the
	// catalogue's lab, if there is one.
	Name      string
	Since     time.Time
	Exercises []Exercise
	// HintCost, Right and Choice are like those of the Course.
	HintCost func(lab, exercise string, hints int) int
	Right    func(lab, exercise, seed, key string) bool
	Choice   func(lab, exercise, seed, key string) string
}

// VersionOf returns a version with the exercises of a lab's file. It has no name and no time.
func VersionOf(exercises []format.Exercise) Version {
	var v Version
	byID := map[string]format.Exercise{}
	for _, x := range exercises {
		byID[x.ID] = x
		e := Exercise{ID: x.ID, Worth: x.Worth(), Kind: kindOf(x), Varies: x.Varies()}
		e.hasControl = e.Kind == Number && !x.Predict.Control.IsZero()
		v.Exercises = append(v.Exercises, e)
	}
	v.HintCost = func(_, id string, hints int) (cost int) {
		all := byID[id].Hints
		for _, h := range all[:min(hints, len(all))] {
			cost += h.Cost
		}
		return cost
	}
	v.Right = func(_, id, seed, key string) bool {
		x, err := byID[id].For(seed)
		if err == nil && kindOf(x) == Number {
			return isNearControl(x, key)
		}
		return err == nil && x.Predict != nil && x.Predict.Answer.Is(id, key)
	}
	v.Choice = func(_, id, seed, key string) string {
		x, _ := byID[id].For(seed) // only a question about a number can fail, and it has no choices
		if i := slices.Index(x.Choices(), key); i >= 0 {
			return strings.Join(strings.Fields(x.Predict.Choices[i].Text), " ")
		}
		return ""
	}
	return v
}

// isNearControl reports whether a number is right after any measurement that grades answers.
func isNearControl(x format.Exercise, number string) bool {
	control, _ := numbers.ControlOf(x) // the linter reports one that cannot be read
	guess, err := strconv.ParseFloat(number, 64)
	return err == nil && control != nil && control.Accepted(x.Predict.Number.Tolerance).Contains(guess)
}

// hasKey reports whether answers to an exercise can be graded without evidence.
func (e Exercise) hasKey() bool { return e.hasControl || (e.Kind == Choice && e.Varies) }

func kindOf(x format.Exercise) Kind {
	switch {
	case x.Predict == nil:
		return Task
	case x.Predict.Number == nil:
		return Choice
	}
	return Number
}

// versionAt returns the name of the version that the class offered at a time.
func (l Lab) versionAt(t time.Time) (name string) {
	for _, v := range l.Versions {
		if !v.Since.After(t) {
			name = v.Name
		}
	}
	return name
}

// versioned is an exercise in a version of its lab.
type versioned struct {
	Exercise
	version  string
	hintCost func(lab, exercise string, hints int) int
	right    func(lab, exercise, seed, key string) bool
	choice   func(lab, exercise, seed, key string) string
}

// exerciseIn returns an exercise as it is in a version of its lab. known is false if that does not have it.
func (c Course) exerciseIn(lab, version, id string) (x versioned, known bool) {
	l, _ := c.lab(lab)
	if len(l.Versions) == 0 && version == "" {
		e, known := c.exercise(lab, id)
		return versioned{Exercise: e, hintCost: c.HintCost, right: c.Right, choice: c.Choice}, known
	}
	for _, v := range l.Versions {
		if i := slices.IndexFunc(v.Exercises, func(e Exercise) bool { return e.ID == id }); i >= 0 && v.Name == version {
			return versioned{v.Exercises[i], version, v.HintCost, v.Right, v.Choice}, true
		}
	}
	return versioned{ID: id, version: version}, false
}

// EvidenceVersion returns the version by which evidence is graded: the one that it names, or for an unlabelled lab the
// one that the class offered when it was collected.
func (c Course) EvidenceVersion(lab, named string, collected time.Time) string {
	if l, _ := c.lab(lab); named == "" && l.Unlabelled {
		return l.versionAt(collected)
	}
	return named
}

// versionOf returns the version of the lab that a submitted exercise is about. Only evidence names one: anything else
// is about the version that the class offered when it arrived.
func (c Course) versionOf(lab string, e class.Exercise, received time.Time) string {
	if e.Evidence != "" {
		return c.EvidenceVersion(lab, e.LabVersion, *cmp.Or(e.Passed, &received))
	}
	l, _ := c.lab(lab)
	return l.versionAt(received)
}

// marked returns an exercise in the version that a result was earned with. Without points, that is the current one.
func (c Course) marked(lab, id string, r *result) (x versioned, known bool) {
	version := ""
	if l, _ := c.lab(lab); len(l.Versions) > 0 {
		version = l.current()
	}
	for _, earned := range []claim{r.best, r.finished, r.proof} {
		if earned.exists() {
			version = earned.LabVersion
		}
	}
	if x, known = c.exerciseIn(lab, version, id); x.Worth == 0 {
		x.Worth = r.state.Worth
	}
	return x, known
}

// current returns the name of the version whose exercises the lab has now. A lab that was withdrawn keeps its last ones.
func (l Lab) current() string {
	for _, v := range slices.Backward(l.Versions) {
		if len(v.Exercises) > 0 {
			return v.Name
		}
	}
	return ""
}

// replaced reports whether evidence is from the catalogue's lab, although the class had its own version both when it
// was collected and when it arrived.
func (c Course) replaced(lab, version string, collected, received time.Time) bool {
	l, _ := c.lab(lab)
	return version == "" && l.versionAt(collected) != "" && l.versionAt(received) != ""
}

// dropped reports whether a student has only tried an exercise that the lecturer has removed since.
func (c Course) dropped(lab, id string, r *result) bool {
	l, _ := c.lab(lab)
	_, known := c.exercise(lab, id)
	return len(l.Versions) > 0 && !known && !r.best.exists() && !r.finished.exists()
}

// convert gives a mark from an earlier version of its lab the same share of what the exercise is worth now, so that all
// students have the same maximum.
func (c Course) convert(m *Mark) {
	now, current := c.exercise(m.Lab, m.Exercise)
	switch {
	case !current:
		m.Why = cmp.Or(m.Why, "the lab no longer has this exercise")
	case now.Worth > 0 && m.Points == 0:
		m.Worth = now.Worth
	case now.Worth > 0 && now.Worth != m.Worth:
		m.Why = cmp.Or(m.Why, fmt.Sprintf("it earned %g of %d points before the lab changed", m.Points, m.Worth))
		m.Claimed = cmp.Or(m.Claimed, new(m.Points))
		m.Points = cents(m.Points * float64(now.Worth) / float64(m.Worth))
		m.Worth = now.Worth
	}
}

// claimed returns the largest share of an exercise that was claimed until a time, in the points of x.
func (c Course) claimed(lab string, x versioned, r *result, until time.Time) float64 {
	return cents(c.pointsOf(lab, x, c.bestStep(lab, x, r, until)))
}

// bestStep returns the claim of points with the largest share of an exercise until a time.
func (c Course) bestStep(lab string, x versioned, r *result, until time.Time) (best step) {
	for _, s := range r.points {
		if !s.at.After(until) && c.pointsOf(lab, x, s) > c.pointsOf(lab, x, best) {
			best = s
		}
	}
	return best
}

// pointsOf converts claimed points to those of x.
func (c Course) pointsOf(lab string, x versioned, s step) float64 {
	l, _ := c.lab(lab)
	if then, _ := c.exerciseIn(lab, l.versionAt(s.at), x.ID); then.Worth > 0 {
		return min(1, s.value/float64(then.Worth)) * float64(x.Worth)
	}
	return s.value
}
