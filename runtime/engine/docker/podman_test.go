package docker

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"testing"

	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/api/types/mount"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/extension"
)

// What Podman 4.3.1 lists for two containers, of which the second uses the first one's network.
const podmanList = `[
{"Id":"14a4b39e3e2820b1b6eb6c87032d817883ba93f5293034c7fcf596940d869679","Names":["/a"],"Image":"docker.io/ddsctl/redis:latest","State":"running",
 "NetworkSettings":{"Networks":{"lab":{"Aliases":["a","14a4b39e3e28"],"IPAddress":"10.201.0.5"}}}},
{"Id":"1d6d10030dbe9b69dac19e433b4e3670456e0a1dc71cfa12136075a86f42102c","Names":["/b"],"Image":"docker.io/library/debian:12","State":"running",
 "NetworkSettings":{"Networks":{"lab":{"Aliases":["a","14a4b39e3e28"],"IPAddress":"10.201.0.5"}}}}]`

func TestPodmansListShowsWhoSharesANetwork(t *testing.T) {
	var list []container.Summary
	require.NoError(t, json.Unmarshal([]byte(podmanList), &list))
	a, b := containerOf(list[0], list), containerOf(list[1], list)
	require.Empty(t, a.NetworkOf)
	require.Equal(t, "10.201.0.5", a.Addresses["lab"].String())
	require.Equal(t, a.ID, b.NetworkOf)
	require.Empty(t, b.Addresses, "it has none of its own")
	require.Equal(t, "debian:12", b.Image)
}

// createdOn returns the settings with which a container is created on an engine with a name and an API version.
func createdOn(t *testing.T, name, api string, spec engine.ContainerSpec) container.HostConfig {
	var sent struct{ HostConfig container.HostConfig }
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Api-Version", api)
		switch {
		case path.Base(r.URL.Path) == "version":
			fmt.Fprintf(w, `{"Components": [{"Name": %q}]}`, name)
		case strings.HasSuffix(r.URL.Path, "/volumes/create"):
			_, _ = io.WriteString(w, `{"Name": "files", "Mountpoint": "/var/lib/docker/volumes/files/_data"}`)
		case strings.HasSuffix(r.URL.Path, "/containers/create"):
			sent.HostConfig = container.HostConfig{}
			assert.NoError(t, json.NewDecoder(r.Body).Decode(&sent))
			_, _ = io.WriteString(w, `{"Id": "c1"}`)
		}
	}))
	defer server.Close()

	c, err := New(t.Context(), Options{Host: "tcp://" + server.Listener.Addr().String(), Home: t.TempDir()})
	require.NoError(t, err)
	defer c.Close()
	spec.Service.Image = "app"
	_, err = c.CreateContainer(t.Context(), spec)
	require.NoError(t, err)

	return sent.HostConfig
}

func TestANodeOnPodmanLooksForOtherNodesOnlyInPodmansDomain(t *testing.T) {
	var node engine.ContainerSpec
	node.Service = extension.WithPrivateNames(node.Service, []string{"stock"})
	resolver := func(name string, spec engine.ContainerSpec) []string {
		host := createdOn(t, name, "1.44", spec)
		return append(host.DNSOptions, host.DNSSearch...)
	}

	assert.Equal(t, []string{"ndots:1", "no-tld-query", "dns.podman"}, resolver("Podman Engine", node))
	assert.Equal(t, []string{"ndots:1", "."}, resolver("Engine", node))
	assert.Empty(t, resolver("Podman Engine", engine.ContainerSpec{}), "a plain Compose project")
}

func TestOnlyAnEngineWithoutSubpathsMountsAFileFromItsDataFolder(t *testing.T) {
	spec := engine.ContainerSpec{
		Mounts: []engine.Mount{{Kind: engine.MountVolume, Source: "data", Target: "/app", ReadOnly: true}},
		Files:  []engine.File{{Path: "/app/settings"}},
	}
	file := func(api string) mount.Mount {
		mounts := createdOn(t, "Engine", api, spec).Mounts
		return mounts[len(mounts)-1]
	}

	assert.Equal(t, mount.Mount{
		Type: mount.TypeVolume, Source: "files", Target: "/app/settings", ReadOnly: true,
		VolumeOptions: &mount.VolumeOptions{Subpath: "0", NoCopy: true},
	}, file("1.45"))
	assert.Equal(t, mount.Mount{
		Type: mount.TypeBind, Source: "/var/lib/docker/volumes/files/_data/0", Target: "/app/settings", ReadOnly: true,
	}, file("1.44"))
}
