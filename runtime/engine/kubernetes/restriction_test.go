package kubernetes

import (
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestNoPodPullsAnImageOfDdsctlFromDockerHub(t *testing.T) {
	wire := map[string]string{engine.LabelHelper: engine.HelperWire, engine.LabelMachine: "pool-0"}
	for _, c := range []struct{ registry, image, policy, want string }{
		{"", "ddsctl/node", "", "Never"},
		{"", "ddsctl/node:latest", "always", "Never"},
		{"", "docker.io/ddsctl/node", "", "Never"},
		{"", "index.docker.io/ddsctl/node:1", "", "Never"},
		{"docker.io", "ddsctl/node", "", "Never"},
		{"registry.example.org", "ddsctl/node", "", "IfNotPresent"},
		{"", "nginx:1.27", "", "IfNotPresent"},
		{"", "nginx:1.27", "always", "Always"},
		{"", "nginx:1.27", "never", "Never"},
		{"", "acme/web", "build", "Never"},
	} {
		for _, spec := range []engine.ContainerSpec{{}, {KeepsAddress: true}, {Labels: wire}} {
			spec.Name, spec.Service.Image, spec.Service.PullPolicy = "web", c.image, c.policy
			pod := translate("shop", c.registry, "1", spec).pod
			require.Equal(t, c.want, pod.Spec.Containers[0].ImagePullPolicy, c)
		}
	}
}

func TestOnlyAPortOnAllAddressesIsOpenOnTheMachines(t *testing.T) {
	for address, public := range map[string]bool{
		"": true, "0.0.0.0": true, "::": true, "127.0.0.1": false, "::1": false, "192.168.1.5": false,
	} {
		var s types.ServiceConfig
		s.Ports = []types.ServicePortConfig{{HostIP: address, Published: "8080", Target: 80}}
		local, err := forwarded(t.Context(), s)
		require.NoError(t, err)
		require.Equal(t, public, len(open(s)) == 1, address)
		require.Equal(t, !public, len(local) == 1, address)
	}
}

func TestLossesIncludeThoseThatOnlyARunningLabHas(t *testing.T) {
	var s types.ServiceConfig
	require.Empty(t, Losses(&types.Project{Services: types.Services{"web": s}}))

	s.Sysctls = types.Mapping{"net.ipv4.ip_forward": "0"}
	s.Secrets = []types.ServiceSecretConfig{{Source: "token", UID: "33"}}
	losses := Losses(&types.Project{Services: types.Services{"web": s}})
	require.Contains(t, losses, "sysctls: the machine's defaults apply (web)")
	require.Contains(t, losses, "mode of secrets with a uid or gid: every user of the container can read them (web)")
}
