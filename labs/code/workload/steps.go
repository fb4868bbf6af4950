package workload

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// maxSteps limits the steps of a workload, so that each has its own line in a report.
const maxSteps = 60

// Requested returns the operations of the workload: its steps if it has any, and otherwise its mix.
func (s Spec) Requested() []Operation {
	if len(s.Steps) > 0 {
		return s.Steps
	}
	return s.Mix
}

// captured returns the names that steps capture.
func captured(steps []Operation) []string {
	var names []string
	for _, step := range steps {
		names = append(names, slices.Sorted(maps.Keys(step.Capture))...)
	}
	return names
}

// Names returns the placeholders of the workload besides key, number and value: uuid, then the columns of its CSV file,
// then the names that its steps capture.
func (s Spec) Names() []string {
	t, _ := tableOf(s.Inputs.CSV) // Validate reports the error
	names := append([]string{uuid}, t.columns...)
	for _, name := range captured(s.Steps) {
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// scopeOf returns the placeholders that the first request of a workload can use.
func scopeOf(s Spec) scope {
	t, _ := tableOf(s.Inputs.CSV) // check.rows reports the error
	return scope{names: append(Placeholders(), t.columns...), open: s.CSV != "" && len(t.columns) == 0,
		strict: s.CSV != "" || len(s.Steps) > 0, later: captured(s.Steps)}
}

// requests checks the mix or the steps of a workload, and the placeholders in its targets.
func (c *check) requests(s Spec, protocol Protocol) {
	known := scopeOf(s)
	if len(s.Steps) > 0 {
		c.rows(s, "steps", s.Steps)
	} else {
		c.rows(s, "mix", s.Mix)
	}
	for _, address := range s.Target {
		if target, err := ParseTarget(address); err == nil && (protocol == HTTP || protocol == HTTP2) {
			c.unknown("target", target.Path, known, inPath)
		}
	}
	switch {
	case len(s.Steps) == 0:
		c.mix("mix", s.Mix, protocol, s.Target, known)
	case len(s.Mix) > 0:
		c.add("steps", "cannot be used together with a mix: put one of them into a separate workload")
	case protocol != "" && protocol != HTTP && protocol != HTTP2:
		c.add("steps", fmt.Sprintf("are HTTP requests, but the target uses %s", protocol))
	case len(s.Steps) > maxSteps:
		c.add("steps", fmt.Sprintf("has %d steps, but the maximum is %d", len(s.Steps), maxSteps))
	case protocol != "":
		c.sequence(s.Steps, known)
	}
}

func (c *check) sequence(steps []Operation, known scope) {
	given := slices.Clone(known.names)
	for i, step := range steps {
		at := fmt.Sprintf("steps[%d]", i)
		c.oneOf(at+".operation", string(step.Operation), string(Request))
		if step.Weight != 1 {
			c.add(at+".weight", "can be used only in a mix: every step is sent once")
		}
		switch {
		case !step.Prepare:
		case i == len(steps)-1:
			c.add(at+".prepare", "cannot be set for the last step, because nothing would be left to prepare for")
		case i > 0 && !steps[i-1].Prepare:
			c.add(at+".prepare", "must also be set for the steps before this one")
		}
		c.fields(at, step)
		c.request(at, step, known)
		c.placeholders(at, step, known)
		for _, name := range slices.Sorted(maps.Keys(step.Capture)) {
			from, what, _ := strings.Cut(step.Capture[name], ".")
			switch field := at + ".capture." + name; {
			case !identifier.MatchString(name):
				c.add(field, "is not a name for a placeholder: use only letters, digits and _")
			case slices.Contains(given, name):
				c.add(field, "is already a placeholder: choose another name")
			case what == "" || !slices.Contains([]string{"json", "html", "header", "cookie"}, from):
				const text = "is %q, but must be json.PATH, html.NAME, header.NAME or cookie.NAME, " +
					"such as json.items.0.id"
				c.add(field, fmt.Sprintf(text, step.Capture[name]))
			case from == "json" && strings.ContainsAny(what, "[]"):
				c.add(field, "has an index in brackets: write it after a dot, such as json.items.0.id")
			}
			if !slices.Contains(known.names, name) {
				known.names = append(known.names, name)
				known.captured = append(known.captured, name)
			}
		}
	}
}
