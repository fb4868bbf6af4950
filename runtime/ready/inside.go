package ready

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"sync"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// ErrNoResponse means that a command had not ended when its time was up.
var ErrNoResponse = errors.New("no response")

// command runs the probe's command in the container. If it fails, its output is the reason.
func (w *Waiter) command(ctx context.Context, target Target, probe Probe) error {
	var out limited
	code, err := w.engine.Exec(ctx, target.ID, engine.ExecSpec{Command: probe.Command, User: probe.User, Stdout: &out, Stderr: &out})
	switch {
	case ctx.Err() != nil:
		if errors.Is(ctx.Err(), context.DeadlineExceeded) {
			return fmt.Errorf("%w within %s", ErrNoResponse, probe.attempt())
		}
		return fmt.Errorf("%w yet", ErrNoResponse)
	case err != nil:
		return err
	case code == 0:
		return nil
	}

	failure := target.quote(fmt.Errorf("exit code %d", code), out.String(), 200)
	if target.Optional && w.isUnhealthy(ctx, target) {
		return fmt.Errorf("its healthcheck failed several times (%w): %w", failure, ErrHopeless)
	}
	return failure
}

// quote adds the beginning of what the target has printed or responded to the error of an attempt.
func (t Target) quote(err error, printed string, length int) error {
	return t.Secrets.Quote(err, ": ", shorten(t.Secrets.Text(printed), length))
}

func (w *Waiter) isUnhealthy(ctx context.Context, target Target) bool {
	c, err := w.engine.InspectContainer(ctx, target.ID)
	return err == nil && c.Health == engine.HealthUnhealthy
}

// ErrHopeless means that further attempts cannot succeed.
var ErrHopeless = errors.New("it will not become healthy")

// healthcheck asks the engine for the result of the container's own healthcheck.
func (w *Waiter) healthcheck(ctx context.Context, target Target) error {
	c, err := w.engine.InspectContainer(ctx, target.ID)
	if err != nil {
		return err
	}
	switch c.Health {
	case engine.HealthHealthy:
		return nil
	case engine.HealthUnhealthy:
		return fmt.Errorf("its healthcheck failed several times: %w", ErrHopeless)
	case "":
		if c.Running() {
			return fmt.Errorf("another service waits until it is healthy, "+
				"but neither the service nor its image has a healthcheck: %w", ErrHopeless)
		}
	}
	return errors.New("the first healthcheck has not succeeded yet")
}

// log searches the container's log for a matching line. All attempts share one stream.
func (w *Waiter) log(target Target, probe Probe) (func(context.Context) error, func(), error) {
	pattern, err := regexp.Compile(probe.Pattern)
	if err != nil {
		return nil, nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	found := make(chan struct{})
	ended := make(chan error, 1)
	var once sync.Once
	started := false
	follow := func() {
		match := func(line string) {
			if pattern.MatchString(line) {
				once.Do(func() { close(found) })
			}
		}
		stdout, stderr := &lineWriter{to: match}, &lineWriter{to: match}
		err := w.engine.Logs(ctx, target.ID, engine.LogSpec{Follow: true, Tail: -1, Since: target.Since}, stdout, stderr)
		stdout.flush()
		stderr.flush()
		ended <- err
	}
	attempt := func(one context.Context) error {
		if !started {
			started = true
			go follow()
		}
		select {
		case <-found:
			return nil
		case err := <-ended:
			started = false
			select {
			case <-found:
				return nil
			default:
			}
			if err != nil {
				return err
			}
			return fmt.Errorf("the log ended without a line that matches %q", probe.Pattern)
		case <-one.Done():
			return fmt.Errorf("no line matches %q yet", probe.Pattern)
		}
	}
	end := func() {
		cancel()
		if started {
			<-ended
		}
	}
	return attempt, end, nil
}

// lineWriter passes on complete lines without the newline.
type lineWriter struct {
	to   func(string)
	rest []byte
}

func (l *lineWriter) Write(p []byte) (int, error) {
	l.rest = append(l.rest, p...)
	for {
		i := bytes.IndexByte(l.rest, '\n')
		if i < 0 {
			return len(p), nil
		}
		l.to(strings.TrimRight(string(l.rest[:i]), "\r"))
		l.rest = l.rest[i+1:]
	}
}

func (l *lineWriter) flush() {
	if len(l.rest) > 0 {
		l.to(strings.TrimRight(string(l.rest), "\r"))
		l.rest = nil
	}
}

// limited keeps the first bytes written to it. Two streams may write to it concurrently.
type limited struct {
	mu  sync.Mutex
	buf []byte
}

const limitedBytes = 64 << 10

func (l *limited) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.buf = append(l.buf, p[:min(len(p), limitedBytes-len(l.buf))]...)
	return len(p), nil
}

func (l *limited) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return string(l.buf)
}
