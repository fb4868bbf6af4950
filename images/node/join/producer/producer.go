// Package producer produces one part of each join. It asks the barrier which joins need the part, does the work, and
// delivers the result or reports the failure. It keeps no state, so a restarted producer simply asks again.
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

// maxListSize limits the barrier's description of a join, which has its data and all parts that have arrived.
const maxListSize = 64 << 20

// pause is the pause after a request to the barrier has failed.
const pause = 200 * time.Millisecond

func (p *Producer) work(ctx context.Context) {
	defer p.client.CloseIdleConnections()
	for ctx.Err() == nil {
		if err := p.next(ctx); err != nil && ctx.Err() == nil {
			p.options.Log.Warn("a request to the barrier failed", "error", err)
			_ = stoppable.Sleep(ctx, pause)
		}
	}
}

// next works on the first join that the barrier lists for the part, if it lists one within a few seconds.
func (p *Producer) next(ctx context.Context) error {
	list := p.options.Barrier + "/joins?limit=1&wait=5s&missing=" + url.QueryEscape(p.options.Part)
	text, err := api.Ask(ctx, p.client, http.MethodGet, list, maxListSize)
	if err != nil {
		return err
	}
	var owed struct {
		Joins []struct {
			Join    string `json:"join"`
			Data    string `json:"data"`
			Retries int    `json:"retries"`
		} `json:"joins"`
	}
	if err := json.Unmarshal(text, &owed); err != nil || len(owed.Joins) == 0 {
		return err
	}

	first := owed.Joins[0]
	attempt := job.Job{Item: first.Join, Data: first.Data, Attempt: first.Retries + 1}
	working, cancel := context.WithTimeout(ctx, p.options.Timeout)
	defer cancel()
	result, err := p.options.Do.Do(working, attempt)
	switch {
	case ctx.Err() != nil: // the producer is stopping, which is no failure of the part
		return nil
	case err != nil:
		return p.report(ctx, attempt, err)
	}

	outcome, err := p.put(ctx, p.address(first.Join, "parts"), result)
	if err == nil {
		p.parts.WithLabelValues(outcome).Inc()
	}
	return err
}

// report tells the barrier that an attempt has failed. The barrier decides whether there will be another.
func (p *Producer) report(ctx context.Context, attempt job.Job, failure error) error {
	p.parts.WithLabelValues("failed").Inc()
	p.options.Log.Warn("attempt failed", "join", attempt.Item, "attempt", attempt.Attempt, "error", failure)

	query := fmt.Sprintf("?attempt=%d&permanent=%t", attempt.Attempt, job.Final(failure))
	reason := fmt.Sprintf("%.1000s", failure.Error()) // the barrier refuses a large body
	_, err := p.put(ctx, p.address(attempt.Item, "failures")+query, reason)
	return err
}

// address returns the URL of the producer's part in one of a join's collections: parts or failures.
func (p *Producer) address(name, collection string) string {
	part := url.PathEscape(p.options.Part)
	return p.options.Barrier + "/joins/" + url.PathEscape(name) + "/" + collection + "/" + part
}

// put sends a result or a failure, and returns its outcome. It is not an error if the join has ended, because nothing
// is left to do.
func (p *Producer) put(ctx context.Context, address, body string) (string, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPut, address, strings.NewReader(body))
	if err != nil {
		return "", err
	}
	answer, err := p.client.Do(request)
	if err != nil {
		return "", err
	}
	defer func() { _ = answer.Body.Close() }()
	said, err := io.ReadAll(io.LimitReader(answer.Body, api.MaxDataSize))
	if err != nil {
		return "", err
	}

	outcome, err := outcomeOf(answer, said)
	if err != nil {
		return "", fmt.Errorf("%s %w", address, err)
	}
	return outcome, nil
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
