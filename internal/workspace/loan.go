package workspace

import (
	"context"
	"fmt"
	"io"
	"maps"
	"os/exec"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// restoreTimeout limits how long it takes to restore a borrowed lab.
const restoreTimeout = 2 * time.Minute

// Loan restores the variant and the replicas of a lab that existed before a command has borrowed it. If the command is
// killed, a process in the background does that. See docs/adr/0002-where-a-fault-expires.md.
type Loan struct {
	// Scales reports whether the command changes the number of nodes. It undoes that itself unless it is killed.
	Scales bool

	before   Lab
	switched bool // the lab was updated to other files

	standby *exec.Cmd
	pipe    io.Writer // the standby's input, which closes with this process
}

// note prepares for what Ensure is about to change in an existing lab.
func (l *Loan) note(e *Ensured) error {
	if l.before.Name == "" {
		l.before = e.Before
	}
	if l.standby == nil && (l.Scales || !e.Kept || l.before.Asked().NoTraffic) {
		if err := l.leaveStandby(e.ws); err != nil {
			return fmt.Errorf("start the process that restores %s if ddsctl is killed: %w", l.before.Name, err)
		}
	}
	if e.Kept || l.switched {
		return nil
	}

	l.switched = true
	if l.before.Asked().Variant != e.Files.Variant {
		e.ws.Say("note: the scenario switches the variant of %s, and switches back at its end", l.before.Name)
	}
	_, err := io.WriteString(l.pipe, "switched")
	return err
}

// leaveStandby starts StandBy in the background, and waits until it has seen the unchanged lab.
func (l *Loan) leaveStandby(ws *Workspace) error {
	cmd, err := ws.background("scenario", "stand-by", l.before.Name)
	if err != nil {
		return err
	}
	if l.pipe, err = cmd.StdinPipe(); err != nil {
		return err
	}
	output, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}

	l.standby = cmd
	_, err = output.Read(make([]byte, 1))
	return err
}

// StandBy notes the state of a lab, and restores it when the standard input closes because the borrower was killed.
func (ws *Workspace) StandBy(ctx context.Context, name string) error {
	before, err := ws.Lookup(ctx, name)
	if err != nil {
		return err
	}
	fmt.Fprintln(ws.Stdout)
	told, err := stoppable.Call(ctx, func() ([]byte, error) { return io.ReadAll(ws.Stdin) })
	if err != nil {
		return err
	}

	now, err := ws.Lookup(ctx, name)
	if err != nil || now.Condition != Running {
		return err
	}
	lab, err := ws.OpenLive(ctx, now)
	if err != nil {
		return err
	}
	defer lab.Close()
	if _, err := lab.Reserve(ctx); err != nil { // the next measurement must not find the lab half restored
		return err
	}

	_, _ = lab.Traffic(ctx) // it waits until the killed command's traffic is undone, which must not be carried over
	_ = lab.HealAll(ctx)    // faults can keep nodes from starting; otherwise they end with their lease
	return (&Loan{before: before, switched: len(told) > 0}).restore(ctx, ws)
}

// End restores the lab, even if ctx has ended.
func (l *Loan) End(ctx context.Context, ws *Workspace) error {
	if l.standby == nil {
		return nil
	}
	defer func() {
		_ = l.standby.Process.Kill()
		_ = l.standby.Wait() // it only reports the kill
	}()

	if !l.switched && !l.before.Asked().NoTraffic {
		return nil
	}
	return l.restore(ctx, ws)
}

// restore gives the lab its variant and its number of nodes back, and stops traffic that it was started without.
func (l *Loan) restore(ctx context.Context, ws *Workspace) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), restoreTimeout)
	defer cancel()

	request := l.before.Again()
	request.Quiet, request.KeepFaults = true, l.switched
	if !l.switched {
		request.IfRunning, request.AnyVariant = Adapt, true
	}
	up, err := ws.Ensure(ctx, request)
	if err == nil {
		was, now := l.before.State.Replicas(), up.Lab.State.Replicas()
		request.IfRunning, request.Scale = Update, up.Files.Replicas()
		for service := range request.Scale {
			request.Scale[service] = was[service]
		}
		maps.DeleteFunc(request.Scale, func(service string, count int) bool { return now[service] == count })
	}
	if len(request.Scale) > 0 {
		_, err = ws.Ensure(ctx, request)
	}
	if err != nil {
		return fmt.Errorf("restore %s after the scenario: %w", l.before.Name, err)
	}

	return ws.RemoveVariantImages(ctx, l.before.Name)
}
