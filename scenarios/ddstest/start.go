package ddstest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/origin"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/docker"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/scenarios/copies"
	"github.com/ddsctl/ddsctl/scenarios/live"
)

// Start starts a private copy of a Compose project, given as a folder or a file, or of a lab of the catalogue, and waits
// until it is ready. The workloads of its lab.yaml start too. The project is trusted, as with `ddsctl lab up --trust`.
//
// The copy has its own name, ports and image tags, and is built from the project's current files. Its volumes start
// empty, except that it gets a copy of those with a fixed name, and of mounted folders. So tests can run in parallel and
// beside the same project. The copy is removed when the test ends.
//
// The copy cannot reach the outside, including the test's own listeners, except for the allow_hosts of its lab.yaml.
// The test's log lists the connections that were refused. It quotes what a service has printed only if the environment
// variable DDSCTL_SHOW_LOGS is 1.
//
// If a subnet that the project declares is in use, for example by a parallel test, the copy gets another one. The test
// then fails if the copy calls the old subnet, or is unhealthy when it or its traffic starts.
func Start(t testing.TB, project string) *System {
	t.Helper()
	s, action := connect(t), "start "+project
	variables := map[string]string{}
	for _, entry := range os.Environ() {
		name, value, _ := strings.Cut(entry, "=")
		variables[name] = value
	}

	asked := origin.Asked{Trust: true} // the test's own code can do anything that its project could
	original, err := asked.Open(s.ctx, project, "", variables)
	s.must(action, err)
	box := s.ownSandbox()
	name := box.Name(original.Project.Name)
	original, err = asked.Open(s.ctx, project, name, variables) // under this name, only fixed names lead to volumes
	s.must(action, err)
	data, err := copies.DataOf(s.ctx, s.engine, original.Project)
	s.must(action, err)

	asked.Sandbox = box.Path()
	files, err := asked.Open(s.ctx, project, name, variables)
	s.must(action, err)
	files.ShowLogs = labs.ShowLogsFromEnv()
	copier := copies.NewCopier(s.engine, box, data)
	s.must(action, copier.CopyMounts(s.ctx, files.Project, s.logCopying))
	spec := files.Spec()
	spec.Options, err = asked.Words()
	s.must(action, err)
	s.must(action, s.launcher().Check(spec))

	workloads, err := files.Bind(files.Workloads())
	s.must(action, err)
	helpers := helper.Options{Workloads: workload.Pack(workloads), Temporary: true}
	for _, w := range workloads {
		expanded, _ := w.Expand() // only the hosts matter, and they have no variables
		helpers.Targets, helpers.Files = append(helpers.Targets, expanded.Target...), append(helpers.Files, w.TLS.CAFile)
	}
	options := launch.UpOptions{Helpers: &helpers,
		FillVolume: copier.FillVolume(s.logCopying)}
	result, err := s.launcher().Up(s.ctx, spec, options, s.progress())
	for _, warning := range slices.Concat(files.Notes, copier.TakeNotes(), result.Warnings) {
		t.Log("ddstest: " + warning)
	}
	if err != nil && redact.Reveal(err) != err.Error() {
		err = hint.Log.Add(hint.Wrap(err, "%s", hint.Without(err, hint.Log)),
			"the log is removed with the copy: to see its lines, run the test with %s=1", labs.ShowLogsVariable)
	}
	s.must(action, err)
	s.open(name, files)
	t.Cleanup(s.logRefused)
	_, err = s.lab.Wire(s.ctx) // a lab can start without it, but a test needs it
	s.must(action, err)
	s.must(action, s.lab.CheckMove(s.ctx))
	return s
}

// logRefused logs the connections to the outside that the copy has been refused. Those to a subnet that it has left
// fail the test.
func (s *System) logRefused() {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(s.ctx), cleanupTimeout)
	defer cancel()

	refused, err := s.lab.Refused(ctx)
	if err == nil {
		err = refused.Check(nil)
	}

	switch {
	case err != nil && len(s.lab.Moved) > 0:
		s.t.Error(describe("check the copy", err))
	case err != nil:
		s.t.Log("ddstest: " + err.Error())
	case len(refused) > 0:
		s.t.Log("ddstest: " + refused.String())
	}
}

// Attach attaches to the containers on a network, given by its name or ID, such as those of testcontainers-go. A node is
// named by its first alias on the network, or else by the name of its container; containers with the same alias are
// ALIAS-1, ALIAS-2 and so on. At least one must be running, and later ones become nodes too.
//
// When the test ends, the faults are healed and only ddsctl's helpers are removed. Call Attach after registering the
// cleanup of the network, which cannot be removed before them. Only one test at a time can be attached to a network.
func Attach(t testing.TB, network string) *System {
	t.Helper()
	s := connect(t)
	name, _, err := s.launcher().OnNetwork(s.ctx, network)
	s.must("attach", err)
	free, err := s.reserve(name)
	if err == nil && !free {
		err = hint.Wrap(fmt.Errorf("ddsctl is already attached to network %s", network),
			"give each test its own network; if a test was killed, run `ddsctl detach %s`", name)
	}
	s.must("attach", err)
	s.removeLater(name)
	_, err = s.launcher().Attach(s.ctx, launch.Attachment{Project: name, Network: network, Lab: network}, s.progress())
	s.must("attach", err)
	s.open(name, nil)
	return s
}

