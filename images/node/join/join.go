// Package join runs a barrier as a service. Clients create joins, producers ask which parts are missing, and each
// released join is sent to the next stage until that acknowledges it.
//
//	s, err := join.New(join.Options{Journal: "/data/join.db", Parts: []string{"north", "south"}, Next: "http://reports:8080/reports", Policy: barrier.Policy{Late: barrier.Wait}})
//	err = s.Serve(ctx, listener)
//
// README.md describes its API.
package join

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/images/node/join/barrier"
	"github.com/ddsctl/ddsctl/images/node/workqueue/api"
	"github.com/ddsctl/ddsctl/images/node/workqueue/job"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Options configures a Server.
type Options struct {
	// Journal is the file of the barrier's journal.
	Journal string
	// Parts are the required parts of a join that does not specify its own.
	Parts []string
	barrier.Policy
	// Next is the address to which each released join is sent; {join} in it is replaced by the join's name. If it is
	// empty, clients have to fetch the joins.
	Next string
	Log  *slog.Logger // nil discards the log
}

// Server runs a barrier.
type Server struct {
	options Options
	barrier *barrier.Barrier
	client  *http.Client
	// late counts the parts that arrived after their join had ended without them. again counts the joins that the next
	// stage had already received.
	late, again atomic.Int64
}

// New opens the journal. Serve closes it.
func New(o Options) (*Server, error) {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if u, err := url.Parse(strings.ReplaceAll(o.Next, "{join}", "x")); err != nil || o.Next != "" && u.Host == "" {
		return nil, fmt.Errorf("next: not a URL: %q", o.Next)
	}
	b, err := barrier.Open(barrier.Options{Path: o.Journal, Policy: o.Policy})
	if err != nil {
		return nil, err
	}
	return &Server{options: o, barrier: b, client: &http.Client{Timeout: stageTimeout}}, nil
}

// Serve runs the barrier, and handles HTTP requests on listener, until ctx ends.
func (s *Server) Serve(ctx context.Context, listener net.Listener) error {
	defer s.client.CloseIdleConnections()
	others := []func(context.Context){s.expire}
	if s.options.Next != "" {
		others = append(others, s.tell)
	}
	err := api.Serve(ctx, listener, s.Handler(), others...)
	return errors.Join(err, s.barrier.Close())
}

// expireInterval is how often the server checks for joins that have waited long enough.
const expireInterval = 50 * time.Millisecond

// expire ends the joins that have waited long enough.
func (s *Server) expire(ctx context.Context) {
	tick := time.NewTicker(expireInterval)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
		if err := s.barrier.Expire(); err != nil {
			s.options.Log.Error("cannot end joins", "error", err)
		}
	}
}

const (
	stageTimeout = 30 * time.Second       // for a response of the next stage, which may have to do its work first
	pause        = 200 * time.Millisecond // after a failed request
)

// tell sends the released joins to the next stage, in order.
func (s *Server) tell(ctx context.Context) {
	for ctx.Err() == nil {
		changed := s.barrier.Changed()
		untold := s.barrier.Untold(100)
		var err error
		for _, j := range untold {
			if err = s.post(ctx, j); err == nil {
				err = s.barrier.Told(j.Name)
			}
			if err != nil {
				break
			}
		}
		switch {
		case ctx.Err() != nil:
		case err != nil:
			s.options.Log.Warn("the next stage does not respond", "error", err)
			_ = stoppable.Sleep(ctx, pause)
		case len(untold) == 0:
			select {
			case <-changed:
			case <-ctx.Done():
			}
		}
	}
}

// Released is what the next stage receives. It has the format of a job for a stage of the work queue, with the parts as
// results, and also reports how the join ended.
type Released struct {
	job.Job
	State   barrier.State `json:"state"`
	Missing []string      `json:"missing"`
}

// post sends a join to the next stage. The stage may have received it before, if the barrier died before it could
// record that. The stage can recognize this by the idempotency key, and a stage that stores joins by name returns 409.
func (s *Server) post(ctx context.Context, j barrier.Join) error {
	text, err := json.Marshal(Released{job.Job{Item: j.Name, Data: j.Data, Attempt: 1, Results: j.Parts}, j.State, j.Missing()})
	if err != nil {
		return err
	}
	address := strings.ReplaceAll(s.options.Next, "{join}", url.PathEscape(j.Name))
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, address, bytes.NewReader(text))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Idempotency-Key", j.Name)
	answer, err := s.client.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = answer.Body.Close() }()
	_, _ = io.Copy(io.Discard, io.LimitReader(answer.Body, api.MaxDataSize))
	switch {
	case answer.StatusCode == http.StatusConflict || answer.Header.Get("Idempotent-Replayed") != "":
		s.again.Add(1)
	case answer.StatusCode >= http.StatusMultipleChoices:
		return fmt.Errorf("%s returned %s", address, answer.Status)
	}
	return nil
}
