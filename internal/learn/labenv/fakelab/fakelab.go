// Package fakelab simulates a running lab for the tests of exercises and lessons.
package fakelab

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// Lab is a labenv.Runner with one running lab, and also the handle on that lab. Use it in a synctest bubble.
type Lab struct {
	labenv.LiveLab // nil: a call of any other method is a mistake

	Files        *labs.Lab
	Service      string // of its one node; the default is web
	Variant      string
	ActiveFaults []telemetry.Fault
	Stale        []string // services that do not run the files
	// Prints returns the output of a command in a node.
	Prints func() string
	Log    [2]string // of each node, before and after the learner's files were applied
	Exit   int       // of each command
	// Crashes makes the node exit when it runs the learner's files, and startup is how long applying them takes.
	Crashes bool
	Startup time.Duration
	// Reconfigures gives the node other settings when it runs the learner's files.
	Reconfigures bool
	// StartErr is the result of applying them.
	StartErr error
	// Simulates returns the exit code and the output of a command in a throwaway container. Without it, the engine has
	// no such containers.
	Simulates func(ctx context.Context, command []string) (int, string)
	// Calls are the changes and commands so far.
	Calls []string
	Shown strings.Builder

	Connections atomic.Int32
}

// New returns a running lab with these exercises, and a learner without progress.
func New(t *testing.T, exercises ...format.Exercise) *Lab {
	t.Helper()
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	t.Setenv("LC_ALL", "C.UTF-8")
	xdg.Reload()
	files, err := labs.Open(t.Context(), "sharded-redis", labs.Options{})
	require.NoError(t, err)
	files.Format.Exercises = exercises
	return &Lab{Files: files, Prints: func() string { return "" }}
}

// Env returns an environment that runs this lab, and prints to Shown.
func (f *Lab) Env() labenv.Env {
	return labenv.Env{Console: console.New(nil, &f.Shown, &f.Shown), Runner: f}
}

// ProgressIn returns the learner's stored progress in an exercise.
func (f *Lab) ProgressIn(t *testing.T, ex format.Exercise) progress.Exercise {
	t.Helper()
	done, err := score.For(f.Files.Slug, "").Load()
	require.NoError(t, err)
	return done.Of(ex.ID)
}

// Node returns the lab's one container, in the state that the calls so far have left.
func (f *Lab) Node() engine.Container {
	labels := map[string]string{engine.LabelOptions: fmt.Sprintf(`{"variant":%q}`, f.Variant)}
	node := engine.Container{ID: "1", Service: cmp.Or(f.Service, "web"), ConfigHash: f.Variant, Labels: labels}
	if slices.Contains(f.Calls, "apply") && f.Startup > 0 {
		node.ID = "2"
	}
	if slices.Contains(f.Calls, "apply") && f.Reconfigures {
		node.ConfigHash = "edited"
	}
	if slices.Contains(f.Calls, "apply") && f.Crashes {
		node.Phase, node.ExitCode = engine.PhaseExited, 1
	}
	return node
}

// Labs returns this lab alone.
func (f *Lab) Labs(context.Context) ([]workspace.Lab, error) {
	state := engine.State{Containers: []engine.Container{f.Node()}}
	return []workspace.Lab{{Name: f.Files.Slug, Slug: f.Files.Slug, Source: f.Files.Source, State: state}}, nil
}

// Definition returns Files.
func (f *Lab) Definition(context.Context, workspace.Lab) (*labs.Lab, bool) { return f.Files, true }

// Update switches to the requested variant.
func (f *Lab) Update(_ context.Context, _ *console.Console, r workspace.Request) error {
	f.Variant = r.Source.Variant
	f.Calls = append(f.Calls, strings.TrimSpace("up "+f.Variant))
	return nil
}

// Apply loads the learner's files, takes as long as Startup, and returns StartErr.
func (f *Lab) Apply(ctx context.Context, r workspace.Request) error {
	files, err := labs.Open(ctx, r.Ref, labs.Options{})
	if err == nil {
		files.Format.Exercises = f.Files.Format.Exercises
		f.Files, f.Calls = files, append(f.Calls, "apply")
	}
	time.Sleep(f.Startup)
	return cmp.Or(err, f.StartErr)
}

// OutdatedServices returns Stale.
func (f *Lab) OutdatedServices(context.Context, workspace.Lab) []string { return f.Stale }

// WithBareNodes calls use with nodes that run Simulates.
func (f *Lab) WithBareNodes(_ context.Context, _ workspace.Request, _ []string, use func(check.Nodes)) error {
	if f.Simulates == nil {
		return errors.ErrUnsupported
	}
	use(bareNodes{f})
	return nil
}

