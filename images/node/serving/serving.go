// Package serving runs the HTTP server of a lab's program, and stops it gracefully: active requests are completed.
// It also offers each JSON response as text for people: /stats.txt for /stats.
//
//	err := serving.HTTP(ctx, listener, handler, serving.Options{}, s.notify)
package serving

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/images/node/internal/readable"
)

// Options configures how the server stops. With the zero value, it completes active requests within the default of
// Drain.
type Options struct {
	// Drain limits how long stopping may take; 0 means 5 s. Requests that are still active after that are cut off.
	Drain time.Duration
	// Ending is called when the server starts to stop. New requests are accepted until it returns. Its context ends
	// after Drain.
	Ending func(context.Context)
	// Cancel cancels the contexts of active requests when the server starts to stop. Use it for handlers that may wait
	// for a long time.
	Cancel bool
}

const drain = 5 * time.Second

// HTTP handles requests on listener until ctx ends, and then returns nil. Meanwhile it runs the other functions, whose
// contexts end when the server starts to stop. When HTTP returns, all of them have returned.
func HTTP(ctx context.Context, listener net.Listener, handler http.Handler, o Options, others ...func(context.Context)) error {
	if o.Drain == 0 {
		o.Drain = drain
	}
	running, stop := context.WithCancel(ctx)
	server := &http.Server{Handler: readable.Routes(handler), ReadHeaderTimeout: 5 * time.Second}
	if o.Cancel {
		server.BaseContext = func(net.Listener) context.Context { return running }
	}
	var wait sync.WaitGroup
	defer wait.Wait()
	defer stop()
	for _, do := range others {
		wait.Go(func() { do(running) })
	}
	wait.Go(func() {
		<-running.Done()
		last, cancel := context.WithTimeout(context.WithoutCancel(ctx), o.Drain)
		defer cancel()
		if o.Ending != nil {
			o.Ending(last)
		}
		if err := server.Shutdown(last); err != nil {
			_ = server.Close()
		}
	})
	if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return fmt.Errorf("serve: %w", err)
	}
	return nil
}

// Text formats a JSON value as text for people.
func Text(data []byte) (string, error) { return readable.Text(data) }
