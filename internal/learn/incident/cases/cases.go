// Package cases contains what `ddsctl incident` can pose: the cases in a lab's incidents.yaml or generated from its
// topology, the choice among them, and the judgement of an answer. It starts nothing.
package cases

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"sync"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Level is the difficulty of a case.
type Level string

// The levels.
const (
	Easy   Level = "easy"
	Medium Level = "medium"
	Hard   Level = "hard"
)

// Levels returns the levels in ascending order.
func Levels() []Level { return []Level{Easy, Medium, Hard} }

// Case is a fault, a change or a message that users feel. docs/authors/writing-incidents.md has the keys.
type Case struct {
	Seed    uint64             `yaml:"seed" jsonschema:"required,minimum=1"`
	Level   Level              `yaml:"level" jsonschema:"required,enum=easy,enum=medium,enum=hard"`
	Points  int                `yaml:"points,omitempty" jsonschema:"minimum=1,maximum=100"`
	Edits   []labs.Replacement `yaml:"edits,omitempty"`
	Variant string             `yaml:"variant,omitempty"`
	Prepare []format.Step      `yaml:"prepare,omitempty"`
	Fault   []string           `yaml:"fault,omitempty" names:"fault"`
	Change  *Change            `yaml:"change,omitempty"`
	Message *Message           `yaml:"message,omitempty"`
	Goals   []Goal             `yaml:"goals,omitempty"`
	Lasts   workload.Duration  `yaml:"lasts,omitempty"`
	Decoy   []string           `yaml:"decoy,omitempty" names:"fault"`
	Alike   []string           `yaml:"alike,omitempty" wording:"true"`
	Cause   string             `yaml:"cause" jsonschema:"required,minLength=1" wording:"true"`
	Sign    Sign               `yaml:"sign" jsonschema:"required"`
	Remedy  *Remedy            `yaml:"remedy,omitempty"`
	Wrong   []Fake             `yaml:"wrong,omitempty"`
	Teaches string             `yaml:"teaches,omitempty" wording:"true"`

	// Harmless are the recent changes that all cases of the lab list.
	Harmless []Change `yaml:"-"`
	// Proofs must hold before a case of the lab with a remedy is over.
	Proofs []Proof `yaml:"-"`
	// Lab is the slug of the lab.
	Lab string `yaml:"-"`
	// LabVersion is the version of a class's lab, unless the catalogue has the same case.
	LabVersion string `yaml:"-"`
	// Generated is set if no author has written the case. It then has no Sign.
	Generated bool `yaml:"-"`
}

// Remedy is one way to bring the users' figures back while the fault lasts. ddsctl shows it, but never runs it.
type Remedy struct {
	Text   string             `yaml:"text" jsonschema:"required,minLength=1" wording:"true"`
	Revert bool               `yaml:"revert,omitempty"` // undo the change of the case
	Edits  []labs.Replacement `yaml:"edits,omitempty"`
	Run    [][]string         `yaml:"run,omitempty"` // arguments of ddsctl
}

// Message is a message that a node cannot process.
type Message struct {
	Node string         `yaml:"node" jsonschema:"required,minLength=1" names:"target"`
	Send format.Command `yaml:"send" jsonschema:"required"`
	// Part is the name of what gets stuck inside the node, such as a function. An answer may use it for the node.
	Part string `yaml:"part,omitempty"`
}

// Goal is something that users need, and that their own requests do not show, such as a short backlog.
type Goal struct {
	Expect string `yaml:"expect" jsonschema:"required,minLength=1" names:"expectation"`
	Alert  string `yaml:"alert" jsonschema:"required,minLength=1" wording:"true"` // the complaint if Expect fails
}

// Of returns the cases in the folder of a lab.
func Of(lab *labs.Lab) ([]Case, error) {
	own, err := read(lab.Slug, lab.Incidents)
	if err != nil || lab.ClassVersion() == "" {
		return own, err
	}
	known, err := Catalogue()
	return inVersion(own, known, lab.ClassVersion()), err
}

// inVersion sets the version of the cases in a class's lab. Those that are graded like one of the catalogue get none,
// so that a server can grade them by the catalogue alone.
func inVersion(own, catalogue []Case, version string) []Case {
	for i, c := range own {
		if !slices.ContainsFunc(catalogue, c.gradedLike) {
			own[i].LabVersion = version
		}
	}
	return own
}

