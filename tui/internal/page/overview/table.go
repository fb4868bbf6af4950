package overview

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
)

// tableText returns the results of an experiment with their condition, and below them why the latest design has its
// result, and the lines that make it.
func (t *tryList) tableText(e format.Experiment, width, height int) panelText {
	log, latest := t.Lab.Trials.Log(e), t.Lab.Trials.LatestRow(e)
	table, entry := log.Table(e), log.Find(latest)
	rows, drawn := table.Rows(), table.Drawn(latest, t.Lab.Feed.Snapshot.Time)
	best := bestOf(table)
	title := experiment.Heading(e, t.Lab.Trials.Recorded()) + t.markOld(rows, drawn) + markBest(rows, drawn, best)

	text := panelText{title: styled.Bold(title, cell.Title)}
	notice := styled.Wrapped(cell.Warn, width, t.Lab.Trials.ResetRates(e, entry.Trial))
	untried, optional := optionalRows(rows, entry, best)
	lines := fitted(drawn, untried, optional, width, height-len(notice)-1).Lines(width)
	text.rows, text.omitted = styledLines(lines), len(drawn.Lines(width))-len(lines)
	text.rows = slices.Concat(text.rows, notice, styled.Wrapped(cell.Dim, width, e.Condition))

	at := slices.IndexFunc(rows, func(r experiment.Row) bool { return r.Label == latest })
	if at < 0 || rows[at].Trial == nil {
		return text
	}
	if at > 0 && rows[at].Trial.Valid() {
		text.rows = append(text.rows, styled.Wrapped(cell.Plain, width, experiment.UnmeasuredPrice(e))...)
	}
	text.rows = append(text.rows, styled.Wrapped(cell.Plain, width, rows[at].Why, rows[at].Worth)...)

	room := height - len(text.rows)
	if diff := ownLines(entry); at > 0 && len(diff) > 0 && room > 0 {
		changed, _ := diffRows(diff, width, room)
		text.rows = append(text.rows, changed...)
	}

	text.note = t.nextStep(table, entry.Trial)
	return text
}

// ownLines returns the lines of the user's edit or, for a given design, those in which it differs from the control.
func ownLines(entry experiment.Entry) []trylist.Line {
	if len(entry.EditLines) > 0 {
		return entry.EditLines
	}
	return entry.Diff
}

func styledLines(lines [][]card.Span) (rows []styled.Row) {
	for _, line := range lines {
		var row styled.Row
		for _, span := range line {
			row = append(row, styled.Piece(span))
		}
		rows = append(rows, row)
	}
	return rows
}

// markOld puts an asterisk on the rows that have not just been measured, and returns the words that explain it.
func (t *tryList) markOld(rows []experiment.Row, drawn card.Table) string {
	var ages []time.Duration
	for i, row := range rows {
		if row.Trial == nil {
			continue
		}
		if age, isOld := t.Lab.Trials.Age(*row.Trial); isOld {
			ages = append(ages, age)
			drawn[i].Label += "*"
		}
	}

	if ages == nil {
		return ""
	}
	span := slices.Compact([]string{roughly(slices.Min(ages)), roughly(slices.Max(ages))})
	return " (* measured " + strings.Join(span, " to ") + " ago)"
}

// bestOf returns the rows that no other row beats, once the user has added one.
func bestOf(table experiment.Table) []string {
	if len(table.Rows()) == len(experiment.Designs(table.Experiment)) {
		return nil
	}
	return table.Best()
}

// markBest puts a star before the best rows, and returns the words that explain it.
func markBest(rows []experiment.Row, drawn card.Table, best []string) string {
	if best == nil {
		return ""
	}

	for i, row := range rows {
		mark := "  "
		if slices.Contains(best, row.Label) {
			mark = "★ "
		}
		drawn[i].Label = mark + drawn[i].Label
	}
	return " (★ no row beats it)"
}

func roughly(age time.Duration) string {
	const day = 24 * time.Hour
	switch {
	case age < time.Hour:
		return fmt.Sprintf("%d min", max(age/time.Minute, 1))
	case age < 2*day:
		return fmt.Sprintf("%d h", age/time.Hour)
	}
	return fmt.Sprintf("%d days", age/day)
}

// fitted shortens a table to a height. It leaves out the designs that were not tried, then the lines with the details
// of the optional rows, and then those rows. Both lists have indexes.
func fitted(drawn card.Table, untried, optional []int, width, height int) card.Table {
	kept := slices.Clone(drawn)
	at := func(i int) int {
		return slices.IndexFunc(kept, func(row card.Row) bool { return row.Label == drawn[i].Label })
	}
	shorten := func(indexes []int, change func(t card.Table, at int) card.Table) {
		for _, i := range indexes {
			shorter, lines := change(slices.Clone(kept), at(i)), len(kept.Lines(width))
			if lines > height && len(shorter.Lines(width)) < lines {
				kept = shorter
			}
		}
	}

	shorten(untried, withoutRow)
	shorten(optional, withoutDetail)
	shorten(optional, withoutRow)
	return kept
}

