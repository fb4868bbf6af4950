package dash

import (
	"context"
	"io"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/logs"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// dashLogs follows the logs of a lab's nodes.
type dashLogs struct {
	engine   logs.Engine
	lab      workspace.Lab
	secrets  *redact.Filter
	hasItems bool
	isFilmed bool // the screen goes to a file
}

// The number of past lines of each node that the dashboard reads at first. The histories of items need more.
const logTail, itemsTail = 100, 1000

// FollowLogs calls line for each log line of the lab's nodes, without secrets.
func (l dashLogs) FollowLogs(ctx context.Context, line func(pane.LogLine)) error {
	if l.isFilmed && !l.secrets.Quotes() {
		line(pane.LogLine{Node: "ddsctl", Written: time.Now(), Text: "the screen is being recorded " + redact.Withheld})
		<-ctx.Done()
		return nil
	}

	options := logs.Options{Follow: true, Tail: logTail, Timestamps: true,
		Select: func(c engine.Container) bool { return c.Helper() == "" }}
	if l.hasItems {
		options.Tail = itemsTail
	}

	return logs.Copy(ctx, l.engine, l.lab.Name, options, func(c engine.Container) io.Writer {
		name := c.Service
		if state, err := l.engine.State(ctx, l.lab.Name); err == nil {
			if known := engine.NodeNames(state.Containers)[c.ID]; known != "" {
				name = known
			}
		}
		return lineSink(func(written time.Time, text string) {
			line(pane.LogLine{Node: name, Service: c.Service, Written: written, Text: shortened(l.secrets.Text(text))})
		})
	})
}

// shortened returns the start of a very long line, because the dashboard keeps thousands of lines.
func shortened(text string) string {
	const maxLength = 64 << 10
	if len(text) <= maxLength {
		return text
	}
	return strings.ToValidUTF8(text[:maxLength], "") + " ... (`ddsctl lab logs` shows the whole line)"
}

// lineSink takes one line with each Write, and splits off its time. A warning about the log itself has none.
type lineSink func(written time.Time, text string)

func (s lineSink) Write(b []byte) (int, error) {
	line := strings.TrimSuffix(string(b), "\n")
	stamp, text, _ := strings.Cut(line, " ")
	written, err := time.Parse(time.RFC3339Nano, stamp)
	if err != nil {
		written, text = time.Now(), line
	}
	s(written, text)
	return len(b), nil
}
