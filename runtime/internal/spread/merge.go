package spread

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry/probe"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// zip opens a stream on each wire, and emits their merged items whenever every wire has sent a new one. If a wire
// sends several meanwhile, follow combines them.
func zip[T any](ctx context.Context, w wires, method string, ask func(Wire) any, follow func(T, T) T, merge func([]T) T,
	emit func(any) error,
) error {
	type arrival struct {
		from int
		item T
	}
	arrivals := make(chan arrival)
	group, ctx := errgroup.WithContext(ctx)
	for i, one := range w {
		group.Go(func() error {
			for raw, err := range one.Client.Stream(ctx, method, ask(one)) {
				next := arrival{from: i}
				if err == nil {
					err = json.Unmarshal(raw, &next.item)
				}
				if err != nil {
					return fmt.Errorf("on %s: %w", one.Machine, err)
				}
				select {
				case arrivals <- next:
				case <-ctx.Done():
				}
			}
			return fmt.Errorf("the stream of the wire on %s ended", one.Machine)
		})
	}
	group.Go(func() error {
		for latest := make([]T, len(w)); ; {
			for fresh := map[int]bool{}; len(fresh) < len(w); {
				select {
				case next := <-arrivals:
					if fresh[next.from] {
						next.item = follow(latest[next.from], next.item)
					}
					latest[next.from], fresh[next.from] = next.item, true
				case <-ctx.Done():
					return ctx.Err()
				}
			}
			if err := emit(merge(latest)); err != nil {
				return err
			}
		}
	})
	return group.Wait()
}

func newer[T any](_, item T) T { return item }

// requests merges the reports of all wires. Each connection is read on one machine only: that of its caller, or that of
// its server if the caller is not in the lab.
func (w wires) requests(ctx context.Context, ask linkreport.Ask, emit func(any) error) error {
	follow := func(earlier, later linkreport.Report) linkreport.Report {
		return earlier.Then(later).Limited(ask.Quota())
	}
	return zip(ctx, w, linkreport.Method, func(Wire) any { return ask }, follow, func(all []linkreport.Report) linkreport.Report {
		var merged linkreport.Report
		for _, report := range all {
			merged = merged.Beside(report)
		}
		return merged.Limited(ask.Quota())
	}, emit)
}

// mergeStates combines the measurements of each fault. It is effective if one wire found so and none found the opposite.
func mergeStates(lists [][]wire.State) []wire.State {
	merged := []wire.State{}
	for _, state := range slices.Concat(lists...) {
		i := slices.IndexFunc(merged, func(s wire.State) bool { return s.ID == state.ID })
		switch {
		case i < 0:
			merged = append(merged, state)
		case state.Verified == wire.Unknown:
		case state.Verified == merged[i].Verified:
			merged[i].Figure += "; " + state.Figure
		case merged[i].Verified != wire.No:
			merged[i].Verified, merged[i].Figure = state.Verified, state.Figure
		}
	}
	return merged
}

func mergeCounters(all []wire.Counters) wire.Counters {
	merged := wire.Counters{Time: all[0].Time}
	for _, c := range all {
		merged.Links, merged.Full = append(merged.Links, c.Links...), merged.Full || c.Full
		if c.Since.After(merged.Since) {
			merged.Since = c.Since
		}
	}
	slices.SortFunc(merged.Links, func(a, b wire.LinkCount) int { return a.Compare(b.Link) })
	return merged
}

// mergeSamples combines the nodes of all machines. The lab is as busy as its busiest machine.
func mergeSamples(all []probe.Sample) probe.Sample {
	merged := probe.Sample{Time: all[0].Time, Nodes: map[string]probe.Result{}}
	for _, s := range all {
		maps.Copy(merged.Nodes, s.Nodes)
		merged.Cgroup, merged.CgroupWhy = cmp.Or(merged.Cgroup, s.Cgroup), cmp.Or(merged.CgroupWhy, s.CgroupWhy)
		if s.Busy != nil && len(s.Nodes) > 0 && (merged.Busy == nil || *s.Busy > *merged.Busy) {
			merged.Busy = s.Busy
		}
		if len(s.Nodes) > 0 {
			merged.Waited = max(merged.Waited, s.Waited)
		}
	}
	return merged
}
