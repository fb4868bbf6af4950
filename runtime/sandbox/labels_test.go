package sandbox

import (
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"
)

func TestACopyKeepsOnlyLabelsThatDescribeIt(t *testing.T) {
	const route = "traefik.http.routers.shop.rule"
	engineSocket := types.ServiceVolumeConfig{Type: types.VolumeTypeBind, Source: "/var/run/docker.sock"}

	for name, c := range map[string]struct{ hasOwnProxy, isOnProxyNetwork, isRouted bool }{
		"an outside proxy":                 {isOnProxyNetwork: true},
		"no known proxy":                   {},
		"its own proxy":                    {hasOwnProxy: true, isRouted: true},
		"the socket, and an outside proxy": {hasOwnProxy: true, isOnProxyNetwork: true},
	} {
		var web types.ServiceConfig
		web.Labels = types.Labels{
			route: "Host(`shop.example`)", "traefik.enable": "true", "caddy": "shop.example", "tool.of.tomorrow": "yes",
			"org.opencontainers.image.title": "Shop",
		}
		if c.hasOwnProxy {
			web.Volumes = append(web.Volumes, engineSocket)
		}
		project := &types.Project{
			Services: types.Services{"web": web},
			Networks: types.Networks{"front": {External: types.External(c.isOnProxyNetwork)}},
			Volumes:  types.Volumes{"rows": {Labels: types.Labels{"backup": "nightly"}}},
		}
		notes, err := newSandbox(t).Isolate(t.Context(), project)
		require.NoError(t, err)
		require.Empty(t, project.Volumes["rows"].Labels)

		labels := project.Services["web"].Labels
		if c.isRouted {
			require.Equal(t, web.Labels, labels, name)
			continue
		}
		want := types.Labels{"org.opencontainers.image.title": "Shop", "traefik.enable": "false"}
		require.Equal(t, want, labels, name)
		require.Contains(t, notes,
			"the copy leaves out the labels of web, so that no proxy or other tool takes it for the original")
	}
}
