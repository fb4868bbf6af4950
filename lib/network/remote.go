package network

import "context"

// This file lets a command observe its calls to other programs, such as the container engine. The observers travel in
// the context, so they also see the calls of clients that they did not create.

// CallObserver runs when a call begins. It returns a function that receives the result.
type CallObserver func(peer, call string) (done func(result string))

type observerKey struct{}

// ObserveCalls returns a context whose calls are reported to observer, and to the observers of ctx.
func ObserveCalls(ctx context.Context, observer CallObserver) context.Context {
	return context.WithValue(ctx, observerKey{}, CallObserver(func(peer, call string) func(string) {
		outer, inner := BeginCall(ctx, peer, call), observer(peer, call)
		return func(result string) {
			inner(result)
			outer(result)
		}
	}))
}

// BeginCall reports that a call begins. Call done once, when the response begins or the call fails. peer completes the
// words "waiting for". All three texts end up in bug reports, so they must contain no secret: no body, header or query.
func BeginCall(ctx context.Context, peer, call string) (done func(result string)) {
	if observer, ok := ctx.Value(observerKey{}).(CallObserver); ok {
		return observer(peer, call)
	}
	return func(string) {}
}
