package implement

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
)

const (
	buildTimeout = 5 * time.Minute
	causeLines   = 8
	maxBuildLog  = 50_000 // lines
)

// compile sends the source to the compiler's container.
func (r *containers) compile(ctx context.Context) error {
	source, err := r.folder.archive()
	if err != nil {
		r.output.freeze("")
		return failure(err.Error())
	}
	state, err := r.lab.State(ctx)
	if err != nil {
		return err
	}
	container, err := helper.Find(state, compiler)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, buildTimeout)
	defer cancel()
	var said bytes.Buffer
	// An abandoned build may still be running. A compiler that stays for the next build must not inherit the lock.
	command := []string{"flock", "--close", "/tmp/build.lock", "build-program"}
	spec := engine.ExecSpec{Command: command, Stdin: source, Stdout: &said, Stderr: &said}
	code, err := r.engine.Exec(ctx, container.ID, spec)
	if err != nil {
		return fmt.Errorf("build the program: %w", err)
	}
	if code == 0 {
		return nil
	}
	text := strings.TrimPrefix(said.String(), "# program\n")
	r.output.freezeExplained(text)
	lines := workbench.CleanLines(text) // later errors often follow from the first one
	return explainedFailure{failure: "your program does not compile", cause: lines[:min(len(lines), causeLines)]}
}

// buildImage builds the learner's Dockerfile, and replaces the program's containers.
func (r *containers) buildImage(ctx context.Context) error {
	var log []string
	request := r.pattern.requestWith(r.folder)
	request.NoWait, request.Quiet = true, true
	request.OnImage = func(p engine.ImageProgress) {
		if p.Image != programImage(r.project()) {
			return
		}
		r.hasImage = r.hasImage || p.Stage == engine.StageReady
		if p.Stage == engine.StageBuild {
			log = append(log[max(len(log)+1-maxBuildLog, 0):], p.Text)
		}
	}
	_, err := r.ws.Ensure(ctx, request)
	if err == nil || ctx.Err() != nil || errors.Is(err, engine.ErrUnreachable) {
		return err
	}
	summary, _, _ := strings.Cut(err.Error(), "\n") // the end of the log follows
	text := strings.Join(append(log, summary), "\n") + "\n"
	r.output.freezeExplained(text)
	failed := explainedFailure{
		failure: "the Dockerfile does not build, or its program cannot be started",
		cause:   causeIn(workbench.CleanLines(text)),
		advice:  hint.Without(err, hint.Output),
	}
	if file, err := keepLog(r.project(), text); err == nil { // the output has its last lines anyway
		failed.advice = strings.TrimSpace(failed.advice + "\nThe whole log is in " + file)
	}
	return failed
}

// keepLog writes the log of a project's latest failed build. In the learner's folder, that would count as a save.
func keepLog(project, text string) (file string, err error) {
	file = filepath.Join(xdg.CacheHome, "ddsctl", "builds", project+".log")
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return "", err
	}
	return file, atomicfile.Put(file, 0o600, []byte(text))
}

var (
	buildStep = lazyre.New(`^(\[[^\]]*\d+/\d+\]|(?i:step) \d+/\d+ ?:) `) // BuildKit; the others
	errorLine = lazyre.New(`(?i)(^|\s)(error|fatal|panic)(:|\[|\s)|(error|exception):|^E: |: not found`)
)

// causeIn returns the lines of a Dockerfile's log that show why it has failed: the last step, its first errors, and its
// end. A package manager can print a hundred lines after the error that matters.
func causeIn(log []string) (cause []string) {
	for i, line := range slices.Backward(log) {
		if buildStep.MatchString(line) {
			cause = []string{line}
			log = log[i+1:]
			break
		}
	}
	const end, firstErrors = 3, 3
	if len(cause)+len(log) <= causeLines {
		return append(cause, log...)
	}
	harmless := func(line string) bool { return !errorLine.MatchString(line) }
	errs := slices.DeleteFunc(slices.Clone(log[:len(log)-end]), harmless)
	errs = errs[:min(len(errs), firstErrors)]
	return slices.Concat(cause, errs, []string{"…"}, log[len(log)-end-(firstErrors-len(errs)):])
}
