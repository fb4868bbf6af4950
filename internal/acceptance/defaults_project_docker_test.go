//go:build linux

package acceptance

import (
	"io/fs"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// projectPassword is in the project's .env, and its web server logs it.
const projectPassword = "plumTiger4471"

// The requests of the project's workloads. testdata/defaults/app/db.py explains the paths.
const (
	addOrder          = "method: POST, path: /orders, body: test"
	addToStoredOrders = "method: POST, path: /orders/stored/edited, body: test"
)

// idleState is how a project that is not running was left.
type idleState string

const (
	projectDown    idleState = "down"
	projectStopped idleState = "stopped"
	// projectExternal is down. Docker Compose has created one of its volumes, and another one is external.
	projectExternal idleState = "external"
)

// valuedProject is testdata/defaults: a project with data, an image, a secret and a mail provider.
type valuedProject struct {
	*ownProject
	idle    idleState
	mailURL string
	mails   *atomic.Int64
	reports string // the folder for reports that a flag names
	home    string // XDG_STATE_HOME

	stored []string  // the volumes with data
	want   valuables // what they were before any command
}

// valuables is what no command may change.
type valuables struct {
	Volumes, MountedFolder, Image string
}

func newValuedProject(t *testing.T, idle idleState) *valuedProject {
	p := &valuedProject{ownProject: newOwnProject(t, "safe-"+string(idle)), idle: idle, mails: new(atomic.Int64)}
	images := supply.New(p.client, supply.Options{Address: p.client.Address()})
	_, err := images.Ensure(t.Context(), []supply.Request{{Ref: "ddsctl/python"}}, nil)
	require.NoError(t, err)

	p.reports, p.home = t.TempDir(), t.TempDir()
	p.env = []string{"XDG_STATE_HOME=" + p.home}
	p.startMailProvider()
	t.Cleanup(p.removeEverything)

	return p
}

// startMailProvider listens on the address at which containers reach this machine.
func (p *valuedProject) startMailProvider() {
	host := dockerOutput(p.t, "network", "inspect", "bridge", "--format", "{{(index .IPAM.Config 0).Gateway}}")
	if net.ParseIP(host) == nil { // some engines only report the subnet
		bridge, err := net.InterfaceByName("docker0")
		require.NoError(p.t, err)
		addresses, err := bridge.Addrs()
		require.NoError(p.t, err)
		require.NotEmpty(p.t, addresses)
		host, _, _ = strings.Cut(addresses[0].String(), "/")
	}
	listener, err := net.Listen("tcp", net.JoinHostPort(host, "0"))
	require.NoError(p.t, err)

	server := &httptest.Server{Listener: listener, Config: &http.Server{
		Handler:           http.HandlerFunc(func(http.ResponseWriter, *http.Request) { p.mails.Add(1) }),
		ReadHeaderTimeout: time.Minute,
	}}
	server.Start()
	p.t.Cleanup(server.Close)
	p.mailURL = strings.Replace(server.URL, host, "mail.test", 1)
}

// writeFiles writes the project, with workloads that send the request.
func (p *valuedProject) writeFiles(request string) {
	files := map[string]string{
		".env":       "MAIL_URL=" + p.mailURL + "\nDB_PASSWORD=" + projectPassword + "\n",
		".gitignore": ".env\nmounted\n",
	}
	for name, text := range textsBelow(p.t, "testdata/defaults") {
		files[name] = strings.ReplaceAll(text, "REQUEST", request)
	}
	if p.idle == projectExternal {
		files["compose.yaml"] = strings.Replace(files["compose.yaml"], "NAME-fixed}", "NAME-fixed, external: true}", 1)
	}

	p.write(files)
}

// textsBelow returns the contents of all files below a folder, by their relative paths.
func textsBelow(t *testing.T, folder string) map[string]string {
	texts := map[string]string{}
	if _, err := os.Stat(folder); os.IsNotExist(err) {
		return texts
	}

	root := os.DirFS(folder)
	require.NoError(t, fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		text, err := fs.ReadFile(root, name)
		texts[name] = string(text)
		return err
	}))
	return texts
}

// createAfresh builds the image with Docker, starts the project, stores an order, and leaves the project idle.
func (p *valuedProject) createAfresh() {
	p.removeEverything()
	for _, folder := range []string{p.folder, p.home} {
		require.NoError(p.t, os.RemoveAll(folder))
	}
	p.writeFiles(addOrder)
	p.write(map[string]string{"image/version": "built for NAME", "mounted/orders": ""})
	p.commitFiles()
	image := p.buildImage()

	if p.idle == projectExternal {
		dockerOutput(p.t, "volume", "create", p.name+"-fixed")
		dockerOutput(p.t, "volume", "create", p.name+"_named",
			"--label", "com.docker.compose.project="+p.name, "--label", "com.docker.compose.volume=named")
	}
	p.start()
	p.storeOrder()
	p.stored = slices.Sorted(slices.Values(p.note()))
	require.Len(p.t, p.stored, 4)
	p.makeIdle()

	if p.imageID() != image { // the case of `lab up` reports this; the others need the user's image, too
		p.buildImage()
	}
	p.write(map[string]string{"image/version": "edited"})
	p.want = p.valuables()
	require.Equal(p.t, len(p.stored), strings.Count(p.want.Volumes, "precious"), p.want.Volumes)
	require.Contains(p.t, p.want.MountedFolder, "precious")
}

