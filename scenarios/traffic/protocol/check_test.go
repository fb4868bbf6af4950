package protocol

import (
	"bytes"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/property"
)

func TestATextIsFoundInABodyThatArrivesInParts(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		letters := rapid.SliceOfN(rapid.SampledFrom([]byte("ab")), 1, 6)
		text := letters.Draw(t, "text")
		parts := rapid.SliceOfN(rapid.SliceOfN(rapid.SampledFrom([]byte("ab")), 0, 8), 0, 5).Draw(t, "parts")
		want := newExpected(workload.Operation{ExpectBody: string(text)}, nil)
		var s search
		s.begin(&want, nil)
		for _, part := range parts {
			s.see(part)
		}
		found := bytes.Contains(bytes.Join(parts, nil), text)
		if err := s.result(); (err == nil) != found {
			t.Fatalf("%s in %s: %v", text, parts, err)
		}
	})
}

// mirrored starts a server with mirror, and returns its URL.
func mirrored(t *testing.T, scheme string) string {
	t.Helper()
	s := httptest.NewUnstartedServer(http.HandlerFunc(mirror))
	s.Config.Protocols = new(http.Protocols)
	s.Config.Protocols.SetHTTP1(true)
	s.Config.Protocols.SetUnencryptedHTTP2(true)
	s.Start()
	t.Cleanup(s.Close)
	return scheme + "://" + s.Listener.Addr().String()
}

func TestABodyWithoutTheExpectedTextIsAnError(t *testing.T) {
	for _, scheme := range []string{"http", "h2c"} {
		c := opened(t, mirrored(t, scheme))
		op := get("/chunked")
		op.ExpectBody = "xxxx"
		answer, err := c.do(op, "", "")
		require.NoError(t, err)
		require.Equal(t, 200, answer.Status)

		op.ExpectBody = "xyx"
		_, err = c.do(op, "", "")
		require.Equal(t, KindBody, KindOf(err))
		require.False(t, Broken(err), "the connection can still be used")
		require.Regexp(t, "does not contain `xyx`; it has [0-9.]+ k?B$", err.Error())

		op = get("/none")
		op.ExpectBody = "x"
		_, err = c.do(op, "", "")
		require.ErrorContains(t, err, "no body")

		op = get("/missing")
		op.ExpectStatus = []int{404}
		answer, err = c.do(op, "", "")
		require.NoError(t, err)
		require.Equal(t, 404, answer.Status)
	}
}
