package git

import (
	"bytes"
	"context"
	"errors"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// settings keep Git from running hooks, and from tidying up or refreshing anything in the repository.
var settings = []string{
	"-c", "core.hooksPath=" + os.DevNull, "-c", "core.fsmonitor=false", "-c", "gc.auto=0",
	"-c", "maintenance.auto=false", "--no-optional-locks",
}

// ownIndexSettings keep Git from writing a shared index into the repository, and from leaving out files.
var ownIndexSettings = []string{"-c", "core.splitIndex=false", "-c", "core.sparseCheckout=false"}

// repositoryVariables point Git at a repository, whichever folder it runs in. Git exports them to its hooks.
var repositoryVariables = []string{
	"GIT_DIR", "GIT_COMMON_DIR", "GIT_WORK_TREE", "GIT_IMPLICIT_WORK_TREE", "GIT_PREFIX", "GIT_INDEX_FILE",
	"GIT_OBJECT_DIRECTORY", "GIT_ALTERNATE_OBJECT_DIRECTORIES", "GIT_QUARANTINE_PATH", "GIT_GRAFT_FILE",
	"GIT_SHALLOW_FILE",
}

func namesRepository(variable string) bool {
	name, _, _ := strings.Cut(variable, "=")
	return slices.Contains(repositoryVariables, name)
}

// call describes how to run Git. Only its folder and its own variables determine the repository.
type call struct {
	dir   string
	env   []string // in addition to this process's variables
	index string   // replaces the repository's index unless it is ""
	input string
}

// run returns the output of a command without its last line end.
func (c call) run(ctx context.Context, args ...string) (string, error) {
	env := slices.Concat(slices.DeleteFunc(os.Environ(), namesRepository), c.env)
	if c.index != "" {
		args, env = slices.Concat(ownIndexSettings, args), append(env, "GIT_INDEX_FILE="+c.index)
	}

	var said bytes.Buffer
	cmd := exec.CommandContext(ctx, "git", slices.Concat(settings, args)...)
	cmd.Dir, cmd.Env = c.dir, env
	cmd.Stdin, cmd.Stderr = strings.NewReader(c.input), &said

	out, err := cmd.Output()
	if err != nil && said.Len() > 0 {
		err = errors.New(strings.TrimPrefix(strings.TrimSpace(said.String()), "fatal: "))
	}
	return strings.TrimSuffix(string(out), "\n"), err
}

// git runs a command in a folder.
func git(ctx context.Context, dir string, args ...string) (string, error) {
	return call{dir: dir}.run(ctx, args...)
}

// list returns the items of a command's output, each of which ends with a NUL.
func (c call) list(ctx context.Context, args ...string) ([]string, error) {
	out, err := c.run(ctx, args...)
	return strings.FieldsFunc(out, func(r rune) bool { return r == 0 }), err
}
