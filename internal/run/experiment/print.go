package experiment

import (
	"fmt"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// Formats are the values of --output.
var Formats = []string{"table", "json", "yaml", "markdown", "junit"}

// FormatNames lists the Formats in a sentence.
const FormatNames = "table, json, yaml, markdown or junit"

func (r report) print(con *console.Console, format string) error {
	defer r.nameEvidence(con)
	defer r.keepExcerpts(con)

	switch format {
	case "table":
		for _, e := range r.Experiments {
			e.tell(con)
		}
		if r.recorded() {
			con.Tell("\n%s", strings.Join(wordwrap.Paragraph(recordedNote, con.Width(con.Stdout)), "\n"))
		}
		if len(r.Refused) > 0 {
			con.Tell("\n%s", r.Refused)
		}
		return nil
	case "markdown":
		_, err := fmt.Fprint(con.Stdout, r.markdown())
		return err
	case "junit":
		return record.JUnit(con.Stdout, r.asRuns())
	}
	return output.Print(con.Stdout, output.Format(format), r, output.Rows{})
}

// claim returns the sentence that a design's verdict is about.
func (d design) claim() string { return `"` + d.Label + `" should ` + d.Should }

// tell prints the table, and below it whether each design has done what it should.
func (r result) tell(con *console.Console) {
	paragraph := func(first, indent, text string) {
		if text != "" {
			line := strings.Join(strings.Fields(output.Plain(text)), " ")
			lines := wordwrap.WholeWords(line, con.Width(con.Stdout)-len(indent)) // a broken path cannot be copied
			con.Tell("%s%s", first, strings.Join(lines, "\n"+indent))
		}
	}

	paragraph("\n", "", r.heading)
	paragraph("", "", r.About)
	if len(r.drawn) > 0 {
		con.Tell("\n%s", con.Table(r.drawn))
	}
	if r.Change != nil && len(r.Designs) > 0 {
		con.Tell("\n%s", r.Change.table(con.Width(con.Stdout)))
	}
	paragraph("", "", r.Condition)
	paragraph("", "", r.unmeasuredPrice)

	if !r.Recorded { // a recording has no verdicts to set apart
		con.Tell("")
	}
	paragraph("", "", r.ownProblem())
	for _, d := range r.judged() {
		paragraph(con.Mark(d.Verdict)+"  ", "   ", d.claim())
		paragraph("   ", "   ", d.Why)
	}
	paragraph("", "", r.Worth)
	if r.Change != nil {
		r.Change.tellNotes(con, paragraph)
	}
}

// unplayedClaims has what the working tree should do, by the verdict that has needed no round.
var unplayedClaims = map[expect.Verdict]string{expect.Holds: "not harm", expect.Fails: "start"}

// problemInFull returns the Problem with the coverage and the notes.
func (r result) problemInFull() string { return strings.TrimSpace(r.Problem + "\n" + r.Change.plain()) }

// asRuns returns a run for each experiment, with an expectation for each design except the control.
func (r report) asRuns() (runs []record.Record) {
	share := time.Duration(r.Seconds * float64(time.Second) / float64(len(r.Experiments)))
	for _, e := range r.Experiments {
		run := record.Record{Scenario: e.Name, Lab: r.Lab, Start: r.Start, End: r.Start.Add(share)}
		run.Refused = e.refused
		if len(e.Designs) == 0 && e.unplayed == "" {
			run.Error = e.problemInFull()
		}
		if claim := unplayedClaims[e.unplayed]; claim != "" {
			run.Expectations = []expect.Result{{
				Text: `"` + workingTree + `" should ` + claim, Verdict: e.unplayed, Expected: "it to " + claim,
				Why: e.problemInFull(),
			}}
		}

		for _, d := range e.Designs[min(1, len(e.Designs)):] {
			run.Expectations = append(run.Expectations, expect.Result{
				Text: d.claim(), Verdict: d.Verdict, Expected: "it to " + d.Should, Measured: d.measured,
				Why: strings.TrimSpace(strings.Join([]string{d.Outcome, d.Why, e.Problem, e.Change.plain()}, "\n")),
			})
		}
		runs = append(runs, run)
	}
	return runs
}
