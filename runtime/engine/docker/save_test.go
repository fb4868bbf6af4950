package docker

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestALoadFailsIfTheContainerdStoreCannotUnpackAnImage(t *testing.T) {
	load := func(lines ...string) error {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Api-Version", "1.48")
			w.Header().Set("Content-Type", "application/json")
			for _, line := range lines {
				if strings.HasSuffix(r.URL.Path, "/images/load") {
					fmt.Fprintf(w, "{\"stream\":%q}\r\n", line+"\n")
				}
			}
		}))
		defer server.Close()
		return at(t, "tcp://"+server.Listener.Addr().String()).LoadImages(t.Context(), strings.NewReader("images"))
	}
	const full = "Error unpacking image ddsctl/redis:latest: apply layer: no space left on device"
	require.NoError(t, load("Loaded image: ddsctl/redis:latest", "Loaded image: ddsctl/node:latest"))
	require.EqualError(t, load("Loaded image: ddsctl/redis:latest", full, "Loaded image: ddsctl/node:latest"),
		"the engine's disk is full: load images: "+full)
}