type bareNodes struct{ lab *Lab }

func (b bareNodes) Run(ctx context.Context, _ string, command []string, _ string, out io.Writer) (int, error) {
	code, printed := b.lab.Simulates(ctx, command)
	_, err := io.WriteString(out, printed)
	return code, cmp.Or(ctx.Err(), err)
}

// HealLab removes the active faults.
func (f *Lab) HealLab(ctx context.Context, _ workspace.Lab) error { return f.HealAll(ctx) }

// Connect counts the connection, and returns the lab itself.
func (f *Lab) Connect(context.Context, workspace.Lab) (labenv.LiveLab, error) {
	f.Connections.Add(1)
	return f, nil
}

// Logs writes the current part of Log.
func (f *Lab) Logs(_ context.Context, _ string, _ engine.LogSpec, stdout, _ io.Writer) error {
	_, err := io.WriteString(stdout, f.Log[min(slices.Index(f.Calls, "apply")+1, 1)])
	return err
}

// Close does nothing.
func (f *Lab) Close() error { return nil }

// RestoreTraffic does nothing.
func (f *Lab) RestoreTraffic(context.Context) error { return nil }

// RunningWorkloads returns an error, because the lab has no traffic client.
func (f *Lab) RunningWorkloads(context.Context) ([]workload.Spec, error) {
	return nil, errors.ErrUnsupported
}

// Reserve always succeeds.
func (*Lab) Reserve(context.Context) (func(), error) { return func() {}, nil }

// TrafficRevision always returns 0.
func (*Lab) TrafficRevision(context.Context) (int64, error) { return 0, nil }

// Faults returns ActiveFaults.
func (f *Lab) Faults(context.Context) ([]telemetry.Fault, error) { return f.ActiveFaults, nil }

// Heal does nothing.
func (f *Lab) Heal(context.Context, ...string) error { return nil }

// HealAll removes the active faults.
func (f *Lab) HealAll(context.Context) error {
	f.ActiveFaults = nil
	return nil
}

// Run records the command, writes what Prints returns, and ends with Exit.
func (f *Lab) Run(_ context.Context, _ string, command []string, _ string, out io.Writer) (int, error) {
	f.Calls = append(f.Calls, strings.Join(command, " "))
	_, err := io.WriteString(out, f.Prints())
	return f.Exit, err
}

// Snapshots yields one Snapshot of an idle machine each second.
func (f *Lab) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for stoppable.Sleep(ctx, time.Second) == nil {
			if !yield(telemetry.Snapshot{Time: time.Now(), Window: time.Second, Busy: new(0.1)}, nil) {
				return
			}
		}
	}
}

// CountQuestion returns a question whose answer a command prints.
func CountQuestion() format.Exercise {
	measure := format.Measure{Command: &format.Command{Node: "web", Run: []string{"count"}}}
	return format.Exercise{ID: "count", Title: "Count", Points: 4, Hints: []format.Hint{{Text: "above 100", Cost: 1}},
		Predict: &format.Predict{Number: &format.Number{Measure: measure, Tolerance: format.Tolerance{Absolute: 10}}}}
}

// PingTask returns a task that passes if a command prints PONG.
func PingTask() format.Exercise {
	ping := format.Check{Text: "it responds",
		Command: &format.Command{Node: "web", Run: []string{"ping"}, Match: "PONG"}}
	return format.Exercise{ID: "ping", Title: "Ping", Points: 2, Do: &format.Do{Checks: []format.Check{ping}}}
}

// Inject records the kind of the fault.
func (f *Lab) Inject(_ context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	f.Calls = append(f.Calls, spec.Kind)
	return nil, nil
}

// Replace applies an edit to a file in a folder.
func Replace(t *testing.T, dir string, edit labs.Replacement) {
	t.Helper()
	file := filepath.Join(dir, edit.File)
	text, err := os.ReadFile(file)
	require.NoError(t, err)

	changed, err := edit.Apply(string(text))
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, []byte(changed), 0o600))
}

// QueueIsLong is a moment that comes in the Snapshots of QueueOf, if the length is above 10.
var QueueIsLong = format.Moment{When: []string{"stat:queue > 10"}, Text: "The queue is long."}

// QueueOf returns the next five seconds of a lab with a queue.
func QueueOf(length float64) (all []telemetry.Snapshot) {
	for i := range 5 {
		node := telemetry.Node{Name: "web", Stats: map[string]float64{"queue": length}}
		at := time.Now().Add(time.Duration(i) * time.Second)
		all = append(all, telemetry.Snapshot{Time: at, Nodes: []telemetry.Node{node}})
	}
	return all
}
