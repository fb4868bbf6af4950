package fault

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheTraitsOfEveryKindFitItsHelp(t *testing.T) {
	for _, kind := range Kinds() {
		help := kind.Help()
		traits := TraitsOf(help.Name)
		_, onNodes := kind.(NodeKind)
		assert.Equal(t, onNodes, traits.Scope == ScopeNodes, help.Name)
		assert.Equal(t, onNodes, help.On == OnNodes, help.Name)
		assert.NotEmpty(t, traits.Effect, help.Name)
	}
	assert.Zero(t, TraitsOf("of a later version"))
	assert.Zero(t, TraitsOfWords(nil))
}

func TestAFaultResemblesTheKindThatHasItsSymptoms(t *testing.T) {
	for words, want := range map[string]string{
		"kill a":                        "kill",
		"stress a --cpu 2":              "cpu",
		"stress a --memory 64m":         "memory",
		"stress a --io 1":               "io",
		"io a --fail enospc":            "disk",
		"io a --fail eio":               "io",
		"corrupt a->b --probability 1%": "loss",
		"corrupt a->b --probability 1% --checksum right": "corrupt",
	} {
		spec, err := Parse(strings.Fields(words))
		require.NoError(t, err)
		assert.Equal(t, want, spec.Resembles(), words)
	}
}
