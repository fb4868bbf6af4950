package tally

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
)

// replica counts the additions that add lets through. It returns its address, and the result that an audit has sent.
func replica(t *testing.T, add func(n int64, w http.ResponseWriter) (counts bool)) (string, *atomic.Value) {
	var asked, number atomic.Int64
	var published atomic.Value
	mux := http.NewServeMux()
	mux.HandleFunc("POST /numbers/n/add", func(w http.ResponseWriter, _ *http.Request) {
		if add(asked.Add(1), w) {
			number.Add(1)
		}
	})
	mux.HandleFunc("GET /numbers/n", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, number.Load()) })
	mux.HandleFunc("PUT /audits/", func(_ http.ResponseWriter, r *http.Request) { published.Store(r.RequestURI) })

	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	return server.URL, &published
}

func TestAnAuditCountsLostAdditionsAndTellsTheReplica(t *testing.T) {
	at, published := replica(t, func(n int64, _ http.ResponseWriter) bool { return n%4 != 0 })

	report, err := Audit(t.Context(), []string{at}, "n", 3, 40)

	require.NoError(t, err)
	require.Equal(t, "40 acknowledged, 30 counted, 10 lost (25.0 %), 0 conflicts, 0 unknown", report.String())
	require.Equal(t, "/audits/3?counted=30&lost=10&repeated=0", published.Load())
}

func TestAFailedOrRepeatedAdditionIsNotLost(t *testing.T) {
	at, _ := replica(t, func(n int64, w http.ResponseWriter) bool {
		if n%4 == 0 {
			w.WriteHeader(http.StatusBadGateway)
			return false
		}
		w.Header().Set("X-Tries", "3")
		return true
	})

	report, err := Audit(t.Context(), []string{at}, "n", 3, 40)

	require.NoError(t, err)
	require.Equal(t, Report{Acknowledged: 30, Counted: 30, Failed: 10, Conflicts: 60}, report)
}
