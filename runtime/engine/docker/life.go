package docker

import (
	"context"
	"errors"
	"io"
	"strings"
	"time"

	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/api/types/events"
	"github.com/moby/moby/client"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Life returns when a container started and ended.
func (c *Client) Life(ctx context.Context, id string) (engine.Life, error) {
	result, err := c.api.ContainerInspect(ctx, id, client.ContainerInspectOptions{})
	if err != nil {
		return engine.Life{}, c.wrap(err, "inspect container %s", short(id))
	}
	life := engine.Life{Restarts: result.Container.RestartCount}
	state := result.Container.State
	if state == nil {
		return life, nil
	}
	life.Started = instant(state.StartedAt)
	if !state.Running {
		life.Finished = instant(state.FinishedAt)
	}
	if state.Health != nil && state.Health.Status != container.NoHealthcheck {
		life.Health = string(state.Health.Status)
		if log := state.Health.Log; len(log) > 0 && log[len(log)-1].ExitCode == 0 {
			life.Passed = log[len(log)-1].Start
		}
		if config := result.Container.Config; config != nil && state.Running && !hasChecked(state.Health, life) {
			life.Passed = c.passedByExec(ctx, id, config.Healthcheck, life.Started)
		}
	}
	return life, nil
}

// hasChecked reports whether the engine has finished a healthcheck since the container's last start.
func hasChecked(health *container.Health, life engine.Life) bool {
	return len(health.Log) > 0 && health.Log[len(health.Log)-1].Start.After(life.Started)
}

// eventsTimeout limits the wait for past events. An engine whose clock is behind would wait until it has caught up.
const eventsTimeout = 100 * time.Millisecond

// passedByExec returns when a client, such as `lab up`, began to run the command of a healthcheck, if it succeeded and
// was the last thing that happened to the container. After a signal, another command or a check that has not ended, the
// container may no longer answer. Then, and if the engine does not remember, the result is zero.
func (c *Client) passedByExec(ctx context.Context, id string, check *container.HealthConfig, from time.Time) time.Time {
	ctx, cancel := context.WithTimeout(ctx, eventsTimeout)
	defer cancel()
	past := c.api.Events(ctx, client.EventsListOptions{
		Since: from.Format(time.RFC3339Nano), Until: time.Now().Format(time.RFC3339Nano),
		Filters: client.Filters{}.Add("type", string(events.ContainerEventType)).Add("container", id),
	})
	var start, end events.Message
	for {
		select {
		case next := <-past.Messages:
			start, end = end, next
		case err := <-past.Err:
			if errors.Is(err, io.EOF) && starts(start, check) && succeeds(end, start) {
				return time.Unix(0, start.TimeNano)
			}
			return time.Time{}
		}
	}
}

// starts reports whether an event is the start of a healthcheck's command.
func starts(event events.Message, check *container.HealthConfig) bool {
	if check == nil || len(check.Test) < 2 {
		return false
	}
	command := strings.Join(check.Test[1:], " ")
	if check.Test[0] == "CMD-SHELL" {
		command = "/bin/sh -c " + command
	}
	started, ok := strings.CutPrefix(string(event.Action), string(events.ActionExecStart)+": ")
	return ok && strings.TrimSpace(started) == strings.TrimSpace(command)
}

// succeeds reports whether an event is the successful end of the command that another one has started.
func succeeds(end, start events.Message) bool {
	same := end.Actor.Attributes["execID"] == start.Actor.Attributes["execID"]
	return end.Action == events.ActionExecDie && same && end.Actor.Attributes["exitCode"] == "0"
}

// instant parses a time from the engine, which uses the year 1 for "never".
func instant(text string) time.Time {
	at, err := time.Parse(time.RFC3339Nano, text)
	if err != nil || at.Year() <= 1 {
		return time.Time{}
	}
	return at
}
