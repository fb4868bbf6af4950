// Package producer produces one part of each join. It asks the barrier which joins need the part, does the work, and
// delivers the result. It keeps no state, so a restarted producer simply asks again.
//
//	p, err := producer.New(producer.Options{Barrier: "http://join:8080", Part: "north", Do: job.Program{Command: command}})
//	err = p.Serve(ctx, listener)
package producer

import (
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
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/ddsctl/ddsctl/images/node/workqueue/api"
	"github.com/ddsctl/ddsctl/images/node/workqueue/job"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Options configures a Producer.
type Options struct {
	// Barrier is the base URL of the barrier's API, for example http://join:8080.
	Barrier string
	// Part is the name of the part that it produces.
	Part string
	// Do does the work. Timeout limits each attempt.
	Do      job.Doer
	Timeout time.Duration
	Log     *slog.Logger // nil discards the log
}

// Producer produces parts.
type Producer struct {
	options  Options
	client   *http.Client
	registry *prometheus.Registry
	parts    *prometheus.CounterVec
}

// New returns a Producer. It does not work until Serve is called.
func New(o Options) (*Producer, error) {
	if u, err := url.Parse(o.Barrier); err != nil || u.Host == "" {
		return nil, fmt.Errorf("barrier: not a URL: %q", o.Barrier)
	}
	if o.Part == "" || o.Timeout <= 0 {
		return nil, errors.New("a producer needs the name of its part and a timeout")
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	p := &Producer{options: o, client: &http.Client{Timeout: 10 * time.Second}, registry: prometheus.NewRegistry(),
		parts: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "producer_parts_total", Help: "Parts, by outcome: recorded, known, late, failed."}, []string{"outcome"})}
	p.registry.MustRegister(p.parts)
	return p, nil
}

// Handler returns the producer's HTTP pages.
func (p *Producer) Handler() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", api.Healthy)
	mux.Handle("GET /metrics", promhttp.HandlerFor(p.registry, promhttp.HandlerOpts{}))
	return mux
}

// Serve produces parts, and handles HTTP requests on listener, until ctx ends.
func (p *Producer) Serve(ctx context.Context, listener net.Listener) error {
	return api.Serve(ctx, listener, p.Handler(), p.work)
}

// pause is the pause after a failed attempt, or if the barrier does not respond.
const pause = 200 * time.Millisecond

func (p *Producer) work(ctx context.Context) {
	defer p.client.CloseIdleConnections()
	failed := ""
	for attempt := 1; ctx.Err() == nil; {
		name, err := p.next(ctx, attempt)
		if err == nil {
			attempt = 1
			continue
		}
		if ctx.Err() != nil {
			return
		}
		p.options.Log.Warn("attempt failed", "join", name, "error", err)
		attempt++
		if name != failed {
			attempt, failed = 2, name
		}
		_ = stoppable.Sleep(ctx, pause)
	}
}

// next produces the part for the join that has waited longest for it, and returns the name of that join. If no join
// needs the part, it asks again.
func (p *Producer) next(ctx context.Context, attempt int) (string, error) {
	text, err := api.Ask(ctx, p.client, http.MethodGet, p.options.Barrier+"/joins?limit=1&wait=5s&missing="+url.QueryEscape(p.options.Part), 2*api.MaxDataSize)
	if err != nil {
		return "", err
	}
	var owed struct {
		Joins []struct {
			Join string `json:"join"`
			Data string `json:"data"`
		} `json:"joins"`
	}
	if err := json.Unmarshal(text, &owed); err != nil || len(owed.Joins) == 0 {
		return "", err
	}
	first := owed.Joins[0]
	working, cancel := context.WithTimeout(ctx, p.options.Timeout)
	defer cancel()
	result, err := p.options.Do.Do(working, job.Job{Item: first.Join, Data: first.Data, Attempt: attempt})
	if err != nil {
		p.parts.WithLabelValues("failed").Inc()
		return first.Join, err
	}
	return first.Join, p.hand(ctx, first.Join, result)
}

// hand delivers a part. It is not an error if the join has ended without it, because nothing is left to do.
func (p *Producer) hand(ctx context.Context, name, result string) error {
	address := p.options.Barrier + "/joins/" + url.PathEscape(name) + "/parts/" + url.PathEscape(p.options.Part)
	request, err := http.NewRequestWithContext(ctx, http.MethodPut, address, strings.NewReader(result))
	if err != nil {
		return err
	}
	answer, err := p.client.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = answer.Body.Close() }()
	said, err := io.ReadAll(io.LimitReader(answer.Body, api.MaxDataSize))
	if err != nil {
		return err
	}

	outcome, err := outcomeOf(answer, said)
	if err != nil {
		return fmt.Errorf("%s %w", address, err)
	}
	p.parts.WithLabelValues(outcome).Inc()
	return nil
}

// outcomeOf returns what the barrier has done with a part.
func outcomeOf(answer *http.Response, body []byte) (string, error) {
	if answer.StatusCode == http.StatusConflict {
		return "late", nil
	}
	if answer.StatusCode != http.StatusOK {
		return "", fmt.Errorf("returned %s: %s", answer.Status, strings.TrimSpace(string(body)))
	}

	var receipt struct {
		Recorded bool `json:"recorded"`
	}
	if err := json.Unmarshal(body, &receipt); err != nil {
		return "", fmt.Errorf("returned no receipt: %w", err)
	}
	if !receipt.Recorded {
		return "known", nil
	}
	return "recorded", nil
}
