// Package process runs a function as a separate process, and communicates with it.
//
//	p, err := process.Start(ctx, process.Options{Command: []string{"python3", "-m", "function", "hello.py"}})
//	answer, err := p.Call(ctx, []byte(`{"id":"1","data":"ann"}`))
//	p.Stop()
//
// The protocol is simple enough for a shell script: each line of standard input is a request, and each line written to
// file descriptor 3 is a response. The first line written there means that the function is ready. Standard output and
// standard error are its log.
package process

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync"
	"syscall"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Most is the maximum length of a response line, in bytes.
const Most = 4 << 20

// grace is how long a process may take to end after its input is closed.
const grace = time.Second

// ErrEnded means that the process ended, or closed file descriptor 3, before it responded.
var ErrEnded = errors.New("the function's process ended without a response")

// Options describes the process to start.
type Options struct {
	// Command is the program and its arguments.
	Command []string
	// Environment is the complete environment of the process, as NAME=VALUE.
	Environment []string
	// Within limits how long the process may take until it is ready; 0 means 10 s.
	Within time.Duration
	// Say is called with each line that the process writes to its log. If it is nil, the lines are discarded.
	Say func(line string)
}

// Process is a running function. It can handle one request at a time.
type Process struct {
	cmd     *exec.Cmd
	input   io.WriteCloser
	answers *os.File
	lines   chan []byte
	quit    chan struct{} // closed when no more lines are read
	ended   chan struct{}
	stop    sync.Once
	wait    sync.WaitGroup
}

// Start starts a process and waits until it is ready. If Start returns an error, no process is left running.
func Start(ctx context.Context, o Options) (*Process, error) {
	if len(o.Command) == 0 {
		return nil, errors.New("start a function: no command is given")
	}
	if o.Within <= 0 {
		o.Within = 10 * time.Second
	}
	answers, other, err := os.Pipe()
	if err != nil {
		return nil, fmt.Errorf("start %s: %w", o.Command[0], err)
	}
	log := &sayer{say: o.Say}
	cmd := exec.Command(o.Command[0], o.Command[1:]...)
	cmd.Env, cmd.ExtraFiles = o.Environment, []*os.File{other}
	cmd.Stdout, cmd.Stderr = log, log
	cmd.WaitDelay = grace // for child processes that still have its log open
	stoppable.Group(cmd)
	input, err := cmd.StdinPipe()
	if err == nil {
		err = cmd.Start()
	}
	_ = other.Close()
	if err != nil {
		_ = answers.Close()
		return nil, fmt.Errorf("start %s: %w", o.Command[0], err)
	}
	p := &Process{cmd: cmd, input: input, answers: answers, lines: make(chan []byte), quit: make(chan struct{}), ended: make(chan struct{})}
	p.wait.Go(func() {
		_ = cmd.Wait()
		log.flush()
		close(p.ended)
	})
	p.wait.Go(p.read)
	begin, cancel := context.WithTimeout(ctx, o.Within)
	defer cancel()
	if _, err := p.next(begin); err != nil {
		select {
		case <-p.ended: // it may log its error only after it has closed the pipe
		case <-begin.Done():
		}
		p.kill()
		p.Stop()
		return nil, fmt.Errorf("start %s: it did not become ready: %w", o.Command[0], err)
	}
	return p, nil
}

// read passes on the responses until there are no more.
func (p *Process) read() {
	defer close(p.lines)
	in := bufio.NewScanner(p.answers)
	in.Buffer(make([]byte, 0, 4096), Most)
	for in.Scan() {
		select {
		case p.lines <- bytes.Clone(in.Bytes()):
		case <-p.quit:
			return
		}
	}
}

// next waits for a line. If there is none in time, it kills the process.
func (p *Process) next(ctx context.Context) ([]byte, error) {
	select {
	case line, open := <-p.lines:
		if !open {
			return nil, ErrEnded
		}
		return line, nil
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}

// Call sends a request to the process, as one line without a line break, and waits for the response. After an error,
// the state of the process is unknown: do not use it again, but stop it.
func (p *Process) Call(ctx context.Context, request []byte) ([]byte, error) {
	release := context.AfterFunc(ctx, p.kill) // a write can block if the process does not read
	defer release()
	if _, err := p.input.Write(append(bytes.Clone(request), '\n')); err != nil {
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
		return nil, ErrEnded
	}
	return p.next(ctx)
}

// Ended returns a channel that is closed when the process has ended.
func (p *Process) Ended() <-chan struct{} { return p.ended }

// kill immediately ends the process and its child processes.
func (p *Process) kill() { _ = stoppable.Signal(p.cmd, syscall.SIGKILL) }

// Stop closes the input of the process, and kills the process if it does not end by itself. When Stop returns, the
// process has ended. It may be called more than once.
func (p *Process) Stop() {
	p.stop.Do(func() {
		close(p.quit)
		_ = p.input.Close()
		timer := time.NewTimer(grace)
		defer timer.Stop()
		select {
		case <-p.ended:
		case <-timer.C:
		}
		p.kill() // its child processes may still be running
		<-p.ended
		_ = p.answers.Close()
	})
	p.wait.Wait()
}

// sayer splits the output of a process into lines.
type sayer struct {
	say func(string)
	mu  sync.Mutex
	in  []byte
}

func (s *sayer) Write(text []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.say == nil {
		return len(text), nil
	}
	s.in = append(s.in, text...)
	for {
		line, rest, found := bytes.Cut(s.in, []byte("\n"))
		if !found {
			break
		}
		s.say(string(line))
		s.in = rest
	}
	if len(s.in) > Most { // a line without a line break
		s.say(string(s.in))
		s.in = nil
	}
	return len(text), nil
}

func (s *sayer) flush() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.in) > 0 {
		s.say(string(s.in))
		s.in = nil
	}
}
