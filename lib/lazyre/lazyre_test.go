package lazyre_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

func TestAnExpressionMatchesAndKeepsItsText(t *testing.T) {
	node := lazyre.New(`(\w+)-(\d)`)

	require.Equal(t, []string{"redis-2", "redis", "2"}, node.FindStringSubmatch("kill redis-2"))
	require.Equal(t, `(\w+)-(\d)`, node.String())
}

func TestAnInvalidExpressionFailsEveryTestOfItsPackage(t *testing.T) {
	require.Panics(t, func() { lazyre.New(`(`) })
}
