package design

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

const (
	shownLines = 5  // of each node's output
	minDetail  = 30 // columns
)

func (s *session) mainFile() string { return filepath.Join(s.files.Dir, s.files.Main) }

// doing shows the rounds and the current activity on the dashboard.
func (s *session) doing(text string) {
	if s.page != nil {
		rows := slices.Clone(s.rounds.Rows)
		rows[s.rounds.Index()].Current = true
		s.page.Workbench(&lessonport.Workbench{Title: "rounds", Stages: rows, Doing: text})
	}
}

func (s *session) sayRound() {
	title := fmt.Sprintf("round %d of %d: %s", s.rounds.Index()+1, len(s.rounds.Rows), s.rounds.Current().Title)
	if s.page != nil {
		s.page.Clear(title)
	} else if !s.silent {
		s.con.Tell("%s", title)
	}
}

// sayObjective prints the line of an objective. A long detail goes below it.
func (s *session) sayObjective(o Objective) {
	if s.silent {
		return
	}
	column := 0
	for _, c := range s.rounds.Current().Checks() {
		column = max(column, utf8.RuneCountInString(c.Text))
	}
	sign := s.con.Mark(o.Verdict)
	if o.Detail == notTried {
		sign = console.Untried
	}
	detail, width := output.Plain(o.Detail), min(s.con.Width(s.con.Stdout), 100)-6
	if column+utf8.RuneCountInString(detail) <= width && !strings.Contains(detail, "\n") {
		s.con.Tell("%s %-*s  %s", sign, column, o.Text, detail)
		return
	}
	detail = strings.Join(wordwrap.Text(detail, max(width, minDetail)), "\n    ")
	s.con.Tell("%s %s\n    %s", sign, o.Text, detail)
}

// sayAdvice prints the next step after a round that did not pass.
func (s *session) sayAdvice(r Round) {
	switch at := slices.IndexFunc(r.Objectives, func(o Objective) bool { return o.Lab != "" }); {
	case s.silent:
	case s.progress.miswired:
		s.con.Tell("this has never worked: compare the names, ports and settings with %s", pageFile)
	case at >= 0:
		s.con.Tell("this lab shows a way out: ddsctl learn %s", r.Objectives[at].Lab)
	case r.Verdict == expect.Unknown:
		s.con.Tell("Your design has not failed this round. %s", hostload.Advice("run it again"))
	}
}

// output returns the last lines of each node, in Markdown.
func (s *session) output(ctx context.Context) string {
	var all []string
	for _, n := range s.design.nodes() {
		lines := s.site.output(ctx, n.name, time.Time{})
		for _, line := range lines[max(len(lines)-shownLines, 0):] {
			all = append(all, "    "+n.name+" | "+line)
		}
	}
	return cmp.Or(strings.Join(all, "\n"), "No running node has printed anything.")
}

// sayPass prints the points, and writes the page that compares the design with the references.
func (s *session) sayPass(result Result) error {
	if earns, err := s.earnsPoints(); !earns || err != nil {
		s.con.Say("this round earns points only after a design has passed the earlier ones")
		return err
	}
	total, err := s.brief.Score()
	if err != nil {
		return err
	}
	own, err := newColumn("your design", s.design)
	if err != nil {
		return err
	}
	own.Result = result
	file, err := s.brief.writeComparison(own, s.references)
	if err != nil {
		return fmt.Errorf("write the comparison: %w", err)
	}
	at := s.rounds.Index()
	passed := fmt.Sprintf("all %d rounds pass", len(s.rounds.Rows))
	if s.brief.isChange(at) {
		passed = "your design meets the new requirement"
	} else if at+1 < len(s.rounds.Rows) {
		passed = fmt.Sprintf("the first %d rounds pass", at+1)
	}
	s.con.Tell("%s %s: you have %s of %d points", s.con.Mark(expect.Holds), passed,
		console.Points(total.Points), total.Worth)
	s.con.Say("to compare it with other designs, open %s", file)
	return nil
}
