package docker

import (
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/moby/moby/api/types/container"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// update returns what an engine is asked to set for a container that has some limits.
func update(t *testing.T, has container.Resources, r engine.Resources) (asked container.Resources, err error) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Api-Version", "1.44")
		if strings.HasSuffix(r.URL.Path, "/update") {
			assert.NoError(t, json.NewDecoder(r.Body).Decode(&asked))
		}
		inspected := container.InspectResponse{HostConfig: &container.HostConfig{Resources: has}}
		assert.NoError(t, json.NewEncoder(w).Encode(inspected))
	}))
	err = at(t, "tcp://"+server.Listener.Addr().String()).UpdateContainer(t.Context(), "c", r)
	server.Close()
	return asked, err
}

func TestSwapIsLimitedTogetherWithMemory(t *testing.T) {
	for name, c := range map[string]struct{ memory, swap, sum int64 }{
		"none":            {24 << 20, 0, 24 << 20},
		"some":            {96 << 20, 32 << 20, 128 << 20},
		"any":             {96 << 20, -1, -1},
		"no memory limit": {0, -1, -1},
	} {
		asked, err := update(t, container.Resources{}, engine.Resources{MemoryBytes: &c.memory, SwapBytes: &c.swap})
		require.NoError(t, err)
		require.Equal(t, c.sum, asked.MemorySwap, name)
		require.Equal(t, c.swap, swapOf(c.memory, c.sum), name)
	}
}

func TestALimitBelowAHundredthOfACoreHasALongerPeriodWhileItLasts(t *testing.T) {
	lengthened := container.Resources{CPUQuota: 1000, CPUPeriod: 400_000}
	for name, c := range map[string]struct {
		has                 container.Resources
		nano, quota, period int64
	}{
		"a hundredth":       {container.Resources{}, 10e6, 1000, 0},
		"less":              {container.Resources{}, 2.5e6, 1000, 400_000},
		"the least":         {lengthened, 1e6, 1000, 1_000_000},
		"raised again":      {lengthened, 500e6, 50_000, 100_000},
		"removed":           {lengthened, 0, -1, 100_000},
		"the user's period": {container.Resources{CPUQuota: 200_000, CPUPeriod: 400_000}, 100e6, 40_000, 0},
	} {
		asked, err := update(t, c.has, engine.Resources{NanoCPUs: &c.nano})
		require.NoError(t, err)
		require.Equal(t, []int64{c.quota, c.period}, []int64{asked.CPUQuota, asked.CPUPeriod}, name)
	}
	_, err := update(t, container.Resources{NanoCPUs: 1e9}, engine.Resources{NanoCPUs: new(int64(5e6))})
	require.ErrorIs(t, err, errors.ErrUnsupported)
}
