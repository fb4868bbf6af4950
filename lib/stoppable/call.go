package stoppable

import "context"

// Call returns the result of work, or the error of ctx as soon as ctx ends. It is for work that no context can cancel,
// such as a parser or reading from a pipe. Abandoned work goes on in the background until it ends or the program exits,
// so it must need no cleanup, and must change nothing that the caller uses afterwards.
func Call[T any](ctx context.Context, work func() (T, error)) (T, error) {
	var value, none T
	var err error
	done := make(chan struct{})
	go func() {
		value, err = work()
		close(done)
	}()
	select {
	case <-done:
		return value, err
	case <-ctx.Done():
		return none, ctx.Err()
	}
}
