package guidetext

import (
	"encoding/json"
	"strings"
)

// Terms is a list of terms, and an array in JSON and YAML. Unlike a slice, it keeps a struct comparable.
type Terms string

// All returns the terms.
func (l Terms) All() []string {
	return strings.FieldsFunc(string(l), func(r rune) bool { return r == '\n' })
}

// String returns the terms, separated by commas.
func (l Terms) String() string { return strings.Join(l.All(), ", ") }

// MarshalJSON implements json.Marshaler.
func (l Terms) MarshalJSON() ([]byte, error) { return json.Marshal(l.All()) }

// UnmarshalJSON implements json.Unmarshaler.
func (l *Terms) UnmarshalJSON(data []byte) error {
	return l.UnmarshalYAML(func(terms any) error { return json.Unmarshal(data, terms) })
}

// UnmarshalYAML reads a sequence of strings.
func (l *Terms) UnmarshalYAML(decode func(any) error) error {
	var terms []string
	err := decode(&terms)
	*l = Terms(strings.Join(terms, "\n"))
	return err
}
