package format

import (
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Tool is a program in a node that the prompt of a lesson runs by its name.
type Tool struct {
	// Node is the node that has the program.
	Node string `json:"node" yaml:"node" jsonschema:"required" names:"node,strict"`
	// Run is the command that the learner's arguments are added to. Default: the name of the tool.
	Run []string `json:"run,omitempty" yaml:"run,omitempty"`
	// Defaults are flags with their values. Each is added unless the learner gives that flag.
	Defaults map[string]string `json:"defaults,omitempty" yaml:"defaults,omitempty"`
}

// Typed is the command of a step that the learner types.
type Typed struct {
	// Text tells the learner what to do, in Markdown.
	Text string `json:"text" yaml:"text" jsonschema:"required,minLength=1"`
	// Command is a piece of the guide's command that no other command of the step has.
	Command string `json:"command" yaml:"command" jsonschema:"required,minLength=1"`
	// Claim is the text of a claim with match. Any command whose output matches it counts.
	Claim string `json:"claim" yaml:"claim" jsonschema:"required,minLength=1"`
}

var toolName = lazyre.New(`^[a-z][a-z0-9_-]*$`)

func (c *check) tools(tools map[string]Tool) {
	for _, name := range slices.Sorted(maps.Keys(tools)) {
		at := strict.Join("tools", name)
		if !toolName.MatchString(name) || name == "ddsctl" {
			c.add(at, "a tool cannot be called %q: use the name of its program, such as etcdctl", name)
		}
		for _, flag := range slices.Sorted(maps.Keys(tools[name].Defaults)) {
			if !strings.HasPrefix(flag, "-") {
				c.add(strict.Join(at, "defaults"), "%q is not a flag: write it with its dashes", flag)
			}
		}
	}
}

// typed checks that a step can recognize the command that it leaves to the learner.
func (c *check) typed(at string, s LessonStep) {
	if s.Typed == nil {
		return
	}

	decides := func(claim Claim) bool { return claim.Text == s.Typed.Claim && claim.Match+claim.Prints != "" }
	if !slices.ContainsFunc(s.Claims, decides) {
		c.add(strict.Join(at, "typed.claim"), "the step has no claim %q with match: copy the text of one",
			s.Typed.Claim)
	}
}
