package manifest

import (
	"fmt"
	"slices"
	"strings"
)

// note adds a note about a difference that weakens no restriction.
func (w *writer) note(format string, args ...any) {
	w.notes = append(w.notes, fmt.Sprintf(format, args...))
}

// noteOn is like note for one service. Services with the same note share a line.
func (w *writer) noteOn(service, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	w.serviceNotes[text] = append(w.serviceNotes[text], service)
}

// noteLines returns all notes, sorted.
func (w *writer) noteLines() []string {
	lines := slices.Clone(w.notes)
	for text, services := range w.serviceNotes {
		lines = append(lines, strings.Join(distinct(services), ", ")+": "+text)
	}
	return distinct(lines)
}

func distinct(texts []string) []string { return slices.Compact(slices.Sorted(slices.Values(texts))) }

// step adds something that the user has to do.
func (w *writer) step(format string, args ...any) {
	w.steps = append(w.steps, fmt.Sprintf(format, args...))
}

// anyService stands for the name of a Service in the text of a portStep.
const anyService = "NAME"

// portStep says how to reach the ports of one or more Services.
type portStep struct {
	text  string
	names []string // of the Services
}

// stepOn adds a step for a Service. Services with the same step share a line.
func (w *writer) stepOn(name, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	at := slices.IndexFunc(w.portSteps, func(s portStep) bool { return s.text == text })
	if at < 0 {
		at = len(w.portSteps)
		w.portSteps = append(w.portSteps, portStep{text: text})
	}
	w.portSteps[at].names = append(w.portSteps[at].names, name)
}

// portStepLines returns the steps for ports. The command of a step for only one Service is ready to be pasted.
func (w *writer) portStepLines() (lines []string) {
	for _, s := range w.portSteps {
		if len(s.names) == 1 {
			s.text = strings.ReplaceAll(s.text, anyService, s.names[0])
		}
		lines = append(lines, strings.Join(s.names, ", ")+": "+s.text)
	}
	return lines
}
