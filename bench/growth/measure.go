package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// input is a temporary folder in which a row generates its files. ddsctl runs in it, and keeps its state there.
type input struct {
	size   int
	random *rand.Rand
	dir    string

	ctx     context.Context
	options options
	// cleanup has the arguments of the commands that run at the end, also after a failure.
	cleanup [][]string
}

// command is a run of ddsctl.
type command struct {
	args []string
	exit int // the expected exit code
	// shows must be in the output or the messages, at least times times. It proves that the command has done its work.
	shows string
	times int
}

// cost is what a command has used.
type cost struct{ seconds, megabytes float64 }

// measure generates an input, and returns the median cost of the row's command.
func (o options) measure(ctx context.Context, r row, size int) (median cost, err error) {
	dir, err := os.MkdirTemp("", "ddsctl-growth-")
	if err != nil {
		return median, err
	}
	in := &input{size: size, random: rand.New(rand.NewPCG(o.seed, 0)), dir: dir, ctx: ctx, options: o}
	defer func() { err = errors.Join(err, in.remove()) }()

	c, err := r.prepare(in)
	if err != nil {
		return median, fmt.Errorf("generate the input: %w", err)
	}

	rounds := max(1, o.rounds)
	if r.once {
		rounds = 1
	}
	var seconds, megabytes []float64
	for range rounds {
		used, err := in.timed(c)
		if err != nil {
			return median, err
		}
		seconds, megabytes = append(seconds, used.seconds), append(megabytes, used.megabytes)
	}
	slices.Sort(seconds)
	slices.Sort(megabytes)
	return cost{seconds[rounds/2], megabytes[rounds/2]}, nil
}

// path returns the path of a file in the input's folder.
func (in *input) path(name string) string { return filepath.Join(in.dir, name) }

// write creates a file in the input's folder.
func (in *input) write(name, text string) error {
	if err := os.MkdirAll(filepath.Dir(in.path(name)), 0o755); err != nil {
		return err
	}
	return os.WriteFile(in.path(name), []byte(text), 0o644)
}

// run runs commands of ddsctl that prepare the input, until one fails.
func (in *input) run(commands ...[]string) error {
	for _, args := range commands {
		if _, err := in.timed(command{args: args}); err != nil {
			return err
		}
	}
	return nil
}

// timed runs a command, and checks its result. GNU time measures the memory, because Linux would count this process's
// own peak for a direct child.
func (in *input) timed(c command) (cost, error) {
	peakFile := in.path("peak")
	limit := words("timeout --foreground -k 10 %g", in.options.timeout.Seconds())
	args := slices.Concat([]string{"-q", "-f", "%M", "-o", peakFile}, limit, []string{in.options.ddsctl}, c.args)
	cmd := exec.Command("time", args...) // Ctrl-C reaches it through the terminal
	cmd.Dir, cmd.Env = in.dir, os.Environ()
	for _, kind := range []string{"STATE", "DATA", "CONFIG"} {
		cmd.Env = append(cmd.Env, "XDG_"+kind+"_HOME="+in.path(strings.ToLower(kind)))
	}

	if err := in.ctx.Err(); err != nil {
		return cost{}, err
	}
	output, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil {
		return cost{}, fmt.Errorf("run GNU time: %w", err)
	}
	if err := c.check(cmd.ProcessState.ExitCode(), output); err != nil {
		const shown = 600
		end := output[max(0, len(output)-shown):]
		return cost{}, fmt.Errorf("ddsctl %s %w:\n%s", strings.Join(c.args, " "), err, end)
	}

	peak, err := os.ReadFile(peakFile)
	if err != nil {
		return cost{}, err
	}
	kilobytes, err := strconv.ParseFloat(string(bytes.TrimSpace(peak)), 64)
	used := cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	return cost{seconds: used.Seconds(), megabytes: kilobytes / 1024}, err
}

func (c command) check(exit int, output []byte) error {
	const timedOut = 124
	found, want := bytes.Count(output, []byte(c.shows)), max(1, c.times)
	switch {
	case exit == timedOut:
		return errors.New("exceeded the time limit")
	case exit != c.exit:
		return fmt.Errorf("exited with code %d instead of %d", exit, c.exit)
	case found < want:
		return fmt.Errorf("printed %q %d times instead of %d", c.shows, found, want)
	}
	return nil
}

func (in *input) remove() error {
	in.ctx = context.WithoutCancel(in.ctx)
	return errors.Join(in.run(in.cleanup...), os.RemoveAll(in.dir))
}

// words splits a command line that has no quotes.
func words(format string, args ...any) []string { return strings.Fields(fmt.Sprintf(format, args...)) }
