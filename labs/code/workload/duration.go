package workload

import (
	"fmt"
	"time"
)

// Duration is a duration that is written as "10s", "1m30s" or "250ms".
type Duration time.Duration

// ParseDuration parses a Duration.
func ParseDuration(text string) (Duration, error) {
	d, err := time.ParseDuration(text)
	if err != nil {
		return 0, fmt.Errorf("%q is not a duration such as 10s, 250ms or 1m30s", text)
	}
	return Duration(d), nil
}

// Std returns the Duration as a time.Duration.
func (d Duration) Std() time.Duration { return time.Duration(d) }

// Seconds returns the Duration in seconds.
func (d Duration) Seconds() float64 { return time.Duration(d).Seconds() }

// String formats the Duration.
func (d Duration) String() string { return time.Duration(d).String() }

// MarshalText formats the Duration for JSON and YAML.
func (d Duration) MarshalText() ([]byte, error) { return []byte(d.String()), nil }

// UnmarshalText parses the Duration from JSON.
func (d *Duration) UnmarshalText(text []byte) error {
	parsed, err := ParseDuration(string(text))
	if err != nil {
		return err
	}
	*d = parsed
	return nil
}

// UnmarshalYAML parses the Duration from YAML. For UnmarshalText alone, the library would format each value again, in a
// time that grows with the file.
func (d *Duration) UnmarshalYAML(decode func(any) error) error {
	var text string
	if err := decode(&text); err != nil {
		return err
	}
	return d.UnmarshalText([]byte(text))
}

// Schema describes the Duration to editors.
func (Duration) Schema() string {
	return `{
		"description": "a duration, such as 250ms, 10s or 1m30s",
		"type": "string",
		"pattern": "^([0-9]+(\\.[0-9]*)?(ns|us|µs|ms|s|m|h))+$",
		"examples": ["10s"]
	}`
}