// gradedLike reports whether two cases have the same name, worth and answer.
func (c Case) gradedLike(other Case) bool {
	sameName := c.Lab == other.Lab && c.Seed == other.Seed
	return sameName && c.worth() == other.worth() && c.Truth().String() == other.Truth().String()
}

// In returns the cases in the files of a lab that is not open.
func In(slug string, files fs.FS) ([]Case, error) {
	return read(slug, func() (string, []byte, error) { return labs.IncidentsIn(files) })
}

// Offered returns the cases of the catalogue and of the learner's class. Those in a class's lab replace the ones that
// the catalogue has for it.
func Offered() ([]Case, error) {
	all, err := Catalogue()
	for _, o := range handout.Offered() {
		own, _ := In(o.Lab, os.DirFS(handout.Resolve(o.Lab))) // the server has warned the lecturer
		if len(own) == 0 {
			continue
		}
		own = inVersion(own, all, o.Version)
		isReplaced := func(c Case) bool { return c.Lab == o.Lab }
		at := slices.IndexFunc(all, isReplaced)
		all = slices.DeleteFunc(all, isReplaced)
		if at < 0 {
			at = len(all)
		}
		all = slices.Insert(all, at, own...)
	}
	return all, err
}

// Catalogue returns the cases of all labs of the catalogue. The result is a shallow copy, so callers must not modify
// the slices and pointers inside a case.
func Catalogue() ([]Case, error) {
	all, err := embeddedCases()
	return slices.Clone(all), err
}

var embeddedCases = sync.OnceValues(readCatalogue)

func readCatalogue() ([]Case, error) {
	entries, err := labs.Catalogue()
	if err != nil {
		return nil, err
	}
	var all []Case
	for _, e := range entries {
		own, err := read(e.Slug, e.Incidents)
		if err != nil {
			return nil, err
		}
		all = append(all, own...)
	}
	return all, nil
}

// File is the contents of an incidents.yaml.
type File struct {
	Version int      `yaml:"version" jsonschema:"required,minimum=1,maximum=1"`
	Changes []Change `yaml:"changes,omitempty"`
	Proofs  []Proof  `yaml:"proofs,omitempty"`
	Cases   []Case   `yaml:"cases" jsonschema:"required"`
}

func read(slug string, incidents func() (string, []byte, error)) ([]Case, error) {
	name, text, err := incidents()
	if err != nil || text == nil {
		return nil, err
	}
	var file File
	const manual = "docs/authors/writing-incidents.md explains the keys"
	if _, err := strict.Decode(name, text, &file, "a list of incidents"); err != nil {
		return nil, hint.Wrap(err, manual)
	}
	for _, p := range file.Proofs {
		if err := p.validate(); err != nil {
			return nil, hint.Wrap(fmt.Errorf("%s: proofs: %w", name, err), manual)
		}
	}
	for i, c := range file.Cases {
		file.Cases[i].Proofs = file.Proofs
		file.Cases[i].Lab = slug
		file.Cases[i].Harmless = file.Changes
		err := c.validate()
		if slices.ContainsFunc(file.Cases[:i], func(other Case) bool { return other.Seed == c.Seed }) {
			err = errors.New("an earlier incident has the same seed")
		}
		if err != nil {
			return nil, hint.Wrap(fmt.Errorf("%s: incident %d: %w", name, c.Seed, err), manual)
		}
	}
	return file.Cases, nil
}

func (c Case) validateCause() error {
	switch {
	case c.Fault != nil && c.Change == nil && c.Message == nil:
		return c.validateFault()
	case c.Fault != nil || (c.Change == nil) == (c.Message == nil):
		return errors.New("it needs exactly one of fault, change and message")
	case c.Remedy == nil:
		return errors.New("a change or a message needs a remedy")
	case c.Lasts != 0:
		return errors.New("lasts is only for a fault")
	}
	return nil
}

func (c Case) validateFault() error {
	spec, err := fault.Parse(c.Fault)
	switch {
	case err != nil:
		return err
	case spec.Random || spec.For != 0:
		return errors.New("its fault cannot have --random or --for")
	case diagnose(spec) == nil:
		return fmt.Errorf("%s can only be a decoy", spec.Kind)
	}
	return nil
}

