// Package handle gives a process in a container a name by which other commands in the same container find it. It is for programs that
// were copied into a container for a while.
package handle

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"syscall"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Handle is the path of a symbolic link to the program of a running process, /proc/PID/exe. Commands in the same container use it to run
// the program, whose own file is gone by then, and to find the process.
type Handle string

// Ready is what a program prints when it is in effect.
const Ready = "ready"

// Create creates the link. If remove is true, it then removes the file of the running program.
func (h Handle) Create(remove bool) error {
	_ = os.Remove(string(h))
	if err := os.Symlink(fmt.Sprintf("/proc/%d/exe", os.Getpid()), string(h)); err != nil {
		return err
	}
	if !remove {
		return nil
	}
	return h.RemoveProgram()
}

// RemoveProgram removes the file of the running program.
func (Handle) RemoveProgram() error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	if err := os.Remove(program); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// Remove removes the link.
func (h Handle) Remove() { _ = os.Remove(string(h)) }

// Process returns the ID of the process.
func (h Handle) Process() (int, error) {
	target, err := os.Readlink(string(h))
	if err != nil {
		return 0, err
	}
	pid, err := strconv.Atoi(filepath.Base(filepath.Dir(target)))
	if err != nil {
		return 0, fmt.Errorf("%s is not a link to a process: %w", h, err)
	}
	return pid, nil
}

// stopTimeout is how long a process may take to end by itself.
const stopTimeout = 3 * time.Second

// Stop ends the process and waits until it is gone.
func (h Handle) Stop(ctx context.Context) error {
	defer h.Remove()
	pid, err := h.Process()
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	process, err := os.FindProcess(pid)
	if err != nil {
		return err
	}
	defer func() { _ = process.Release() }()
	for began := time.Now(); ; {
		signal := os.Signal(syscall.SIGTERM)
		switch taken := time.Since(began); {
		case taken > 2*stopTimeout:
			return fmt.Errorf("process %d is still there %v after SIGKILL", pid, stopTimeout)
		case taken > stopTimeout:
			signal = os.Kill
		}
		if err := process.Signal(signal); errors.Is(err, os.ErrProcessDone) {
			return nil
		} else if err != nil {
			return fmt.Errorf("end process %d: %w", pid, err)
		}
		if err := stoppable.Sleep(ctx, 20*time.Millisecond); err != nil {
			return err
		}
	}
}
