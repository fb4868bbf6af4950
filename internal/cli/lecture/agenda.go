package lecture

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/lecture"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
)

const (
	labelWidth = len("  builds on  ")
	// minTextWidth keeps a very narrow terminal from leaving no room beside the labels.
	minTextWidth = 20
	maxLineWidth = 100
)

// printAgenda prints the plan of a lecture as the lecturer's notes.
func printAgenda(con *console.Console, plan lecture.Plan) error {
	if con.Format != output.Table {
		return con.Print(plan, nil, nil)
	}

	n := notes{con: con, width: min(con.Width(con.Stdout), maxLineWidth)}
	elapsed, questions := 0, 0
	for _, e := range plan.Entries {
		n.entry(e, elapsed)
		elapsed += e.Minutes
		if e.Kind == lecture.Question {
			questions++
		}
	}

	n.paragraph(fmt.Sprintf("About %d minutes for %s. That allows %d minutes for the votes and the discussion "+
		"of a question, %d for anything else, and the time of each run.",
		plan.Minutes, plural.Count(questions, "question"), lecture.QuestionMinutes, lecture.TalkMinutes))
	return nil
}

// notes prints wrapped text.
type notes struct {
	con   *console.Console
	width int
}

func (n notes) entry(e lecture.Entry, start int) {
	name := e.Lab
	if e.ID != "" {
		name += "/" + e.ID
	}
	n.paragraph(fmt.Sprintf("%d:%02d %s: %s (%d min)", start/60, start%60, e.Kind, e.Title, e.Minutes))
	n.field("from", name)
	n.field("builds on", buildsOn(e))
	n.field("fixes", e.Fixes)
	n.field("warning", homeworkWarning(e))

	if e.Kind == lecture.Question {
		n.field("question", e.Text)
		for _, c := range e.Choices {
			n.field("       "+c.Letter, strings.Join(strings.Fields(c.Text), " "))
		}
		n.field("answer", cmp.Or(e.Answer, "unknown: the author has given none"))
		n.field("reason", e.Reason)
		n.field("mistakes", mistakes(e))
	} else {
		n.field("idea", e.Text)
	}

	n.field("evidence", evidence(e))
	if e.NeedsTerminal {
		n.field("note", "students need a terminal to work out the answer")
	}
	n.con.Tell("")
}

func (n notes) paragraph(text string) {
	n.con.Tell("%s", strings.Join(wordwrap.Paragraph(text, n.width), "\n"))
}

// field prints a text beside its label, and nothing if it is empty.
func (n notes) field(label, text string) {
	for paragraph := range strings.Lines(text) {
		if strings.TrimSpace(paragraph) == "" {
			continue
		}
		for _, line := range wordwrap.Paragraph(paragraph, max(n.width-labelWidth, minTextWidth)) {
			n.con.Tell("%-*s%s", labelWidth, "  "+label, line)
			label = ""
		}
	}
}

func buildsOn(e lecture.Entry) string {
	var all []string
	for _, p := range e.BuildsOn {
		switch {
		case p.Covered:
			all = append(all, p.ID)
		case p.Argument != "":
			all = append(all, p.ID+" (the room has not seen it; to show it, name "+quote.Path(p.Argument)+" first)")
		default:
			all = append(all, p.ID+" (the room has not seen it)")
		}
	}
	return strings.Join(all, ", ")
}

// mistakes returns a line for each wrong answer that the author has a reply to.
func mistakes(e lecture.Entry) string {
	var lines []string
	for _, m := range e.Mistakes {
		lines = append(lines, m.Answer+": "+strings.Join(strings.Fields(m.Reply), " "))
	}
	return strings.Join(lines, "\n")
}

func homeworkWarning(e lecture.Entry) string {
	switch {
	case e.Homework == nil:
		return ""
	case e.Kind == lecture.Question:
		return "this answers homework in " + e.Homework.String()
	}
	return "this solves homework in " + e.Homework.String() + "; the lecture asks before it shows the solution"
}

func evidence(e lecture.Entry) string {
	switch e.Evidence {
	case lecture.RecordedTable:
		return "the recorded table of an experiment"
	case lecture.RecordedCurve:
		return "the recorded curve of a scenario"
	case lecture.NoEvidence:
		return "none: nothing is measured"
	case lecture.LiveRun:
		return liveRun(e)
	}
	return ""
}

func liveRun(e lecture.Entry) string {
	live := "a live run"
	if e.NeedsTrust {
		live += " (needs --trust)"
	}

	switch {
	case e.RecordedAnswer != "":
		return live + ", or its recording, which measured " + e.RecordedAnswer
	case e.HasRecording:
		return live + ", or its recording"
	}
	return live + ", without a recording to fall back on"
}
