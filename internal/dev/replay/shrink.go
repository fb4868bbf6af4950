package replay

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// All recordings are in the repository, so they give up details that change no verdict and hardly any picture.
const (
	drawnDigits  = 3 // significant digits of the figures that are only drawn
	judgedDigits = 4 // of those that are judged
	// Only every requestsEvery-th Snapshot keeps its single requests. They stay together, so that the calls that one
	// request causes are complete.
	requestsEvery = 5
	// All requests stay for this long before a time at which a waterfall is drawn.
	waterfallReach = 16 * time.Second
	keptOutput     = 4 << 10 // bytes of a command's output; claims keep all that they have read
)

// Shrink removes details from a recording. The Snapshots of an incident are judged, and those of a lesson only drawn.
func (s Subject) Shrink(r *recording.Recording) {
	ids, whole := map[string]string{}, waterfallTimes(*r)
	// Replays use those of the catalogue, which can change without a new recording.
	r.Views, r.Outcome, r.Steps = nil, format.Outcome{}, nil
	for i := range r.Snapshots {
		snapshot := &r.Snapshots[i]
		inWaterfall := slices.ContainsFunc(whole, func(drawn time.Time) bool {
			return !snapshot.Time.After(drawn) && drawn.Sub(snapshot.Time) < waterfallReach
		})
		if i%requestsEvery != 0 && !inWaterfall {
			snapshot.ExchangesOmitted += uint64(len(snapshot.Exchanges))
			snapshot.Exchanges = nil
		}
		if s.Case == 0 {
			keepDrawn(snapshot)
			round(snapshot, drawnDigits)
		} else {
			round(snapshot, judgedDigits)
		}
		shortenIDs(snapshot, ids)
	}
	each(&r.Notes, func(snapshot *telemetry.Snapshot) {
		keepJudged(snapshot)
		round(snapshot, judgedDigits)
		shortenIDs(snapshot, ids)
	})
	each(&r.Notes, func(c *recording.Command) {
		c.Output = strings.ToValidUTF8(c.Output[:min(len(c.Output), keptOutput)], "")
	})
}

// waterfallTimes returns the times at which a waterfall must have all the calls of its request: at rest, and in each
// step that shows one. That is at its moment, or else at its verdict. In an experiment, it is at the end of each
// trial.
func waterfallTimes(r recording.Recording) (times []time.Time) {
	if trials, _ := r.Trials(); trials != nil {
		for _, t := range trials {
			if recording.NeedsAllRequests(r.Views) {
				times = append(times, t.Ended)
			}
		}
		return times
	}

	if recording.NeedsAllRequests(r.Views) {
		rest := AtRest(r)
		times = append(times, rest[len(rest)-1].Time)
	}
	for _, step := range r.Played(r.Steps) {
		isWaterfall := func(v format.View) bool { return v.Name == step.View && v.Widget == format.WidgetWaterfall }
		switch {
		case !slices.ContainsFunc(slices.Concat(step.Views, r.Views), isWaterfall):
		case step.Found != nil:
			times = append(times, step.Found.At, step.Found.At.Add(moment.Patience))
		default:
			times = append(times, step.To)
		}
	}
	return times
}

// keepDrawn removes what only verdicts read, which have their own Snapshots.
func keepDrawn(s *telemetry.Snapshot) {
	s.Time = s.Time.Truncate(time.Millisecond)
	each(s, func(t *telemetry.Traffic) {
		t.Due, t.Service = nil, telemetry.Latency{}
		t.Since = t.Since.Truncate(time.Millisecond)
		t.Histogram = coarser(t.Histogram)
	})
	each(s, func(r *telemetry.Requests) { r.Due, r.Latest.Histogram = nil, nil })
	each(s, func(e *telemetry.Exchange) { e.Time = e.Time.Truncate(10 * time.Microsecond) })
	each(s, func(d *time.Duration) { *d = time.Duration(significant(float64(*d), drawnDigits)) })
	each(s, func(n *telemetry.Node) {
		if n.Memory != nil {
			*n.Memory = int64(significant(float64(*n.Memory), drawnDigits))
		}
	})
}

// keepJudged removes what only the dashboard reads.
func keepJudged(s *telemetry.Snapshot) {
	each(s, func(t *telemetry.Traffic) { t.Steady = nil })
	each(s, func(r *telemetry.Requests) { r.Operations, r.Topics = nil, nil })
}

// coarser merges the buckets of a histogram whose limits differ by less than a bar of the dashboard.
func coarser(histogram []telemetry.Bucket) (merged []telemetry.Bucket) {
	const barWidth = 1.25
	for _, b := range slices.Backward(histogram) {
		if last := len(merged) - 1; last >= 0 && merged[last].UpTo < b.UpTo*barWidth {
			merged[last].Count += b.Count
		} else {
			merged = append(merged, b)
		}
	}
	slices.Reverse(merged)
	return merged
}

// shortenIDs replaces the random IDs of containers with numbers. ids has the replacements so far.
func shortenIDs(s *telemetry.Snapshot, ids map[string]string) {
	for i, n := range s.Nodes {
		if n.ID == "" {
			continue
		}
		if ids[n.ID] == "" {
			ids[n.ID] = fmt.Sprintf("%012x", len(ids)+1)
		}
		s.Nodes[i].ID = ids[n.ID]
	}
}

// round rounds the figures of a Snapshot. Whole numbers are counts, such as the keys of a shard, and stay exact.
func round(s *telemetry.Snapshot, digits int) {
	each(s, func(figure *float64) {
		if *figure != float64(int64(*figure)) {
			*figure = significant(*figure, digits)
		}
	})
}

func significant(figure float64, digits int) float64 {
	rounded, _ := strconv.ParseFloat(strconv.FormatFloat(figure, 'e', digits-1, 64), 64) // it was just formatted
	return rounded
}

// each calls change with every value of type T that can be reached from a pointer through exported fields.
func each[T any](pointer any, change func(*T)) {
	wanted := reflect.TypeFor[T]()
	var visit func(v reflect.Value)
	visit = func(v reflect.Value) {
		switch {
		case v.Type() == wanted:
			change(v.Addr().Interface().(*T))
		case v.Kind() == reflect.Pointer && !v.IsNil():
			visit(v.Elem())
		case v.Kind() == reflect.Slice:
			for i := range v.Len() {
				visit(v.Index(i))
			}
		case v.Kind() == reflect.Struct:
			for _, field := range v.Fields() {
				if field.CanSet() {
					visit(field)
				}
			}
		case v.Kind() == reflect.Map:
			for _, key := range v.MapKeys() { // the values of a map have no address
				value := reflect.New(v.Type().Elem()).Elem()
				value.Set(v.MapIndex(key))
				visit(value)
				v.SetMapIndex(key, value)
			}
		}
	}
	visit(reflect.ValueOf(pointer))
}
