package format

import (
	"cmp"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// Invariant is a condition that must hold again after each recovery from a fault. It has either command or expect.
type Invariant struct {
	// Text says what holds, such as: every accepted order is processed.
	Text string `json:"text,omitempty" yaml:"text,omitempty" wording:"true"`
	// Name is another spelling of text. In a decoded lab, it contains the value of either key.
	Name string `json:"name" yaml:"name,omitempty"`
	// Command is a command that runs in a node, with the expected result.
	Command *Command `json:"command,omitempty" yaml:"command,omitempty"`
	// Expect is an expectation about a figure, such as stat:lag{node=broker} < 10.
	Expect string `json:"expect,omitempty" yaml:"expect,omitempty" names:"expectation"`
	// Window is the length of the measurement for expect. Default: 2s.
	Window workload.Duration `json:"window,omitempty" yaml:"window,omitempty"`
	// Within is how long after the recovery it may take until the invariant holds. Default: the time for a recovery.
	Within workload.Duration `json:"within,omitempty" yaml:"within,omitempty"`
}

func (c *check) invariants(list []Invariant) {
	names := map[string]bool{}
	for k, i := range list {
		at := fmt.Sprintf("invariants[%d]", k)
		c.oneOf(at, "an invariant", map[string]bool{"text": i.Text != "", "name": i.Name != ""})
		i.Name = cmp.Or(i.Text, i.Name)
		list[k].Name = i.Name
		if names[i.Name] {
			c.add(strict.Join(at, "name"), "two invariants are called %q: give each its own name", i.Name)
		}
		names[i.Name] = true
		c.oneOf(at, "an invariant", map[string]bool{"command": i.Command != nil, "expect": i.Expect != ""})
		if i.Command != nil {
			c.command(strict.Join(at, "command"), *i.Command)
		}
		c.duration(strict.Join(at, "window"), i.Window, time.Second, 10*time.Minute)
		c.duration(strict.Join(at, "within"), i.Within, time.Second, time.Hour)
	}
}
