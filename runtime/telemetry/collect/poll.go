package collect

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/telemetry/assemble"
	"github.com/ddsctl/ddsctl/runtime/telemetry/component/reader"
)

// atOnce is the maximum number of concurrent commands in containers.
const atOnce = 4

// Limits for the engine's statistics. Docker 20.10 answers all open requests for them together, once per second, so
// they must be open at the same time. On a busy machine, that takes seconds.
const (
	usageAtOnce  = 64
	usageTimeout = 10 * time.Second
)

// headStart is the longest wait for the wire's first look at the cgroups, before the engine is queried instead.
const headStart = time.Second

// firstUsageSpan is the time between the first two queries, of which the first CPU figures are the difference.
const firstUsageSpan = DefaultInterval

// pollUsage asks the engine for the resource usage of containers while their cgroups cannot be read.
func (c *collector) pollUsage(ctx context.Context) {
	pause(ctx, headStart, c.latest.sampled)
	for round := 1; ctx.Err() == nil; round++ {
		next := time.Now().Add(usageEvery)
		if round == 1 {
			next = time.Now().Add(firstUsageSpan)
		}
		state, _ := c.latest.current()
		c.latest.mu.Lock()
		read := c.latest.sample != nil && c.latest.sample.Cgroup != ""
		c.latest.mu.Unlock()
		if read {
			state.Containers = nil
		}
		c.askUsage(ctx, state)
		if round == 2 && !read {
			notify(c.latest.news)
		}
		pause(ctx, time.Until(next), nil)
	}
}

// askUsage queries every running container and forgets the others. Each result is stored as soon as it arrives.
// Otherwise the last containers of a large lab on a busy machine would never have any figures.
func (c *collector) askUsage(ctx context.Context, state engine.State) {
	group := errgroup.Group{}
	group.SetLimit(usageAtOnce)
	there := map[string]bool{}
	for _, container := range helper.Nodes(state) {
		if container.Phase != engine.PhaseRunning && container.Phase != engine.PhasePaused {
			continue
		}
		there[container.ID] = true
		group.Go(func() error {
			ctx, cancel := context.WithTimeout(ctx, usageTimeout)
			defer cancel()
			if usage, err := c.engine.Usage(ctx, container.ID); err == nil { // otherwise it has just ended
				c.latest.set(func() { c.latest.usage[container.ID] = usage })
			}
			return nil
		})
	}
	_ = group.Wait()
	c.latest.set(func() {
		maps.DeleteFunc(c.latest.usage, func(id string, _ engine.Usage) bool { return !there[id] })
	})
	for id := range there {
		c.latest.mu.Lock()
		_, known := c.latest.limits[id]
		c.latest.mu.Unlock()
		if known {
			continue
		}
		if detail, err := c.engine.Detail(ctx, id); err == nil { // otherwise it has just ended
			c.latest.set(func() { c.latest.limits[id] = detail })
		}
	}
}

// pollInside runs commands in the containers for data that is only available there: metrics of components that do not
// publish them, and readiness commands.
func (c *collector) pollInside(ctx context.Context) {
	readers := reader.CommandsByKind()
	lastCommands := time.Time{}
	wait := insideEvery / 2 // the first rates need a second reading
	for ctx.Err() == nil {
		state, changed := c.latest.current()
		if !c.looksInside(state, readers) {
			pause(ctx, insideEvery, changed)
			continue
		}
		commands := time.Since(lastCommands) >= commandEvery
		if commands {
			lastCommands = time.Now()
		}
		c.lookInside(ctx, state, readers, commands)
		pause(ctx, wait, nil)
		wait = insideEvery
	}
}

func (c *collector) looksInside(state engine.State, readers map[string]reader.CommandReader) bool {
	for _, container := range helper.Nodes(state) {
		if _, ok := readers[c.options.Components[container.Service].Kind]; ok || len(commandProbes(c.options.Probes[container.Service])) > 0 {
			return true
		}
	}
	return false
}

