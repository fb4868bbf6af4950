package reader

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// varnish runs varnishstat, which reads varnishd's shared memory, because varnishd has no port for its metrics
// (https://varnish-cache.org/docs/7.7/reference/varnishstat.html).
type varnish struct{}

func (varnish) Command() []string { return []string{"sh", "-c", varnishScript} }

// varnishScript runs varnishstat with the working folder of the container's varnishd. Without it, varnishstat finds only a varnishd that uses the default
// folder, and waits for one for five seconds.
const varnishScript = `folder=$(tr '\0' '\n' </proc/1/cmdline | sed -n '/^-n$/{n;p;q;}'); ` +
	`exec varnishstat -1 -j ${folder:+-n "$folder"}`

func (varnish) Parse(in io.Reader) (component.Reading, error) {
	var page struct {
		Counters map[string]struct {
			Value float64 `json:"value"`
		} `json:"counters"`
	}
	if err := json.NewDecoder(io.LimitReader(in, maxAnswer)).Decode(&page); err != nil {
		return component.Reading{}, fmt.Errorf("varnishstat: %w", err)
	}
	if len(page.Counters) == 0 {
		return component.Reading{}, fmt.Errorf("varnishstat: no counters in the output")
	}
	r := component.Reading{Gauges: map[string]float64{}, Counters: map[string]float64{}}
	gauges := map[string]string{"MAIN.uptime": "uptime_seconds", "MAIN.n_object": "keys", "MAIN.backend_conn": "backend_connections"}
	counters := map[string]string{"MAIN.cache_hit": "hits", "MAIN.cache_miss": "misses", "MAIN.cache_hitpass": "hits_for_pass",
		"MAIN.client_req": "requests", "MAIN.sess_conn": "connections", "MAIN.backend_req": "backend_requests",
		"MAIN.backend_fail": "backend_failures", "MAIN.busy_sleep": "coalesced", "MAIN.n_lru_nuked": "evictions"}
	for name, c := range page.Counters {
		if as, ok := gauges[name]; ok {
			r.Gauges[as] = c.Value
		}
		if as, ok := counters[name]; ok {
			r.Counters[as] = c.Value
		}
		// Storage: SMA.s0.g_bytes and similar.
		if strings.HasSuffix(name, ".g_bytes") {
			r.Gauges["used_memory_bytes"] += c.Value
		}
	}
	return r, nil
}
