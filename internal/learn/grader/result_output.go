package grader

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/labcopy"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// withFindings returns a result for the learner to read: each failed command without a number has an excerpt of its
// output as its measurement. The stored result has only the first line, which need not be the one with the cause. If
// the learner can repeat a command, the result has the command line that repeat returns. repeat may be nil.
func withFindings(
	ex format.Exercise, r exercise.Result, evidence exercise.Evidence, repeat func(format.Command) string,
) exercise.Result {
	checks := ex.Checks()
	if evidence.Exercise != ex.ID || len(evidence.Checks) != len(checks) {
		return r
	}

	r.Checks = slices.Clone(r.Checks)
	for i, c := range r.Checks[:min(len(r.Checks), len(checks))] {
		command, output := checks[i].Command, evidence.Checks[i].Output
		if c.Verdict != expect.Fails || command == nil || c.Expected != "" || output == "" {
			continue
		}

		finding, prints := check.SplitReport(output)
		r.Checks[i].Measured = excerptOf(finding, command.Match) + lastPrints(prints)
		if repeat != nil && check.IsScript(command) && c.Why == "" {
			r.Checks[i].Why = "run it again: " + repeat(*command)
		}
	}
	return r
}

// repeater returns a function that words how to repeat a command of an attempt in the lab, or nil if it is not running.
func (l *Lab) repeater(ex format.Exercise, grade Grade) func(format.Command) string {
	if l.Running == nil {
		return nil
	}

	return func(c format.Command) string {
		line := fmt.Sprintf("ddsctl lab exec %s %s %s", l.Running.Name, c.Node, strings.Join(c.Run, " "))
		if grade.Ending == Rejected { // the node may have other files
			line = applyCommand(labcopy.Nearby(l.Source), ex) + " && " + line
		}
		return line
	}
}

// lastPrints returns the lines that follow a finding if the learner's program has printed something.
func lastPrints(prints string) string {
	if prints == "" {
		return ""
	}

	lines := strings.Split(prints, "\n")
	if len(lines) > maxFoundLines {
		lines = slices.Replace(lines, 0, len(lines)-maxFoundLines, "...")
	}
	return "\n" + check.PrintsHeading + "\n  " + strings.Join(lines, "\n  ")
}

// maxFoundLines limits an excerpt. Of a longer output, it has the beginning and the last line.
const maxFoundLines = 5

// excerptOf returns the part of an output that shows why a check with a pattern has failed. match may be "".
func excerptOf(output, match string) string {
	var lines []string
	for line := range strings.Lines(namedFields(output, match)) {
		if line = check.FirstLine(namedFields(line, match)); line != "" {
			lines = append(lines, strings.TrimPrefix(line, "error: "))
		}
	}

	if len(lines) > maxFoundLines {
		const head = maxFoundLines - 2
		last := len(lines) - 1
		lines = slices.Replace(lines, head, last, fmt.Sprintf("[%d more lines]", last-head))
	}
	return strings.Join(lines, "\n")
}

// jsonField matches a key with a value that is neither an object nor a list.
var jsonField = lazyre.New(`"(\w+)":\s*("(?:[^"\\]|\\.)*"|[\w.+-]+)`)

// namedFields reduces JSON to the fields that a pattern names. It returns other texts as they are, and also JSON
// without such a field.
func namedFields(text, match string) string {
	if !json.Valid([]byte(text)) {
		return text
	}

	var fields []string
	for _, field := range jsonField.FindAllStringSubmatch(text, -1) {
		if strings.Contains(match, `"`+field[1]+`"`) {
			fields = append(fields, field[1]+": "+strings.Trim(field[2], `"`))
		}
	}
	if len(fields) == 0 {
		return text
	}
	return strings.Join(fields, ", ")
}
