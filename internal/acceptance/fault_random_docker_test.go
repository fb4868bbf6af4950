//go:build linux

package acceptance

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/docker"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/netlab"
)

// mesh has two networks, one with IPv6 and one with a subnet but no gateway, a service with replicas, and a node in the
// network namespace of another one. As in dualStack, the subnets are none that Docker hands out by itself.
const mesh = `
services:
  a: &web {image: ddsctl/node, command: [node, web], networks: [front]}
  b: {<<: *web, networks: [front, back]}
  c: {<<: *web, networks: [back]}
  w: {<<: *web, networks: [back], deploy: {replicas: 2}}
  side: {image: ddsctl/node, command: [node, web, --listen, ":8081"], network_mode: "service:b"}
networks:
  front: {ipam: {config: [{subnet: 10.213.94.0/24}]}}
  back: {enable_ipv6: true, ipam: {config: [{subnet: 10.213.95.0/24}, {subnet: "fd95:27::/64"}]}}
`

// Random sequences of faults, restarts, recreations and scalings, by ddsctl and by other tools. After each step, the
// nodes that can reach each other are exactly those that `fault list` leaves connected. `make faults-test` runs many.
func TestRandomFaultsAreWhatTheListSays(t *testing.T) {
	client := dockerEngine(t)
	rounds, err := strconv.Atoi(cmp.Or(os.Getenv("DDSCTL_FAULT_ROUNDS"), "1"))
	require.NoError(t, err)
	first, err := strconv.Atoi(cmp.Or(os.Getenv("DDSCTL_FAULT_FIRST"), "1"))
	require.NoError(t, err)
	binary, err := built()
	require.NoError(t, err)
	m := &meshed{t: t, engine: client, binary: binary, name: projectName("mesh"), folder: filepath.Join(t.TempDir(), "lab")}
	require.NoError(t, os.MkdirAll(m.folder, 0o700))
	require.NoError(t, writeFile(filepath.Join(m.folder, "compose.yaml"), mesh))
	t.Cleanup(func() {
		m.ddsctl("lab", "down", m.name)
		leftNothing(t, client, m.name)
	})
	m.ddsctl("lab", "up", m.folder, "--name", m.name)
	m.compare("at the start")
	limits := m.limits()
	for seed := first; seed < first+rounds; seed++ {
		m.random = rand.New(rand.NewPCG(uint64(seed), 0))
		for step := range 6 {
			m.compare(fmt.Sprintf("seed %d, step %d: %s", seed, step+1, m.step()))
		}
		m.ddsctl("fault", "heal", m.name, "--all")
		m.ddsctl("lab", "scale", m.name, "w=2")
		m.ddsctl("lab", "up", m.folder, "--name", m.name)
		require.Empty(t, m.faults())
		m.compare(fmt.Sprintf("seed %d, healed", seed))
		require.Equal(t, limits, m.limits())
	}
}

type meshed struct {
	t                    *testing.T
	engine               *docker.Client
	binary, name, folder string
	random               *rand.Rand
}

func (m *meshed) ddsctl(args ...string) string {
	m.t.Helper()
	out, err := m.try(m.binary, args...)
	require.NoError(m.t, err, "ddsctl %s: %s", strings.Join(args, " "), out)
	return out
}

func (m *meshed) try(program string, args ...string) (string, error) {
	cmd := exec.Command(program, args...)
	cmd.Env = append(os.Environ(), "DOCKER_HOST="+m.engine.Address(), "DDSCTL_NODE_BINARY="+m.binary)
	var out, said bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &said
	err := cmd.Run()
	if err != nil {
		return out.String() + said.String(), err
	}
	return out.String(), nil
}

func (m *meshed) docker(args ...string) string {
	m.t.Helper()
	return dockerOutput(m.t, append([]string{"--host", m.engine.Address()}, args...)...)
}

