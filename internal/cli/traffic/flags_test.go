package traffic

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/workload"
)

func TestFlagsBecomeAWorkload(t *testing.T) {
	for name, test := range map[string]struct {
		args []string
		want func(workload.Spec) any
		is   any
	}{
		"mix":        {[]string{"redis://a", "--mix", "read=90%,write=10%,ping"}, func(s workload.Spec) any { return len(s.Mix) }, 3},
		"zipf":       {[]string{"redis://a", "--zipf", "1.3"}, func(s workload.Spec) any { return s.Keys.Distribution }, workload.KeysZipfian},
		"hot set":    {[]string{"redis://a", "--hot-share", "0.5"}, func(s workload.Spec) any { return s.Keys.Distribution }, workload.KeysHotset},
		"steps":      {[]string{"redis://a", "--steps", "10:1s,20:2s"}, func(s workload.Spec) any { return s.Arrival.Steps[1].Rate }, 20.0},
		"ramp":       {[]string{"redis://a", "--rate", "5", "--ramp-to", "50"}, func(s workload.Spec) any { return s.Arrival.Process }, workload.ProcessRamp},
		"closed":     {[]string{"redis://a", "--closed"}, func(s workload.Spec) any { return s.Loop }, workload.LoopClosed},
		"no scheme":  {[]string{"a:80"}, func(s workload.Spec) any { return s.Target[0] }, "http://a:80"},
		"header":     {[]string{"a", "-H", "Accept: x/y"}, func(s workload.Spec) any { return s.Mix[0].Headers["Accept"] }, "x/y"},
		"statements": {[]string{"mysql://a", "--statement", "SELECT 1", "--statement", "SELECT 2"}, func(s workload.Spec) any { return len(s.Mix) }, 2},
		"command":    {[]string{"redis://a", "--command", "HGET {key} f"}, func(s workload.Spec) any { return s.Mix[0].Command[2] }, "f"},

		"repeated mix": {[]string{"redis://a", "--mix", "read=9", "--mix", "write=1"},
			func(s workload.Spec) any { return len(s.Mix) }, 2},
		"repeated steps": {[]string{"redis://a", "--steps", "10:1s", "--steps", "20:2s"},
			func(s workload.Spec) any { return len(s.Arrival.Steps) }, 2},
	} {
		t.Run(name, func(t *testing.T) {
			cmd := newRunCommand(workspace.New(workspace.Config{}, console.New(nil, nil, nil)).Console)
			var f workloadFlags
			cmd.ResetFlags()
			f.add(cmd)
			require.NoError(t, cmd.ParseFlags(test.args))
			spec, err := f.spec(nil, cmd.Flags(), cmd.Flags().Args())
			require.NoError(t, err)
			require.NoError(t, spec.Validate())
			require.Equal(t, test.is, test.want(spec.WithDefaults()))
		})
	}
}

func TestAWorkloadGoesOnByEitherWord(t *testing.T) {
	for args, want := range map[string]*bool{"--rate 5": nil, "--pause": new(true), "--resume": new(false),
		"--pause=false --rate 5": new(false),
		"--resume=false":         new(true)} {
		cmd := newSetCommand(workspace.New(workspace.Config{}, console.New(nil, nil, nil)))
		var o trafficSetOptions
		cmd.ResetFlags()
		o.flags(cmd)
		require.NoError(t, cmd.ParseFlags(strings.Fields(args)))
		change, err := o.change(cmd.Flags())
		require.NoError(t, err)
		require.Equal(t, want, change.Pause, args)
	}
}

func TestTheFirstWordIsTheLabWhereItNamesOne(t *testing.T) {
	labs := []workspace.Lab{{Name: "shop", Slug: "sharded-redis"}}
	for _, test := range []struct {
		args  []string
		names []string
	}{{nil, nil}, {[]string{"shop"}, []string{}}, {[]string{"sharded-redis", "burst"}, []string{"burst"}}, {[]string{"burst"}, []string{"burst"}}} {
		lab, names, err := pickTraffic(labs, test.args)
		require.NoError(t, err)
		require.Equal(t, "shop", lab.Name)
		require.Equal(t, test.names, names)
	}
	_, _, err := pickTraffic(append(labs, workspace.Lab{Name: "other"}), []string{"burst"})
	require.ErrorContains(t, err, "burst")
	_, _, err = pickTraffic(append(labs, workspace.Lab{Name: "other"}), nil)
	require.ErrorContains(t, err, "several labs")

	meant := append(labs, workspace.Lab{Name: "other", Preferred: true})
	lab, names, err := pickTraffic(meant, []string{"burst"})
	require.NoError(t, err)
	require.Equal(t, "other", lab.Name, "DDSCTL_LAB names it")
	require.Equal(t, []string{"burst"}, names)
}
