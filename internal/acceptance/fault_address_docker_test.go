//go:build !windows

package acceptance

import (
	"bytes"
	"context"
	"net/http"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// dualStack has IPv4 and IPv6, and its IPv4 subnet has no gateway, which some engines then do not report.
// The subnet is outside 172.16.0.0/12 and 192.168.0.0/16, which Docker hands out to the labs of other tests.
const dualStack = `
services:
  a: &web {image: ddsctl/node, command: [node, web, --name, a], ports: ["127.0.0.1::8080"], networks: [net]}
  b: {<<: *web, command: [node, web, --name, b]}
  c: {<<: *web, command: [node, web, --name, c]}
networks:
  net:
    enable_ipv6: true
    ipam: {config: [{subnet: 10.213.93.0/24}, {subnet: "fd93:27::/64"}]}
`

// A fault affects the node that it names, on all its addresses, from other nodes and from the host, and follows the node when another tool
// restarts it with another address. Each effect is measured with requests, not read from ddsctl.
func TestALinkFaultBelongsToItsNode(t *testing.T) {
	client := dockerEngine(t)
	binary, err := built()
	require.NoError(t, err)
	name := projectName("address")
	folder := filepath.Join(t.TempDir(), "lab")
	require.NoError(t, os.MkdirAll(folder, 0o700))
	require.NoError(t, writeFile(filepath.Join(folder, "compose.yaml"), dualStack))
	ddsctl := func(args ...string) string {
		cmd := exec.Command(binary, args...)
		cmd.Env = append(os.Environ(), "DOCKER_HOST="+client.Address(), "DDSCTL_NODE_BINARY="+binary)
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s: %s", args, out)
		return string(out)
	}
	t.Cleanup(func() {
		ddsctl("lab", "down", name)
		leftNothing(t, client, name)
	})
	ddsctl("lab", "up", folder, "--name", name)

	ctx := context.Background()
	node := func(service string) engine.Container {
		state, err := client.State(ctx, name)
		require.NoError(t, err)
		for _, c := range state.Containers {
			if c.Service == service {
				return c
			}
		}
		t.Fatalf("no container of %s", service)
		return engine.Container{}
	}
	// reaches reports whether one node gets a response from the other at an address, which also has to be the right one.
	reaches := func(from string, to engine.Container, address netip.Addr) bool {
		var out bytes.Buffer
		url := "http://" + netip.AddrPortFrom(address, 8080).String() + "/"
		code, err := client.Exec(ctx, node(from).ID, engine.ExecSpec{Command: []string{"/ddsctl", "node", "fetch", "--timeout", "1s", url}, Stdout: &out})
		require.NoError(t, err)
		return code == 0 && strings.HasPrefix(out.String(), to.Service+" ")
	}
	all := func(from, to string) (reached []bool) {
		target := node(to)
		addresses := target.AllAddresses()
		require.Len(t, addresses, 2, "IPv4 and IPv6")
		for _, address := range addresses {
			reached = append(reached, reaches(from, target, address))
		}
		return reached
	}
	yes, no := []bool{true, true}, []bool{false, false}
	require.Eventually(t, func() bool { return all("a", "b")[0] && all("a", "c")[0] }, 20*time.Second, 100*time.Millisecond)

	ddsctl("fault", "inject", "cut", name, "a<->b")
	require.Equal(t, no, all("a", "b"), "neither IPv4 nor IPv6")
	require.Equal(t, yes, all("a", "c"))

	// b and c swap their addresses, and no ddsctl command runs afterwards. The engine gives the lowest free address to the first one that starts.
	before := node("b").AllAddresses()[0]
	second, order := time.Second, []string{"b", "c"}
	if before.Less(node("c").AllAddresses()[0]) {
		order = []string{"c", "b"}
	}
	for _, service := range order {
		require.NoError(t, client.StopContainer(ctx, node(service).ID, &second))
	}
	for _, service := range order {
		require.NoError(t, client.StartContainer(ctx, node(service).ID))
	}
	require.NotEqual(t, before, node("b").AllAddresses()[0])
	require.Eventually(t, func() bool { return !all("a", "b")[0] && all("a", "c")[0] }, 20*time.Second, 100*time.Millisecond, "the fault has followed b")
	require.Equal(t, no, all("a", "b"))

	ddsctl("fault", "heal", name, "--all")
	require.Equal(t, yes, all("a", "b"))

	url := regexp.MustCompile(`127\.0\.0\.1:\d+`).FindString(ddsctl("lab", "url", name, "b"))
	require.NotEmpty(t, url)
	get := func() error {
		once := &http.Client{Timeout: time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
		response, err := once.Get("http://" + url)
		if err == nil {
			err = response.Body.Close()
		}
		return err
	}
	require.NoError(t, get())
	ddsctl("fault", "inject", "isolate", name, "b")
	require.Error(t, get(), "the host is cut off too, although the network names no gateway")
	ddsctl("fault", "heal", name, "--all")
	require.Eventually(t, func() bool { return get() == nil }, 10*time.Second, 100*time.Millisecond)
}
