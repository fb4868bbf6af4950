package grader

import (
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// Entry is an exercise in the JSON output of `ddsctl exercise list`. It must stay compatible, and never
// contains answers.
type Entry struct {
	ID       string   `json:"id"`
	Lab      string   `json:"lab"`
	Title    string   `json:"title"`
	Kind     string   `json:"kind"`
	State    string   `json:"state"` // open, locked, tried, passed
	Points   float64  `json:"points"`
	Worth    int      `json:"worth"`
	Attempts int      `json:"attempts"`
	Hints    int      `json:"hints_taken"`
	Needs    []string `json:"needs"`
	// Comment is that of the instructor of the learner's class.
	Comment string `json:"comment,omitempty"`
}

// Entry returns an exercise with the learner's progress.
func (l *Lab) Entry(e format.Exercise) Entry {
	done := l.Done.Of(e.ID)
	state := "open"
	switch {
	case l.Sheet().Corrected(l.Done).Of(e.ID).Passed != nil:
		state = "passed"
	case len(l.missing(l.Done, e)) > 0:
		state = "locked"
	case len(done.Attempts) > 0:
		state = "tried"
	}
	return Entry{ID: e.ID, Lab: l.Slug, Title: e.Title, Kind: string(e.Kind()), State: state,
		Points: l.Sheet().Points(e, done), Worth: e.Worth(),
		Attempts: len(done.Attempts), Hints: done.Hints, Needs: append([]string{}, e.Needs...),
		Comment: l.Sheet().Comment(e.ID)}
}

// Showing is the JSON output of `ddsctl exercise show`. It must stay compatible.
type Showing struct {
	Entry
	Text    string          `json:"text"`
	Choices []format.Choice `json:"choices,omitempty"`
	Unit    string          `json:"unit,omitempty"`
	Form    string          `json:"form,omitempty"` // what an answer looks like
	Checks  []string        `json:"checks,omitempty"`
	Files   []string        `json:"files,omitempty"`
	Takes   string          `json:"-"` // a sentence about how long an attempt takes

	// Explanation is set once the learner has passed the exercise, or has revealed its answer.
	Explanation string `json:"explanation,omitempty"`
}

// Text returns an exercise in Markdown.
func Text(s Showing) string {
	var b strings.Builder
	fmt.Fprintf(&b, "# %s\n\n%s\n", s.Title, s.Text)
	for _, c := range s.Choices {
		fmt.Fprintf(&b, "\n- **%s**: %s", c.Key, c.Text)
	}
	if s.Unit != "" || s.Kind == string(format.KindPredict) && len(s.Choices) == 0 {
		fmt.Fprintf(&b, "\n%s\n", s.Form)
	}
	if len(s.Checks) > 0 {
		b.WriteString("\nChecks:\n")
		for _, c := range s.Checks {
			fmt.Fprintf(&b, "\n- %s", c)
		}
	}
	if s.Explanation != "" {
		fmt.Fprintf(&b, "\n\n**Explanation.** %s", strings.TrimSpace(s.Explanation))
	}
	if s.Comment != "" { // in a code span, because it is plain text
		fence := strings.Repeat("`", 1+strings.Count(s.Comment, "`"))
		fmt.Fprintf(&b, "\n\n**Your instructor's comment:** %s %s %[1]s", fence, s.Comment)
	}
	command := "ddsctl exercise check " + s.ID
	switch {
	case s.Kind == string(format.KindPredict) && len(s.Choices) > 0:
		command = "ddsctl exercise answer " + s.ID + " " + s.Choices[0].Key
	case s.Kind == string(format.KindPredict):
		command = "ddsctl exercise answer " + s.ID + " NUMBER"
	case len(s.Files) > 0 && strings.Contains(s.Text, "ddsctl lab "): // it names a folder and its commands itself
		fmt.Fprintf(&b, "\n\nEdit %s in your copy of the lab.", strings.Join(s.Files, ", "))
	case len(s.Files) > 0:
		fmt.Fprintf(&b, "\n\nEdit %s in a copy of the lab: `ddsctl lab init %s ./mine`, "+
			"then `ddsctl lab apply ./mine`.", strings.Join(s.Files, ", "), s.Lab)
	}
	fmt.Fprintf(&b, "\n\n%s of %d points, %s\n\n    %s\n", console.Points(s.Points), s.Worth,
		strings.TrimSpace(s.State+". "+s.Takes), command)
	return b.String()
}

// FilesNote returns a sentence with the commands that show the files that a text mentions. The learner has no other way
// to read the files of a lab from the catalogue without making a copy.
func FilesNote(lab *labs.Lab, text string) string {
	if !lab.IsOriginal() {
		return ""
	}
	var commands []string
	for _, name := range lab.FilesIn(text) {
		commands = append(commands, fmt.Sprintf("`ddsctl lab show %s %s`", lab.Slug, name))
	}
	if len(commands) == 0 {
		return ""
	}
	return "\n\nTo read the file: " + strings.Join(commands, ", ") + "\n"
}

// Showing returns all that a learner may see of an exercise.
func (l *Lab) Showing(ex format.Exercise) Showing {
	shown := Showing{Entry: l.Entry(ex), Text: ex.Text + ScopeNote(ex), Takes: exercise.Takes(ex)}
	if p := ex.Predict; p != nil {
		shown.Choices, shown.Form = p.Choices, exercise.Form(ex)
		if p.Number != nil {
			shown.Unit = p.Number.Unit
		}
	}
	if ex.Edit != nil {
		shown.Files = ex.Edit.Files
	}
	for _, c := range ex.Checks() {
		shown.Checks = append(shown.Checks, c.Text)
	}
	if shown.State == "passed" || l.Done.Of(ex.ID).Revealed != nil {
		shown.Explanation, _ = ex.Explanation.Open(ex.ID) // it was checked when the lab was read
	}
	return shown
}

// GuideSoFar returns a lab's guide, without its explanations if they would give away the answer to an open question.
func GuideSoFar(lab *labs.Lab, store progress.Store) string {
	done, err := store.Load(lab.Slug)
	if err != nil || lab.Format == nil {
		return lab.Guide()
	}
	var open []string
	for _, ex := range lab.Format.Exercises {
		if state := done.Of(ex.ID); ex.Predict != nil && len(state.Attempts) == 0 && state.Revealed == nil {
			open = append(open, ex.ID)
		}
	}
	if len(open) == 0 {
		return lab.Guide()
	}
	return lesson.WithoutAnswers(lab.Guide(), fmt.Sprintf("## Watch and Why\n\n"+
		"These sections appear after you have answered the lab's questions (%s). "+
		"`ddsctl learn %s` asks them. To read everything now, run `ddsctl lab show %[2]s --all`.",
		strings.Join(open, ", "), lab.Slug))
}
