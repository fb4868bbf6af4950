package output

import (
	"encoding/json"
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

	text, err := json.Marshal(FillEmptyLists(data))

	require.NoError(t, err)
	require.JSONEq(t, `{"Names": [], "List": [{"Names": []}, {"Names": ["a"]}], "Pointer": {"Names": []},
		"Unknown": null, "ByName": {"a": []}, "Any": [], "Raw": null, "Time": "1970-01-01T00:00:00Z"}`, string(text))
	require.Equal(t, sample(), data, "the original")
	require.Equal(t, []int{}, FillEmptyLists([]int(nil)))
	require.Nil(t, FillEmptyLists(nil))
}
