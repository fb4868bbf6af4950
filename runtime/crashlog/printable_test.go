package crashlog

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLinesContainNoCredentialsOrControlCharacters(t *testing.T) {
	for line, want := range map[string]string{
		"GET /a?api_key=abc&b=2 HTTP/1.1":    "GET /a?api_key=xxxxx&b=xxxxx HTTP/1.1",
		"Authorization: Bearer abc.def":      "Authorization: Bearer xxxxx",
		`{"password": "abc", "user": "ada"}`: `{"password": "xxxxx", "user": "ada"}`,
		"\x1b[31mfailed\x1b[0m\x1b]0;x\a":    "failed ]0;x",
		"GET http://api:8000/orders failed":  "GET http://api:8000/orders failed",
		"KeyError: 'price'":                  "KeyError: 'price'",
	} {
		require.Equal(t, want, PrintableLine(line))
	}
}
