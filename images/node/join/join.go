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
	"github.com/ddsctl/ddsctl/lib/itemlog"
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
	// Command is the program that decides what happens to waiting joins, and Stderr gets its log. Without one, the
	// barrier follows the policy.
	Command []string
	Stderr  io.Writer
	Log     *slog.Logger // nil discards the log
	Items   *itemlog.Log // nil discards the events of joins
}

// Server runs a barrier.
type Server struct {
	options Options
	barrier *barrier.Barrier
	client  *http.Client
	program *program // nil without a Command
	// again counts the joins that the next stage had already received.
	again atomic.Int64
}

// New opens the journal and starts the program. Serve ends both.
func New(o Options) (*Server, error) {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if u, err := url.Parse(strings.ReplaceAll(o.Next, "{join}", "x")); err != nil || o.Next != "" && u.Host == "" {
		return nil, fmt.Errorf("next: not a URL: %q", o.Next)
	}
	b, err := barrier.Open(barrier.Options{Path: o.Journal, Policy: o.Policy, Items: o.Items})
	if err != nil {
		return nil, err
	}

	s := &Server{options: o, barrier: b, client: &http.Client{Timeout: stageTimeout}}
	if len(o.Command) > 0 {
		if s.program, err = startProgram(o.Command, o.Stderr, o.Policy); err != nil {
			return nil, errors.Join(err, b.Close())
		}
	}
	return s, nil
}

// Serve runs the barrier, and handles HTTP requests on listener, until ctx ends or decisions become impossible.
func (s *Server) Serve(ctx context.Context, listener net.Listener) error {
	defer s.client.CloseIdleConnections()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	var undecided error
	others := []func(context.Context){func(ctx context.Context) {
		undecided = s.review(ctx)
		cancel()
	}}
	if s.options.Next != "" {
		others = append(others, s.tell)
	}
	err := api.Serve(ctx, listener, s.Handler(), others...)
	return errors.Join(err, undecided, s.barrier.Close())
}

// reviewInterval is how often the waiting joins are reviewed while nothing changes.
const reviewInterval = 100 * time.Millisecond

// review has the waiting joins decided, after each change and regularly, until ctx ends or that fails.
func (s *Server) review(ctx context.Context) error {
	decide := barrier.FollowPolicy
	if s.program != nil {
		defer s.program.stop()
		decide = s.program.decide
	}

	tick := time.NewTicker(reviewInterval)
	defer tick.Stop()
	for {
		changed := s.barrier.Changed()
		if err := s.barrier.Review(decide); err != nil && ctx.Err() == nil {
			return fmt.Errorf("decide about the waiting joins: %w", err)
		}
		select {
		case <-changed:
		case <-tick.C:
		case <-ctx.Done():
			return nil
		}
	}
}

const (
	stageTimeout  = 30 * time.Second       // for a response of the next stage, which may have to do its work first
	pause         = 200 * time.Millisecond // after a failed request
	rejectedPause = time.Second            // before a rejected join is sent again
)

// errRejected means that the next stage works, but refuses one join.
var errRejected = errors.New("the next stage rejects it")

// tell sends the released joins to the next stage until ctx ends.
func (s *Server) tell(ctx context.Context) {
	rejected := map[string]time.Time{}
	for ctx.Err() == nil {
		changed := s.barrier.Changed()
		if err := s.tellUntold(ctx, rejected); err != nil && ctx.Err() == nil {
			s.options.Log.Warn("the next stage does not respond", "error", err)
			_ = stoppable.Sleep(ctx, pause)
			continue
		}
		select {
		case <-changed:
		case <-time.After(rejectedPause):
		case <-ctx.Done():
		}
	}
}

// tellUntold sends the released joins in order, but passes over those that were rejected a moment ago. rejected has the
// time of each join's latest rejection.
func (s *Server) tellUntold(ctx context.Context, rejected map[string]time.Time) error {
	for _, j := range s.barrier.Untold() {
		at, known := rejected[j.Name]
		if known && time.Since(at) < rejectedPause {
			continue
		}

		err := s.post(ctx, j)
		if errors.Is(err, errRejected) {
			if !known {
				s.options.Items.Note(j.Name, "stuck", err.Error())
			}
			rejected[j.Name] = time.Now()
			continue
		}
		if err != nil {
			return err
		}
		if err := s.barrier.Told(j.Name); err != nil {
			return err
		}
	}
	return nil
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
	case answer.StatusCode == http.StatusBadRequest || answer.StatusCode == http.StatusUnprocessableEntity:
		return fmt.Errorf("%w: %s returned %s", errRejected, address, answer.Status)
	case answer.StatusCode >= http.StatusMultipleChoices:
		return fmt.Errorf("%s returned %s", address, answer.Status)
	}
	return nil
}
