package attention

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// entry is the lines of one or several students that the same commands settle.
type entry struct {
	lines       []line
	isEverybody bool
}

func (e entry) written() class.Attention {
	first := e.lines[0]
	out := class.Attention{
		Kind: string(first.Kind), Assignment: first.Assignment, Exercises: e.exercises(),
		What: e.what(), Why: e.why(), Choices: slices.Concat(first.Choices, e.choices()),
	}
	switch {
	case len(e.lines) == 1:
		out.Student, out.Name = first.ID, first.Name
		return out
	case e.isEverybody:
		out.Name = fmt.Sprintf("all %d students", len(e.lines))
	default:
		out.Name = fmt.Sprintf("%d students", len(e.lines))
	}
	differ := e.pointsDiffer()
	for _, one := range e.lines {
		who := class.Concerned{Student: one.ID, Name: one.Name}
		if differ {
			who.Note = one.amount()
		}
		if differ || !e.isEverybody {
			out.Students = append(out.Students, who)
		}
	}
	return out
}

// writtenAsIdle returns the one entry of all students without any work, whose lines are given by assignment.
func (e entry) writtenAsIdle(assignments [][]line) class.Attention {
	out := e.written()
	var flags []string
	for _, lines := range assignments {
		out.Assignments = append(out.Assignments, lines[0].Assignment)
		flags = append(flags, "--assignment", lines[0].Assignment)
	}
	out.Assignment, out.What = "", "no work for any assignment"
	confirm := Choice("to grade without it", "accept", e.withStudents(flags...)...)
	out.Choices = append(slices.Clone(e.lines[0].Choices), confirm)
	return out
}

func (e entry) exercises() (all []string) {
	for _, one := range e.lines {
		for _, name := range one.Exercises {
			if !slices.Contains(all, name) {
				all = append(all, name)
			}
		}
	}
	return all
}

func (e entry) pointsDiffer() bool { return len(grouped(e.lines, line.amount)) > 1 }

// amount returns the points of a line, with a sign if they can be gained or lost.
func (l line) amount() string {
	if l.Kind == Key {
		return fmt.Sprintf("%+g", math.Round(l.Points*100)/100)
	}
	return fmt.Sprint(math.Round(l.Points*100) / 100)
}

// what says what has happened to the points. If these differ, the list of students has them.
func (e entry) what() string {
	first, isShared := e.lines[0], len(e.lines) > 1
	points, where := first.amount()+" points", strings.Join(first.Exercises, ", ")
	switch {
	case e.pointsDiffer():
		points = "points"
	case math.Abs(first.Points) == 1:
		points = first.amount() + " point"
	}
	if isShared && !e.pointsDiffer() {
		points += " each"
	}
	if isShared && first.Kind == Late {
		where = first.Assignment
	}
	switch first.Kind {
	case Withheld:
		return points + " withheld in " + where
	case Unproved:
		return points + " counted without proof in " + where
	case Late:
		if first.Points == 0 && !e.pointsDiffer() {
			return "late work, at no cost, in " + where
		}
		return points + " lost for late work in " + where
	case Incomplete:
		return "incomplete source for " + where
	case Missing:
		return "no work for " + first.Assignment
	case Withdrawn:
		return "no lab for " + first.Assignment
	case Removed:
		return points + " no longer counted in " + where
	case Added:
		return points + " missed in " + where
	case Key:
		return points + " if you regrade " + where
	}
	if isShared {
		return "could not use their uploads"
	}
	return "could not use " + strings.Join(first.Files, ", ")
}

// why returns the reason. Late work can have several, such as the time of each upload.
func (e entry) why() string {
	groups := grouped(e.lines, func(l line) string { return l.Why })
	if len(groups) == 1 {
		return e.lines[0].Why
	}
	var reasons []string
	for _, lines := range groups {
		var names []string
		for _, one := range lines {
			names = append(names, one.Name)
		}
		reasons = append(reasons, fmt.Sprintf("%s (%s)", lines[0].Why, strings.Join(names, ", ")))
	}
	return strings.Join(reasons, "; ")
}

