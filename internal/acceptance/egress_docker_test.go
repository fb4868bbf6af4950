//go:build linux

package acceptance

import (
	"context"
	"encoding/json"
	"fmt"
	"html"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/nftables"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/scenarios/live"
)

// mailProvider is a service on the engine's host, at the address that containers know as host-gateway.
type mailProvider struct {
	address netip.AddrPort
	calls   atomic.Int64
}

// newMailProvider starts a provider, and writes its port into the engineer's .env.
func newMailProvider(e engineer) *mailProvider {
	bridge, _, err := e.client.OnNetwork(e.t.Context(), "", "bridge")
	require.NoError(e.t, err)
	gateway := bridge.Subnets[0].Addr().Next()
	listener, err := new(net.ListenConfig).Listen(e.t.Context(), "tcp", netip.AddrPortFrom(gateway, 0).String())
	if err != nil {
		e.t.Skipf("needs an engine on this machine: %v", err)
	}

	p := &mailProvider{address: netip.MustParseAddrPort(listener.Addr().String())}
	count := http.HandlerFunc(func(http.ResponseWriter, *http.Request) { p.calls.Add(1) })
	server := &httptest.Server{Listener: listener, Config: &http.Server{Handler: count}}
	server.Start()
	e.t.Cleanup(server.Close)

	require.NoError(e.t, writeFile(filepath.Join(e.dir, ".env"), "MAIL_PORT="+p.port()+"\n"))
	return p
}

func (p *mailProvider) port() string { return strconv.Itoa(int(p.address.Port())) }

// requireNoFence fails the test if the host's firewall has a table for a project. Only root can see that.
func requireNoFence(t *testing.T, project string) {
	t.Helper()
	if os.Geteuid() != 0 {
		return
	}
	conn := &nftables.Conn{}
	tables, err := conn.ListTables()
	require.NoError(t, err)
	for _, table := range tables {
		if _, err := conn.ListChain(table, "retired"); err != nil { // empty ones wait for labs that delay packets
			require.NotContains(t, table.Name, project)
		}
	}
}

func TestACopyStaysClosedFromItsFirstNodeToItsRemoval(t *testing.T) {
	e := engineerWith(t, "closed", "outside")
	mail := newMailProvider(e)
	e.run("lab", "up", e.dir)
	require.EqualValues(t, 3, mail.calls.Swap(0), "the project itself is open")
	original := e.state()
	neighbour := helper.AddressOf(original, original.Containers[indexOfService(original, "web")]).String()

	box, err := sandbox.New(e.temp)
	require.NoError(t, err)
	inside := *e.user
	inside.name, inside.env = box.Name(e.name), append([]string{"DDSCTL_SANDBOX=" + box.Path()}, e.env...)
	t.Cleanup(func() { _ = inside.command(context.Background(), "lab", "down", inside.name, "--volumes").Run() })
	call := func(node, host, port string) string {
		out, _ := inside.run("lab", "exec", node, "--", "python3", "/app/call.py", "tcp", host, port)
		return out
	}

	inside.run("lab", "up", e.dir)
	inside.run("lab", "scale", "db=2")
	inside.run("lab", "restart", "legacy")
	inside.run("traffic", "start", "--target", "http://"+mail.address.String()+"/", "--rate", "5")
	require.Equal(t, "refused\n", call("web", neighbour, "8000"))

	state := inside.state()
	published := state.Containers[indexOfService(state, "web")].Ports[0]
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet,
		fmt.Sprintf("http://127.0.0.1:%d/", published.Host), nil)
	require.NoError(t, err)
	response, err := http.DefaultClient.Do(request)
	require.NoError(t, err)
	require.NoError(t, response.Body.Close())

	inside.run("fault", "inject", "delay", "*->*", "--delay", "20ms")
	inside.run("fault", "inject", "duplicate", "web->db", "--probability", "50%")
	require.Equal(t, "answered\n", call("web", "db", "8000"))
	require.Equal(t, "refused\n", call("web", "mail.test", mail.port()))

	wire, err := helper.Find(state, engine.HelperWire)
	require.NoError(t, err)
	require.NoError(t, e.client.KillContainer(t.Context(), wire.ID, "KILL"))
	require.Equal(t, "refused\n", call("web", "mail.test", mail.port()))

	lab, err := live.Open(t.Context(), e.client, inside.name, live.Options{Address: e.client.Address()})
	require.NoError(t, err)
	defer func() { require.NoError(t, lab.Close()) }()
	refused, err := lab.Refused(t.Context())
	require.NoError(t, err)
	require.NotEmpty(t, refused)
	port := mail.address.Port()
	require.Equal(t, egress.Refusals{
		{From: "client", Host: mail.address.Addr().String(), Port: port, Protocol: "tcp", Count: refused[0].Count},
		{From: "db", Host: "mail.test", Port: port, Protocol: "tcp", Count: 2},
		{From: "job", Host: "mail.test", Port: port, Protocol: "udp", Count: 1},
		{From: "legacy", Host: "mail.test", Port: port, Protocol: "tcp", Count: 2},
		{From: "web", Host: neighbour, Port: 8000, Protocol: "tcp", Count: 1},
		{From: "web", Host: "mail.test", Port: port, Protocol: "tcp", Count: 3},
	}, refused)
	require.Zero(t, mail.calls.Load())

	e.commit("lab.yaml", e.read("lab.yaml")+"allow_hosts: ['mail.test:"+mail.port()+"']\n")
	inside.run("lab", "up", e.dir)
	require.Equal(t, "answered\n", call("web", "mail.test", mail.port()))
	require.Equal(t, "refused\n", call("web", neighbour, "8000"))

	inside.run("lab", "down", inside.name, "--volumes")
	requireNoFence(t, inside.name)
}

