package stress

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/images/node/handle"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// holder is a process that occupies memory. If the node runs out of memory, the kernel usually kills this process, because it is a large
// one, and keep starts it again.
type holder struct {
	cmd   *exec.Cmd
	input io.Closer
}

// holdAgain is the pause before a killed holder is started again.
const holdAgain = time.Second

// hold starts a holder and waits until it has the memory.
func hold(ctx context.Context, bytes int64) (*holder, error) {
	program, err := os.Executable()
	if err != nil {
		return nil, err
	}
	if _, err := os.Stat(program); err != nil { // the program's file has been removed
		program = "/proc/self/exe"
	}
	cmd := exec.CommandContext(ctx, program, "node", "stress", "--hold", strconv.FormatInt(bytes, 10))
	input, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	output, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("occupy memory: %w", err)
	}
	h := &holder{cmd, input}
	if line, _ := bufio.NewReader(output).ReadString('\n'); strings.TrimSpace(line) != handle.Ready {
		return nil, errors.Join(errors.New("the kernel does not give the node this much memory"), h.end())
	}
	return h, nil
}

func (h *holder) end() error {
	_ = h.input.Close()
	return h.cmd.Wait()
}

// keep starts the holder again when it was killed, until ctx ends.
func (h *holder) keep(ctx context.Context, bytes int64) {
	for {
		_ = h.cmd.Wait()
		for again := true; again; {
			if stoppable.Sleep(ctx, holdAgain) != nil {
				return
			}
			next, err := hold(ctx, bytes)
			if again = err != nil; !again {
				h = next
			}
		}
	}
}