func (e entry) choices() []class.Choice {
	first := e.lines[0]
	accept := func(to string) class.Choice { return Choice(to, "accept", e.withStudents(first.Exercises...)...) }
	confirm := func(to string) class.Choice {
		return Choice(to, "accept", e.withStudents("--assignment", first.Assignment)...)
	}
	refuse := e.mark("to give 0, whatever is handed in later", first.Exercises, 0, "not proved")
	switch first.Kind {
	case Withheld:
		count := accept("to count the work")
		if first.Grade > 0 {
			count = e.mark(count.To, first.Exercises, first.Grade, "checked by the instructor")
		}
		return []class.Choice{count, refuse}
	case Unproved:
		return []class.Choice{accept("to keep the grade"), refuse}
	case Late:
		if len(e.lines) == 1 {
			return []class.Choice{accept("to leave it late"), e.inTime()}
		}
		return []class.Choice{confirm("to leave it late"), e.inTime()}
	case Missing:
		choices := []class.Choice{confirm("to grade without it")}
		if e.isEverybody {
			return choices
		}
		excuse := e.withStudentFlags("--name", first.Assignment, "--excuse")
		return append(choices, Choice("to leave it out of the total", "assign", excuse...))
	case Withdrawn:
		return nil
	case Removed:
		return append(e.moves(), accept("to grade without the exercise"))
	case Incomplete:
		return []class.Choice{accept("to keep the grade without reading the file")}
	case Added:
		return []class.Choice{accept("to count it as it is")}
	case Key:
		return []class.Choice{
			Choice("to grade by the new key", "regrade", first.Exercises...), accept("to keep the old grades"),
		}
	}
	return []class.Choice{Choice("to grade without it", "accept", e.withStudents("--without-upload")...)}
}

// moves returns the choices that give the points of a removed exercise to its successor: one for each number of points.
func (e entry) moves() (choices []class.Choice) {
	first := e.lines[0]
	if first.Successor == "" {
		return nil
	}
	for _, lines := range grouped(e.lines, line.amount) {
		some := entry{lines, e.isEverybody && len(lines) == len(e.lines)}
		choices = append(choices, some.mark("to move the points to "+first.Successor,
			[]string{first.Successor}, lines[0].Points, "earned in "+first.Exercises[0]))
	}
	return choices
}

// inTime returns the choice after which late work is in time.
func (e entry) inTime() class.Choice {
	r := e.lines[0].Reason
	if r.Source != "" {
		flags := quote.Words(e.withStudentFlags("--received", "clock", "--assignment", r.Assignment)...)
		return class.Choice{
			To: "to believe the student's clock", Command: "ddsctl class import " + quote.Path(r.Source) + " " + flags,
		}
	}
	last := slices.MaxFunc(e.lines, func(a, b line) int { return a.Received.Compare(b.Received) })
	until := last.Received.Truncate(time.Second).Add(time.Second).UTC().Format(time.RFC3339)
	return Choice("to count it as in time", "assign", e.withStudentFlags("--name", r.Assignment, "--extend", until)...)
}

func (e entry) mark(to string, exercises []string, points float64, reason string) class.Choice {
	rest := slices.Concat(exercises, []string{fmt.Sprint(points), "--reason", reason})
	return Choice(to, "mark", e.withStudents(rest...)...)
}

// withStudents returns the arguments of `class accept` or `class mark`: the students, and then the rest.
func (e entry) withStudents(rest ...string) (arguments []string) {
	if e.isEverybody {
		return append([]string{"--all"}, rest...)
	}
	for _, one := range e.lines {
		arguments = append(arguments, one.Handle)
	}
	return append(arguments, rest...)
}

func (e entry) withStudentFlags(arguments ...string) []string {
	for _, one := range e.lines {
		arguments = append(arguments, "--student", one.Handle)
	}
	return arguments
}

// Choice returns the choice that runs a command of `ddsctl class`.
func Choice(to, command string, arguments ...string) class.Choice {
	words := append([]string{"ddsctl", "class", command}, arguments...)
	return class.Choice{To: to, Command: quote.Words(words...)}
}
