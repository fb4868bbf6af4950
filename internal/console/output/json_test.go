package output

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

type inner struct{ Names []string }

type outer struct {
	inner

	List    []inner
	Pointer *inner
	Unknown *inner
	ByName  map[string][]int
	Any     any
	Empty   []int `json:",omitempty"`
	Zero    []int `json:",omitzero"`
	Raw     json.RawMessage
	Time    *time.Time
}

func TestEveryNilListBecomesEmptyAndNothingElseChanges(t *testing.T) {
	sample := func() *outer {
		return &outer{
			List: []inner{{}, {Names: []string{"a"}}}, Pointer: &inner{}, ByName: map[string][]int{"a": nil},
			Any: []int(nil), Time: new(time.Unix(0, 0).UTC()),
		}
	}
	data := sample()

	text := printed(t, data)

	require.JSONEq(t, `{"Names": [], "List": [{"Names": []}, {"Names": ["a"]}], "Pointer": {"Names": []},
		"Unknown": null, "ByName": {"a": []}, "Any": [], "Raw": null, "Time": "1970-01-01T00:00:00Z"}`, text)
	require.Equal(t, sample(), data, "the original")
	require.Equal(t, "[]\n", printed(t, []int(nil)))
	require.Equal(t, "null\n", printed(t, nil))
}

func TestJSONHasSortedKeysNanosecondsAndPlainArrows(t *testing.T) {
	data := map[string]any{"link": "a->b", "for": time.Second, "labels": map[string]int(nil)}

	require.Equal(t, "{\n  \"for\": 1000000000,\n  \"labels\": null,\n  \"link\": \"a->b\"\n}\n", printed(t, data))
}

func printed(t *testing.T, data any) string {
	t.Helper()
	var text strings.Builder
	require.NoError(t, Print(&text, JSON, data, Rows{}))
	return text.String()
}
