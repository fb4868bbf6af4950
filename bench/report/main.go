// Command report generates the document from the results of `make bench`. The results are JSON objects, one per line,
// each with its kind. The command calculates medians, quartiles and ratios, and decides which program is better; the
// texts come from the scripts. If a comparison cannot have been fair, its row shows the reason instead of figures.
// With PUBLISHED, the results replace those of the same scripts in that file, and the document has all of them.
//
//	report RESULTS [PUBLISHED] >docs/benchmarks.md
package main

import (
	"bufio"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
)

func main() {
	if len(os.Args) != 2 && len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: report RESULTS [PUBLISHED]")
		os.Exit(2)
	}
	if err := run(os.Args[1], os.Args[2:], os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func run(name string, published []string, out io.Writer) error {
	file, err := os.Open(name)
	if err != nil {
		return err
	}
	sections, err := read(file)
	if err := errors.Join(err, file.Close()); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	if len(published) > 0 {
		if sections, err = publish(published[0], sections); err != nil {
			return err
		}
	}
	_, err = io.WriteString(out, document(sections))
	return err
}

// entry is a line of the results. The kind determines which fields it has.
type entry struct {
	Kind string `json:"kind"` // fact, script, program, explanation, measure, sample or invalid
	Name string `json:"name"` // sample, invalid: the name of its measure
	Text string `json:"text"` // measure: what is measured; program: its version; invalid: the reason

	Unit   string `json:"unit"`   // measure: the unit, see format
	Better string `json:"better"` // measure: less or more

	Subject string  `json:"subject"` // sample: the measured program
	Value   float64 `json:"value,string"`
}

type measure struct {
	entry
	section  *section
	subjects []string
	values   map[string][]float64 // by subject, in the order of the rounds
	invalid  string               // the reason of the first invalid round
}

// read returns a section for each script. The facts of a run come before its first script.
func read(r io.Reader) ([]*section, error) {
	var sections []*section
	var measures []*measure
	current := &section{}
	lines := bufio.NewScanner(r)
	for number := 1; lines.Scan(); number++ {
		var e entry
		if err := json.Unmarshal(lines.Bytes(), &e); err != nil {
			return nil, fmt.Errorf("line %d: %w", number, err)
		}
		switch e.Kind {
		case "fact":
			current.Facts = append(current.Facts, note{e.Name, e.Text})
		case "script":
			current = &section{Script: e.Name, Facts: current.Facts}
			sections = append(sections, current)
		case "program":
			current.Programs = append(current.Programs, e.Name+" "+e.Text)
		case "explanation":
			current.Explanations = append(current.Explanations, note{e.Name, e.Text})
		case "measure":
			measures = append(measures, &measure{entry: e, section: current, values: map[string][]float64{}})
		case "sample", "invalid":
			i := slices.IndexFunc(measures, func(m *measure) bool { return m.Name == e.Name })
			if i < 0 {
				return nil, fmt.Errorf("line %d: a sample of the unknown measure %q", number, e.Name)
			}
			measures[i].add(e)
		default:
			return nil, fmt.Errorf("line %d: unknown kind %q", number, e.Kind)
		}
	}
	for _, m := range measures {
		m.section.Rows = append(m.section.Rows, m.rows()...)
	}
	return sections, lines.Err()
}

// add adds the result of a run.
func (m *measure) add(e entry) {
	if e.Kind == "invalid" {
		m.invalid = cmp.Or(m.invalid, e.Text)
		return
	}
	if _, ok := m.values[e.Subject]; !ok {
		m.subjects = append(m.subjects, e.Subject)
	}
	m.values[e.Subject] = append(m.values[e.Subject], e.Value)
}
