package format

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Personal is the form that a question about a number has in a personal assignment. Its texts and values can contain a
// parameter as {{rate}}, or with a factor, an offset or both, as {{rate * 0.5 + 3}}.
type Personal struct {
	// Parameters are the possible values of each parameter, by its name. Each student gets one of them.
	Parameters map[string]Values `json:"parameters" yaml:"parameters" jsonschema:"required"`
	// Text replaces the question.
	Text string `json:"text" yaml:"text" jsonschema:"required,minLength=1" wording:"true"`
	// Number contains the keys of predict.number that differ. Mappings are merged, and lists are replaced.
	Number Changes `json:"number" yaml:"number" jsonschema:"required"`
	// Hints replace the texts of the exercise's hints, in order. The costs stay the same.
	Hints []Hint `json:"hints,omitempty" yaml:"hints,omitempty" wording:"true"`
	// Explanation replaces the exercise's explanation. It can be in the answers file instead, with the key personal.
	Explanation Secret `json:"explanation,omitzero" yaml:"explanation,omitempty" wording:"true"`
	// Control replaces that of the question, and can contain parameters.
	Control Secret `json:"control,omitzero" yaml:"control,omitempty"`

	workloads []workload.Spec
}

// Values are the possible values of a parameter: numbers or words.
type Values []string

// Schema describes the values to editors.
func (Values) Schema() string {
	return `{
		"description": "the possible values of a parameter",
		"type": "array",
		"items": {"anyOf": [{"type": "number"}, {"type": "string"}]}
	}`
}

// Drawn describes how an exercise was made personal.
type Drawn struct {
	// Seed is the text from which everything was drawn. It is "" after With.
	Seed string
	// Parameters are the values by name. A question with choices has none.
	Parameters map[string]string
	// Workloads are those of the lab, in the exercise's variant.
	Workloads []workload.Spec
}

// Varies reports whether the exercise differs between students in a personal assignment.
func (e Exercise) Varies() bool { return e.Personal != nil || len(e.Choices()) > 0 }

// For returns the exercise as the student with a seed gets it: with the student's parameters, or with shuffled choices.
// It returns the exercise itself if the seed is "", if the exercise does not vary, or if it is personal already.
func (e Exercise) For(seed string) (Exercise, error) {
	if seed == "" || !e.Varies() || e.Drawn != nil {
		return e, nil
	}
	if e.Personal == nil {
		return e.shuffled(seed)
	}
	values := map[string]string{}
	for name, list := range e.Personal.Parameters {
		values[name] = list[draw(seed, name, len(list))]
	}
	e, err := e.With(values)
	if err == nil {
		e.Drawn.Seed = seed
	}
	return e, err
}

// draw returns a number below n. Stored evidence depends on it, so the calculation must never change.
func draw(seed, what string, n int) int {
	sum := sha256.Sum256([]byte("ddsctl draw\x00" + seed + "\x00" + what))
	return int(binary.BigEndian.Uint32(sum[:]) >> 1 % uint32(n))
}

// shuffled returns a question with its choices in another order. If the keys are a, b, c and so on, they stay in place,
// so that the correct key changes. Other keys have a meaning, and move with their texts.
func (e Exercise) shuffled(seed string) (Exercise, error) {
	p := *e.Predict
	p.Choices = slices.Clone(p.Choices)
	for i := len(p.Choices) - 1; i > 0; i-- {
		k := draw(seed, strconv.Itoa(i), i+1)
		p.Choices[i], p.Choices[k] = p.Choices[k], p.Choices[i]
	}
	if keys := e.Choices(); strings.HasPrefix("a b c d e f g h i j k l m n o p q r s t u v w x y z", strings.Join(keys, " ")) {
		var right []string
		moves := map[string]string{}
		for i, c := range p.Choices {
			moves[c.Key] = keys[i]
			p.Choices[i].Key = keys[i]
			if e.Predict.Answer.Is(e.ID, c.Key) {
				right = append(right, keys[i])
			}
		}
		if len(right) > 0 {
			p.Answer = SealAnswer(e.ID, listOf(right), make([]byte, SaltSize))
		}
		var err error
		if e.Misconceptions, err = e.Misconceptions.moved(e.ID, moves); err != nil {
			return e, err
		}
	}
	e.Predict, e.Drawn = &p, &Drawn{Seed: seed}
	return e, nil
}

