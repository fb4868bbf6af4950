package fault

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
)

// beside are faults by a program beside the node.
var beside = []Spec{
	{Kind: "dns", Targets: []string{"redis-1"}, Params: Params{"delay": "1s", "name": "Redis*"}},
	{Kind: "clock", Targets: []string{"redis-1"}, Params: Params{"offset": "-2h"}},
	{Kind: "io", Targets: []string{"redis-1"}, Params: Params{"delay": "20ms", "on": "read,sync", "path": "/data"}},
}

func TestANodeIsRestoredAlthoughTheProgramBesideItWasKilled(t *testing.T) {
	for _, spec := range beside {
		w := newWorld()
		faults, err := w.injector().Inject(t.Context(), spec)
		require.NoError(t, err)
		require.Equal(t, "yes", faults[0].Verified)
		_, err = w.injector().Inject(t.Context(), spec)
		require.ErrorContains(t, err, "already has a fault")

		require.NoError(t, w.RemoveContainer(t.Context(), "lab-r1-ddsctl-"+roleOf(spec)))
		faults, err = w.injector().List(t.Context())
		require.NoError(t, err)
		require.Equal(t, "no", faults[0].Verified)
		_, err = w.injector().HealAll(t.Context())
		require.NoError(t, err)
		require.Empty(t, w.files)
	}
}

func roleOf(spec Spec) string {
	return map[string]companion{kindDNS: dnsRole, kindClock: clockRole, kindIO: ioRole}[spec.Kind].role
}

func TestAProgramBesideANodeThatDoesNotStartLeavesNothingBehind(t *testing.T) {
	for _, spec := range beside {
		w := newWorld()
		w.fail["companion"] = errors.New("no")
		_, err := w.injector().Inject(t.Context(), spec)
		require.ErrorContains(t, err, "exit code 1")
		require.Empty(t, w.files)
		require.Empty(t, w.records)

		w.oldHelper = true
		_, err = w.injector().Inject(t.Context(), spec)
		require.ErrorContains(t, err, "another version")
		require.Empty(t, w.records)
	}
}

func TestAFaultThatIsNotRestoredRemainsInTheList(t *testing.T) {
	w := newWorld()
	_, err := w.injector().Inject(t.Context(), beside[0])
	require.NoError(t, err)
	w.fail["restore"] = errors.New("no")
	_, err = w.injector().HealAll(t.Context())
	require.ErrorContains(t, err, "restore the node")
	require.Len(t, w.records, 1)
}

func TestAProgramBesideANodeHasOnlyTheCapabilitiesThatItNeeds(t *testing.T) {
	for _, spec := range beside {
		w := newWorld()
		_, err := w.injector().Inject(t.Context(), spec)
		require.NoError(t, err)
		service := w.beside.Service
		require.Equal(t, []string{"ALL"}, service.CapDrop)
		require.Len(t, service.CapAdd, map[bool]int{true: 2, false: 1}[spec.Kind == kindIO])
		require.NotContains(t, service.CapAdd, "SYS_ADMIN")
		require.Contains(t, service.SecurityOpt, "no-new-privileges:true")
		require.False(t, service.Privileged)
		require.Empty(t, w.beside.Mounts)
		require.Equal(t, "container:r1", w.beside.PidMode)
		require.Equal(t, "container:r1", w.beside.NetworkMode)
	}
}

func TestAFaultBesideANodeEndsWithIt(t *testing.T) {
	w := newWorld()
	_, err := w.injector().Inject(t.Context(), beside[1])
	require.NoError(t, err)
	w.now = w.now.Add(time.Second)
	require.NoError(t, w.RestartContainer(t.Context(), "r1", nil))
	faults, err := w.injector().List(t.Context())
	require.NoError(t, err)
	require.Equal(t, "no", faults[0].Verified)
	_, err = w.injector().HealAll(t.Context())
	require.NoError(t, err)
	require.Empty(t, w.records)
}

func TestProcessesOfOthersKeepTheirClock(t *testing.T) {
	w := newWorld()
	w.nodes["r1"].PidMode = "host"
	_, err := w.injector().Inject(t.Context(), beside[1])
	require.ErrorContains(t, err, "shares the processes")
	require.NotEmpty(t, hint.Of(err))
}

func TestAClockNeedsAnOffset(t *testing.T) {
	for offset, text := range map[string]string{"": "needs --offset", "0s": "is not a duration", "late": "is not a duration", "-99999h": "longer than 10 years"} {
		require.ErrorContains(t, Spec{Kind: "clock", Targets: []string{"a"}, Params: Params{"offset": offset}}.Validate(), text)
	}
}

func TestOnlyOneFaultControlsTheProgramsOfANode(t *testing.T) {
	for _, order := range [][]Spec{{beside[1], beside[2]}, {beside[2], beside[1]}} {
		w := newWorld()
		_, err := w.injector().Inject(t.Context(), order[0])
		require.NoError(t, err)
		_, err = w.injector().Inject(t.Context(), order[1])
		require.ErrorContains(t, err, "both would have to control its programs")
		require.Len(t, w.records, 1)
	}
}

func TestFileAccessesNeedAnEffect(t *testing.T) {
	for text, p := range map[string]Params{
		"needs --delay or --fail":  {"path": "/data"},
		"is not one of eio":        {"fail": "broken"},
		"is not read, write, sync": {"delay": "1s", "on": "open"},
		"is not an absolute path":  {"delay": "1s", "path": "data"},
		"is not a probability":     {"delay": "1s", "probability": "200%"},
	} {
		require.ErrorContains(t, Spec{Kind: "io", Targets: []string{"a"}, Params: p}.Validate(), text)
	}
}
