package kubernetes

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine/kubernetes/kubetest"
)

func TestADeletionIsNoticedAfterTheServerHasForgottenIt(t *testing.T) {
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch query := r.URL.Query(); {
		case !query.Has("watch"):
			_, _ = fmt.Fprint(w, `{"metadata": {"resourceVersion": "900"}, "items": []}`)
		case query.Get("resourceVersion") == "7":
			_, _ = fmt.Fprint(w, `{"type": "ERROR", "object": {"code": 410}}`)
		default:
			http.Error(w, "this watch would never report anything", http.StatusBadRequest)
		}
	}))
	defer server.Close()
	t.Setenv("KUBECONFIG", kubetest.Config(t, server.URL, ""))
	client, err := New(Options{})
	require.NoError(t, err)
	var first change
	for first, err = range client.follow(t.Context(), "shop", "job", "7") {
		break
	}
	require.NoError(t, err)
	require.Equal(t, deleted, first.Type)
}
