package crashlog

import (
	"context"
	"io"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// This file reads why a container has exited from its log and its exit code.

// Engine reads logs.
type Engine interface {
	Logs(ctx context.Context, id string, spec engine.LogSpec, stdout, stderr io.Writer) error
}

// Exit codes of a process that was ended by SIGKILL or SIGTERM.
const (
	exitKilled     = 137
	exitTerminated = 143
)

// Crashed reports whether an exit code is that of a program that has failed by itself, and was not stopped or killed.
func Crashed(code int) bool { return code != 0 && code != exitKilled && code != exitTerminated }

// searched is how many of the last lines are searched for the error. The stacks of a Go program can be long.
const searched = 2000

// ReadExit returns at most limit lines that show the error, without secrets. If since is not zero, it prefers the lines
// after that time, because a restarted container still has the lines of its previous runs.
func ReadExit(ctx context.Context, e Engine, id string, since time.Time, limit int, secrets *redact.Filter) []string {
	var log strings.Builder
	if err := e.Logs(ctx, id, engine.LogSpec{Tail: searched, Since: since}, &log, &log); err != nil {
		return []string{"(no log: " + err.Error() + ")"}
	}
	if log.Len() == 0 && !since.IsZero() { // the engine's clock may be behind
		return ReadExit(ctx, e, id, time.Time{}, limit, secrets)
	}

	lines := Excerpt(log.String(), limit)
	for i, line := range lines {
		lines[i] = secrets.Text(line)
	}
	return lines
}

// ActionNoTasks is the action of an event that ddsctl adds to those of the engine: a container has exited because it
// could not start a process or a thread.
const ActionNoTasks = "no-tasks"
