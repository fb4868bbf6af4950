package keymap

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestEveryListedKeyIsExplainedOnce(t *testing.T) {
	var seen []string
	for _, group := range listed() {
		for _, key := range group.Keys {
			require.NotEmpty(t, key.Help, key.Label)
			if key != Requests { // in a lab with items, the first t lists those
				require.NotContains(t, seen, key.Label)
			}
			seen = append(seen, key.Label)
		}
	}
	require.Contains(t, seen, "?")
}
