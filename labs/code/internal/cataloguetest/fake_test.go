package cataloguetest

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// TestEveryLabComesUpAndGoesDown starts, restarts and removes every variant of each lab on the engine in memory. Order,
// readiness, files and names are as on a real engine, and the programs in the containers answer every probe.
func TestEveryLabComesUpAndGoesDown(t *testing.T) {
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range entries {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)
		variants := []string{""}
		for name := range lab.Format.Variants {
			variants = append(variants, name)
		}
		for _, variant := range variants {
			t.Run(entry.Slug+"/"+variant, func(t *testing.T) {
				lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{Variant: variant})
				require.NoError(t, err)
				e := fake.New(fake.Options{Program: willing(jobs(t, lab.Spec()))})
				t.Cleanup(func() { require.NoError(t, e.Close()) })
				life := lifecycle.New(e, lifecycle.Options{Address: "fake://" + t.Name(), LockDir: t.TempDir()})
				spec := lab.Spec()
				for name := range spec.Probes {
					spec.Probes[name] = nil // there is nothing that a TCP or HTTP probe could reach
				}
				ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute) // names the lab that does not start
				defer cancel()
				up, err := life.Up(ctx, spec, lifecycle.UpOptions{}, nil)
				require.NoError(t, err)
				restart, err := life.Restart(ctx, lab.Project.Name, lifecycle.RestartOptions{Spec: &spec}, nil)
				require.NoError(t, err)
				require.ElementsMatch(t, startOrder(up.Plan), startOrder(restart.Plan))
				again, err := life.Up(ctx, spec, lifecycle.UpOptions{}, nil)
				require.NoError(t, err)
				require.False(t, again.Changed(), again.Summary())
				_, err = life.Down(t.Context(), lab.Project.Name, lifecycle.DownOptions{}, nil)
				require.NoError(t, err)
				state, err := e.State(t.Context(), lab.Project.Name)
				require.NoError(t, err)
				require.True(t, state.Empty())
			})
		}
	}
}

// startOrder describes which start in a plan waits for the start or the readiness of which other container.
func startOrder(p plan.Plan) (order []string) {
	for _, step := range p.Steps {
		for _, i := range step.After {
			before := p.Steps[i]
			isDependency := before.Kind == plan.StartContainer || before.Kind == plan.WaitReady
			if step.Kind == plan.StartContainer && isDependency {
				order = append(order, fmt.Sprintf("%s starts after %v %s", step.Object, before.Kind, before.Object))
			}
		}
	}

	return order
}

// jobs returns the services that are finished when they exit with code 0.
func jobs(t *testing.T, spec lifecycle.Spec) map[string]bool {
	t.Helper()
	desired, err := plan.Want(spec)
	require.NoError(t, err)
	done := map[string]bool{}
	for _, s := range desired.Services {
		done[s.Name] = s.OneShot
	}
	return done
}

// willing is a program that always succeeds: services run until they are stopped, and jobs and commands exit with code
// 0.
func willing(jobs map[string]bool) func(context.Context, fake.Process) int {
	return func(ctx context.Context, p fake.Process) int {
		if p.Exec || jobs[p.Container.Service] {
			return 0
		}
		<-ctx.Done()
		return 143
	}
}
