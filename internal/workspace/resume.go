package workspace

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// toResume returns the stopped lab that a request is about, if there is one.
func (ws *Workspace) toResume(ctx context.Context, r Request, all []Lab) (Lab, bool) {
	if r.Source.choosesFiles() {
		return Lab{}, false
	}

	for _, l := range all {
		if !l.awaitsResume() || !l.Matches(r.Ref) || l.LostFiles() {
			continue
		}

		name := cmp.Or(r.Source.Name, r.Ref)
		if r.Source.Name == "" && name != l.Name {
			name, _ = ws.projectName(ctx, r.Ref)
		}
		if name == l.Name {
			return l, true
		}
	}

	return Lab{}, false
}

// choosesFiles reports whether an option selects other files or services than the default ones.
func (o Source) choosesFiles() bool {
	return o.Variant != "" || o.Directory != "" || len(o.Files)+len(o.EnvFiles)+len(o.Profiles) > 0
}

// resume gives the request the files and options of a stopped lab, in addition to its own switches.
func (r *Request) resume(l Lab) {
	was := l.Again()
	was.Source.Trust = was.Source.Trust || r.Source.Trust
	was.Source.FreePorts = was.Source.FreePorts || r.Source.FreePorts
	was.Source.NoTraffic = was.Source.NoTraffic || r.Source.NoTraffic

	r.Ref = was.Ref
	r.Source = was.Source
	r.NoWire = r.NoWire || was.NoWire
	r.mayMove = true // a class may have replaced the catalogue's lab since
}

// Resume starts a lab again if it is stopped, and returns it.
func (ws *Workspace) Resume(ctx context.Context, l Lab) (Lab, error) {
	if l.Condition != Stopped {
		return l, nil
	}

	r := l.Again()
	r.IfRunning, r.mayMove = Adapt, true
	up, err := ws.Ensure(ctx, r)

	return up.Lab, err
}

// resumeOrphans starts the stopped nodes whose services were removed from the lab's files after it was started.
func (e *Ensured) resumeOrphans(ctx context.Context, show launch.Show) error {
	isOrphan := func(c engine.Container) bool {
		_, declared := e.Files.Project.Services[c.Service]
		return !declared && c.Helper() == "" && !c.Running()
	}
	if !slices.ContainsFunc(e.Before.State.Containers, isOrphan) {
		return nil
	}

	_, err := e.ws.Launcher().Restart(ctx, e.Lab.Name, lifecycle.RestartOptions{Only: isOrphan, NoWait: true}, show)
	return err
}

// Restart restarts the nodes in options.Only, and ends the faults that took them down. A stopped lab also gets its
// helpers back, and loses all faults. It needs none of the lab's files.
func (ws *Workspace) Restart(ctx context.Context, l Lab, options lifecycle.RestartOptions) (lifecycle.Result, error) {
	files, ok := ws.Definition(ctx, l)
	if ok {
		options.Spec = new(files.Spec())
	}
	if selected := options.Only; l.Condition == Stopped {
		options.Only = func(c engine.Container) bool { return selected(c) || (c.Helper() != "" && !c.Running()) }
	}

	restart := func() (lifecycle.Result, error) {
		progress := ws.Progress()
		defer progress.Close()
		return ws.Launcher().Restart(ctx, l.Name, options, console.Steps(progress))
	}
	if options.DryRun {
		return restart()
	}

	change := ws.beginChange(ctx, l, files, false)
	result, err := restart()
	change.finish(ctx, err)
	if err != nil {
		change.stopAgain(ctx)
	}
	result.Warnings = append(result.Warnings, change.warnings...)

	return result, l.Again().adviseFreePorts(err, l.Name)
}

// stopAgain stops the helpers after a resume has failed, even if ctx has ended. The nodes that have started keep
// running, but the next command resumes the lab again instead of taking it for a running one.
func (c *change) stopAgain(ctx context.Context) {
	if !c.lab.awaitsResume() || c.ws.InCluster() {
		return
	}

	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), journalTimeout)
	defer cancel()

	state, err := c.ws.client.State(ctx, c.lab.Name)
	for _, now := range state.Containers {
		wasStopped := func(before engine.Container) bool { return before.Name == now.Name && !before.Running() }
		if now.Helper() != "" && now.Running() && slices.ContainsFunc(c.lab.State.Containers, wasStopped) {
			err = errors.Join(err, c.ws.client.StopContainer(ctx, now.ID, new(plan.ShortGrace)))
		}
	}
	if err != nil {
		c.warn("cannot stop the helpers of %s again: %v", c.lab.Name, err)
	}
}
