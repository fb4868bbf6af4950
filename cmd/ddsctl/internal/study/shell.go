package study

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
)

// guideShell runs the command lines of guides. They call ddsctl, which may not be installed or may have another name.
type guideShell struct {
	ws       *workspace.Workspace
	programs string // folder in which commands find ddsctl
}

func newGuideShell(ws *workspace.Workspace) (*guideShell, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, fmt.Errorf("find the ddsctl executable: %w", err)
	}
	s := &guideShell{ws: ws}
	if s.programs, err = os.MkdirTemp("", "ddsctl-learn-"); err != nil {
		return nil, err
	}
	if err := os.Symlink(self, filepath.Join(s.programs, "ddsctl")); err != nil && runtime.GOOS != "windows" {
		return nil, errors.Join(err, s.close())
	}
	return s, nil
}

func (s *guideShell) close() error { return os.RemoveAll(s.programs) }

// exitNoProgram is the exit code of a shell that does not find a program.
const exitNoProgram = 127

// run runs a command line whose ddsctl commands use the given running lab.
func (s *guideShell) run(ctx context.Context, project, command string, printed io.Writer) error {
	shell, err := exec.LookPath("bash")
	if err != nil {
		if shell, err = exec.LookPath("sh"); err != nil {
			return fmt.Errorf("there is no shell: run it in another terminal: %w", err)
		}
	}
	cmd := exec.CommandContext(ctx, shell, "-c", command) //nolint:gosec // the learner runs it
	cmd.Env = append(s.ws.WithLab(project).Environ(), "PATH="+s.programs+string(os.PathListSeparator)+os.Getenv("PATH"))
	cmd.Stdin, cmd.Stdout, cmd.Stderr = s.ws.Stdin, s.ws.Stdout, s.ws.Stderr
	if printed != io.Discard { // otherwise the command keeps the terminal
		cmd.Stdout = io.MultiWriter(s.ws.Stdout, printed)
	}
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	cmd.WaitDelay = 10 * time.Second
	err = cmd.Run()
	if cmd.ProcessState != nil && cmd.ProcessState.ExitCode() == exitNoProgram {
		return errors.New("a program that it needs is not installed on this machine")
	}
	return err
}