func (p *valuedProject) commitFiles() {
	const commit = "-c user.name=test -c user.email=test@example.org commit -qm start"
	for _, args := range []string{"init -q", "add .", commit} {
		git := exec.CommandContext(p.t.Context(), "git", strings.Fields(args)...)
		git.Dir, git.Env = p.folder, append(os.Environ(), "GIT_CONFIG_GLOBAL="+os.DevNull)
		out, err := git.CombinedOutput()
		require.NoError(p.t, err, "git %s\n%s", args, out)
	}
}

func (p *valuedProject) buildImage() string {
	dockerOutput(p.t, "build", "--quiet", "--tag", p.name+"-db:dev", filepath.Join(p.folder, "image"))
	return p.imageID()
}

func (p *valuedProject) imageID() string {
	return dockerOutput(p.t, "images", "--quiet", "--no-trunc", p.name+"-db:dev")
}

// trust returns the flag without which ddsctl refuses an external volume.
func (p *valuedProject) trust() []string {
	if p.idle == projectExternal {
		return []string{"--trust"}
	}
	return nil
}

func (p *valuedProject) start() {
	p.run(append([]string{"lab", "up", p.folder}, p.trust()...)...)
}

// storeOrder places the owner's order through the web server, which mails a confirmation.
func (p *valuedProject) storeOrder() {
	const order = `
import socket, time, urllib.request
while socket.socket().connect_ex(("web", 8000)) or socket.socket().connect_ex(("db", 8000)):
    time.sleep(0.1)
urllib.request.build_opener(urllib.request.ProxyHandler({})).open("http://web:8000/orders", b"precious")`

	p.mails.Store(0)
	p.run("lab", "exec", "--lab", p.name, "db", "python3", "-c", order)
	require.Eventually(p.t, func() bool { return p.mails.Load() > 0 }, time.Minute, 50*time.Millisecond,
		"the project itself must reach the provider, or its silence would prove nothing")
}

// makeIdle takes the project back to its idle state, with its data.
func (p *valuedProject) makeIdle() {
	hasContainers := len(p.state().Containers) > 0
	switch {
	case p.idle == projectStopped && !hasContainers:
		p.start()
		p.stopContainers()
	case p.idle == projectStopped:
		p.stopContainers()
	case hasContainers:
		p.run("lab", "down", p.name, "--keep-volumes")
	}
}

func (p *valuedProject) isRunning() bool {
	return slices.ContainsFunc(p.state().Containers, engine.Container.Running)
}

// gotARequest reports whether the database of the project, or of a copy, has logged a request since a time.
func (p *valuedProject) gotARequest(since time.Time) bool {
	running := dockerOutput(p.t, "ps", "--quiet", "--filter", "name="+p.name)
	return slices.ContainsFunc(strings.Fields(running), func(id string) bool {
		logs := exec.CommandContext(p.t.Context(), "docker", "logs", "--since", since.Format(time.RFC3339Nano), id)
		log, _ := logs.Output() // the container may be gone
		return strings.Contains(string(log), "got a request")
	})
}

// valuables reads the data and the image without ddsctl.
func (p *valuedProject) valuables() valuables {
	line := []string{"run", "--rm", "--network=none", "--user=root", "--entrypoint=sh"}
	for _, name := range p.existing(p.stored) {
		line = append(line, "--volume", name+":/volumes/"+name+":ro")
	}
	line = append(line, "--volume", filepath.Join(p.folder, "mounted")+":/mounted:ro", "ddsctl/python", "-c",
		"grep -rs '' /volumes | sort | uniq -c; echo ===; grep -r '' /mounted | sort | uniq -c")

	volumes, folder, _ := strings.Cut(dockerOutput(p.t, line...), "===")
	return valuables{Volumes: volumes, MountedFolder: folder, Image: p.imageID()}
}

// removeEverything removes the project, and whatever its copies have left.
func (p *valuedProject) removeEverything() {
	for _, kind := range []struct{ list, remove string }{
		{"ps --all", "rm --force --volumes"}, {"network ls", "network rm"}, {"volume ls", "volume rm"},
	} {
		found := dockerOutput(p.t, append(strings.Fields(kind.list), "--quiet", "--filter", "name="+p.name)...)
		if found != "" {
			dockerOutput(p.t, strings.Fields(kind.remove+" "+found)...)
		}
	}
	clear(p.volumes)

	for _, tag := range p.tags() {
		dockerOutput(p.t, "rmi", tag)
	}
}
