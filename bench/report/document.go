package main

import (
	_ "embed"
	"fmt"
	"slices"
	"strings"
)

// page is the text of the document, with placeholders for the results.
//
//go:embed page.txt
var page string

// document returns the page in Markdown.
func document(sections []*section) string {
	var rows, explanations, facts, programs, names []string
	for _, s := range sections {
		rows, programs = append(rows, s.Rows...), append(programs, s.Programs...)
		for _, e := range s.Explanations {
			explanations = append(explanations, fmt.Sprintf("**%s.** %s", e.Name, e.Text))
		}
		for _, f := range s.Facts {
			if !slices.Contains(names, f.Name) {
				names = append(names, f.Name)
				facts = append(facts, fmt.Sprintf("- %s: %s", f.Name, fact(sections, f.Name)))
			}
		}
	}
	slices.Sort(programs) // several scripts may name the same one
	facts = append(facts, "- other programs: "+strings.Join(slices.Compact(programs), ", "))
	return strings.NewReplacer(
		"{rows}", strings.Join(rows, "\n"),
		"{explanations}", strings.Join(explanations, "\n\n"),
		"{facts}", strings.Join(facts, "\n"),
	).Replace(page)
}

// fact returns the value of a fact. If it differs between runs, each value names what was measured with it.
func fact(sections []*section, name string) string {
	var values []string
	titles := map[string][]string{}
	for _, s := range sections {
		i := slices.IndexFunc(s.Facts, func(f note) bool { return f.Name == name })
		if i < 0 {
			continue
		}
		value := s.Facts[i].Text
		if !slices.Contains(values, value) {
			values = append(values, value)
		}
		for _, e := range s.Explanations {
			titles[value] = append(titles[value], e.Name)
		}
	}
	if len(values) > 1 {
		for i, value := range values {
			values[i] = fmt.Sprintf("%s (%s)", value, strings.Join(titles[value], ", "))
		}
	}
	return strings.Join(values, "; ")
}

// notMeasured starts the last cell of a row without figures.
const notMeasured = "not measured: "

// rows returns a row for each peer, or a single one with the reason why there are no figures.
func (m *measure) rows() (rows []string) {
	all, err := m.comparisons()
	if err != nil {
		return []string{fmt.Sprintf("| %s | | | | | %s%v |", m.Text, notMeasured, err)}
	}
	for _, c := range all {
		rows = append(rows, c.row())
	}
	return rows
}

func (c comparison) row() string {
	m := c.measure
	return fmt.Sprintf("| %s | %s | %s: %s | **%s** | %d | %s |", m.Text, format(m.median(ours), m.Unit), c.peer,
		format(m.median(c.peer), m.Unit), digits(c.ratio), c.rounds, c.verdict())
}

// median returns the median of a subject's values.
func (m *measure) median(subject string) float64 { return summarize(m.values[subject]).median }
