package client

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// stating returns a server that states a protocol, and passes all other requests on.
func stating(protocol int, next http.HandlerFunc) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /api/class", func(w http.ResponseWriter, _ *http.Request) {
		_, _ = fmt.Fprintf(w, `{"protocol": %d}`, protocol)
	})
	mux.Handle("/", next)
	return mux
}

func clientOf(t *testing.T, server http.Handler) *Client {
	web := httptest.NewServer(server)
	t.Cleanup(web.Close)
	c, err := New(Link{Server: web.URL}, "")
	require.NoError(t, err)
	t.Cleanup(c.Close)
	return c
}

func TestAServerWithAnotherProtocolGetsNoRequestAndTheErrorSaysWhatToUpdate(t *testing.T) {
	for protocol, next := range map[int]string{0: "on the server", class.Protocol + 1: "on this machine"} {
		c := clientOf(t, stating(protocol, func(_ http.ResponseWriter, r *http.Request) {
			t.Errorf("the server got %s", r.URL)
		}))

		_, err := c.Join(t.Context(), "token", "Ada")
		require.ErrorContains(t, err, fmt.Sprintf("(protocol %d, not %d)", protocol, class.Protocol))
		require.Contains(t, hint.Of(err), "update ddsctl "+next)
		require.False(t, Later(err), "waiting does not help")
	}
}

func TestTheProtocolIsCheckedOnceAndARefusalIsNotSentAgain(t *testing.T) {
	var requests atomic.Int32
	server := stating(class.Protocol, func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, `{"error": "unknown field"}`, http.StatusBadRequest)
	})
	c := clientOf(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests.Add(1)
		server.ServeHTTP(w, r)
	}))

	for range 2 {
		_, err := c.Submit(t.Context(), "ada", class.Submission{Key: "key"})
		require.EqualError(t, err, "unknown field")
	}
	require.EqualValues(t, 3, requests.Load())
}