func (m *meshed) faults() (all []telemetry.Fault) {
	m.t.Helper()
	require.NoError(m.t, json.Unmarshal([]byte(m.ddsctl("fault", "list", m.name, "-o", "json")), &all))
	return all
}

// nodes returns the lab's containers by the names of their nodes.
func (m *meshed) nodes() map[string]engine.Container {
	m.t.Helper()
	state, err := m.engine.State(m.t.Context(), m.name)
	require.NoError(m.t, err)
	names := engine.NodeNames(state.Containers)
	nodes := map[string]engine.Container{}
	for _, c := range state.Containers {
		if c.Helper() == "" {
			nodes[names[c.ID]] = c
		}
	}
	return nodes
}

// limits returns the settings that faults change, of each node.
func (m *meshed) limits() map[string][2]int64 {
	m.t.Helper()
	all := map[string][2]int64{}
	for name, c := range m.nodes() {
		detail, err := m.engine.Detail(m.t.Context(), c.ID)
		require.NoError(m.t, err)
		all[name] = [2]int64{detail.NanoCPUs, detail.MemoryBytes}
	}
	return all
}

// step makes one random change and describes it.
func (m *meshed) step() string {
	nodes := m.nodes()
	names := slices.Sorted(maps.Keys(nodes))
	pick := func() string { return names[m.random.IntN(len(names))] }
	inject := func(args ...string) string {
		args = append([]string{"fault", "inject", args[0], m.name}, args[1:]...)
		out, err := m.try(m.binary, args...)
		if err != nil { // such as a second kill of the same node: ddsctl gives the reason, and nothing changes
			return strings.Join(args, " ") + " was refused: " + strings.TrimSpace(out)
		}
		return strings.Join(args, " ")
	}
	// link returns two nodes that share a network.
	link := func() (string, string) {
		for {
			if a, b := pick(), pick(); a != b && len(common(nodes[a], nodes[b])) > 0 {
				return a, b
			}
		}
	}
	switch m.random.IntN(12) {
	case 0:
		a, b := link()
		return inject("cut", a+"->"+b)
	case 1, 2:
		return inject("isolate", pick())
	case 3:
		a, b := link()
		return inject("partition", a, b)
	case 4:
		return inject("pause", pick())
	case 5:
		return inject("kill", pick())
	case 6, 7:
		active := m.faults()
		if len(active) == 0 {
			return inject("cut", "b<->w")
		}
		f := active[m.random.IntN(len(active))]
		m.ddsctl("fault", "heal", m.name, f.ID)
		return "heal " + f.Kind + " " + f.Target
	case 8:
		// The namespace of b has another node in it, which the engine leaves without a network.
		name := names[m.random.IntN(len(names))]
		if name == "b" || nodes[name].Phase != engine.PhaseRunning {
			name = "c"
		}
		if nodes[name].Phase != engine.PhaseRunning {
			return "nothing"
		}
		m.docker("restart", "-t", "0", nodes[name].ID)
		return "docker restart " + name
	case 9:
		if nodes["a"].Phase != engine.PhaseRunning {
			return "nothing"
		}
		m.docker("rm", "-f", nodes["a"].ID)
		m.ddsctl("lab", "up", m.folder, "--name", m.name)
		return "remove a, and lab up"
	default:
		to := fmt.Sprintf("w=%d", 1+m.random.IntN(3))
		m.ddsctl("lab", "scale", m.name, to)
		return "scale " + to
	}
}

// compare waits until the nodes that reach each other are those that the faults leave connected.
func (m *meshed) compare(when string) {
	m.t.Helper()
	m.t.Log(when)
	var wrong []string
	for deadline := time.Now().Add(time.Minute); ; {
		nodes, faults := m.nodes(), m.faults()
		wrong = nil
		for pair, reached := range m.measure(nodes) {
			if want := connected(nodes, faults, pair[0], pair[1]); want != reached {
				wrong = append(wrong, fmt.Sprintf("%s reaches %s: %v, and the faults say %v", pair[0], pair[1], reached, want))
			}
		}
		if len(wrong) == 0 {
			return
		}
		if time.Now().After(deadline) {
			slices.Sort(wrong)
			require.Fail(m.t, when, "%s\n%s", strings.Join(wrong, "\n"), m.ddsctl("fault", "list", m.name))
		}
	}
}

