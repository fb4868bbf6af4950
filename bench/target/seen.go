package main

import (
	"fmt"
	"slices"
	"strconv"
	"sync/atomic"
	"time"
)

// seen records when requests arrived, and over how many connections.
type seen struct {
	begin       time.Time
	requests    atomic.Int64
	at          []int64 // arrival times of the first requests, in nanoseconds since begin
	connections atomic.Int64
}

// kept is the number of requests whose arrival time is stored: some seconds of the fastest client.
const kept = 1 << 21

func newSeen() *seen { return &seen{begin: time.Now(), at: make([]int64, kept)} }

func (s *seen) request() {
	if i := s.requests.Add(1) - 1; i < kept {
		s.at[i] = int64(time.Since(s.begin))
	}
}

// report returns the statistics and resets them: the number of requests, the seconds from the first to the last, the
// number of new connections, and the 90th and 99th percentiles of the delay in seconds if the requests were due at the
// given rate. It must be called while no client is running. Delays are relative to the most punctual request, so a
// delay that all requests have in common is not visible. They are only meaningful if no request was lost.
func (s *seen) report(rate string) string {
	count, connections := s.requests.Swap(0), s.connections.Swap(0)
	at := s.at[:min(count, kept)]
	slices.Sort(at)
	var span, p90, p99 float64
	if len(at) > 0 {
		span = time.Duration(at[len(at)-1] - at[0]).Seconds()
	}
	if due, err := strconv.ParseFloat(rate, 64); err == nil && due > 0 && len(at) > 0 {
		late := lateness(at, due)
		p90, p99 = late[len(at)*90/100], late[len(at)*99/100]
	}
	return fmt.Sprintf("%d %.6f %d %.7f %.7f", count, span, connections, p90, p99)
}

// lateness returns the sorted delays of the arrivals in seconds, compared with a schedule of the given rate.
func lateness(at []int64, rate float64) []float64 {
	late := make([]float64, len(at))
	for i, t := range at {
		late[i] = float64(t)/1e9 - float64(i)/rate
	}
	slices.Sort(late)
	first := late[0]
	for i := range late {
		late[i] -= first
	}
	return late
}
