package plan

import (
	"net/netip"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestVolumesOfDockerComposeAreUsedAndKept(t *testing.T) {
	kept := engine.State{Volumes: []engine.Volume{{Name: "lab_data", Key: "data", Labels: map[string]string{engine.LabelProject: "lab", engine.LabelConfigHash: "another"}}}}
	claims := []engine.Claim{{Kind: engine.KindVolume, Name: "lab_data", ID: "lab_data", Labels: kept.Volumes[0].Labels}}
	p, err := Make(want(t, shop), kept, Options{Claims: claims})
	require.NoError(t, err)
	require.NotContains(t, p.String(), "volume")
	require.Len(t, p.Warnings, 1)
	require.Contains(t, p.Warnings[0], "lab_data")
	require.True(t, Teardown(kept, DeleteData).Empty())

	for _, v := range want(t, shop).Volumes {
		require.NotContains(t, v.Labels, engine.LabelConfigHash, "Docker Compose would offer to delete it")
	}
}

func TestWhatDockerComposeHasTakenOverStays(t *testing.T) {
	own := map[string]string{engine.LabelProject: "lab", engine.LabelLab: "lab"}
	actual := engine.State{
		Containers: []engine.Container{{ID: "1", Name: "lab-redis-1", Service: "redis", Number: 1, Labels: map[string]string{engine.LabelProject: "lab"},
			Addresses: map[string]netip.Addr{"lab_default": {}}}, {ID: "2", Name: "lab-ddsctl-client-1", Service: "ddsctl-client", Number: 1, Labels: own}},
		Networks: []engine.Network{{ID: "n", Name: "lab_default", Labels: own}, {ID: "m", Name: "lab_old", Labels: own}},
		Volumes:  []engine.Volume{{Name: "lab_data", Key: "data", Labels: own}, {Name: "lab_ddsctl-journal", Key: "ddsctl-journal", Labels: own}},
	}
	want := "remove container lab-ddsctl-client-1\nremove network lab_old\nremove volume lab_ddsctl-journal"
	require.Equal(t, lines(want), lines(Teardown(actual, DeleteData).String()))
}

func TestNoNodeWaitsUntilTheClientHasStopped(t *testing.T) {
	p := Teardown(engine.State{Containers: []engine.Container{
		{ID: "1", Name: "web", Service: "web", Phase: engine.PhaseRunning, Labels: map[string]string{engine.LabelLab: "lab"}},
		{ID: "2", Name: "client", Service: "ddsctl-client", Phase: engine.PhaseRunning,
			Labels: map[string]string{engine.LabelLab: "lab", engine.LabelHelper: engine.HelperClient, engine.LabelDependsOn: "web:service_started:false"}},
	}}, DeleteData)
	require.Len(t, p.Steps, 4)
	require.Empty(t, p.before("stop container web"))
}

func TestAVolumeThatContainersShareIsNamedOnce(t *testing.T) {
	own := map[string]string{engine.LabelLab: "lab"}
	shared := map[string]string{"/data": strings.Repeat("1a2b", 16)}
	actual := engine.State{Containers: []engine.Container{
		{ID: "1", Name: "db", Service: "db", Labels: own, Volumes: shared},
		{ID: "2", Name: "backup", Service: "backup", Labels: own, Volumes: shared},
	}}
	require.Equal(t, 1, strings.Count(Teardown(actual, DeleteData).String(), "remove volume 1a2b1a2b1a2b"))

	actual.Containers[1].Labels = nil
	require.NotContains(t, Teardown(actual, DeleteData).String(), "volume")
}
