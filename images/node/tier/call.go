package tier

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/url"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// maxTokens is how many repeated calls a budget allows in a row.
const maxTokens = 10

// remainingHeader is the request header that contains how long the caller waits for the response, such as 1.2s. It is not a
// time of day, because clocks differ.
const remainingHeader = "X-Remaining"

// caller makes the calls to one service.
type caller struct {
	Call
	host   string
	client *http.Client
	tries  *prometheus.CounterVec
	slots  chan struct{} // nil without a limit

	mu     sync.Mutex
	tokens float64 // repeated calls that the budget still allows
}

func newCaller(c Call, tries *prometheus.CounterVec) *caller {
	target, _ := url.Parse(c.URL) // complete has checked it
	transport := http.DefaultTransport.(*http.Transport).Clone()
	transport.Proxy, transport.MaxIdleConnsPerHost = nil, 1000
	if c.Once {
		transport.MaxConnsPerHost, transport.IdleConnTimeout = 1, 0
		transport.DialContext = dialOnce(transport.DialContext)
	}
	made := &caller{Call: c, host: target.Hostname(), client: &http.Client{Transport: transport}, tries: tries, tokens: maxTokens}
	if c.Limit > 0 {
		made.slots = make(chan struct{}, c.Limit)
	}
	return made
}

var errLost = errors.New("the connection was lost")

type dialer func(ctx context.Context, network, address string) (net.Conn, error)

// dialOnce returns a dialer that fails after it has succeeded once.
func dialOnce(dial dialer) dialer {
	var connected atomic.Bool
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		if connected.Load() {
			return nil, errLost
		}
		connection, err := dial(ctx, network, address)
		if err == nil {
			connected.Store(true)
		}
		return connection, err
	}
}

// call calls the service until it responds, or until there are no more attempts. If too many calls are in progress, it
// returns an error immediately. until is when the own caller leaves, or zero if that is not known.
func (c *caller) call(ctx context.Context, until time.Time) error {
	// The bulkhead: take one of this service's slots, or fail fast.
	if c.slots != nil {
		select {
		case c.slots <- struct{}{}:
			defer func() { <-c.slots }()
		default:
			return &failure{http.StatusServiceUnavailable,
				"too many calls to " + c.host + " are in progress"}
		}
	}

	// Each call adds a fraction of a token to the retry budget.
	c.mu.Lock()
	c.tokens = min(maxTokens, c.tokens+c.Budget)
	c.mu.Unlock()

	for attempt := 1; ; attempt++ {
		err := c.try(ctx, until)
		if err == nil {
			c.tries.WithLabelValues("ok").Inc()
			return nil
		}
		c.tries.WithLabelValues("failed").Inc()
		if attempt >= c.Attempts || ctx.Err() != nil || !c.mayRetry() {
			return err
		}

		// Exponential backoff with full jitter.
		if longest := c.Backoff << (attempt - 1); longest > 0 {
			if stoppable.Sleep(ctx, rand.N(longest)) != nil {
				return err
			}
		}
	}
}

// mayRetry takes a token from the retry budget, if there is a budget.
func (c *caller) mayRetry() bool {
	if c.Budget == 0 {
		return true
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.tokens < 1 {
		return false
	}
	c.tokens--
	return true
}

func (c *caller) try(ctx context.Context, until time.Time) error {
	// Never wait longer than our own caller does.
	timeout := c.Timeout
	if c.Deadline && !until.IsZero() {
		timeout = min(timeout, time.Until(until))
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()

	request, err := http.NewRequestWithContext(ctx, http.MethodGet, c.URL, nil)
	if err != nil {
		return &failure{http.StatusInternalServerError, err.Error()}
	}
	if c.Deadline { // pass the deadline on
		remaining := timeout.Round(time.Millisecond)
		request.Header.Set(remainingHeader, remaining.String())
	}

	if s, ok := ctx.Value(spanKey{}).(*span); ok {
		request.Header.Set(parentHeader, s.header())
	}
	response, err := c.client.Do(request)
	if err != nil {
		if ctx.Err() != nil {
			return &failure{http.StatusGatewayTimeout, fmt.Sprintf("no response from %s within %v", c.host, timeout.Round(time.Millisecond))}
		}
		return &failure{http.StatusBadGateway, c.host + " cannot be reached"}
	}
	defer func() { _ = response.Body.Close() }()
	if _, err := io.Copy(io.Discard, response.Body); err != nil || response.StatusCode != http.StatusOK {
		return &failure{http.StatusBadGateway, fmt.Sprintf("%s responded with status %d", c.host, response.StatusCode)}
	}
	return nil
}
