package pager

import (
	"context"
	"io"
	"net/http"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

const (
	watchInterval = 200 * time.Millisecond
	watchTimeout  = 750 * time.Millisecond
)

// outage is a time in which a service does not work.
type outage struct {
	service    string
	begin, end time.Time // end is zero while it lasts
}

// watch checks a service until ctx ends. Two failures in a row are an outage, which began with the first one. A service
// that has not worked yet is starting.
func (s *Server) watch(ctx context.Context, target Target) {
	client := &http.Client{Timeout: watchTimeout, Transport: &http.Transport{DisableKeepAlives: true}}
	var current *outage
	var failing time.Time
	started := false
	for {
		start := s.options.Now()
		works := check(ctx, client, target.URL)
		switch {
		case ctx.Err() != nil:
			return
		case works:
			started, failing = true, time.Time{}
			if current != nil {
				s.end(current, s.options.Now())
				current = nil
			}
		case current != nil || !started:
		case failing.IsZero():
			failing = start
		default:
			current = s.begin(target.Name, failing)
		}
		if stoppable.Sleep(ctx, watchInterval) != nil {
			return
		}
	}
}

func check(ctx context.Context, client *http.Client, url string) bool {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return false
	}
	response, err := client.Do(request)
	if err != nil {
		return false
	}
	defer func() { _ = response.Body.Close() }()
	_, err = io.Copy(io.Discard, io.LimitReader(response.Body, maxNotification))
	return err == nil && response.StatusCode < http.StatusBadRequest
}

func (s *Server) begin(service string, at time.Time) *outage {
	s.mu.Lock()
	defer s.mu.Unlock()
	o := &outage{service: service, begin: at}
	s.outages = last(append(s.outages, o))
	return o
}

func (s *Server) end(o *outage, at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	o.end = at
}
