package docker

import (
	"context"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	oteltrace "go.opentelemetry.io/otel/trace"
	"go.opentelemetry.io/otel/trace/noop"

	"github.com/ddsctl/ddsctl/lib/network"
)

// callReporter reports the SDK's requests to package network. It is a provider of traces, because the SDK's hooks miss
// the requests that get no response.
type callReporter struct {
	noop.TracerProvider
	peer string
}

func (r callReporter) Tracer(string, ...oteltrace.TracerOption) oteltrace.Tracer {
	return callTracer{peer: r.peer}
}

type callTracer struct {
	noop.Tracer
	peer string
}

// Start begins a call. Its name is the method and the path, without the query.
func (t callTracer) Start(
	ctx context.Context, name string, _ ...oteltrace.SpanStartOption,
) (context.Context, oteltrace.Span) {
	return ctx, &callSpan{done: network.BeginCall(ctx, t.peer, name)}
}

type callSpan struct {
	noop.Span
	status string
	done   func(result string)
}

func (s *callSpan) SetAttributes(attributes ...attribute.KeyValue) {
	for _, a := range attributes {
		if a.Key == "http.response.status_code" {
			s.status = a.Value.String()
		}
	}
}

// SetStatus is called when the response begins or the request fails. End would wait for the end of a stream.
func (s *callSpan) SetStatus(_ codes.Code, failure string) {
	if s.done == nil {
		return
	}

	if s.status == "" {
		s.status = failure
	}
	s.done(s.status)
	s.done = nil
}
