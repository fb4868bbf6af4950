package ready

import (
	"bytes"
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/crashlog"
)

// LogLines is the number of log lines in the error about a container that exited.
const LogLines = 10

// ExitError means that a container exited during a start, or that a one-shot service failed.
type ExitError struct {
	Service, Container string
	Code               int
	Waiting            string   // the condition that ddsctl was waiting for, or ""
	Log                []string // at most LogLines lines that show the error, if they may be quoted
}

func (e *ExitError) Error() string {
	text := fmt.Sprintf("service %q: container %s exited with code %d", e.Service, e.Container, e.Code)
	if e.Waiting != "" {
		text += " while waiting for " + e.Waiting
	}
	return text
}

// Exited returns the error about a container that has exited, with the next step. It wraps an *ExitError.
func (w *Waiter) Exited(ctx context.Context, target Target, waiting string, code int) error {
	lines := crashlog.ReadExit(ctx, w.engine, target.ID, target.Since, LogLines, target.Secrets)
	exit := &ExitError{Service: target.Service, Container: target.Name, Code: code, Waiting: waiting}
	if target.Secrets.Quotes() {
		exit.Log = lines
	}
	var err error = exit
	log := strings.Join(lines, "\n  | ")

	if script := w.scriptWithCRLF(ctx, target, log); script != "" {
		err = fmt.Errorf("%w: its script %s has Windows line endings (CRLF)", err, script)
		return hint.Wrap(err, "save the script with LF line endings; "+
			"the line `*.sh text eol=lf` in .gitattributes keeps Git from converting it")
	}
	if len(lines) == 0 {
		err = fmt.Errorf("%w; its log is empty", err)
	}
	err = target.Secrets.Quote(err, "; from its log:\n  | ", log)

	if crashlog.LacksTasks(log) {
		err = hint.Wrap(err, "%s has probably reached its limit of processes and threads: "+
			"let it start fewer, or raise its pids_limit", target.Service)
		return hint.Log.Add(err, "`ddsctl lab logs %s` shows the whole log", target.Service)
	}
	return hint.Log.Wrap(err,
		"run `ddsctl lab logs %s` to see the whole log; then fix the service and run the same command again",
		target.Service)
}

// inspector is an engine that can look into a container that has exited. A cluster cannot.
type inspector interface {
	Made(ctx context.Context, id string) (types.ServiceConfig, error)
	ReadFile(ctx context.Context, id, name string) ([]byte, error)
}

// scriptWithCRLF returns the path of a container's program if that could not start because its #! line ends with CRLF.
// The kernel takes the CR for a part of the interpreter's name, and reports a missing file. Otherwise it returns "".
func (w *Waiter) scriptWithCRLF(ctx context.Context, target Target, log string) string {
	e, canInspect := w.engine.(inspector)
	if !canInspect || !strings.Contains(strings.ToLower(log), "no such file or directory") {
		return ""
	}

	made, _ := e.Made(ctx, target.ID) // without it, there is no file to read
	for _, file := range programFiles(made) {
		content, err := e.ReadFile(ctx, target.ID, file)
		if err != nil {
			continue
		}
		first, _, _ := bytes.Cut(content, []byte("\n"))
		if bytes.HasPrefix(first, []byte("#!")) && bytes.HasSuffix(first, []byte("\r")) {
			return file
		}
		break
	}
	return ""
}

// programFiles returns the paths at which a container looks for its program, in order.
func programFiles(made types.ServiceConfig) (files []string) {
	words := slices.Concat(made.Entrypoint, made.Command)
	switch {
	case len(words) == 0:
		return nil
	case path.IsAbs(words[0]):
		return words[:1]
	case strings.Contains(words[0], "/"):
		return []string{path.Join("/", made.WorkingDir, words[0])}
	}

	if folders := made.Environment["PATH"]; folders != nil {
		for folder := range strings.SplitSeq(*folders, ":") {
			files = append(files, path.Join(folder, words[0]))
		}
	}
	return files
}
