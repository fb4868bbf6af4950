package yamlerror

import (
	"testing"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/require"
)

func TestAMistakeNamesItsLineAndWhatToWrite(t *testing.T) {
	for text, want := range map[string]string{
		"workers: 4\ncalls:\n  - {deadline: yes}": `gateway.yaml:3: write true or false instead of "yes"`,
		"workers: many":       `gateway.yaml:1: write a whole number instead of "many"`,
		"\nwork: 100":         `gateway.yaml:2: write a duration such as 500ms instead of "100"`,
		"work: 1s\nwokers: 4": `gateway.yaml:2: unknown field "wokers"`,
		"work: 1s\ncalls: [":  `gateway.yaml:2: sequence end token ']' not found`,
		"work: soon":          `gateway.yaml: time: invalid duration "soon"`,
	} {
		var config struct {
			Workers int
			Work    time.Duration
			Calls   []struct{ Deadline bool }
		}
		err := yaml.UnmarshalWithOptions([]byte(text), &config, yaml.Strict())
		require.EqualError(t, In("gateway.yaml", err), want)
	}
}
