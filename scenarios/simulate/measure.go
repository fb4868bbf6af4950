package simulate

import (
	"context"
	"fmt"
	"math"
	"net/url"
	"slices"
	"strconv"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
	"github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

// This file measures the service times of a running lab, for a simulation.
//
//	m := model.Of(lab)
//	err := simulate.MeasureServices(ctx, client, lab, workloads, m, show)
//
// It sends the requests of the workloads directly to each service that they reach. First it sends many requests at a
// time, which measures the maximum throughput. Then it sends a tenth of that rate at random times, which measures how
// long the work takes from the caller's point of view. Random times catch a service that stalls now and then as often
// as real traffic does. By Little's law, the maximum throughput times the duration of one request is the number of
// requests that the service works on at a time. If a service calls others, its own work is the time of a response
// through it minus the time of a direct response from them.

// MeasuringClient generates traffic in a running lab. It is a *client.Client.
type MeasuringClient interface {
	Start(ctx context.Context, specs ...workload.Spec) ([]client.Status, error)
	Show(ctx context.Context, series bool) ([]client.Status, error)
	Stop(ctx context.Context, names ...string) ([]client.Status, error)
}

// The requests to a service.
const (
	rush         = time.Second
	crowd        = 64  // concurrent requests when measuring the maximum throughput
	bounded      = 0.8 // fraction of the crowd: a service that works on this many has no visible limit
	calmDuration = 3 * time.Second
	gentleShare  = 0.1 // fraction of the maximum throughput
	maxRate      = 400 // requests per second, even if the service can do more
	look         = 100 * time.Millisecond
	name         = "measure"
)

// MeasureServices measures the services that the workloads reach, and writes the results into the model. It stops the
// lab's traffic, which the caller must restore. show is called with each service before it is measured.
func MeasureServices(
	ctx context.Context, c MeasuringClient, lab *labs.Lab, workloads []workload.Spec, m *model.Model,
	show func(service string),
) error {
	if _, err := c.Stop(ctx); err != nil {
		return fmt.Errorf("stop the lab's traffic: %w", err)
	}
	s := survey{client: c, lab: lab, model: m, show: show, medians: map[string]time.Duration{}}
	for _, w := range workloads {
		for _, target := range w.Target {
			service, ok := m.Service(target)
			if !ok {
				continue
			}
			w.Target = workload.Targets{target}
			if _, err := s.service(ctx, w, service); err != nil {
				return err
			}
		}
	}
	return nil
}

// survey holds the state of a measurement.
type survey struct {
	client  MeasuringClient
	lab     *labs.Lab
	model   *model.Model
	show    func(string)
	medians map[string]time.Duration // median response times by service
}

// service measures a service and those that it calls, and returns its median response time.
func (s *survey) service(ctx context.Context, w workload.Spec, service string) (time.Duration, error) {
	if known, ok := s.medians[service]; ok {
		return known, nil
	}
	var behind time.Duration
	for _, call := range s.model.Services[service].Calls {
		var slowest time.Duration
		for _, to := range call.To {
			straight, ok := s.at(w, to)
			if !ok {
				continue
			}
			took, err := s.service(ctx, straight, to)
			if err != nil {
				return 0, err
			}
			slowest = max(slowest, took)
		}
		behind += slowest
	}
	s.show(service)
	w.Loop, w.Arrival, w.Connections, w.Duration = workload.LoopClosed, workload.Arrival{}, crowd, workload.Duration(rush)
	w.MaxConnections = 0
	many, err := s.ask(ctx, w)
	if err != nil {
		return 0, fmt.Errorf("measure %s: %w", service, err)
	}
	w.Loop, w.Duration = workload.LoopOpen, workload.Duration(calmDuration)
	w.Arrival = workload.Arrival{Process: workload.ProcessPoisson, Rate: min(max(gentleShare*many.Succeeded, 1), maxRate)}
	calm, err := s.ask(ctx, w)
	if err != nil {
		return 0, fmt.Errorf("measure %s: %w", service, err)
	}
	if calm.TotalSucceeded == 0 {
		return 0, fmt.Errorf("measure %s: %s answered no request", service, w.Target[0])
	}
	median := seconds(calm.Latency.P50)
	s.medians[service] = median
	known := s.model.Services[service]
	if len(known.Calls) > 0 {
		known.Work = model.Work{Source: model.Measured, Mean: workload.Duration(max(0, median-behind))}
		s.model.Services[service] = known
		return median, nil
	}
	known.Work = model.Work{Source: model.Measured, Distribution: model.Quantiles, Quantiles: quantiles(calm.Histogram)}
	if busy := many.Succeeded * calm.Latency.P50; known.Workers == 0 && busy < bounded*crowd {
		known.Workers = max(1, int(math.Round(busy/float64(max(1, known.Nodes)))))
	}
	s.model.Services[service] = known
	return median, nil
}

// at returns the same workload with another service as its target, at the port that the lab's links use.
func (s *survey) at(w workload.Spec, service string) (workload.Spec, bool) {
	u, err := url.Parse(w.Target[0])
	if err != nil {
		return w, false
	}
	for _, link := range s.lab.Links() {
		if link.To == service && link.Port > 0 {
			u.Host = service + ":" + strconv.Itoa(int(link.Port))
			w.Target = workload.Targets{u.String()}
			return w, true
		}
	}
	return w, false
}

// ask runs a workload to its end and returns the report.
func (s *survey) ask(ctx context.Context, w workload.Spec) (traffic.Report, error) {
	w.Name, w.Streams, w.Manual = name, 1, false
	// If the workload has any reads, only those are used, so that the lab's data does not change.
	w.Keys.Preload, w.Mix = false, reads(w.Mix)
	if _, err := s.client.Start(ctx, w); err != nil {
		return traffic.Report{}, err
	}
	tick := time.NewTicker(look)
	defer tick.Stop()
	for {
		all, err := s.client.Show(ctx, false)
		if err != nil {
			return traffic.Report{}, err
		}
		i := slices.IndexFunc(all, func(st client.Status) bool { return st.Workload.Name == name })
		switch {
		case i < 0:
			return traffic.Report{}, fmt.Errorf("the traffic client no longer knows the workload")
		case all[i].State == traffic.Failed:
			return traffic.Report{}, fmt.Errorf("the traffic did not start: %s", all[i].Error)
		case all[i].State == traffic.Ended && all[i].Report != nil:
			return *all[i].Report, nil
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return traffic.Report{}, context.Cause(ctx)
		}
	}
}

// reads returns the read operations of a mix, or the whole mix if it has none.
func reads(mix []workload.Operation) []workload.Operation {
	only := slices.DeleteFunc(slices.Clone(mix), func(o workload.Operation) bool { return o.Operation != workload.Read })
	if len(only) == 0 {
		return mix
	}
	return only
}

func seconds(s float64) time.Duration { return time.Duration(s * 1e9) }

// shares are the quantiles that a model stores.
var shares = []float64{0, 0.05, 0.1, 0.25, 0.5, 0.75, 0.9, 0.95, 0.99, 0.999, 1}

// quantiles reads these quantiles from a histogram, with linear interpolation within each bucket.
func quantiles(histogram []telemetry.Bucket) []model.Quantile {
	var total uint64
	for _, b := range histogram {
		total += b.Count
	}
	var all []model.Quantile
	for _, share := range shares {
		want, seen := share*float64(total), 0.0
		for _, b := range histogram {
			count := float64(b.Count)
			if seen+count < want {
				seen += count
				continue
			}
			lower := traffic.BucketBelow(b.UpTo)
			at := lower + (b.UpTo-lower)*(want-seen)/count
			all = append(all, model.Quantile{Share: share, Time: workload.Duration(seconds(at).Round(time.Microsecond))})
			break
		}
	}
	return all
}
