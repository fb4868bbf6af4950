package readable

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestJSONBecomesTextForPeople(t *testing.T) {
	ago := time.Now().Add(-90 * time.Second).Format(time.RFC3339Nano)
	for name, c := range map[string]struct{ data, want string }{
		"fields":          {`{"waiting":3,"failed_share":0.30000000000000004,"seconds":1234.5678,"ready":true,"last":null}`, "waiting       3\nfailed_share  0.300\nseconds       1235\nready         true\nlast          -\n"},
		"small numbers":   {`{"a":0.000123456,"b":1e3,"c":-12.345}`, "a  0.000123\nb  1e3\nc  -12.3\n"},
		"a table":         {`{"items":[{"item":"1","worker":"worker-2"},{"item":"10","state":"done"}]}`, "ITEM  WORKER    STATE\n1     worker-2\n10              done\n"},
		"with a table":    {`{"state":"waiting","parts":[{"part":"north"}],"missing":["south","west"]}`, "state    waiting\nmissing  south, west\n\nparts:\nPART\nnorth\n"},
		"an empty list":   {`[]`, "none\n"},
		"nothing in it":   {`{"items":[]}`, "items  none\n"},
		"a nested object": {`{"by":{"a":1,"b":2}}`, "by  a 1, b 2\n"},
		"a time":          {`{"accepted":"` + ago + `"}`, "accepted  1m30s ago\n"},
		"a user's text":   {`{"text":"a\tb\n\u001b[31mc"}`, "text  a b  [31mc\n"},
		"a list of words": {`["b","a"]`, "b\na\n"},
	} {
		t.Run(name, func(t *testing.T) {
			text, err := Text([]byte(c.data))
			require.NoError(t, err)
			require.Equal(t, c.want, text)
		})
	}
	for _, data := range []string{"", "metric 1", "{} {}", `{"a":`} {
		_, err := Text([]byte(data))
		require.Error(t, err, data)
	}
}

func FuzzText(f *testing.F) {
	f.Add([]byte(`{"a":[{"b":1.5,"c":[]},null],"d":"2026-01-02T03:04:05Z"}`))
	f.Fuzz(func(t *testing.T, data []byte) {
		text, err := Text(data)
		if err == nil != json.Valid(data) {
			t.Fatalf("error %v for %q", err, data)
		}
		if strings.ContainsFunc(text, func(r rune) bool { return r < ' ' && r != '\n' }) {
			t.Fatalf("control characters in %q", text)
		}
	})
}
