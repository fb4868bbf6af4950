package format

import (
	"fmt"
	"slices"
)

// Implement describes the program that a learner writes with `ddsctl implement`. The exercises of such a lab are its
// stages.
type Implement struct {
	// Services are the services that run the learner's program.
	Services []string `json:"services" yaml:"services" jsonschema:"required" names:"service,strict"`
	// Port is the port on which the program must listen. Default: none.
	Port uint16 `json:"port,omitempty" yaml:"port,omitempty" jsonschema:"minimum=1,maximum=65535"`
	// Reset are commands that restore the other nodes. They run before each stage, while the program is stopped.
	Reset []Command `json:"reset,omitempty" yaml:"reset,omitempty"`
	// WarmUp is a command that sends the program its first requests. It runs before each stage, after the program has
	// started. Its result is not judged.
	WarmUp *Command `json:"warm_up,omitempty" yaml:"warm_up,omitempty"`
	// Rules is a command that runs during each stage. It is told the faults and the program's calls, and checks the
	// rules of the contract over them.
	Rules *Command `json:"rules,omitempty" yaml:"rules,omitempty"`
	// Search describes the stages in which ddsctl chooses the faults.
	Search *Search `json:"search,omitempty" yaml:"search,omitempty"`
	// Compare is how the program is measured after the last stage, if the learner asks for that.
	Compare *Compare `json:"compare,omitempty" yaml:"compare,omitempty"`
}

// Compare describes how a learner's program is compared with the real component.
type Compare struct {
	// Workload is the name of the workload that measures both.
	Workload string `json:"workload" yaml:"workload" jsonschema:"required" names:"workload,strict"`
	// Variant is the variant that runs the real component. Without it, only the program is measured.
	Variant string `json:"variant,omitempty" yaml:"variant,omitempty"`
}

func (c *check) implement(l *Lab) {
	program := l.Implement
	if program == nil {
		return
	}
	if len(l.Exercises) == 0 {
		c.add("implement", "a program needs stages: add them as exercises")
	}
	for i, e := range l.Exercises {
		if e.Do == nil || e.Variant != "" {
			c.add(fmt.Sprintf("exercises[%d]", i), "a stage is a task with do, and has no variant")
		}
	}
	for i, command := range program.Reset {
		at := fmt.Sprintf("implement.reset[%d]", i)
		c.command(at, command)
		if slices.Contains(program.Services, command.Node) {
			c.add(at+".node", "%s is stopped during the reset: use another node", command.Node)
		}
	}
	if program.WarmUp != nil {
		c.command("implement.warm_up", *program.WarmUp)
	}
	if program.Rules != nil {
		c.command("implement.rules", *program.Rules)
	}
	if program.Search != nil {
		c.search(l)
	}
	if compare := program.Compare; compare != nil && compare.Variant != "" {
		if _, known := l.Variants[compare.Variant]; !known {
			c.add("implement.compare.variant", "there is no variant %q", compare.Variant)
		}
	}
}
