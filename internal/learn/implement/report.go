package implement

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

const (
	shownLines    = 15 // of the program's output, after a failure
	besideDiagram = 5  // fewer, so that a terminal still shows the diagram
	diagramWidth  = 110
)

// sayVerdict prints the line of a stage.
func (t *tester) sayVerdict(stage int, o outcome) {
	width := 0
	for _, s := range t.pattern.Stages() {
		width = max(width, len(s.Title))
	}
	line := fmt.Sprintf("stage %d of %d: %-*s  %s  %s", stage+1, len(t.pattern.Stages()), width,
		t.pattern.Stages()[stage].Title, t.con.Mark(o.verdict), o.why)
	if o.verdict == expect.Holds && t.isEarly(t.pattern.Stages()[stage]) {
		if o.why != "" {
			line += "; "
		}
		line += "it counts once the earlier stages pass"
	}
	t.con.Tell("%s", strings.TrimSpace(line))
}

// saySearch announces a stage that takes much longer than the others.
func (t *tester) saySearch(stage int) {
	t.con.Say("stage %d tries many faults, which takes a minute or more ...", stage+1)
}

// details returns what follows the line of a stage that failed: the rule, the diagram, the output, and the seed.
func (t *tester) details(ctx context.Context, o outcome, color bool) string {
	parts := []string{t.pattern.quote(o.rule), o.rows, o.faults}
	lines, shown := t.output.last(), shownLines
	if o.diagram != nil && o.rule != 0 {
		lines = o.output
	}
	if d := t.counterexample(ctx, o); len(d.Calls) > 0 {
		parts = append(parts, diagramText(t.con, d, color), d.Title)
		shown = besideDiagram
	}
	if len(o.cause) > 0 {
		lines = o.cause
	}
	if len(lines) > 0 {
		parts = append(parts, "output:\n    "+strings.Join(lines[max(len(lines)-shown, 0):], "\n    "))
	}
	parts = append(parts, o.advice, t.note(o))
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), "\n\n")
}

// note returns how to repeat a failed check, and a warning if the machine may be to blame.
func (t *tester) note(o outcome) string {
	if o.broken == nil {
		return ""
	}
	note := fmt.Sprintf("To repeat these requests, use `--seed %d`.", cmp.Or(o.seed, t.Seed))
	if o.verdict == expect.Unknown {
		note = "The stage could not be measured, so your program has not failed it. " +
			hostload.Advice("run it again") +
			" " + note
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

// sayPass prints the points, and the comparison if the learner has asked for it.
func (t *tester) sayPass(ctx context.Context, doing func(string)) error {
	score, err := t.pattern.Score()
	if err != nil {
		return err
	}
	t.con.Tell("%s all %d stages pass: you have %s of %d points", t.con.Mark(expect.Holds), score.Stages,
		console.Points(score.Points), score.Worth)
	t.saySeed()
	if !t.Compare {
		return nil
	}
	return t.sayComparison(ctx, doing)
}

// saySeed prints how to repeat a run that has passed.
func (t *tester) saySeed() { t.con.Say("to repeat these requests and faults, use --seed %d", t.Seed) }

// sayComparison measures the program and the real component, and prints the result.
func (t *tester) sayComparison(ctx context.Context, doing func(string)) error {
	t.running = false // the real component takes its place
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

// sayNext prints how to compare the program with the real component, and how to read the reference solutions.
func (t *tester) sayNext() {
	if !t.Compare && t.pattern.Format.Implement.Compare != nil {
		t.con.Say("to measure your program against the real component, add --compare")
	}
	if t.pattern.ClassVersion() != "" { // a class does not hand them out
		return
	}
	t.con.Say("to read the reference solution: ddsctl implement %s --solution --language python (or go)",
		quote.Path(t.pattern.Name))
}