// outsideScenario only waits. Its lab is the project of outside.txtar.
const outsideScenario = `version: 1
title: Wait
lab: .
phases:
  - {name: calm, for: 2s}
`

func TestEveryResultListsTheRefusedConnections(t *testing.T) {
	e := engineerWith(t, "refused", "outside")
	mail := newMailProvider(e)
	e.commit("lab.yaml", e.read("lab.yaml")+`workloads:
  - {name: users, target: "http://web:8000/", timeout: 500ms, arrival: {rate: 10}}
experiments:
  - {name: hang, label: web hangs, steps: [{inject: [pause, web]}], window: 2s, figure: errors, value: failed}
`)
	e.commit("wait.yaml", outsideScenario)
	scenario, page := filepath.Join(e.dir, "wait.yaml"), filepath.Join(t.TempDir(), "page.html")
	line := "db -> mail.test:" + mail.port() + " (tcp), once"

	out, said, _ := e.try("scenario", "run", scenario, "--repeat", "2", "-o", "json")
	var runs []struct {
		Refused egress.Refusals `json:"refused_connections"`
	}
	require.NoError(t, json.Unmarshal([]byte(out), &runs), said)
	require.Len(t, runs, 2)
	require.Contains(t, runs[0].Refused.String(), line)
	require.NotContains(t, runs[1].Refused.String(), "db ->", "db only calls when it starts")

	out, said, _ = e.try("explore", e.dir, "--only", "pause web", "--hold", "1s", "-o", "junit", "--html", page)
	require.Contains(t, html.UnescapeString(out), line, said)
	written, err := os.ReadFile(page)
	require.NoError(t, err)
	require.Contains(t, html.UnescapeString(string(written)), line)

	e.commit("app/call.py", e.read("app/call.py")+"# changed\n")
	out, said, _ = e.try("experiment", e.dir, "--before", "HEAD~1", "-o", "markdown")
	require.Regexp(t, `db -> mail\.test:`+mail.port()+` \(tcp\), \d*[02468] times`, out, "once in each start: %s", said)
	require.Zero(t, mail.calls.Load())

	out, said, _ = e.try("scenario", "run", scenario, "--allow-host", "mail.test")
	require.NotContains(t, out+said, "were refused")
	require.EqualValues(t, 3, mail.calls.Load(), said)

	e.commit("app/call.py", e.read("app/call.py")+"import os\nos.kill(os.getppid(), 9)\n")
	_, said, code := e.try("scenario", "run", scenario)
	require.NotZero(t, code)
	require.Contains(t, said, "-> mail.test:"+mail.port(), "a start that fails names them too")
	requireNoFence(t, e.name)
}

func TestAnExperimentSendsNoMailThroughTheRealProvider(t *testing.T) {
	e := engineerWith(t, "mailer", "mailer")
	mail := newMailProvider(e)
	e.commit("lab.yaml", e.read("lab.yaml")+`experiments:
  - {name: hang, label: db hangs, steps: [{inject: [pause, db]}], window: 2s, figure: errors, value: failed}
`)
	e.commit("app/web.py", strings.Replace(e.read("app/web.py"), `502, b"no database"`, `200, b"please try later"`, 1))

	out, said, _ := e.try("experiment", e.dir, "--before", "HEAD~1")
	require.Regexp(t, `web -> mail\.example\.org:`+mail.port()+` \(tcp\), \d+ times`, out, said)
	require.Zero(t, mail.calls.Load())
	requireNoFence(t, e.name)
}

func indexOfService(state engine.State, service string) int {
	return slices.IndexFunc(state.Containers, func(c engine.Container) bool { return c.Service == service })
}