// With returns the personal form of a question about a number, with the given values of its parameters.
func (e Exercise) With(values map[string]string) (Exercise, error) {
	p := e.Personal
	if p == nil || e.Predict == nil || e.Predict.Number == nil {
		return e, fmt.Errorf("%s has no parameters", e.ID)
	}
	f := &filler{values: values}
	text, err := p.Number.onto(e.Predict.Number, f)
	if err != nil {
		return e, err
	}
	explanation, err := p.Explanation.Open(e.ID)
	control, controlErr := p.Control.Open(e.ID)
	if err := errors.Join(err, controlErr); err != nil {
		return e, err
	}
	personal := e
	personal.Text, personal.Hints = f.fill(p.Text), slices.Clone(e.Hints)
	for i, h := range p.Hints[:min(len(p.Hints), len(e.Hints))] {
		personal.Hints[i].Text = f.fill(h.Text)
	}
	if explanation != "" {
		personal.Explanation, err = SealText(e.ID, f.fill(explanation), make([]byte, SaltSize))
	}
	personal.Predict = &Predict{Number: &Number{}}
	if control != "" {
		personal.Predict.Control, controlErr = SealText(e.ID, f.fill(control), make([]byte, SaltSize))
	}
	if err = errors.Join(err, controlErr, f.err); err != nil {
		return e, err
	}
	if _, err := strict.Decode("the personal form of "+e.ID, text, personal.Predict.Number, "number"); err != nil {
		return e, err
	}
	personal.Drawn = &Drawn{Parameters: values, Workloads: p.workloads}
	return personal, nil
}

// Samples returns sets of parameters in which each value occurs at least once.
func (p *Personal) Samples() []map[string]string {
	var sets []map[string]string
	for _, list := range p.Parameters {
		for len(sets) < len(list) {
			sets = append(sets, map[string]string{})
		}
	}
	for name, list := range p.Parameters {
		for i := 0; i < len(sets) && len(list) > 0; i++ {
			sets[i][name] = list[i%len(list)]
		}
	}
	return sets
}

// placeholder matches a parameter in a text, with an optional factor and an optional offset.
var placeholder = lazyre.New(
	`\{\{ *([a-z][a-z0-9_]*) *(?:\* *([0-9]+(?:\.[0-9]+)?) *)?(?:([+-]) *([0-9]+(?:\.[0-9]+)?) *)?\}\}`)

// filler replaces placeholders, and keeps the first error.
type filler struct {
	values map[string]string
	err    error
}

func (f *filler) fill(text string) string {
	return placeholder.ReplaceAllStringFunc(text, func(found string) string {
		parts := placeholder.FindStringSubmatch(found)
		value, err := f.value(parts[1], parts[2], parts[3]+parts[4])
		if err != nil && f.err == nil {
			f.err = fmt.Errorf("%s: %w", found, err)
		}
		return value
	})
}

func (f *filler) value(name, factor, offset string) (string, error) {
	text, known := f.values[name]
	if !known {
		return "", fmt.Errorf("there is no such parameter; use one of %s", strings.Join(slices.Sorted(maps.Keys(f.values)), ", "))
	}
	if factor == "" && offset == "" {
		return text, nil
	}
	v, err := strconv.ParseFloat(text, 64)
	if err != nil {
		return "", fmt.Errorf("the value %q is not a number", text)
	}
	times, _ := strconv.ParseFloat(cmp.Or(factor, "1"), 64) // the pattern allows only numbers
	plus, _ := strconv.ParseFloat(cmp.Or(offset, "0"), 64)
	v = v*times + plus
	v, _ = strconv.ParseFloat(strconv.FormatFloat(v, 'g', 12, 64), 64) // without the rounding errors of binary fractions
	return strconv.FormatFloat(v, 'f', -1, 64), nil
}

// Changes are keys that replace those of another mapping.
type Changes map[string]any

// UnmarshalYAML reads any mapping. Its keys are checked after the parameters have been filled in.
func (c *Changes) UnmarshalYAML(decode func(any) error) error { return decode((*map[string]any)(c)) }

// onto returns n with the changes and the values of their parameters, as JSON.
func (c Changes) onto(n *Number, f *filler) ([]byte, error) {
	text, err := json.Marshal(n)
	if err != nil {
		return nil, err
	}
	var tree any
	if err := json.Unmarshal(text, &tree); err != nil {
		return nil, err
	}
	return json.Marshal(f.merge(tree, map[string]any(c)))
}

// merge returns a changed value. A key without a value is removed, and a placeholder that results in a number becomes one.
func (f *filler) merge(old, change any) any {
	switch change := change.(type) {
	case map[string]any:
		merged, ok := old.(map[string]any)
		if !ok {
			merged = map[string]any{}
		}
		for key, value := range change {
			merged[key] = f.merge(merged[key], value)
			if value == nil {
				delete(merged, key)
			}
		}
		return merged
	case []any:
		list := make([]any, len(change))
		for i, item := range change {
			list[i] = f.merge(nil, item)
		}
		return list
	case string:
		text := f.fill(change)
		if _, err := strconv.ParseFloat(text, 64); err == nil && text != change && json.Valid([]byte(text)) {
			return json.Number(text)
		}
		return text
	}
	return change
}
