//go:build linux

package capture

import (
	"cmp"
	"time"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// The limits of the interval between reports.
const (
	usualInterval = time.Second
	minInterval   = 50 * time.Millisecond
)

// stream collects the next report for one receiver.
type stream struct {
	ask   linkreport.Ask
	quota int
	due   time.Time
	ready chan struct{} // has an element while the report is due

	report    linkreport.Report
	exchanges []telemetry.Exchange // since the last counts
	omitted   uint64
	variety   linkreport.Variety
}

func newStream(ask linkreport.Ask, now time.Time) *stream {
	ask.Interval = max(cmp.Or(ask.Interval, usualInterval), minInterval)
	return &stream{
		ask: ask, quota: ask.Quota(), due: now.Add(ask.Interval), ready: make(chan struct{}, 1), variety: linkreport.Variety{},
	}
}

func (s *stream) wantsTargets() bool { return s.ask.Tap != nil && s.ask.Tap.Targets }
func (s *stream) wantsNames() bool   { return s.ask.Tap != nil && s.ask.Tap.Names }

// needsTargets reports whether the parsers must read targets. The name of a Redis command is made from its key.
func (s *stream) needsTargets() bool { return s.wantsTargets() || s.wantsNames() }

// offer keeps an exchange if the Tap selects it and the report may have room for it.
func (s *stream) offer(e *telemetry.Exchange) {
	switch {
	case s.ask.Tap == nil || !s.ask.Tap.Selects(*e):
	case s.variety.Needs(*e) || len(s.exchanges) < s.quota:
		kept := *e
		if !s.wantsTargets() { // another stream may
			kept.Target = ""
		}
		if !s.wantsNames() {
			kept.Name, kept.Write = "", telemetry.WriteEffect{}
		}
		s.exchanges = append(s.exchanges, kept)
	default:
		s.omitted++
	}
}

// add extends the report by the counts of a period.
func (s *stream) add(counts linkreport.Report) {
	counts.Exchanges, counts.Omitted, s.exchanges, s.omitted = s.exchanges, s.omitted, nil, 0
	clear(s.variety)
	s.report = s.report.Then(counts).Limited(s.quota)
	if !counts.Time.Before(s.due) {
		s.due = following(s.due, s.ask.Interval, counts.Time)
		select {
		case s.ready <- struct{}{}:
		default:
		}
	}
}

// take returns the report and starts the next one.
func (s *stream) take() linkreport.Report {
	select {
	case <-s.ready: // it became due again before it was taken
	default:
	}
	report := s.report
	s.report = linkreport.Report{}
	return report
}

// following returns the first time after now in the series that continues from last at the interval.
func following(last time.Time, interval time.Duration, now time.Time) time.Time {
	return last.Add((now.Sub(last)/interval + 1) * interval)
}
