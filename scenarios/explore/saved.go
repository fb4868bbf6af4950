package explore

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/goccy/go-yaml"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

// This file writes the parts of the scenario files that repeat what an exploration has found.

var separators = lazyre.New(`[^a-z0-9]+`)

// ScenarioName returns words as the name of a file.
func ScenarioName(words string) string {
	return strings.Trim(separators.ReplaceAllString(strings.ToLower(words), "-"), "-")
}

// ScenarioHead returns the keys before the phases. Secrets in the workloads become environment variables. Without
// workloads, the scenario uses those of the lab.
func ScenarioHead(title, lab, variant string, workloads []workload.Spec) string {
	text := fmt.Sprintf("version: 1\ntitle: %q\nlab: %q\n", title, lab)
	if variant != "" {
		text += fmt.Sprintf("variant: %q\n", variant)
	}
	return text + workloadsText(workloads)
}

// workloadsText returns the key workloads of a scenario, without secrets.
func workloadsText(specs []workload.Spec) string {
	if len(specs) == 0 {
		return "# The traffic is that of the lab.\n"
	}
	specs = slices.Clone(specs)
	for i, spec := range specs {
		spec.Manual = false // it runs as long as the test
		spec.Duration = 0
		spec.Requests = 0
		specs[i] = spec.WithoutSecrets()
	}
	exact, _ := json.Marshal(specs) // cannot fail: they have been sent as JSON
	// YAML is easier to edit, but its encoder does not preserve every text.
	var back struct{ Workloads []workload.Spec }
	text, err := yaml.MarshalWithOptions(map[string]any{"workloads": specs}, yaml.IndentSequence(true))
	if err == nil && yaml.Unmarshal(text, &back) == nil {
		if again, err := json.Marshal(back.Workloads); err == nil && slices.Equal(again, exact) {
			return string(text)
		}
	}
	return "workloads: " + string(exact) + "\n"
}

// CommandStep returns the step that checks an invariant with a command. A scenario needs it before the fault, too.
func CommandStep(i format.Invariant, within time.Duration) string {
	name := strings.Join(strings.Fields(i.Name), " ")
	if line := strings.Join(i.Command.Run, " "); redact.Text(line) != line {
		return fmt.Sprintf("      # not checked, because its command contains a secret: %s\n", name)
	}
	c := i.Command
	keys := []string{fmt.Sprintf("node: %q, run: %s", c.Node, ScenarioList(c.Run))}
	if c.User != "" {
		keys = append(keys, fmt.Sprintf("user: %q", c.User))
	}
	if c.Timeout != 0 {
		keys = append(keys, "timeout: "+c.Timeout.String())
	}
	if c.Exit != 0 {
		keys = append(keys, fmt.Sprint("exit: ", c.Exit))
	}
	if c.Match != "" {
		keys = append(keys, fmt.Sprintf("match: %q", c.Match))
	}
	if number, err := json.Marshal(c.Number); err == nil && c.Number != nil {
		keys = append(keys, "number: "+strings.ReplaceAll(string(number), ":", ": "))
	}
	const step = "      - invariant: %q\n        within: %v\n        run: {%s}\n"
	return fmt.Sprintf(step, name, within, strings.Join(keys, ", "))
}

// ScenarioStep returns a step of a phase.
func ScenarioStep(s script.Step) string {
	var line strings.Builder
	encoder := json.NewEncoder(&line)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(s) // cannot fail: a step has only types that JSON has
	// JSON is YAML, and is easier to read with spaces and without quotes around its keys.
	text := jsonToken.ReplaceAllStringFunc(line.String(), func(token string) string {
		switch {
		case token == ",":
			return ", "
		case strings.HasSuffix(token, ":"):
			return strings.Trim(token, `":`) + ": "
		}
		return token
	})
	return "      - " + text
}

// jsonToken matches a key with its colon, another string, or a comma.
var jsonToken = lazyre.New(`"(?:[^"\\]|\\.)*":?|,`)

// ScenarioList returns words as a YAML list in one line.
func ScenarioList(words []string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = fmt.Sprintf("%q", word)
	}
	return "[" + strings.Join(quoted, ", ") + "]"
}
