package signals

import (
	"errors"
	"fmt"
	"os"
	"strconv"

	"golang.org/x/sys/unix"
)

// Send sends KILL, STOP or CONT to all processes of a container, and any other signal to its first process.
func Send(id, name string) error {
	signal := unix.SignalNum("SIG" + name)
	if number, err := strconv.Atoi(name); err == nil {
		signal = unix.Signal(number)
	}
	if signal <= 0 {
		return fmt.Errorf("unknown signal %q", name)
	}
	sent := map[int]bool{}
	for again := true; again; {
		pids, err := processes(os.DirFS("/proc"), id)
		if err != nil {
			return err
		}
		if signal != unix.SIGKILL && signal != unix.SIGSTOP && signal != unix.SIGCONT {
			pids = pids[:min(len(pids), 1)]
		}
		again = false
		for _, pid := range pids {
			if sent[pid] {
				continue
			}
			if err := unix.Kill(pid, signal); err != nil && !errors.Is(err, unix.ESRCH) {
				return fmt.Errorf("send %s to process %d: %w", name, pid, err)
			}
			sent[pid], again = true, signal == unix.SIGSTOP // it may have started another process in the meantime
		}
	}
	if len(sent) == 0 {
		return errors.New("the container has no processes")
	}
	return nil
}
