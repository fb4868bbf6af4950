package join

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/images/node/join/barrier"
)

// A program has maxTicks ticks for each response. Unlike a clock, ticks do not advance while the container is paused.
const (
	tickInterval = 100 * time.Millisecond
	maxTicks     = 200
)

// program is a process that decides about joins. It reads and writes lines of JSON, which README.md describes.
type program struct {
	cmd    *exec.Cmd
	input  io.Writer
	output *bufio.Reader
}

// startProgram starts a command, and waits until it has responded to a question about no joins.
func startProgram(command []string, stderr io.Writer, policy barrier.Policy) (*program, error) {
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Stderr = stderr
	cmd.WaitDelay = time.Second // for child processes that still have its output open
	input, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	output, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("start the program that decides: %w", err)
	}

	p := &program{cmd, input, bufio.NewReader(output)}
	if _, err := p.decide(policy, []barrier.Question{}); err != nil {
		p.stop()
		return nil, err
	}
	return p, nil
}

// stop kills the process, and waits until it has ended. It can be called again.
func (p *program) stop() {
	_ = p.cmd.Process.Kill()
	_ = p.cmd.Wait() // it only reports the kill
}

// decide is a barrier.Decider.
func (p *program) decide(policy barrier.Policy, questions []barrier.Question) (decisions []barrier.Decision, _ error) {
	done := make(chan error, 1)
	go func() {
		done <- p.exchange(map[string]any{
			"policy": map[string]any{"late": policy.Late, "patience": policy.Patience.Seconds()},
			"joins":  questions,
		}, &decisions)
	}()

	if err := p.await(done); err != nil {
		return nil, fmt.Errorf("%s: %w", strings.Join(p.cmd.Args, " "), err)
	}
	return decisions, nil
}

// await returns the result of an exchange, and stops a program that takes too long.
func (p *program) await(done <-chan error) error {
	tick := time.NewTicker(tickInterval)
	defer tick.Stop()
	for range maxTicks {
		select {
		case err := <-done:
			return err
		case <-tick.C:
		}
	}

	p.stop()
	<-done
	return fmt.Errorf("no decision within %s: look for an endless loop or a long wait", maxTicks*tickInterval)
}

func (p *program) exchange(request, response any) error {
	ended := errors.New("the program has ended: correct the error that it has logged")
	if err := json.NewEncoder(p.input).Encode(request); err != nil {
		return ended
	}
	line, err := p.output.ReadBytes('\n')
	if err != nil {
		return ended
	}
	if err := json.Unmarshal(line, response); err != nil {
		return fmt.Errorf("its standard output must contain only decisions: %w", err)
	}
	return nil
}
