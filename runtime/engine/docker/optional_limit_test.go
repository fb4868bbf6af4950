package docker

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/extension"
)

func TestOnlyAnOptionalCPULimitIsLeftOutIfTheEngineCannotSetIt(t *testing.T) {
	limitOf := func(s types.ServiceConfig, canLimit bool) int64 {
		var sent struct{ HostConfig struct{ NanoCpus int64 } }
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Api-Version", "1.44")
			switch {
			case strings.HasSuffix(r.URL.Path, "/info"):
				fmt.Fprintf(w, `{"CpuCfsQuota": %t}`, canLimit)
			case strings.HasSuffix(r.URL.Path, "/containers/create"):
				assert.NoError(t, json.NewDecoder(r.Body).Decode(&sent))
				_, _ = io.WriteString(w, `{"Id": "c1"}`)
			}
		}))
		defer server.Close()

		c := at(t, "tcp://"+server.Listener.Addr().String())
		_, err := c.CreateContainer(t.Context(), engine.ContainerSpec{Name: "c", Service: s})
		require.NoError(t, err)
		return sent.HostConfig.NanoCpus
	}

	var declared types.ServiceConfig
	declared.Image, declared.CPUS = "ddsctl/python", 1
	optional := extension.With(declared, extension.OptionalCPULimit)

	require.EqualValues(t, 1e9, limitOf(optional, true))
	require.Zero(t, limitOf(optional, false))
	require.EqualValues(t, 1e9, limitOf(declared, false))
}
