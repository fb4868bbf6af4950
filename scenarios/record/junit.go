package record

import (
	"encoding/xml"
	"fmt"
	"io"
	"strings"

	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// The elements of a JUnit report for CI systems.
type (
	junitSuites struct {
		XMLName  xml.Name     `xml:"testsuites"`
		Tests    int          `xml:"tests,attr"`
		Failures int          `xml:"failures,attr"`
		Errors   int          `xml:"errors,attr"`
		Suites   []junitSuite `xml:"testsuite"`
	}
	junitSuite struct {
		Name     string      `xml:"name,attr"`
		Tests    int         `xml:"tests,attr"`
		Failures int         `xml:"failures,attr"`
		Errors   int         `xml:"errors,attr"`
		Time     string      `xml:"time,attr"`
		Start    string      `xml:"timestamp,attr"`
		Cases    []junitCase `xml:"testcase"`
		Output   string      `xml:"system-out,omitempty"`
	}
	junitCase struct {
		Name    string        `xml:"name,attr"`
		Class   string        `xml:"classname,attr"`
		Failure *junitMessage `xml:"failure,omitempty"`
		Error   *junitMessage `xml:"error,omitempty"`
		Output  string        `xml:"system-out,omitempty"`
	}
	junitMessage struct {
		Message string `xml:"message,attr"`
		Text    string `xml:",chardata"`
	}
)

// JUnit writes runs as a JUnit report, with one suite per run and one case per expectation. An expectation that fails
// is a failure. One that is unknown is an error, because it must not pass. One that holds has the
// measured value as its output.
func JUnit(w io.Writer, records []Record) error {
	var all junitSuites
	for i, r := range records {
		name := r.Scenario
		if r.Variant != "" {
			name += "/" + r.Variant
		}
		if len(records) > 1 {
			name = fmt.Sprintf("%s#%d", name, i+1)
		}
		suite := junitSuite{Name: name, Time: fmt.Sprintf("%.3f", r.Duration().Seconds()), Start: r.Start.UTC().Format("2006-01-02T15:04:05")}
		suite.Output = r.Refused.String()
		add := func(name string, verdict expect.Verdict, message, text string) {
			c := junitCase{Name: name, Class: r.Lab + "." + r.Scenario}
			text = strings.TrimSpace(message + "\n" + text) // GitLab shows only the text, not the message
			switch verdict {
			case expect.Holds:
				c.Output = text
			case expect.Fails:
				c.Failure = &junitMessage{message, text}
				suite.Failures++
			case expect.Unknown:
				c.Error = &junitMessage{message, text}
				suite.Errors++
			}
			suite.Tests++
			suite.Cases = append(suite.Cases, c)
		}
		for _, e := range r.Expectations {
			add(e.Text, e.Verdict, strings.TrimSpace("expected "+e.Expected+", measured "+orNothing(e.Measured)), e.Why)
		}
		for _, h := range r.Histories {
			add("history "+h.Name, h.Result.Verdict, h.Result.String(), strings.Join(h.Result.Why, "\n"))
		}
		for _, s := range r.Steps {
			switch s.State {
			case Failed:
				add("step "+s.Text, expect.Fails, s.Error, s.Output)
			case Skipped:
				add("step "+s.Text, expect.Unknown, s.Error, "")
			}
		}
		if r.Interrupted || r.Error != "" {
			add("run to completion", expect.Unknown, orNothing(r.Error), "")
		}
		all.Tests, all.Failures, all.Errors = all.Tests+suite.Tests, all.Failures+suite.Failures, all.Errors+suite.Errors
		all.Suites = append(all.Suites, suite)
	}
	if _, err := io.WriteString(w, xml.Header); err != nil {
		return err
	}
	encoder := xml.NewEncoder(w)
	encoder.Indent("", "  ")
	if err := encoder.Encode(all); err != nil {
		return err
	}
	_, err := io.WriteString(w, "\n")
	return err
}

func orNothing(text string) string {
	if text == "" {
		return "nothing"
	}
	return text
}