func (c Case) validate() error {
	if err := c.validateCause(); err != nil {
		return err
	}
	switch r := c.Remedy; {
	case r == nil:
	case r.Revert && c.Change == nil:
		return errors.New("remedy: there is no change to revert")
	case !r.Revert && r.Edits == nil && r.Run == nil:
		return errors.New("remedy: it needs revert, edits or run")
	}
	for _, g := range c.Goals {
		if _, err := expect.Compile(g.Expect); err != nil {
			return fmt.Errorf("goals: %w", err)
		}
	}
	if c.Decoy != nil {
		if _, err := fault.Parse(c.Decoy); err != nil {
			return fmt.Errorf("decoy: %w", err)
		}
	}
	for _, answer := range c.Alike {
		if _, err := ParseAnswer(answer); err != nil {
			return fmt.Errorf("alike: %w", err)
		}
	}
	if err := c.Sign.validate(); err != nil {
		return fmt.Errorf("sign: %w", err)
	}
	return nil
}

// Truth returns the place and the kind of the case's cause. Evidence stores it, so the place of a change is its node:
// its number depends on the other changes.
func (c Case) Truth() Answer {
	switch {
	case c.Change != nil:
		return Answer{[]string{c.Change.Node}, badChange}
	case c.Message != nil:
		return Answer{[]string{c.Message.Node}, badMessage}
	}
	spec, _ := fault.Parse(c.Fault) // it was validated
	place := spec.Targets
	if fault.TraitsOf(spec.Kind).Scope == fault.ScopeGroups {
		place = place[:1] // the group that is cut off
	}
	return Answer{Place: names(strings.Join(place, " ")), Diagnosis: diagnose(spec)}
}

// progressPrefix starts the name under which the cases of a lab count as exercises. They do not change what the lab
// itself is worth.
const progressPrefix = "incident-"

// Progress returns the name of the lab in a learner's progress and in a class.
func (c Case) Progress() string { return progressPrefix + c.Lab }

func (c Case) worth() int { return cmp.Or(c.Points, 4+2*slices.Index(Levels(), c.Level)) }

func (c Case) title() string {
	if c.Generated && c.Level == Hard { // it has no remedy
		return fmt.Sprintf("incident %d (%s, far from the users)", c.Seed, Medium)
	}
	return fmt.Sprintf("incident %d (%s)", c.Seed, c.Level)
}

// Exercise returns the case as an exercise. Its ID and title give nothing away.
func (c Case) Exercise() format.Exercise {
	id := fmt.Sprintf("case-%d", c.Seed)
	if c.Generated { // the seed means another case on each level
		id = fmt.Sprintf("%s-%d", c.Level, c.Seed)
	}
	truth := c.Truth()
	hints := []format.Hint{{Text: truth.Diagnosis.look, Cost: 1}, {Text: c.Sign.Text, Cost: 1}}
	if c.Remedy != nil {
		hints = append(hints, format.Hint{Text: c.Remedy.Text, Cost: 1})
	}
	return format.Exercise{ID: id, Title: c.title(), Text: "Name the place and the kind of the fault.",
		Points: c.worth(), Hints: hints, Predict: &format.Predict{Answer: format.ClearAnswer(truth.String())}}
}

// Exercises returns cases as exercises, by the names of their labs in a learner's progress.
func Exercises(all []Case) map[string][]format.Exercise {
	byLab := map[string][]format.Exercise{}
	for _, c := range all {
		byLab[c.Progress()] = append(byLab[c.Progress()], c.Exercise())
	}
	return byLab
}

// Lesson returns the lab that teaches the pattern of a case. For a generated case, it is one whose own case has the
// same diagnosis and a remedy, or "" if there is none.
func (c Case) Lesson() string {
	if !c.Generated {
		return cmp.Or(c.Teaches, c.Lab)
	}
	all, _ := Catalogue() // it is embedded
	i := slices.IndexFunc(all, func(other Case) bool {
		return other.Remedy != nil && other.Truth().Diagnosis == c.Truth().Diagnosis
	})
	if i < 0 {
		return ""
	}
	return all[i].Lesson()
}
