package doctor_test

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/doctor"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

type cluster struct {
	info      engine.Info
	forbidden []string
	class     string
}

func (c cluster) Info(context.Context) (engine.Info, error)     { return c.info, nil }
func (c cluster) Forbidden(context.Context) ([]string, error)   { return c.forbidden, nil }
func (c cluster) Storage(context.Context) (string, error)       { return c.class, nil }
func (c cluster) reach(context.Context) (doctor.Cluster, error) { return c, nil }
func stateOf(results []doctor.Result, check string) (doctor.Result, bool) {
	for _, r := range results {
		if r.Check == check {
			return r, true
		}
	}
	return doctor.Result{}, false
}

func TestAClusterIsCheckedForWhatLabsNeed(t *testing.T) {
	good := cluster{info: engine.Info{Name: "kubernetes", APIVersion: "1.37", OS: "linux", Arch: "amd64", CPUs: 8, MemoryBytes: 32 << 30}, class: "standard"}
	results := doctor.RunCluster(t.Context(), good.reach)
	require.True(t, doctor.Healthy(results))

	for check, change := range map[string]func(*cluster){
		"version":     func(c *cluster) { c.info.APIVersion = "1.29" },
		"permissions": func(c *cluster) { c.forbidden = []string{"create namespaces"} },
		"nodes":       func(c *cluster) { c.info.OS = "windows" },
	} {
		bad := good
		change(&bad)
		found, ok := stateOf(doctor.RunCluster(t.Context(), bad.reach), check)
		require.True(t, ok, check)
		require.Equal(t, doctor.Failed, found.State, check)
		require.NotEmpty(t, found.Next, check)
	}

	results = doctor.RunCluster(t.Context(), func(context.Context) (doctor.Cluster, error) {
		return nil, hint.Wrap(errors.New("nobody answers"), "ask again")
	})
	require.False(t, doctor.Healthy(results))
	require.Equal(t, "ask again", results[0].Next)
}
