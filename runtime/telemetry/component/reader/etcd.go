package reader

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strconv"

	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// etcd reads the member's /metrics (https://etcd.io/docs/latest/metrics/). The Raft term is not included there, so it
// is read from the gateway (https://etcd.io/docs/latest/dev-guide/api_grpc_gateway/).
type etcd struct{}

func (etcd) DefaultPort() uint16 { return 2379 }

func (etcd) Read(ctx context.Context, dial Dialer, target Target) (component.Reading, error) {
	r, err := get(ctx, dial, target, "/metrics", parseEtcd)
	if err != nil || target.Path != "" { // not etcd's own metrics page, so there may be no gateway
		return r, err
	}
	if term, err := etcdTerm(ctx, dial, target); err == nil {
		r.Gauges["term"] = term
	}
	return r, nil
}

// etcdTerm returns the member's Raft term. It returns none if the gateway is turned off or does not respond.
func etcdTerm(ctx context.Context, dial Dialer, target Target) (float64, error) {
	const path = "/v3/maintenance/status"
	r, err := fetch(ctx, dial, target, http.MethodPost, path, "{}", func(in io.Reader) (component.Reading, error) {
		var status struct {
			Term string `json:"raftTerm"`
		}
		if err := json.NewDecoder(in).Decode(&status); err != nil {
			return component.Reading{}, fmt.Errorf("etcd status: %w", err)
		}
		term, err := strconv.ParseFloat(status.Term, 64)
		return component.Reading{Gauges: map[string]float64{"term": term}}, err
	})
	return r.Gauges["term"], err
}

func parseEtcd(in io.Reader) (component.Reading, error) {
	families, err := parsePrometheus(in)
	if err != nil {
		return component.Reading{}, fmt.Errorf("etcd metrics: %w", err)
	}
	isLeader, ok := families["etcd_server_is_leader"]
	if !ok {
		return component.Reading{}, fmt.Errorf("etcd metrics: no etcd_server_is_leader on the page")
	}
	r := component.Reading{Gauges: map[string]float64{}, Counters: map[string]float64{}}
	r.Role = "follower"
	if total(isLeader) == 1 {
		r.Role = "leader"
	}
	take := func(into map[string]float64, as, name string) {
		if f, ok := families[name]; ok {
			into[as] = total(f)
		}
	}
	take(r.Gauges, "has_leader", "etcd_server_has_leader")
	if r.Gauges["has_leader"] == 0 {
		r.Role = "candidate"
	}
	take(r.Gauges, "keys", "etcd_debugging_mvcc_keys_total")
	take(r.Gauges, "commit_index", "etcd_server_proposals_committed_total")
	take(r.Gauges, "applied_index", "etcd_server_proposals_applied_total")
	take(r.Gauges, "proposals_pending", "etcd_server_proposals_pending")
	take(r.Gauges, "database_bytes", "etcd_mvcc_db_total_size_in_bytes")
	take(r.Gauges, "watchers", "etcd_debugging_mvcc_watcher_total")
	take(r.Counters, "leader_changes", "etcd_server_leader_changes_seen_total")
	take(r.Counters, "proposals_failed", "etcd_server_proposals_failed_total")
	take(r.Counters, "proposals", "etcd_server_proposals_committed_total")
	r.Gauges["leader_changes"] = r.Counters["leader_changes"]
	return r, nil
}
