package implement

import (
	"context"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/quote"
	"github.com/ddsctl/ddsctl/internal/sequence"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

const (
	shownLines   = 15 // of the program's output, after a failure
	diagramWidth = 110
)

// sayVerdict prints the line of a stage.
func (t *tester) sayVerdict(stage int, o outcome) {
	width := 0
	for _, s := range t.pattern.Stages() {
		width = max(width, len(s.Title))
	}
	line := fmt.Sprintf("stage %d of %d: %-*s  %s  %s", stage+1, len(t.pattern.Stages()), width,
		t.pattern.Stages()[stage].Title, t.con.Mark(o.verdict), o.why)
	t.con.Tell("%s", strings.TrimSpace(line))
}

// details returns what follows the line of a stage that failed: the diagram, the program's output, and the seed.
func (t *tester) details(ctx context.Context, o outcome, color bool) string {
	var parts []string
	if d := t.counterexample(ctx, o); len(d.Calls) > 0 {
		parts = append(parts, diagramText(t.con, d, color))
	}
	if lines := t.output.last(); len(lines) > 0 {
		parts = append(parts, "output:\n    "+strings.Join(lines[max(len(lines)-shownLines, 0):], "\n    "))
	}
	if note := t.note(o); note != "" {
		parts = append(parts, note)
	}
	return strings.Join(parts, "\n\n")
}

// note returns how to repeat a failed check, and a warning if the machine may be to blame.
func (t *tester) note(o outcome) string {
	if o.broken == nil {
		return ""
	}
	note := fmt.Sprintf("To repeat these requests, use `--seed %d`.", t.seed)
	if o.verdict == expect.Unknown {
		note = "The stage could not be measured, so your program has not failed it. Run it again. " + note
		if warning := o.broken.sample.Disturbance.Warning(); warning != "" {
			note += "\nNote that " + warning
		}
	}
	return note
}

func diagramText(con *console.Console, d sequence.Diagram, color bool) string {
	return con.Diagram(d, diagramWidth, color)
}

// sayOutcome prints the line of a stage, and the details of a failure.
func (t *tester) sayOutcome(ctx context.Context, stage int, o outcome) {
	t.sayVerdict(stage, o)
	if o.verdict == expect.Holds {
		return
	}
	if details := t.details(ctx, o, t.con.Color(t.con.Stdout)); details != "" {
		t.con.Tell("\n%s\n", details)
	}
}

// sayPass prints the points, and how the program compares with the real component.
func (t *tester) sayPass(ctx context.Context, doing func(string)) error {
	score, err := t.pattern.Score()
	if err != nil {
		return err
	}
	t.con.Tell("%s all %d stages pass: you have %s of %d points", t.con.Mark(expect.Holds), score.Stages,
		console.Points(score.Points), score.Worth)
	table, err := t.program.compare(ctx, doing)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if err != nil { // the stages have passed anyway
		t.con.Warn("the comparison with the real component is incomplete: " + err.Error())
	}
	if table == "" {
		return nil
	}
	return t.con.Markdown(fmt.Sprintf("\n%s\nEach was measured for %.0f s on this machine, with the same neighbours.\n",
		table, compareWindow.Seconds()))
}

// saySolution prints how to read the reference solutions.
func (t *tester) saySolution() {
	if t.pattern.ClassVersion() != "" { // a class does not hand them out
		return
	}
	t.con.Say("to read the reference solution: ddsctl implement %s --solution --language python (or go)",
		quote.Path(t.pattern.Name))
}