// measure requests a page from each node to each other, on all addresses on their common networks.
func (m *meshed) measure(nodes map[string]engine.Container) map[[2]string]bool {
	var mu sync.Mutex
	var asked sync.WaitGroup
	reached := map[[2]string]bool{}
	for from, source := range nodes {
		if source.Phase != engine.PhaseRunning && source.Phase != engine.PhasePaused || source.NetworkOf != "" {
			continue
		}
		pid, err := strconv.Atoi(m.docker("inspect", "--format", "{{.State.Pid}}", source.ID))
		require.NoError(m.t, err)
		if pid == 0 {
			continue
		}
		namespace := netlab.Enter(m.t, pid, netip.Addr{})
		for to, target := range nodes {
			if to == from || target.NetworkOf != "" {
				continue
			}
			for _, address := range common(source, target) {
				asked.Go(func() {
					ok := answers(namespace, netip.AddrPortFrom(address, 8080))
					mu.Lock()
					defer mu.Unlock()
					before, known := reached[[2]string{from, to}]
					reached[[2]string{from, to}] = ok && (before || !known)
				})
			}
		}
	}
	asked.Wait()
	return reached
}

func common(a, b engine.Container) (addresses []netip.Addr) {
	for network, address := range b.Addresses {
		if !a.Addresses[network].IsValid() {
			continue
		}
		for _, address := range []netip.Addr{address, b.IPv6[network]} {
			if address.IsValid() {
				addresses = append(addresses, address)
			}
		}
	}
	return addresses
}

func answers(from *netlab.Namespace, at netip.AddrPort) bool {
	const timeout = 1500 * time.Millisecond
	var conn net.Conn
	if err := from.Run(func() (err error) {
		conn, err = net.DialTimeout("tcp", at.String(), timeout)
		return err
	}); err != nil {
		return false
	}
	defer conn.Close()
	if err := conn.SetDeadline(time.Now().Add(timeout)); err != nil {
		return false
	}
	if _, err := io.WriteString(conn, "GET / HTTP/1.0\r\n\r\n"); err != nil {
		return false
	}
	_, err := conn.Read(make([]byte, 1))
	return err == nil
}

// connected reports whether one node can get a response from the other, according to the faults and the engine.
func connected(nodes map[string]engine.Container, faults []telemetry.Fault, from, to string) bool {
	if nodes[to].Phase != engine.PhaseRunning {
		return false
	}
	for _, f := range faults {
		switch f.Kind {
		case "cut", "isolate", "partition":
			if cuts(nodes, f.Target, from, to) || cuts(nodes, f.Target, to, from) {
				return false
			}
		case "pause", "kill":
			if f.Verified == string(wire.Yes) && slices.Contains(f.Nodes, to) {
				return false
			}
		}
	}
	return true
}

// cuts reports whether a link fault drops packets from one node to the other.
func cuts(nodes map[string]engine.Container, target, from, to string) bool {
	f, err := wire.ParseTarget(target)
	if err != nil {
		return false
	}
	in := func(names []string, node string) bool {
		return slices.ContainsFunc(names, func(name string) bool {
			service := nodes[node].Service
			return name == node || name == service || name == wire.Any || name == "side" && node == "b" ||
				name == engine.ReplicaName(service, nodes[node].Number)
		})
	}
	if len(f.Sets) > 0 {
		for i, set := range f.Sets {
			for j, other := range f.Sets {
				if i != j && in(set, from) && in(other, to) {
					return true
				}
			}
		}
		return false
	}
	return in(f.From, from) && in(f.To, to) || f.Both && in(f.From, to) && in(f.To, from)
}
