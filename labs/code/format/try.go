package format

import (
	"fmt"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/labs/code/strict"
)

// Try is a command or a variant to try first.
type Try struct {
	// Run is the command to type.
	Run string `json:"run" yaml:"run,omitempty" jsonschema:"minLength=1"`
	// About is a description of what the command shows.
	About string `json:"about,omitempty" yaml:"about,omitempty"`
	// Label puts the entry on the dashboard's try list, under this name.
	Label string `json:"label,omitempty" yaml:"label,omitempty" jsonschema:"maxLength=22"`
	// Variant is the variant that the entry switches to, instead of running a command.
	Variant string `json:"variant,omitempty" yaml:"variant,omitempty"`
	// Undo is the command that reverts run. A fault needs none.
	Undo string `json:"undo,omitempty" yaml:"undo,omitempty"`
	// Compare has no effect. Declare an experiment instead.
	Compare *Figure `json:"compare,omitempty" yaml:"compare,omitempty"`
}

// Figure is a measured number with a name.
type Figure struct {
	// Figure is the name, such as duplicate emails.
	Figure string `json:"figure" yaml:"figure" jsonschema:"required,minLength=1,maxLength=40"`
	// Value is the number in the language of series. If it selects several, they are added up.
	Value string `json:"value" yaml:"value" jsonschema:"required,minLength=1" names:"series"`
	// Unit is the unit of the value, as in a view.
	Unit string `json:"unit,omitempty" yaml:"unit,omitempty"`
}

// maxLabel lets three entries fit side by side into 80 columns.
const maxLabel = 22

func (c *check) tries(l *Lab) {
	for i, t := range l.Try {
		at := fmt.Sprintf("try[%d]", i)
		c.oneOf(at, "an entry of try", map[string]bool{"run": t.Run != "", "variant": t.Variant != ""})
		c.label(at, t.Label)

		_, known := l.Variants[t.Variant]
		switch {
		case t.Variant == "":
		case !known:
			c.add(strict.Join(at, "variant"), "the lab has no variant %q: declare it under variants", t.Variant)
		case t.Label == "":
			c.add(at, "a variant is only offered in the dashboard: add a label")
		case t.Undo != "":
			c.add(strict.Join(at, "undo"), "undo can only be used with run")
		}

		if t.Compare == nil {
			continue
		}
		if _, err := series.Parse(t.Compare.Value); err != nil {
			c.add(at+".compare.value", "%s", err)
		}
	}
}
