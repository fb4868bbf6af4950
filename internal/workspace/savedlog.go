package workspace

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/logs"
)

// keptLines is how many of its last lines each node has in a saved log.
const keptLines = 10_000

// Secrets returns a new filter for the secrets of the lab's files, and of the inputs that its workloads have got.
func (e *Ensured) Secrets() *redact.Filter {
	if e.workloadInputs == nil {
		return e.Files.Secrets()
	}
	return redact.Join(e.Files.Secrets(), e.workloadInputs.Secrets())
}

// SaveLog saves the lab's log to a file in stored.Logs. It returns that file, or "" if there is no log.
func (e *Ensured) SaveLog(ctx context.Context, file string, secrets *redact.Filter) string {
	client, err := e.ws.Engine(ctx)
	if err != nil || e.Lab.Name == "" || ctx.Err() != nil {
		return ""
	}

	if err := saveLog(ctx, client, e.Lab.Name, file, secrets.Text); err != nil {
		if !errors.Is(err, errNoNodes) {
			e.ws.Warn(fmt.Sprintf("the log of %s could not be saved: %v", e.Lab.Name, err))
		}
		return ""
	}
	return file
}

// withSavedLog replaces the advice to read the log of a copy that will be gone. file may be "".
func withSavedLog(err error, file string) error {
	err = hint.Wrap(err, "%s", hint.Without(err, hint.Log))
	if file == "" {
		return err
	}
	return hint.Log.Add(err, "the copy was removed, but its log is in %s", quote.Path(file))
}

var errNoNodes = errors.New("no node was created")

// saveLog writes the merged log of a project's nodes to a file that only the user can read.
func saveLog(ctx context.Context, client logs.Engine, project, file string, hide func(string) string) error {
	state, err := client.State(ctx, project)
	if err != nil {
		return err
	}
	isNode := func(c engine.Container) bool { return c.Helper() == "" }
	if !slices.ContainsFunc(state.Containers, isNode) {
		return errNoNodes
	}

	return WritePrivate(file, hide, func(w io.Writer) error {
		names, merger := engine.NodeNames(state.Containers), output.NewMerger(w, 0, false, true)
		options := logs.Options{Tail: keptLines, Timestamps: true, Select: isNode}
		return logs.Copy(ctx, client, project, options, func(c engine.Container) io.Writer {
			return merger.Node(names[c.ID])
		})
	})
}

// WritePrivate writes a file that only the user can read, and creates its folder. Each line passes through hide.
func WritePrivate(file string, hide func(string) string, write func(io.Writer) error) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}

	return atomicfile.Write(file, 0o600, func(w io.Writer) error {
		lines := redact.NewWriter(w, hide)
		if err := write(lines); err != nil {
			return err
		}
		return lines.Close()
	})
}
