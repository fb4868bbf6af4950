package cases

import (
	"cmp"
	"errors"
	"regexp"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// Sign is the observation that tells a case from the other cases of its lab.
type Sign struct {
	Text    string          `yaml:"text" jsonschema:"required,minLength=1" wording:"true"`
	Expect  expectations    `yaml:"expect,omitempty" names:"expectation"`
	Command *format.Command `yaml:"command,omitempty"`
	Run     []string        `yaml:"run,omitempty"`    // arguments of ddsctl
	Match   string          `yaml:"match,omitempty"`  // for the output of Run
	Prints  string          `yaml:"prints,omitempty"` // another spelling of Match
}

// Check returns the sign as a check. The caller runs Run, and passes its output as check.Lab.Printed.
func (s Sign) Check() check.Check {
	return check.Check{Text: s.Text, Expect: s.Expect, Command: s.Command, Match: cmp.Or(s.Match, s.Prints)}
}

func (s Sign) validate() error {
	if s.Match != "" && s.Prints != "" {
		return errors.New("match and prints are the same key: leave out prints")
	}
	for _, text := range s.Expect {
		if _, err := expect.Compile(text); err != nil {
			return err
		}
	}
	return nil
}

// lint returns a mistake in a regular expression. It does not keep the file's cases from being played.
func (s Sign) lint() error {
	_, err := regexp.Compile(s.Check().Match)
	if err == nil && s.Command != nil {
		_, err = regexp.Compile(s.Command.Match)
	}
	return err
}

// expectations are written as one text or as a list.
type expectations []string

// UnmarshalYAML reads both forms.
func (e *expectations) UnmarshalYAML(decode func(any) error) error {
	var one string
	if decode(&one) == nil {
		*e = expectations{one}
	} else if decode((*[]string)(e)) != nil {
		return errors.New("expect must be an expectation or a list of them")
	}
	return nil
}
