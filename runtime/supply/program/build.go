package program

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	goversion "go/version"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// build builds the program with the Go toolchain: from the checkout that the running ddsctl was built from, or from the
// same version of its module.
func (s Self) build(ctx context.Context, arch, into string, say func(engine.ImageProgress)) (string, error) {
	if arch == "" {
		return "", errors.New("no build: the engine's architecture is unknown")
	}
	if !hasGo() {
		return "", errors.New("no build: Go is not installed, or not in PATH")
	}
	path := filepath.Join(into, "ddsctl")
	run := func(dir string, env []string, flags ...string) error {
		args := slices.Concat([]string{"build", "-v", "-trimpath", "-ldflags=-s -w", "-o", path}, flags)
		cmd := exec.CommandContext(ctx, "go", append(args, s.Package)...)
		cmd.Dir = dir
		cmd.Env = append(append(cmd.Environ(), env...), "GOTMPDIR="+into, "CGO_ENABLED=0", "GOOS=linux", "GOARCH="+arch)
		return follow(ctx, cmd, arch, say)
	}
	var reasons []error
	if !s.Published {
		for _, dir := range s.checkouts() {
			var env []string
			flags := []string{"-buildvcs=" + s.stamped()}
			if s.imported { // the importer's workspace and vendor folder do not apply
				env, flags = []string{"GOWORK=off"}, append(flags, "-mod=readonly")
			}
			if s.pinned() {
				env = append(env, ignoringUntracked(ctx, dir)...)
			}
			err := run(dir, env, flags...)
			if err == nil {
				if _, err = s.check(path, arch); err == nil {
					return path, nil
				}
				err = fmt.Errorf("%s has changed since ddsctl was built from it: %w", dir, err)
			}
			reasons = append(reasons, fmt.Errorf("build in %s: %w", dir, err))
		}
		if len(reasons) == 0 {
			reasons = append(reasons, errors.New(
				"no build: the checkout that ddsctl was built from no longer exists, or -trimpath has hidden its path"))
		}
	}
	if s.Published || s.pinned() {
		dir := filepath.Join(into, "module") // the go command ignores a go.mod in its temporary folder
		env, err := s.require(ctx, dir)
		if err == nil {
			err = run(dir, env, "-buildvcs=false", "-mod=mod")
		}
		if err == nil {
			return path, nil
		}
		reasons = append(reasons, fmt.Errorf("build %s@%s: %w", s.Package, s.Version, err))
	}
	return "", errors.Join(reasons...)
}

func hasGo() bool {
	_, err := exec.LookPath("go")
	return err == nil
}

// require creates a module in dir that requires this version of ddsctl, and returns the environment for a build there.
// Such a build needs the network only for modules that are not in the module cache, whereas `go install` always looks
// up the module's latest version. That lookup fails without the settings that ddsctl was installed with.
func (s Self) require(ctx context.Context, dir string) ([]string, error) {
	if err := os.Mkdir(dir, 0o700); err != nil {
		return nil, err
	}
	// An older Go downloads the toolchain with exactly this version: there is a go1.26.0, but no go1.26.
	language := strings.TrimPrefix(goversion.Lang(runtime.Version()), "go")
	text := fmt.Appendf(nil, "module program\n\ngo %s.0\n\nrequire %s %s\n", language, s.Module, s.Version)
	if release, _, _ := strings.Cut(runtime.Version(), " "); goversion.IsValid(release) {
		text = fmt.Appendf(text, "\ntoolchain %s\n", release) // with the same security fixes as this program
	}
	if err := os.WriteFile(filepath.Join(dir, "go.mod"), text, 0o600); err != nil {
		return nil, err
	}
	env := []string{"GOWORK=off"}
	read := exec.CommandContext(ctx, "go", "env", "-json", "GOMODCACHE", "GONOSUMDB")
	read.Dir, read.Env = dir, append(os.Environ(), env...)
	var settings struct{ GOMODCACHE, GONOSUMDB string }
	out, err := read.Output()
	if err == nil {
		err = json.Unmarshal(out, &settings)
	}
	if err != nil {
		return nil, fmt.Errorf("go env: %w", err)
	}
	sums, err := os.ReadFile(filepath.Join(settings.GOMODCACHE, s.Module+"@"+s.Version, "go.sum"))
	if err != nil {
		return env, nil // not in the cache: the go command downloads and verifies the module as usual
	}
	// The module was verified when it entered the cache, and its go.sum verifies the dependencies.
	env = append(env, "GONOSUMDB="+s.Module+","+settings.GONOSUMDB)
	return env, os.WriteFile(filepath.Join(dir, "go.sum"), sums, 0o600)
}

// stamped returns the -buildvcs value that makes a build in the same checkout get the same version.
func (s Self) stamped() string {
	if s.Version == devel {
		return "false"
	}
	return "true"
}

// ignoringUntracked returns the environment in which untracked files, such as a learner's program or Finder's
// .DS_Store, do not make the go command add "+dirty" to the version. A new Go file beside tracked files still does.
func ignoringUntracked(ctx context.Context, checkout string) []string {
	list := exec.CommandContext(ctx, "git", "ls-files", "-z", "--others", "--exclude-standard", "--directory")
	list.Dir = checkout
	untracked, err := list.Output()
	if err != nil || strings.Contains(string(untracked), ".go\x00") {
		return nil
	}
	n, _ := strconv.Atoi(os.Getenv("GIT_CONFIG_COUNT")) // the user's own settings stay
	return []string{
		fmt.Sprintf("GIT_CONFIG_COUNT=%d", n+1),
		fmt.Sprintf("GIT_CONFIG_KEY_%d=status.showUntrackedFiles", n),
		fmt.Sprintf("GIT_CONFIG_VALUE_%d=no", n),
	}
}

// stopWait is how long the go command may take to exit after it is interrupted.
const stopWait = 10 * time.Second

// keptLines is how many lines of the go command's output an error shows.
const keptLines = 8

// follow runs the go command, and reports the packages that it compiles.
func follow(ctx context.Context, cmd *exec.Cmd, arch string, say func(engine.ImageProgress)) error {
	stoppable.Group(cmd) // as after Ctrl-C, the go command stops its compilers and removes its temporary files
	cmd.Cancel = func() error { return stoppable.Signal(cmd, syscall.SIGINT) }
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
