package explore

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore"
	"github.com/ddsctl/ddsctl/scenarios/explore/calls"
)

// diagramWidth is the width of a finding's diagram, unless the terminal is narrower.
const diagramWidth = 140

func tellPlan(con *console.Console, sofar calls.Result, tries []calls.Try, budget time.Duration, recreates bool) {
	for _, line := range sofar.UncountedWords() { // now, because the cause can also be a mistake in its command
		con.Warn(line)
	}
	var parts []string
	for _, r := range sofar.Actions {
		if r.Error == "" {
			parts = append(parts, r.Action.Name+" makes "+plural.Count(len(r.Calls), "call"))
		}
	}
	if len(parts) == 0 {
		return
	}
	con.Say("%s; trying up to %s", strings.Join(parts, ", "), plural.Count(len(tries), "fault"))
	if len(tries) > 0 {
		con.Say("%s", lengthText(time.Duration(sofar.Estimate*float64(time.Second)), budget))
	}
	for _, line := range sofar.TLSAdvice() { // now, because the sweep may be a waste of time without these links
		con.Warn(line)
	}
	victims := calls.Victims(tries)
	var kills []string
	for _, service := range slices.Sorted(maps.Keys(victims)) {
		times := "once"
		if victims[service] > 1 {
			times = fmt.Sprint(victims[service], " times")
		}
		kills = append(kills, service+" "+times)
	}
	when := "this kills"
	if len(sofar.Invariants) == 0 {
		when = "at the end, this kills"
	}
	if len(kills) > 0 {
		con.Say("%s and starts again: %s (--skip 'kill-*' leaves that out)", when, strings.Join(kills, ", "))
	}
	if !recreates && len(tries) > 0 {
		con.Say("if a fault leaves it broken, the services that make calls are restarted")
	}
}

// tellTimeLeft says how many tries fit into what the preparation has left of the budget, unless all of them do.
func tellTimeLeft(con *console.Console, sofar calls.Result, tries int, budget, left time.Duration) {
	needed := sofar.Estimate - sofar.Seconds
	if budget == 0 || needed <= left.Seconds() {
		return
	}

	fit := int(float64(tries) * left.Seconds() / needed)
	con.Say("the preparation has taken %v of the --budget of %v, which leaves time for about %s",
		(budget - left).Round(time.Second), budget, plural.Count(fit, "fault"))
}

// lengthText says how long a whole sweep would take, and what a smaller budget means.
func lengthText(whole, budget time.Duration) string {
	const step = 10 * time.Second
	length := numfmt.Duration(max(whole.Round(step), step))
	if whole > time.Minute {
		length = plural.Count(int(whole.Round(time.Minute).Minutes()), "minute")
	}
	text := "the whole sweep takes about " + length + ", and longer with findings"
	if budget > 0 && whole > budget {
		text += "; the --budget goes first to each call that a user waits for, and then to each fault on each link"
	}
	return text
}

// tellSweep prints what the user got in each try, and the findings with their diagrams.
func tellSweep(con *console.Console, r calls.Result) error {
	if table := r.Table(); len(table.Rows) > 0 {
		if err := tellTable(con, table); err != nil {
			return err
		}
		const legend = "A cell is what the user got, and when. [1] is a finding, ? unknown, and a blank not tried."
		con.Tell("\n%s\n", strings.Join(append(r.Usual(), legend), "\n"))
	}
	con.Tell("%s", summaryText(r))
	for i, f := range r.Findings {
		con.Tell("\n%2d. %s", i+1, con.Paint(f.Text, levelColors()[explore.Errors]))
		for _, line := range f.Others() {
			con.Tell("    %s", line)
		}
		con.Tell("\n%s", con.Diagram(f.Diagram, diagramWidth, con.Color(con.Stdout)))
	}
	return nil
}

// summaryText returns what was not examined, the outcome, and the notes.
func summaryText(r calls.Result) string {
	section := func(title string, lines []string) string {
		if len(lines) == 0 {
			return ""
		}
		return title + ":\n  - " + strings.Join(lines, "\n  - ") + "\n\n"
	}
	return section("Not examined", r.NotExamined()) + section("Worth a look", r.Notes()) + r.Summary()
}

// tellTable prints the table. If the terminal is too narrow for all kinds, it prints several parts.
func tellTable(con *console.Console, table calls.Table) error {
	width := math.MaxInt
	if _, ok := console.Terminal(con.Stdout); ok {
		width = con.Width(con.Stdout)
	}
	for from := 0; from < len(table.Kinds); {
		to := from + 1
		for to < len(table.Kinds) && tableWidth(tablePart(table, from, to+1)) <= width {
			to++
		}
		if from > 0 {
			con.Tell("")
		}
		rows := tablePart(table, from, to)
		if err := con.Print(nil, rows[0], rows[1:]); err != nil {
			return err
		}
		from = to
	}
	return nil
}

// tablePart returns the header and the rows for a range of kinds.
func tablePart(table calls.Table, from, to int) [][]string {
	header := []string{"CALL"}
	for _, kind := range table.Kinds[from:to] {
		header = append(header, strings.ToUpper(kind))
	}
	rows := [][]string{header}
	for _, row := range table.Rows {
		words := []string{row.Call}
		for _, c := range row.Cells[from:to] {
			words = append(words, c.Words())
		}
		if strings.Join(words[1:], "") != "" {
			rows = append(rows, words)
		}
	}
	return rows
}

func tableWidth(rows [][]string) (total int) {
	const gap = 3
	for column := range rows[0] {
		widest := 0
		for _, row := range rows {
			widest = max(widest, cell.Width(row[column]))
		}
		total += widest + gap
	}
	return total - gap
}

func turnsAway(a calls.Recording) bool {
	return a.Redirect != "" || a.User != nil && (a.User.Status == "401" || a.User.Status == "403")
}

// tellAdvice prints what helps to examine more.
func tellAdvice(con *console.Console, r calls.Result, recreates bool) {
	lines := r.TLSAdvice()
	if slices.ContainsFunc(r.Actions, func(a calls.Recording) bool { return a.Redirect != "" }) {
		lines = append(lines, "name the page itself, or write a workload with `follow_redirects`")
	}
	if slices.ContainsFunc(r.Actions, turnsAway) {
		lines = append(lines, "for a page behind a login, add --header, or write a workload with steps that `prepare`")
	}
	if slices.ContainsFunc(r.Untried, func(u calls.Untried) bool { return u.Why == calls.OverBudget }) {
		lines = append(lines, "a larger --budget tries more, and --only selects kinds, services and operations")
		if r.Spent.Invariants > r.Seconds/2 {
			const text = "the invariants took %.0f of %.0f seconds: " +
				"a shorter `within` in lab.yaml makes findings faster"
			lines = append(lines, fmt.Sprintf(text, r.Spent.Invariants, r.Seconds))
		}
	}
	unknown := slices.ContainsFunc(r.Outcomes, func(o calls.Outcome) bool { return o.Verdict == expect.Unknown })
	stuck := slices.ContainsFunc(r.Actions, func(a calls.Recording) bool { return a.Stuck != "" })
	endedEarly := stuck || (r.Stopped != "" && r.Stopped != calls.Interrupted)
	if !recreates && (endedEarly || (len(r.Broken) > 0 && unknown)) {
		lines = append(lines, "if explore starts the lab itself, it recreates it after a fault that leaves it broken")
	}
	if stuck {
		lines = append(lines, "if it only needs more time to recover, raise --recovery")
	}
	if len(lines) > 0 {
		con.Say("\n%s", strings.Join(lines, "\n"))
	}
}
