package kubernetes

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestARoleThatMayOnlyCreateCannotUseWebSockets(t *testing.T) {
	c := served(t, func(w http.ResponseWriter, r *http.Request) {
		var review struct {
			Spec struct{ ResourceAttributes map[string]string }
		}
		_ = json.NewDecoder(r.Body).Decode(&review)
		asked := review.Spec.ResourceAttributes
		fmt.Fprintf(w, `{"status": {"allowed": %t}}`, asked["verb"] != "get" || asked["subresource"] == "log")
	})
	forbidden, err := c.Forbidden(t.Context())
	require.NoError(t, err)
	require.Equal(t, []string{"get pods/exec", "get pods/portforward"}, forbidden)
}

func TestAnEmptyPageDoesNotEndANamespace(t *testing.T) {
	c := served(t, func(w http.ResponseWriter, r *http.Request) {
		switch query := r.URL.Query(); {
		case r.Method == http.MethodDelete:
			t.Error("the namespace was deleted with a Pod in it")
		case strings.HasSuffix(r.URL.Path, "/shop--ada"):
			fmt.Fprintf(w, `{"metadata": {"labels": {%q: %q}}}`, labelOwner, "ada")
		case !strings.HasSuffix(r.URL.Path, "/pods"):
			fmt.Fprint(w, `{"items": []}`)
		case query.Has("limit") && !query.Has("continue"):
			fmt.Fprint(w, `{"metadata": {"continue": "next"}, "items": []}`)
		default:
			fmt.Fprint(w, `{"items": [{"metadata": {"name": "web"}}]}`)
		}
	})
	require.NoError(t, c.Sweep(t.Context(), "shop"))
}