// cleanupTimeout limits each step of the cleanup.
const cleanupTimeout = 2 * time.Minute

// connect returns a System that has only its engine.
func connect(t testing.TB) *System {
	t.Helper()
	s := &System{t: t, ctx: context.WithoutCancel(t.Context())}
	if limited, ok := t.(interface{ Deadline() (time.Time, bool) }); ok {
		if deadline, ok := limited.Deadline(); ok { // at the deadline, `go test` panics and runs no cleanup
			var cancel context.CancelFunc
			s.ctx, cancel = context.WithDeadlineCause(s.ctx, deadline.Add(-min(time.Until(deadline)/5, 30*time.Second)),
				hint.Wrap(errors.New("the test is about to time out"), "raise the -timeout of `go test`"))
			t.Cleanup(cancel)
		}
	}
	var err error
	s.engine, err = docker.New(s.ctx, docker.Options{})
	s.must("connect to the engine", err)
	t.Cleanup(func() { _ = s.engine.Close() })
	return s
}

func (s *System) launcher() *launch.Launcher {
	return launch.New(s.engine, launch.Options{Address: s.engine.Address()})
}

// progress logs one line for each image that takes time.
func (s *System) progress() launch.Show {
	seen := map[string]bool{}
	return launch.Show{Image: func(p engine.ImageProgress) {
		if (p.Stage == engine.StageBuild || p.Stage == engine.StagePull) && !seen[p.Image] {
			seen[p.Image] = true
			s.t.Logf("ddstest: preparing the image %s", p.Image)
		}
	}}
}

// logCopying logs one line for each folder or volume that takes time.
func (s *System) logCopying(p copies.Progress) {
	if p.Stage == copies.Measured && p.IsLarge() {
		s.t.Logf("ddstest: copying %s (%s)", p.Original, numfmt.Bytes(float64(p.Total)))
	}
}

// ownSandbox returns a new sandbox, whose copies are removed when the test ends. It first removes those of tests and
// commands that were killed.
func (s *System) ownSandbox() sandbox.Sandbox {
	s.t.Helper()
	if _, err := copies.RemoveAbandoned(s.ctx, s.engine, launch.Show{}); err != nil {
		s.t.Log(describe("remove what a killed test has left", err))
	}

	owner, err := copies.Own(s.ctx, s.engine)
	s.must("prepare a copy", err)
	s.t.Cleanup(func() {
		switch err := owner.End(s.ctx, launch.Show{}); {
		case errors.Is(err, copies.ErrNetworkStays):
			s.t.Log(describe("remove the copy", err))
		case err != nil:
			s.t.Error(describe("remove the copy", err))
		}
	})
	return owner.Sandbox
}

// reserve reports whether nothing in the engine has a project's name, and if so, keeps other tests from using it.
func (s *System) reserve(name string) (bool, error) {
	held, err := lock.Try("", s.engine.Address()+" "+name+" test")
	if err != nil || held == nil {
		return false, err
	}
	state, err := s.engine.State(s.ctx, name)
	if err != nil || !state.Empty() {
		return false, errors.Join(err, held.Release())
	}
	s.t.Cleanup(func() { _ = held.Release() })
	return true, nil
}

// removeLater removes what ddsctl created for a reserved project when the test ends.
func (s *System) removeLater(name string) {
	s.t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(s.ctx), cleanupTimeout)
		defer cancel()
		if _, err := s.launcher().Down(ctx, name, lifecycle.DownOptions{Private: true}, launch.Show{}); err != nil {
			s.t.Error(describe("remove "+name, hint.Wrap(err, "try again: ddsctl lab down %s -v", name)))
		}
	})
}

// open opens the running project, and heals its faults when the test ends. files is nil for a network.
func (s *System) open(name string, files *labs.Lab) {
	s.t.Helper()
	keeping, stop := context.WithCancel(s.ctx)
	s.t.Cleanup(stop)
	options := live.Options{
		Address: s.engine.Address(),
		Keep:    func(context.Context, string, time.Time) error { s.keep(keeping); return nil },
		Follow:  func(context.Context, string) error { s.keep(keeping); return nil },
	}
	if files != nil {
		options.Definition = func(context.Context, string, engine.State) (*labs.Lab, error) { return files, nil }
	}
	var err error
	s.lab, err = live.Open(s.ctx, s.engine, name, options)
	s.must("open "+name, err)
	s.t.Cleanup(func() {
		stop()
		s.keepers.Wait()
		ctx, cancel := context.WithTimeout(context.WithoutCancel(s.ctx), cleanupTimeout)
		defer cancel()
		if err := errors.Join(s.lab.RestoreWire(ctx), s.lab.HealAll(ctx), s.lab.Close()); err != nil {
			s.t.Error(describe("heal the faults of "+name, err))
		}
	})
	s.t.Logf("ddstest: to watch this test, run `ddsctl dash %s`", name)
}
