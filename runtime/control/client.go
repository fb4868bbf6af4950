package control

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"sync"
	"time"
)

// Client calls a helper over one stream. It is safe for concurrent use.
type Client struct {
	out     *writer
	stream  io.Closer
	greeted chan struct{} // closed after both hellos were exchanged
	closed  chan struct{} // closed when the connection ends; err has the reason
	done    chan struct{} // closed when the goroutines have ended
	once    sync.Once

	mu      sync.Mutex
	err     error
	last    uint64
	pending map[uint64]*waiting
}

// drainTimeout is how long the client keeps reading after the other side has stopped reading.
const drainTimeout = time.Second

// waiting is a pending call or stream.
type waiting struct {
	answers chan message // has room for Window items and the end, so the connection's reader never blocks on it
}

// Dial starts a client on stream and takes ownership of it. It returns immediately. If the other side is not a helper,
// the first call returns an error. A call that the helper's version cannot serve returns ErrOtherVersion. The client
// closes when ctx is done, when the stream ends, or when Close is called.
func Dial(ctx context.Context, stream io.ReadWriteCloser) *Client {
	c := &Client{
		out:     &writer{out: stream},
		stream:  stream,
		greeted: make(chan struct{}),
		closed:  make(chan struct{}),
		done:    make(chan struct{}),
		pending: map[uint64]*waiting{},
	}
	stop := context.AfterFunc(ctx, func() { c.close(context.Cause(ctx)) })
	go func() {
		defer close(c.done)
		defer stop()
		sent := make(chan struct{})
		go func() {
			defer close(sent)
			err := c.out.hello()
			if err == nil {
				return
			}
			// An error message that the other side sent before it closed explains more than the failed write.
			patience := time.NewTimer(drainTimeout)
			defer patience.Stop()
			select {
			case <-c.closed:
			case <-patience.C:
				c.close(fmt.Errorf("%w: %w", ErrClosed, err))
			}
		}()
		err := c.read(newReader(stream), sent)
		c.close(fmt.Errorf("%w: %w", ErrClosed, err))
		<-sent
	}()
	return c
}

// Close ends the connection and all calls on it, and waits for the client's goroutines.
func (c *Client) Close() error {
	c.close(ErrClosed)
	<-c.done
	return nil
}

// Done returns a channel that is closed when the connection has ended. Err then returns the reason.
func (c *Client) Done() <-chan struct{} { return c.closed }

// Err returns the reason why the connection ended, or nil if it is still open.
func (c *Client) Err() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.err
}

func (c *Client) close(err error) {
	c.once.Do(func() {
		c.mu.Lock()
		c.err = err
		c.mu.Unlock()
		close(c.closed)
		_ = c.stream.Close()
	})
}

func (c *Client) read(in *reader, sent <-chan struct{}) error {
	if err := in.hello(); err != nil {
		return err
	}
	<-sent
	close(c.greeted)
	for {
		m, err := in.next()
		if err != nil {
			return err
		}
		c.mu.Lock()
		call := c.pending[m.ID]
		c.mu.Unlock()
		if call == nil { // canceled in the meantime
			continue
		}
		select {
		case call.answers <- m:
		default:
			return fmt.Errorf("the helper sent more items than requested")
		}
	}
}

// Call makes one call and decodes the result into reply, which may be nil. It returns when the result has arrived, the
// connection ends (ErrClosed), or ctx is done; in that case the helper cancels the call.
func (c *Client) Call(ctx context.Context, method string, args, reply any) error {
	id, call, err := c.start(ctx, message{Call: method}, args)
	if err != nil {
		return fmt.Errorf("%s: %w", method, err)
	}
	defer c.forget(id)
	m, err := c.wait(ctx, id, call)
	if err == nil && m.Error != nil {
		err = incoming(m.Error)
	}
	if err == nil && reply != nil {
		err = json.Unmarshal(m.Reply, reply)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", method, err)
	}
	return nil
}

// Stream makes a call that returns items until either side ends it. The sequence yields each item. If the stream fails,
// it ends with a nil item and the error. Breaking out of the loop cancels the stream.
func (c *Client) Stream(ctx context.Context, method string, args any) iter.Seq2[json.RawMessage, error] {
	return func(yield func(json.RawMessage, error) bool) {
		id, call, err := c.start(ctx, message{Call: method, Stream: true}, args)
		if err != nil {
			yield(nil, fmt.Errorf("%s: %w", method, err))
			return
		}
		ended := false
		defer func() {
			c.forget(id)
			if !ended {
				_ = c.out.send(message{ID: id, Cancel: true})
			}
		}()
		for taken := 1; ; taken++ {
			m, err := c.wait(ctx, id, call)
			switch {
			case err != nil:
				ended = true // wait has canceled it
				yield(nil, fmt.Errorf("%s: %w", method, err))
				return
			case m.Error != nil:
				ended = true
				yield(nil, fmt.Errorf("%s: %w", method, incoming(m.Error)))
				return
			case m.Done:
				ended = true
				return
			}
			if !yield(m.Item, nil) {
				return
			}
			if taken%(Window/2) == 0 {
				_ = c.out.send(message{ID: id, Credit: Window / 2})
			}
		}
	}
}

func (c *Client) start(ctx context.Context, m message, args any) (uint64, *waiting, error) {
	raw, err := json.Marshal(args)
	if err != nil {
		return 0, nil, fmt.Errorf("encode arguments: %w", err)
	}
	if args == nil {
		raw = nil
	}
	m.Args = raw
	select {
	case <-c.greeted:
	case <-c.closed:
		return 0, nil, c.Err()
	case <-ctx.Done():
		return 0, nil, ctx.Err()
	}
	call := &waiting{answers: make(chan message, Window+1)}
	c.mu.Lock()
	c.last++
	m.ID = c.last
	c.pending[m.ID] = call
	c.mu.Unlock()
	if err := c.out.send(m); err != nil {
		c.forget(m.ID)
		switch {
		case c.Err() != nil:
			err = c.Err()
		case !errors.Is(err, errTooLarge): // nothing was sent if the message is too large
			err = fmt.Errorf("%w: %w", ErrClosed, err)
		}
		return 0, nil, err
	}
	return m.ID, call, nil
}

// wait returns the next message of a call. Messages that have already arrived are returned even if the connection has
// ended since.
func (c *Client) wait(ctx context.Context, id uint64, call *waiting) (message, error) {
	select {
	case m := <-call.answers:
		return m, nil
	default:
	}
	select {
	case m := <-call.answers:
		return m, nil
	case <-c.closed:
		select {
		case m := <-call.answers:
			return m, nil
		default:
			return message{}, c.Err()
		}
	case <-ctx.Done():
		_ = c.out.send(message{ID: id, Cancel: true})
		return message{}, ctx.Err()
	}
}

func (c *Client) forget(id uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.pending, id)
}