func commandProbes(probes []ready.Probe) []ready.Probe {
	var commands []ready.Probe
	for _, p := range probes {
		if p.Kind == ready.Command {
			commands = append(commands, p)
		}
	}
	return commands
}

func (c *collector) lookInside(
	ctx context.Context, state engine.State, readers map[string]reader.CommandReader, commands bool,
) {
	group := errgroup.Group{}
	group.SetLimit(atOnce)
	there := map[string]bool{}
	for _, container := range helper.Nodes(state) {
		if container.Phase != engine.PhaseRunning {
			continue
		}
		there[container.ID] = true
		if command, ok := readers[c.options.Components[container.Service].Kind]; ok {
			group.Go(func() error {
				reading, err := c.read(ctx, container.ID, command)
				c.latest.set(func() {
					delete(c.latest.refused, container.ID)
					if err != nil {
						c.latest.refused[container.ID] = err.Error()
						delete(c.latest.inside, container.ID)
						return
					}
					c.latest.inside[container.ID] = reading
				})
				return nil
			})
		}
		if probes := commandProbes(c.options.Probes[container.Service]); commands && len(probes) > 0 {
			group.Go(func() error {
				held := c.hold(ctx, container.ID, probes)
				c.latest.set(func() { c.latest.commands[container.ID] = held })
				return nil
			})
		}
	}
	_ = group.Wait()
	c.latest.set(func() {
		gone := func(id string) bool { return !there[id] }
		maps.DeleteFunc(c.latest.inside, func(id string, _ assemble.Reading) bool { return gone(id) })
		maps.DeleteFunc(c.latest.refused, func(id, _ string) bool { return gone(id) })
		maps.DeleteFunc(c.latest.commands, func(id string, _ bool) bool { return gone(id) })
	})
}

// maxSaid is the maximum number of bytes kept of a command's output.
const maxSaid = 1 << 20

// minNanoCPUs is the lowest limit with which a command starts in time. Late commands cannot be stopped, so they would
// pile up, take the node's processor time, and block the statistics of all containers in Docker 20.10.
const minNanoCPUs = 0.05e9

func (c *collector) read(ctx context.Context, id string, command reader.CommandReader) (assemble.Reading, error) {
	ctx, cancel := context.WithTimeout(ctx, insideEvery)
	defer cancel()
	detail, err := c.engine.Detail(ctx, id) // a fault can change the limit at any time
	if err == nil && detail.NanoCPUs > 0 && detail.NanoCPUs < minNanoCPUs {
		return assemble.Reading{}, errors.New("the command that reads its statistics would take too long")
	}
	var out, said bounded
	code, err := c.engine.Exec(ctx, id, engine.ExecSpec{Command: command.Command(), Stdout: &out, Stderr: &said})
	if err == nil && code != 0 {
		err = fmt.Errorf("%s: exit code %d: %s", command.Command()[0], code, strings.TrimSpace(said.String()))
	}
	if err != nil {
		return assemble.Reading{}, err
	}
	reading, err := command.Parse(&out)
	return assemble.Reading{Time: time.Now(), Reading: reading}, err
}

func (c *collector) hold(ctx context.Context, id string, probes []ready.Probe) bool {
	for _, p := range probes {
		attempt := p.Attempt
		if attempt <= 0 {
			attempt = ready.DefaultAttempt
		}
		trying, cancel := context.WithTimeout(ctx, attempt)
		code, err := c.engine.Exec(trying, id, engine.ExecSpec{Command: p.Command, User: p.User})
		cancel()
		if err != nil || code != 0 {
			return false
		}
	}
	return true
}

// bounded keeps the beginning of its input.
type bounded struct{ bytes.Buffer }

func (b *bounded) Write(p []byte) (int, error) {
	if room := maxSaid - b.Len(); room > 0 {
		_, _ = b.Buffer.Write(p[:min(len(p), room)])
	}
	return len(p), nil
}
