package experiment

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/stored"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/logs"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// keptLines is how many of its last lines each node has in a saved log.
const keptLines = 10_000

// notStarted returns the error for a copy that Ensure could not start. It saves the copy's log, so call it before the
// copy is removed.
func notStarted(ctx context.Context, ws *workspace.Workspace, up *workspace.Ensured, label string, err error) error {
	file := keepLog(ctx, ws, up, newLogFile(ws.Sandbox.Original(up.Lab.Name), label), up.Files.Secrets().Text)
	return afterRemoval(ws.Sandbox, fmt.Errorf("start %s: %w", label, err), file)
}

// afterRemoval replaces the advice that needs the copy with advice that works without it. logFile may be "".
func afterRemoval(box sandbox.Sandbox, err error, logFile string) error {
	needsCopy := func(step string) bool {
		return strings.Contains(step, "ddsctl lab logs") || strings.Contains(step, box.Path(beforeFolder))
	}

	steps := slices.DeleteFunc(strings.Split(hint.Of(err), "; "), func(step string) bool { return step == "" })
	if i := slices.IndexFunc(steps, needsCopy); i >= 0 {
		steps = steps[:i]
	}
	if logFile != "" {
		steps = append(steps, "the copy was removed, but its log is in "+quote.Path(logFile))
	}
	return hint.Wrap(withOriginalPaths(box, err), "%s", strings.Join(steps, "; "))
}

// keepLog saves the log of a copy to a file, and returns that, or "" if there is no log. hide removes secrets.
func keepLog(ctx context.Context, ws *workspace.Workspace, up *workspace.Ensured, file string,
	hide func(string) string,
) string {
	client, err := ws.Engine(ctx)
	if err != nil || up.Lab.Name == "" || ctx.Err() != nil {
		return ""
	}

	if err := saveLog(ctx, client, up.Lab.Name, file, hide); err != nil {
		if !errors.Is(err, errNoNodes) {
			ws.Warn(fmt.Sprintf("the log of %s could not be saved: %v", up.Lab.Name, err))
		}
		return ""
	}
	return file
}

// newLogFile returns a path in the state folder that no other log has.
func newLogFile(project, label string) string {
	return filepath.Join(stored.Logs(), stored.NewName(project+" "+label, time.Now())+logSuffix)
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

	return writePrivate(file, hide, func(w io.Writer) error {
		names, merger := engine.NodeNames(state.Containers), output.NewMerger(w, 0, false, true)
		options := logs.Options{Tail: keptLines, Timestamps: true, Select: isNode}
		return logs.Copy(ctx, client, project, options, func(c engine.Container) io.Writer {
			return merger.Node(names[c.ID])
		})
	})
}

// writePrivate writes a file that only the user can read, and creates its folder. Each line passes through hide.
func writePrivate(file string, hide func(string) string, write func(io.Writer) error) error {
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

// reworded is an error with another text.
type reworded struct {
	error

	text string
}

func (r reworded) Error() string { return r.text }
func (r reworded) Unwrap() error { return r.error }

// withOriginalPaths lets an error name the files of a revision by their places in the working tree.
func withOriginalPaths(box sandbox.Sandbox, err error) error {
	return reworded{err, strings.ReplaceAll(err.Error(), box.Path(beforeFolder), "")}
}
