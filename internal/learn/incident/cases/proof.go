package cases

import (
	"errors"
	"regexp"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Proof shows that the responses of a lab are real answers. It is only judged after the users' figures are back, and
// has exactly one of Expect and Command.
type Proof struct {
	Expect  string          `yaml:"expect,omitempty" names:"expectation"`
	Command *format.Command `yaml:"command,omitempty"`
	Alert   string          `yaml:"alert" jsonschema:"required,minLength=1" wording:"true"` // the complaint if it fails
}

func (p Proof) validate() error {
	if (p.Expect == "") == (p.Command == nil) {
		return errors.New("each needs exactly one of expect and command")
	}
	if p.Command != nil {
		_, err := regexp.Compile(p.Command.Match)
		return err
	}
	_, err := expect.Compile(p.Expect)
	return err
}
