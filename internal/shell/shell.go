// Package shell runs the command lines of lessons on any machine. The interpreter is part of ddsctl, and the programs
// that the host lacks run in a tool container (images/tools). Clients that call a node run in the lab's shell.
package shell

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/interp"
	"mvdan.cc/sh/v3/syntax"

	"github.com/ddsctl/ddsctl/internal/labshell"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/network"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// Shell runs command lines for one lab. Each line starts without the folder and the variables of earlier lines.
type Shell struct {
	// Dir is the folder in which lines start, or "" for the working directory.
	Dir string
	// LabTools come before the programs of the host, which could not reach the lab's network.
	LabTools LabTools

	ws       *workspace.Workspace
	project  string
	self     string // the running executable, which may not be installed or may have another name
	programs string // folder in which other programs, such as xargs, find ddsctl
	home     string // see Isolate; "" for the user's own folders
	tools    *toolbox
	jobs     []context.CancelCauseFunc // stop what lines have started in the background
}

// New returns a shell whose ddsctl commands use the given lab. Close it afterwards.
func New(ws *workspace.Workspace, project string) (*Shell, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, fmt.Errorf("find the ddsctl executable: %w", err)
	}
	s := &Shell{ws: ws, project: project, self: self, tools: &toolbox{ws: ws, project: project}}
	if s.programs, err = os.MkdirTemp("", "ddsctl-learn-"); err != nil {
		return nil, err
	}
	if err := os.Symlink(self, filepath.Join(s.programs, ddsctl)); err != nil && runtime.GOOS != "windows" {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// Isolate creates a folder in which all further lines start, and in which their ddsctl commands keep progress and runs.
func (s *Shell) Isolate(home string) error {
	s.home = home
	s.Dir = home
	return os.Mkdir(home, 0o700)
}

// Close stops the jobs in the background, and removes the tool container.
func (s *Shell) Close() error {
	for _, stop := range s.jobs {
		stop(nil)
	}
	s.tools.close()
	return os.RemoveAll(s.programs)
}

// Prepare starts the tool container if one of the lines needs it, so that its start does not disturb their timing.
func (s *Shell) Prepare(ctx context.Context, lines ...string) error {
	for _, line := range lines {
		if slices.ContainsFunc(Missing(line), IsTool) && !s.ws.InCluster() {
			_, err := s.tools.open(ctx)
			return err
		}
	}
	return nil
}

// Run runs a command line on the workspace's console, and writes a copy of its standard output to printed. If printed
// is io.Discard, programs keep the terminal.
func (s *Shell) Run(ctx context.Context, line string, printed io.Writer) error {
	return s.run(ctx, line, s.ws.Stdout, s.ws.Stderr, printed)
}

// Capture is like Run, but writes to shown what would appear on the console.
func (s *Shell) Capture(ctx context.Context, line string, shown, printed io.Writer) error {
	return s.run(ctx, line, shown, shown, printed)
}

func (s *Shell) run(ctx context.Context, line string, stdout, stderr, printed io.Writer) error {
	file, err := parse(line)
	if err != nil {
		return err
	}
	s.tools.stale.Store(true)
	if err := s.Prepare(ctx, line); err != nil {
		return err
	}
	var stdin io.Reader
	if f, ok := s.ws.Stdin.(*os.File); ok { // the interpreter would drain any other reader
		stdin = f
	}
	if printed != io.Discard {
		stdout = io.MultiWriter(stdout, printed)
	}
	stdout, stderr = serialize(stdout, stderr)
	env := append(s.ws.WithLab(s.project).Environ(), "PATH="+s.programs+string(os.PathListSeparator)+os.Getenv("PATH"))
	env = append(env, network.WithoutProxy(os.Getenv)...)
	if s.home != "" {
		env = append(env, "XDG_STATE_HOME="+filepath.Join(s.home, ".state"))
	}
	ctx, stop := context.WithCancelCause(ctx)
	s.jobs = append(s.jobs, stop)
	var hidden hiddenError
	exec := func(ctx context.Context, args []string) error {
		err := hidden.run(ctx, withoutMeter(args), s.exec)
		if err != nil && !errors.As(err, new(interp.ExitStatus)) {
			stop(err) // the interpreter would go on after $(...)
		}
		return err
	}
	runner, err := interp.New(interp.Env(expand.ListEnviron(env...)), interp.Dir(s.Dir),
		interp.StdIO(stdin, stdout, stderr),
		interp.ExecHandlers(func(interp.ExecHandlerFunc) interp.ExecHandlerFunc { return exec }))
	if err != nil {
		return err
	}
	err = runner.Run(ctx, file)
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if called := calls(file); err == nil && len(called) > 0 && called[len(called)-1] == "cd" {
		s.ws.Say("note: `cd` lasts only until the end of its line. Write `cd FOLDER && COMMAND`, or put the folder into the path.")
	}
	return hidden.explain(err)
}

func parse(line string) (*syntax.File, error) {
	file, err := syntax.NewParser().Parse(strings.NewReader(line), "")
	if err != nil {
		return nil, fmt.Errorf("syntax error at %w", err)
	}
	syntax.Walk(file, func(node syntax.Node) bool {
		if word, ok := node.(*syntax.Word); ok {
			word.Parts = keepSeparators(word.Parts)
		}
		return true
	})
	return file, nil
}

// keepSeparators puts the backslashes of a Windows path into quotes. The interpreter would drop them.
func keepSeparators(parts []syntax.WordPart) []syntax.WordPart {
	var kept []syntax.WordPart
	for _, part := range parts {
		if text, ok := part.(*syntax.Lit); ok {
			for at := separator(text.Value); at >= 0; at = separator(text.Value) {
				kept = append(kept, &syntax.Lit{Value: text.Value[:at]}, &syntax.SglQuoted{Value: `\`})
				text.Value = text.Value[at+1:]
			}
		}
		kept = append(kept, part)
	}
	return kept
}

// separator returns the index of the first backslash that is not an escape, or -1.
func separator(text string) int {
	for i, c := range text {
		if c != '\\' {
			continue
		}
		if next, _ := utf8.DecodeRuneInString(text[i+1:]); !quote.Escapes(next) {
			return i
		}
	}
	return -1
}

// stopTimeout is the time that a program of the host has to end after an interrupt.
const stopTimeout = 10 * time.Second

// exec runs a command that is not a builtin of the interpreter. Any error but an exit status ends the line.
func (s *Shell) exec(ctx context.Context, args []string) error {
	call, name := interp.HandlerCtx(ctx), args[0]
	path := s.self
	switch {
	case name == "sleep":
		s.tools.stale.Store(true)
		return sleep(ctx, call.Stderr, args[1:])
	case name == ddsctl:
	case s.LabTools.Has(name):
		args = slices.Concat([]string{ddsctl}, s.LabTools.command(s.project, args))
		name = ddsctl
	default:
		program, found := onHost(call.Dir, call.Env, name)
		if s.runsInLab(ctx, args, found) {
			args = slices.Concat([]string{ddsctl, "lab", "shell", "--lab", s.project, "--"}, args)
			name = ddsctl
			break
		}

		args, path = s.ws.Sandbox.Redirect(args), program
		if !found {
			return s.elsewhere(ctx, call, args)
		}
	}
	defer s.tools.stale.Store(true) // the program may change the lab
	args = slices.Concat([]string{path}, args[1:])
	for i, arg := range args {
		if arg == "/dev/null" && name != ddsctl { // the arguments of ddsctl may be meant for a container
			args[i] = os.DevNull
		}
	}
	return interp.DefaultExecHandler(stopTimeout)(ctx, args)
}

// elsewhere runs a program that the host does not have.
func (s *Shell) elsewhere(ctx context.Context, call interp.HandlerContext, args []string) error {
	name := args[0]
	switch {
	case strings.ContainsAny(name, `/\`): // the interpreter says what is wrong with the file
		return interp.DefaultExecHandler(stopTimeout)(ctx, args)
	case labshell.Has(name) && !IsTool(name) && !s.ws.InCluster():
		return fmt.Errorf("%s is not installed on this machine: name a node instead of 127.0.0.1, "+
			"and it runs in the lab's shell", name)
	case !IsTool(name) && !s.ws.InCluster():
		return fmt.Errorf("%s is not installed on this machine: check its spelling, or install it; "+
			"`ddsctl lab shell` has clients for what the lab runs", name)
	case !IsTool(name):
		return fmt.Errorf("%s is not installed on this machine: check its spelling, or install it", name)
	case s.ws.InCluster():
		return fmt.Errorf("%s is not installed on this machine, and a lab in a cluster has no tool container: install it", name)
	}
	container, err := s.tools.open(ctx)
	if err != nil {
		return err
	}
	err = container.run(ctx, call, args)
	if file := hostFile(call.Dir, args[1:]); err != nil && file != "" {
		_, _ = fmt.Fprintf(call.Stderr, "note: %s is not installed on this machine. It ran in a container, "+
			"which cannot see %s: pass the file with `< %s`.\n", name, file, quote.Path(file))
	}
	return err
}

// hostFile returns the first argument that names a file of the host, also as curl's @FILE, or "".
func hostFile(dir string, args []string) string {
	for _, arg := range args {
		name := strings.TrimPrefix(arg, "@")
		path := name
		if !filepath.IsAbs(path) {
			path = filepath.Join(dir, path)
		}
		if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() {
			return name
		}
	}
	return ""
}
