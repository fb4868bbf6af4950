package program

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// settings are the go command's settings that a build inherits. They are read first, because the build ignores the file that `go env -w` writes: a GOBIN there
// would make it refuse to install a program for another platform.
var settings = []string{"GOAUTH", "GOCACHE", "GOFLAGS", "GOINSECURE", "GOMODCACHE", "GONOPROXY", "GONOSUMDB", "GOPRIVATE", "GOPROXY", "GOSUMDB", "GOTOOLCHAIN", "GOVCS"}

// buildArgs are the arguments of `go build` and `go install`, as for a release.
var buildArgs = []string{"-v", "-trimpath", "-ldflags=-s -w"}

// build builds the program with the Go toolchain: from the checkout that the running ddsctl was built from, or from the
// same version of its module.
func (s Self) build(ctx context.Context, arch, into string, say func(engine.ImageProgress)) (string, error) {
	if arch == "" {
		return "", errors.New("no build: the engine's architecture is unknown")
	}
	tool, err := exec.LookPath("go")
	if err != nil {
		return "", errors.New("no build: Go is not installed, or not in PATH")
	}
	env, err := buildEnv(ctx, tool, arch, into)
	if err != nil {
		return "", err
	}
	run := func(dir string, args ...string) error {
		cmd := exec.CommandContext(ctx, tool, args...)
		cmd.Dir, cmd.Env = dir, env
		return follow(ctx, cmd, arch, say)
	}
	var reasons []error
	if !s.Published {
		for _, dir := range s.checkouts() {
			path := filepath.Join(into, "ddsctl")
			err := run(dir, append(append([]string{"build", "-buildvcs=" + s.stamped()}, buildArgs...), "-o", path, s.Package)...)
			if err == nil {
				if _, err = s.check(path, arch); err == nil {
					return path, nil
				}
				err = fmt.Errorf("%s has changed since ddsctl was built from it; build ddsctl again: %w", dir, err)
			}
			reasons = append(reasons, fmt.Errorf("build in %s: %w", dir, err))
		}
	}
	switch {
	case ctx.Err() != nil:
		return "", ctx.Err()
	case !s.pinned() && len(reasons) > 0:
		return "", errors.Join(reasons...)
	case !s.pinned():
		return "", errors.New("no build: the checkout that ddsctl was built from no longer exists")
	}
	if err := run(into, append(append([]string{"install"}, buildArgs...), s.Package+"@"+s.Version)...); err != nil {
		return "", errors.Join(append(reasons, fmt.Errorf("build %s@%s: %w", s.Package, s.Version, err))...)
	}
	for _, pattern := range []string{"ddsctl", "*/ddsctl"} { // the second pattern matches a cross-compiled program
		if found, _ := filepath.Glob(filepath.Join(into, "gopath", "bin", pattern)); len(found) > 0 {
			return found[0], nil
		}
	}
	return "", fmt.Errorf("build %s@%s: the go command produced no executable", s.Package, s.Version)
}

// stamped returns the -buildvcs value that makes a build in the same checkout get the same version.
func (s Self) stamped() string {
	if s.Version == devel {
		return "false"
	}
	return "true"
}

// buildEnv returns the environment of a build whose result and temporary files all go into one folder.
func buildEnv(ctx context.Context, tool, arch, into string) ([]string, error) {
	read := exec.CommandContext(ctx, tool, append([]string{"env", "-json"}, settings...)...)
	read.Dir = into
	out, err := read.Output()
	var values map[string]string
	if err == nil {
		err = json.Unmarshal(out, &values)
	}
	if err != nil {
		return nil, fmt.Errorf("no build: %s env: %w", tool, err)
	}
	temporary := filepath.Join(into, "tmp")
	if err := os.Mkdir(temporary, 0o700); err != nil {
		return nil, err
	}
	env := os.Environ()
	for name, value := range values {
		env = append(env, name+"="+value)
	}
	return append(env, "GOENV=off", "GOBIN=", "GOPATH="+filepath.Join(into, "gopath"), "GOTMPDIR="+temporary, "CGO_ENABLED=0", "GOOS=linux", "GOARCH="+arch), nil
}

// stopWait is how long the go command may take to exit after it is interrupted.
const stopWait = 10 * time.Second

// keptLines is how many lines of the go command's output an error shows.
const keptLines = 8

// follow runs the go command, and reports the packages that it compiles.
func follow(ctx context.Context, cmd *exec.Cmd, arch string, say func(engine.ImageProgress)) error {
	interruptible(cmd)
	cmd.WaitDelay = stopWait
	reader, writer := io.Pipe()
	cmd.Stdout, cmd.Stderr = writer, writer
	ended := make(chan []string, 1)
	what := "ddsctl for linux/" + arch + " with Go, once; this takes a few minutes"
	say(engine.ImageProgress{Stage: engine.StageBuild, Text: what})
	go func() {
		var last []string
		scanner := bufio.NewScanner(reader)
		for packages := 1; scanner.Scan(); packages++ {
			say(engine.ImageProgress{Stage: engine.StageBuild, Text: fmt.Sprintf("%s: %d packages, %s", what, packages, scanner.Text())})
			last = append(last, scanner.Text())
			last = last[max(0, len(last)-keptLines):]
		}
		_, _ = io.Copy(io.Discard, reader) // after a line that is too long
		ended <- last
	}()
	err := cmd.Run()
	_ = writer.Close()
	last := <-ended
	switch {
	case ctx.Err() != nil:
		return ctx.Err()
	case err != nil:
		return fmt.Errorf("%w\n    %s", err, strings.Join(last, "\n    "))
	}
	return nil
}
