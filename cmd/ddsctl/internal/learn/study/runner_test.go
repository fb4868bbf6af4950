package study

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"iter"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/base/system/stoppable"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// fakeLabs is a runner with one running lab, and also the handle on that lab. Use it in a synctest bubble.
type fakeLabs struct {
	liveLab // nil: a call of any other method is a mistake

	files   *labs.Lab
	service string // of its one node; the default is web
	variant string
	faults  []telemetry.Fault
	stale   []string // services that do not run the files
	// prints returns the output of a command in a node.
	prints func() string
	logs   [2]string // of each node, before and after the learner's files were applied
	exit   int       // of each command
	// crashes makes the node exit when it runs the learner's files, and startup is how long applying them takes.
	crashes bool
	startup time.Duration
	// reconfigures gives the node other settings when it runs the learner's files.
	reconfigures bool
	// startErr is the result of applying them.
	startErr error
	// calls are the changes and commands so far.
	calls []string
	shown strings.Builder

	connections atomic.Int32
}

// newFakeLabs returns a running lab with these exercises, and a learner without progress.
func newFakeLabs(t *testing.T, exercises ...format.Exercise) *fakeLabs {
	t.Helper()
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	t.Setenv("LC_ALL", "C.UTF-8")
	xdg.Reload()
	files, err := labs.Open(t.Context(), "sharded-redis", labs.Options{})
	require.NoError(t, err)
	files.Format.Exercises = exercises
	return &fakeLabs{files: files, prints: func() string { return "" }}
}

func (f *fakeLabs) env() environment { return environment{console.New(nil, &f.shown, &f.shown), f} }

func (f *fakeLabs) tutor() *tutor { return newTutor(f.env(), f.files.Slug) }

func (f *fakeLabs) progress(t *testing.T, ex format.Exercise) progress.Exercise {
	t.Helper()
	done, err := score.For(f.files.Slug, "").Load()
	require.NoError(t, err)
	return done.Of(ex.ID)
}

func (f *fakeLabs) node() engine.Container {
	labels := map[string]string{engine.LabelOptions: fmt.Sprintf(`{"variant":%q}`, f.variant)}
	node := engine.Container{ID: "1", Service: cmp.Or(f.service, "web"), ConfigHash: f.variant, Labels: labels}
	if slices.Contains(f.calls, "apply") && f.startup > 0 {
		node.ID = "2"
	}
	if slices.Contains(f.calls, "apply") && f.reconfigures {
		node.ConfigHash = "edited"
	}
	if slices.Contains(f.calls, "apply") && f.crashes {
		node.Phase, node.ExitCode = engine.PhaseExited, 1
	}
	return node
}

func (f *fakeLabs) Labs(context.Context) ([]workspace.Lab, error) {
	state := engine.State{Containers: []engine.Container{f.node()}}
	return []workspace.Lab{{Name: f.files.Slug, Slug: f.files.Slug, Source: f.files.Source, State: state}}, nil
}

func (f *fakeLabs) Definition(context.Context, workspace.Lab) (*labs.Lab, bool) { return f.files, true }

func (f *fakeLabs) update(_ context.Context, _ *console.Console, r workspace.Request) error {
	f.variant = r.Source.Variant
	f.calls = append(f.calls, strings.TrimSpace("up "+f.variant))
	return nil
}

func (f *fakeLabs) apply(ctx context.Context, r workspace.Request) error {
	files, err := labs.Open(ctx, r.Ref, labs.Options{})
	if err == nil {
		files.Format.Exercises = f.files.Format.Exercises
		f.files, f.calls = files, append(f.calls, "apply")
	}
	time.Sleep(f.startup)
	return cmp.Or(err, f.startErr)
}

func (f *fakeLabs) outdated(context.Context, workspace.Lab) []string { return f.stale }

func (f *fakeLabs) heal(ctx context.Context, _ workspace.Lab) error { return f.HealAll(ctx) }

func (f *fakeLabs) connect(context.Context, workspace.Lab) (liveLab, error) {
	f.connections.Add(1)
	return f, nil
}

func (f *fakeLabs) Logs(_ context.Context, _ string, _ engine.LogSpec, stdout, _ io.Writer) error {
	_, err := io.WriteString(stdout, f.logs[min(slices.Index(f.calls, "apply")+1, 1)])
	return err
}

func (f *fakeLabs) Close() error { return nil }

func (f *fakeLabs) RestoreTraffic(context.Context) error { return nil }

func (f *fakeLabs) Faults(context.Context) ([]telemetry.Fault, error) { return f.faults, nil }

func (f *fakeLabs) Heal(context.Context, ...string) error { return nil }

func (f *fakeLabs) HealAll(context.Context) error {
	f.faults = nil
	return nil
}

func (f *fakeLabs) Run(_ context.Context, _ string, command []string, _ string, out io.Writer) (int, error) {
	f.calls = append(f.calls, strings.Join(command, " "))
	_, err := io.WriteString(out, f.prints())
	return f.exit, err
}

func (f *fakeLabs) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for stoppable.Sleep(ctx, time.Second) == nil {
			if !yield(telemetry.Snapshot{Time: time.Now(), Window: time.Second, Busy: new(0.1)}, nil) {
				return
			}
		}
	}
}
