package docker

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAnImageThatAnotherProcessHasJustRemovedCountsAsRemoved(t *testing.T) {
	remove := func(message string) error {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Api-Version", "1.41")
			w.Header().Set("Content-Type", "application/json")
			if r.Method == http.MethodDelete {
				w.WriteHeader(http.StatusInternalServerError)
				fmt.Fprintf(w, `{"message": %q}`, message)
			}
		}))
		defer server.Close()
		return at(t, "tcp://"+server.Listener.Addr().String()).RemoveImage(t.Context(), "shop")
	}
	require.NoError(t, remove("unrecognized image ID sha256:9637b19c"))
	require.ErrorContains(t, remove("read-only file system"), "read-only file system")
}
