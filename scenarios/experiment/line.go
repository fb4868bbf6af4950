package experiment

import (
	"cmp"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
)

// Heading returns the title of an experiment's table. recorded is set if all of its rows come from a recording.
func Heading(e format.Experiment, recorded bool) string {
	heading := e.Label
	if e.Price == nil { // otherwise, the columns name the figures
		heading += ": " + Title(e)
	}

	if recorded {
		return "recorded: " + heading
	}
	return heading
}

// PriceHeading names the column of a price. A figure of which less is worse is no price itself, but what it is paid in.
func PriceHeading(p format.Price) string {
	if p.Better == "higher" {
		return Name(p.Figure) + " (higher is better)"
	}
	return "price: " + Name(p.Figure)
}

// UnmeasuredPrice returns the sentence that stands for the column of a price that is only said in words, or "".
func UnmeasuredPrice(e format.Experiment) string {
	if e.PriceInWords == "" {
		return ""
	}
	return "Price (not measured): " + e.PriceInWords
}

// Drawn returns the table as it is shown at a time, with one row highlighted.
func (t Table) Drawn(marked string, now time.Time) (drawn card.Table) {
	for i, row := range t.Rows() {
		line := row.drawn(t.Experiment, i == 0, now)
		line.Marked = row.Label == marked
		drawn = append(drawn, line)
	}
	return drawn
}

var outcomeInks = map[Outcome]cell.Ink{
	Improved: cell.Good, TradeOff: cell.Accent, Harmed: cell.Bad, Unchanged: cell.Warn, Incomplete: cell.Warn,
}

var changeInks = map[Change]cell.Ink{Better: cell.Good, Worse: cell.Bad}

func (row Row) drawn(e format.Experiment, isControl bool, now time.Time) card.Row {
	line, trial, v := card.Row{Label: row.Label, Ink: cell.Dim}, row.Trial, row.Verdict
	if e.Price != nil {
		line.Price = &card.Price{Gain: Title(e), Name: PriceHeading(*e.Price)}
	}

	line.Remark, line.Detail = row.Words(isControl)
	switch {
	case trial == nil:
		return line
	case !trial.Done():
		line.Remark, line.Ink = trial.Progress(now), cell.Accent
		if n := len(trial.Counts); n > 0 {
			line.Value, line.Text = trial.Counts[n-1].Value, Text(e, trial.Counts[n-1].Value)
		}
		return line
	case trial.Problem != "" && v.Outcome == Unknown:
		line.Ink = cell.Warn
		return line
	case v.Outcome == Unknown && v.Why == "": // it is the control, or there is none yet
		line.Ink = cell.First
	default:
		line.Ink = cmp.Or(outcomeInks[v.Outcome], cell.Warn)
	}

	if trial.Valid() {
		line.Value, line.Whole, line.Text = trial.Value, trial.Whole(e), trial.Text(e)
	}
	if line.Price != nil && trial.Valid() {
		row.drawPrice(PriceOf(e), &line)
	}
	return line
}

// Words returns what a row says in every output. It says nothing while there is nothing to compare.
func (row Row) Words(isControl bool) (words, detail string) {
	switch trial, v := row.Trial, row.Verdict; {
	case trial == nil:
		return "not tried yet", ""
	case !trial.Done():
		return "", ""
	case trial.Problem != "" && v.Outcome == Unknown:
		return "no result: " + trial.Problem, ""
	case isControl:
		return "the control", ""
	case v.Outcome == Unknown && v.Why == "":
		return "", ""
	}
	return row.words()
}

// words returns the verdict of a row, and what it rests on. An edit also says how it compares with the design that it
// has started from, unless a harm has already made it worse than the control.
func (row Row) words() (words, detail string) {
	words, detail = row.Verdict.Words()
	switch {
	case row.Versus == "", row.Verdict.Outcome == Harmed && detail != "":
		return words, detail
	case len(row.Verdict.Harms) == 0, strings.HasSuffix(row.Versus, detail):
		return words, row.Versus
	}
	return words, detail + "; " + row.Versus
}

// drawPrice adds the price to the line of a valid trial. In a trade-off, each figure has the ink of its own change.
func (row Row) drawPrice(price format.Experiment, line *card.Row) {
	p := line.Price
	p.Text, p.Ink, p.GainInk = "?", line.Ink, line.Ink
	if row.Trial.hasPrice() {
		p.Value, p.Whole, p.Text = row.Trial.Price.Value, row.Trial.Price.Whole(price), row.Trial.Price.Text(price)
	}

	if v := row.Verdict; v.Outcome == TradeOff {
		p.GainInk, p.Ink = cmp.Or(changeInks[v.Gain], line.Ink), cmp.Or(changeInks[v.Price], line.Ink)
	}
}

// Progress says what a running trial is doing.
func (t Trial) Progress(now time.Time) string {
	switch {
	case t.Wait != nil:
		return t.Wait.words(now)
	case t.Began.IsZero():
		return "waiting for the lab to settle"
	case t.From.IsZero() || now.Before(t.From):
		return "the measurement is about to start"
	case now.Before(t.To):
		return numfmt.Duration(t.To.Sub(now).Truncate(time.Second)+time.Second) + " left"
	case t.Pricing != nil && now.After(t.Pricing.Began) && (t.Pricing.To.IsZero() || now.Before(t.Pricing.To)):
		return "measuring the price"
	}
	return "finishing"
}
