package experiment

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/logs"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// keptLines is how many of its last lines each node has in a saved log.
const keptLines = 10_000

// notStarted returns the error for a copy that Ensure could not start. It saves the copy's log, so call it before the
// copy is removed.
func notStarted(ctx context.Context, ws *workspace.Workspace, up *workspace.Ensured, label string, err error) error {
	return afterRemoval(ws.Sandbox, fmt.Errorf("start %s: %w", label, err), keepLog(ctx, ws, up, label))
}

// logSentence saves the log of a copy that runs but serves no requests. It returns a space and a sentence that names
// the file, or "".
func logSentence(ctx context.Context, ws *workspace.Workspace, up *workspace.Ensured, label string) string {
	if file := keepLog(ctx, ws, up, label); file != "" {
		return " Its log is in " + quote.Path(file) + "."
	}
	return ""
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

// keepLog saves the log of a copy, and returns the file, or "" if there is none.
func keepLog(ctx context.Context, ws *workspace.Workspace, up *workspace.Ensured, label string) string {
	client, err := ws.Engine(ctx)
	if err != nil || up.Lab.Name == "" || ctx.Err() != nil {
		return ""
	}

	file := logFileOf(ws.Sandbox.Original(up.Lab.Name), label)
	if err := saveLog(ctx, client, up.Lab.Name, file); err != nil {
		if !errors.Is(err, errNoNodes) {
			ws.Warn(fmt.Sprintf("the log of %s could not be saved: %v", label, err))
		}
		return ""
	}
	return file
}

var notInFileNames = regexp.MustCompile(`[^\pL\pN]+`)

// logFileOf returns a file in the state folder. The next failure of the same side replaces it.
func logFileOf(project, label string) string {
	name := strings.Trim(notInFileNames.ReplaceAllString(project+" "+label, "-"), "-")
	return filepath.Join(xdg.StateHome, "ddsctl", "logs", name+".log")
}

var errNoNodes = errors.New("no node was created")

// saveLog writes the merged log of a project's nodes to a file that only the user can read.
func saveLog(ctx context.Context, client logs.Engine, project, file string) error {
	state, err := client.State(ctx, project)
	if err != nil {
		return err
	}
	isNode := func(c engine.Container) bool { return c.Helper() == "" }
	if !slices.ContainsFunc(state.Containers, isNode) {
		return errNoNodes
	}

	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}
	return atomicfile.Write(file, 0o600, func(w io.Writer) error {
		names, merger := engine.NodeNames(state.Containers), output.NewMerger(w, 0, false, true)
		options := logs.Options{Tail: keptLines, Timestamps: true, Select: isNode}
		return logs.Copy(ctx, client, project, options, func(c engine.Container) io.Writer {
			return merger.Node(names[c.ID])
		})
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
