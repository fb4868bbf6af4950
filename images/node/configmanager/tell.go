package configmanager

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strconv"
	"strings"
	"time"
)

// tellTimeout limits a single notification.
const tellTimeout = 5 * time.Second

// Signal returns a Teller that sends a signal to a process. The process must be in the same PID namespace and belong to
// the same user.
func Signal(pid int, signal os.Signal) Teller {
	return func(context.Context) error {
		process, err := os.FindProcess(pid)
		if err == nil {
			err = process.Signal(signal)
		}
		if err != nil {
			return fmt.Errorf("signal process %d: %w", pid, err)
		}
		return nil
	}
}

// SignalCommand is like Signal, for the other processes whose command line contains the text. In a Pod, the
// application is not process 1.
func SignalCommand(text string, signal os.Signal) Teller {
	return func(ctx context.Context) error {
		entries, err := os.ReadDir("/proc")
		if err != nil {
			return fmt.Errorf("list the processes: %w", err)
		}
		var results []error
		for _, entry := range entries {
			pid, err := strconv.Atoi(entry.Name())
			if err != nil || pid == os.Getpid() {
				continue
			}
			line, _ := os.ReadFile("/proc/" + entry.Name() + "/cmdline") // the process may have ended
			if strings.Contains(strings.ReplaceAll(string(line), "\x00", " "), text) {
				results = append(results, Signal(pid, signal)(ctx))
			}
		}
		if len(results) == 0 {
			return fmt.Errorf("no process in this PID namespace has %q in its command line", text)
		}
		return errors.Join(results...)
	}
}

// Call returns a Teller that sends a POST request to the URL; any response other than 2xx is an error.
func Call(url string) Teller {
	return func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, tellTimeout)
		defer cancel()
		request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, nil)
		if err != nil {
			return err
		}
		answer, err := http.DefaultClient.Do(request)
		if err != nil {
			return err
		}
		_, _ = io.Copy(io.Discard, io.LimitReader(answer.Body, 1<<20))
		_ = answer.Body.Close()
		if answer.StatusCode >= http.StatusMultipleChoices {
			return fmt.Errorf("%s returned %s", url, answer.Status)
		}
		return nil
	}
}
