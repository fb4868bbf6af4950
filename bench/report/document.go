package main

import (
	"fmt"
	"slices"
	"strings"
)

const introduction = `# Benchmarks

` + "`make bench`" + ` generated this page. It compares ddsctl with similar programs on the same machine. The measurements are made in rounds: each round measures
every program once, and starts with a different one.

Values are medians, with the range of the middle half of the runs (the quartiles) in parentheses. A ratio is ddsctl's value divided by that of the other
program; the table shows the median over all rounds. A program is only called better if the middle half of the ratios is on one side of 1.

`

const reproduction = `## Repeat the measurements

    $ make bench                   # everything, in less than 45 minutes on two otherwise idle processors; writes this page
    $ BENCH_QUICK=1 make bench     # a trial run of a few minutes; writes bin/benchmarks.md
    $ bench/all.sh live up         # only these scripts; replaces their sections of this page
    $ bench/up.sh                  # a single script prints its section

You need Linux, root, Docker and Go. The other programs are installed from Debian packages, or built once from their Go modules into ` + "`~/.cache/ddsctl/bench`" + `.
The benchmarks use their own ports and containers, and remove them afterwards. Stop your labs first: they keep running and distort the results.
`

// document returns the page in Markdown.
func (r results) document() string {
	var b strings.Builder
	b.WriteString(introduction)
	for _, f := range r.facts {
		fmt.Fprintf(&b, "- %s: %s\n", f.Name, f.Text)
	}
	r.writePrograms(&b)
	for _, s := range r.sections {
		s.write(&b)
	}
	b.WriteString("\n" + reproduction)
	return b.String()
}

// writePrograms lists each peer once, because several scripts may name it.
func (r results) writePrograms(b *strings.Builder) {
	var here, away []string
	for _, p := range r.programs {
		if p.Text == "" {
			away = append(away, p.Name)
			continue
		}
		here = append(here, p.Name+" "+p.Text)
	}
	for _, list := range []struct {
		words string
		names []string
	}{{"compared with", here}, {"left out because they could not be installed on this machine", away}} {
		slices.Sort(list.names)
		if names := slices.Compact(list.names); len(names) > 0 {
			fmt.Fprintf(b, "- %s: %s\n", list.words, strings.Join(names, ", "))
		}
	}
}

func (s *section) write(b *strings.Builder) {
	fmt.Fprintf(b, "\n## %s\n\n%s\n", s.title, s.text)
	var compared []comparison
	var alone []*measure
	for _, m := range s.measures {
		all := m.comparisons()
		compared = append(compared, all...)
		if len(all) == 0 && len(m.subjects) > 0 {
			alone = append(alone, m)
		}
	}
	writeCompared(b, compared)
	writeAlone(b, alone)
	s.writeReasons(b, compared)
	if len(s.notes) > 0 {
		b.WriteString("\n")
	}
	for _, note := range s.notes {
		fmt.Fprintf(b, "- %s\n", note)
	}
}

func writeCompared(b *strings.Builder, rows []comparison) {
	if len(rows) == 0 {
		return
	}
	ours := rows[0].measure.Ours
	fmt.Fprintf(b, "\n| | %s | | against | ratio | rounds | better | goal |\n| --- | --- | --- | --- | --- | --- | --- | --- |\n", ours)
	for _, c := range rows {
		m := c.measure
		better := c.winner()
		if better == "" {
			better = "even"
		}
		fmt.Fprintf(b, "| %s | %s | %s | %s | **%s** (%s to %s) | %d | %s | %s |\n", m.Text, summarize(m.values[m.Ours]).format(m.Unit), c.peer,
			summarize(m.values[c.peer]).format(m.Unit), digits(c.ratio.median), digits(c.ratio.low), digits(c.ratio.high), c.rounds, better, c.goal())
	}
}

// writeAlone writes the measurements that have nothing to compare with.
func writeAlone(b *strings.Builder, measures []*measure) {
	if len(measures) == 0 {
		return
	}
	b.WriteString("\n| | | runs |\n| --- | --- | --- |\n")
	for _, m := range measures {
		for _, subject := range m.subjects {
			what := m.Text
			if subject != m.Ours {
				what += ", " + subject
			}
			fmt.Fprintf(b, "| %s | %s | %d |\n", what, summarize(m.values[subject]).format(m.Unit), len(m.values[subject]))
		}
	}
}

// writeReasons lists where a peer is better, and why.
func (s *section) writeReasons(b *strings.Builder, rows []comparison) {
	won := map[string][]string{}
	var order []string
	for _, c := range rows {
		if winner := c.winner(); winner == c.peer {
			if won[winner] == nil {
				order = append(order, winner)
			}
			won[winner] = append(won[winner], c.measure.Text)
		}
	}
	for _, peer := range order {
		why := s.reasons[peer]
		if why == "" {
			why = "The reason is unknown."
		}
		fmt.Fprintf(b, "\n**%s is better** in: %s. %s\n", peer, strings.Join(won[peer], "; "), why)
	}
}