func withoutRow(t card.Table, i int) card.Table { return slices.Delete(t, i, i+1) }

func withoutDetail(t card.Table, i int) card.Table {
	t[i].Detail = ""
	return t
}

// optionalRows returns the indexes of the rows that a small table can leave out. Of those that were tried, the oldest
// come first, and the best ones last. The latest row stays, with those that it is compared with.
func optionalRows(rows []experiment.Row, latest experiment.Entry, best []string) (untried, tried []int) {
	var beaten, unbeaten []int
	for i, row := range slices.Backward(rows) {
		switch {
		case i == 0 || row.Label == latest.Row() || row.Label == latest.Base:
		case row.Trial == nil:
			untried = append(untried, i)
		case slices.Contains(best, row.Label):
			unbeaten = append(unbeaten, i)
		default:
			beaten = append(beaten, i)
		}
	}

	byAge := func(a, b int) int { return rows[a].Trial.Ended.Compare(rows[b].Trial.Ended) }
	slices.SortStableFunc(beaten, byAge)
	slices.SortStableFunc(unbeaten, byAge)
	return untried, append(beaten, unbeaten...)
}

// wholeTable returns all rows of an experiment, and then for each when it was measured, and how its design differs
// from the control.
func (t *tryList) wholeTable(e format.Experiment) (lines []string) {
	const margins = 8
	log := t.Lab.Trials.Log(e)
	table := log.Table(e)
	rows, drawn := table.Rows(), table.Drawn("", t.Lab.Feed.Snapshot.Time)
	legend := markBest(rows, drawn, bestOf(table))

	for _, line := range drawn.Lines(t.Screen.Width - margins) {
		var text strings.Builder
		for _, span := range line {
			text.WriteString(cell.Sanitize(span.Text))
		}
		lines = append(lines, text.String())
	}
	if legend != "" {
		lines = append(lines, strings.TrimSpace(legend))
	}
	for _, sentence := range []string{e.Condition, experiment.UnmeasuredPrice(e)} {
		if sentence != "" {
			lines = append(lines, cell.Sanitize(sentence))
		}
	}

	for _, row := range rows {
		if row.Trial == nil || !row.Trial.Done() {
			continue
		}
		lines = append(lines, "", cell.Sanitize(row.Label)+", measured "+row.Trial.Ended.Local().Format("2 Jan 15:04"))
		if row.Trial.Base != "" {
			lines = append(lines, cell.Sanitize(`an edit of "`+row.Trial.Base+`"`))
		}
		if why := strings.TrimSpace(row.Why + " " + row.Worth); why != "" {
			lines = append(lines, cell.Sanitize(why))
		}
		lines = append(lines, action.DiffLines(log.Find(row.Label).Diff)...)
	}
	return lines
}

// nextStep says what a trial waits for, or what the user can do after it.
func (t *tryList) nextStep(table experiment.Table, latest experiment.Trial) string {
	e, trials := table.Experiment, t.Lab.Trials
	untried := slices.IndexFunc(table.Rows(), func(r experiment.Row) bool { return r.Trial == nil })
	isEdited := slices.Contains(t.Lab.Design.EditedControls, e.Name)

	switch {
	case !latest.Done() && slices.ContainsFunc(t.Lab.Actions.Unfinished(), (*action.Job).Redesigns):
		return "the design changes when this trial has ended"
	case !latest.Done() && latest.Repeats > 0:
		return fmt.Sprintf("the machine was busy, so this is try %d of %d", latest.Repeats+1, hostload.Tries)
	case !latest.Done():
		return ""
	case latest.Problem != "":
		return `"` + e.Label + `" repeats the trial`
	case !table.Control().Valid() && isEdited && t.Lab.Design.Copy != "":
		return "compare with the original: " + quote.Words("ddsctl", "lab", "apply", t.Lab.Feed.Session.Lab,
			"--name", t.Lab.Project())
	case !table.Control().Valid() && isEdited:
		return "to compare, undo your edit with u"
	case !table.Control().Valid():
		return `to compare, run "` + e.Label + `" again`
	case untried > 0 && e.Designs != nil:
		return `now try "` + e.Designs[untried].Label + `"`
	case trials.Recorded():
		return "with Docker, you can edit the design and get your own row"
	case trials.UnderWay(e):
		return "e edits the design, and gives it a row of its own"
	}
	return `"` + e.Label + `" tests the design that runs now`
}
