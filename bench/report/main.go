// Command report generates the document from the results of `make bench`. The results are JSON objects, one per line,
// each with its kind. The command calculates medians, quartiles and ratios, and decides which program is better; the
// texts come from the scripts.
//
//	report RESULTS >docs/benchmarks.md
//	report RESULTS DOCUMENT    prints DOCUMENT with the sections of RESULTS replaced
package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
)

func main() {
	if len(os.Args) != 2 && len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: report RESULTS [DOCUMENT]")
		os.Exit(2)
	}
	if err := run(os.Args[1:], os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func run(args []string, out io.Writer) error {
	name := args[0]
	file, err := os.Open(name)
	if err != nil {
		return err
	}
	results, err := read(file)
	if err := errors.Join(err, file.Close()); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	document := results.document()
	if len(args) > 1 {
		before, err := os.ReadFile(args[1])
		if err != nil {
			return err
		}
		document = results.update(string(before))
	}
	_, err = io.WriteString(out, document)
	return err
}

// entry is a line of the results. The kind determines which fields it has.
type entry struct {
	Kind string `json:"kind"` // fact, program, section, measure, sample, because, note
	Name string `json:"name"` // fact, program, measure
	Text string `json:"text"` // fact, section, note, because: the text; measure: what is measured; program: its version, "" if it could not be installed

	Title string `json:"title"` // section

	Ours   string  `json:"ours"`        // measure: the subject that is compared with the others
	Unit   string  `json:"unit"`        // measure: the unit, see format
	Better string  `json:"better"`      // measure: less or more
	Goal   float64 `json:"goal,string"` // measure: the target ratio, 0 for none
	Peer   string  `json:"peer"`        // measure: the peer that the goal refers to; because: the peer whose advantage the text explains

	Subject string  `json:"subject"` // sample: the measured value
	Value   float64 `json:"value,string"`
}

// results are the results of a run, with the sections in their original order.
type results struct {
	facts, programs []entry
	sections        []*section
}

type section struct {
	title, text string
	measures    []*measure
	reasons     map[string]string // by the better program
	notes       []string
}

type measure struct {
	entry
	subjects []string
	values   map[string][]float64 // by subject, in the order of the rounds
}

func read(r io.Reader) (results, error) {
	var all results
	byName := map[string]*measure{}
	current := &section{}
	lines := bufio.NewScanner(r)
	for number := 1; lines.Scan(); number++ {
		var e entry
		if err := json.Unmarshal(lines.Bytes(), &e); err != nil {
			return all, fmt.Errorf("line %d: %w", number, err)
		}
		switch e.Kind {
		case "fact":
			all.facts = append(all.facts, e)
		case "program":
			all.programs = append(all.programs, e)
		case "section":
			current = &section{title: e.Title, text: e.Text, reasons: map[string]string{}}
			all.sections = append(all.sections, current)
		case "measure":
			m := &measure{entry: e, values: map[string][]float64{}}
			byName[e.Name] = m
			current.measures = append(current.measures, m)
		case "sample":
			m := byName[e.Name]
			if m == nil {
				return all, fmt.Errorf("line %d: a sample of the unknown measure %q", number, e.Name)
			}
			if _, ok := m.values[e.Subject]; !ok {
				m.subjects = append(m.subjects, e.Subject)
			}
			m.values[e.Subject] = append(m.values[e.Subject], e.Value)
		case "because":
			current.reasons[e.Peer] = e.Text
		case "note":
			current.notes = append(current.notes, e.Text)
		default:
			return all, fmt.Errorf("line %d: unknown kind %q", number, e.Kind)
		}
	}
	return all, lines.Err()
}
