package collect

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/crashlog"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
)

// looks are the delays, each after the previous one, at which the state is read after an event. The first one combines
// events that arrive together. The others are needed because an engine reports the end of a container before it has
// updated its state.
var looks = []time.Duration{20 * time.Millisecond, 150 * time.Millisecond, 500 * time.Millisecond}

// stateWithin is the timeout for reading the state, because a frozen engine never responds.
const stateWithin = 10 * time.Second

// followEngine keeps the state and the events up to date, and reconnects if the engine was unavailable.
func (c *collector) followEngine(ctx context.Context) {
	for ctx.Err() == nil {
		err := c.listen(ctx)
		if ctx.Err() != nil {
			return
		}
		if err == nil {
			err = fmt.Errorf("the stream of events ended")
		}
		c.latest.source(sourceEngine, stateAbsent, fmt.Sprintf("showing older data: %v", err))
		pause(ctx, againAfter, nil)
	}
}

// listen follows the events. It reads the state after each event that may have changed it, and also at regular
// intervals.
func (c *collector) listen(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	events, errs := c.engine.Events(ctx, c.options.About.Project)
	defer func() {
		cancel()
		for range events { // until the engine's goroutine has ended
		}
	}()
	if err := c.refresh(ctx); err != nil {
		return err
	}
	ticker := time.NewTicker(stateEvery)
	defer ticker.Stop()
	var next <-chan time.Time
	look := len(looks)
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case err := <-errs:
			return err
		case event, ok := <-events:
			if !ok {
				return <-errs
			}
			c.explainExit(ctx, event)
			if c.take(event) && look != 1 { // otherwise one is about to be read
				look, next = 1, time.After(looks[0])
			}
			continue
		case <-next:
			next = nil
			if look < len(looks) {
				next = time.After(looks[look])
				look++
			}
		case <-ticker.C:
		}
		if err := c.refresh(ctx); err != nil {
			return err
		}
	}
}

// take stores an event and reports whether it may have changed the state. Commands in containers are ignored because
// they run all the time: healthchecks and ddsctl's own.
func (c *collector) take(event engine.Event) bool {
	if strings.HasPrefix(event.Action, "exec_") {
		c.latest.command(event.ID)
		state, _ := c.latest.current()
		if wire, _ := helper.Find(state, engine.HelperWire); event.Action == "exec_die" && event.ID == wire.ID {
			notify(c.latest.wireUsed)
		}
		return false
	}
	c.latest.set(func() {
		c.latest.events = append(c.latest.events, event)
		if event.Kind == engine.KindContainer && (event.Action == "update" || event.Action == "start") {
			delete(c.latest.limits, event.ID)
		}
		if event.Kind == engine.KindContainer && event.Action == "start" {
			c.latest.starts++
		}
		if event.Action == "die" || event.Action == "start" {
			delete(c.latest.passed, event.ID)
		}
	})
	return true
}

// explainExit adds an event if a container has exited at its limit of tasks. Its control group, which counts that, is
// gone by then, so only its log can tell.
func (c *collector) explainExit(ctx context.Context, exit engine.Event) {
	const (
		lastLines = 20
		logWithin = time.Second
		lastWords = 10 * time.Second // older lines may be from an earlier run
	)
	logs, canRead := c.engine.(crashlog.Engine)
	crashed := exit.Action == "die" && crashlog.Crashed(exit.ExitCode)
	if !canRead || !crashed {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, logWithin)
	defer cancel()
	lines := crashlog.ReadExit(ctx, logs, exit.ID, exit.Time.Add(-lastWords), lastLines, nil)
	if crashlog.LacksTasks(strings.Join(lines, "\n")) {
		exit.Action = crashlog.ActionNoTasks
		c.take(exit)
	}
}

func (c *collector) refresh(ctx context.Context) error {
	asking, cancel := context.WithTimeout(ctx, stateWithin)
	defer cancel()
	state, err := c.engine.State(asking, c.options.About.Project)
	if err != nil {
		return err
	}
	c.latest.setState(state)
	c.latest.source(sourceEngine, stateOK, "")
	return nil
}
