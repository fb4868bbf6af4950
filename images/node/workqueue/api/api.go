// Package api defines the HTTP messages between the parts of a work queue, and helpers to exchange them. README.md in
// the parent folder describes them for authors of other implementations.
package api

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"time"

	"github.com/ddsctl/ddsctl/images/node/serving"
)

// MaxDataSize is the maximum size of an item's data and of a result, in bytes.
const MaxDataSize = 64 << 10

// GeneratedPrefix starts the name that the source generates for an item that has none.
const GeneratedPrefix = "item-"

// Task is an item that is leased to a worker.
type Task struct {
	// Token identifies this attempt. A worker needs it to report the result.
	Token string `json:"token"`
	Item  string `json:"item"`
	Data  string `json:"data"`
	// Attempt is the number of the attempt, starting at 1.
	Attempt int `json:"attempt"`
	// Lease is the remaining time of the lease in seconds, unless it is renewed.
	Lease float64 `json:"lease_seconds"`
}

// ItemList is the response of a source with its items.
type ItemList struct {
	Kind  string   `json:"kind"` // ItemList
	Items []string `json:"items"`
}

// Say responds with a value as JSON.
func Say(w http.ResponseWriter, code int, value any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(code)
	out := json.NewEncoder(w)
	out.SetEscapeHTML(false)
	_ = out.Encode(value)
}

// Refuse responds with an error.
func Refuse(w http.ResponseWriter, code int, err error) {
	Say(w, code, map[string]string{"error": err.Error()})
}

// Healthy responds to a health check.
func Healthy(w http.ResponseWriter, _ *http.Request) { _, _ = fmt.Fprintln(w, "ok") }

// Serve handles requests on listener until ctx ends. Meanwhile it runs the other functions with a context that ends at
// the same time. When Serve returns, all of them have returned.
func Serve(ctx context.Context, listener net.Listener, handler http.Handler, others ...func(context.Context)) error {
	return serving.HTTP(ctx, listener, handler, serving.Options{Cancel: true}, others...)
}

// Ask returns the content at an address, up to most bytes. Any status other than 200 is an error.
func Ask(ctx context.Context, client *http.Client, method, address string, most int64) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, method, address, http.NoBody)
	if err != nil {
		return nil, err
	}
	answer, err := client.Do(request)
	if err != nil {
		return nil, err
	}
	defer func() { _ = answer.Body.Close() }()
	text, err := io.ReadAll(io.LimitReader(answer.Body, most))
	if err == nil && answer.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s returned %s", address, answer.Status)
	}
	return text, err
}

// Within returns the duration in a parameter that limits how long the client wants to wait, or fallback if the
// parameter is missing.
func Within(r *http.Request, parameter string, fallback, most time.Duration) (time.Duration, error) {
	text := r.URL.Query().Get(parameter)
	if text == "" {
		return fallback, nil
	}
	d, err := time.ParseDuration(text)
	if err != nil || d < 0 || d > most {
		return 0, fmt.Errorf("%s must be a duration of up to %s, for example 5s", parameter, most)
	}
	return d, nil
}
