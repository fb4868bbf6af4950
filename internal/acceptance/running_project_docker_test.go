//go:build linux

package acceptance

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// notesProject is a user's own project: it has no guide and no exercises.
var notesProject = map[string]string{
	"compose.yaml": `
name: NAME
x-idle: &idle {image: "debian:trixie-slim", init: true, command: sleep infinity}
services:
  web: {image: ddsctl/node, command: [node, web]}
  db:
    <<: *idle
    environment: {PASSWORD: "${DB_PASSWORD:-none}"}
    volumes: ["data:/data"]
  search: {<<: *idle, profiles: [full], volumes: [/index]}
  deploy: {<<: *idle, profiles: [release], environment: {KEY: "${RELEASE_KEY:-}"}}
volumes: {data: {}}
`,
	"queue.yaml":   `services: {queue: {image: "debian:trixie-slim", init: true, command: sleep infinity}}`,
	"patient.yaml": `services: {web: {environment: {PATIENT: "yes"}}}`,
	"lab.yaml": `
version: 1
title: Notes
variants: {patient: {about: Waits longer., compose: patient.yaml}}
`,
	"slow.yaml": notesScenario + `
phases: [{name: slow, for: 2s, steps: [{inject: [delay, "client->web", --delay, 50ms]}]}]
`,
	"grow.yaml": notesScenario + `
variant: patient
phases: [{name: slow, for: 2s, steps: [{scale: {db: 3}}]}]
`,
}

const notesScenario = `
version: 1
title: A slow web server
lab: .
settle: 1s
workloads: [{name: users, target: "http://web:8080/", arrival: {rate: 20}, timeout: 10s}]
expect: ["errors < 50% during slow"]
`

// notes writes the project into a new folder, with the user's name for it, and returns the folder.
func (u *user) notes() string {
	folder := u.t.TempDir()
	for name, text := range notesProject {
		require.NoError(u.t, writeFile(filepath.Join(folder, name), strings.ReplaceAll(text, "NAME", u.name)))
	}

	return folder
}

// nodeIDs returns the IDs of the project's own containers, by their names.
func (u *user) nodeIDs(services ...string) map[string]string {
	ids := map[string]string{}
	for _, c := range u.state().Containers {
		if c.Helper() == "" && (services == nil || slices.Contains(services, c.Service)) {
			ids[c.Name] = c.ID
		}
	}

	return ids
}

// inShell returns the same user in a shell with further variables.
func (u user) inShell(variables ...string) *user {
	u.env = variables
	return &u
}

func (u *user) variableOf(node, name string) string {
	out, _ := u.run("lab", "exec", "--lab", u.name, node, "sh", "-c", "echo $"+name)
	return strings.TrimSpace(out)
}

func replaceIn(t *testing.T, file, old, replacement string) {
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Contains(t, string(text), old)
	require.NoError(t, writeFile(file, strings.ReplaceAll(string(text), old, replacement)))
}

func TestARunningProjectKeepsItsFilesProfilesAndVariables(t *testing.T) {
	owner := newShopkeeper(t, "as-started")
	folder := owner.notes()
	compose, slow := filepath.Join(folder, "compose.yaml"), filepath.Join(folder, "slow.yaml")
	owner.inShell("DB_PASSWORD=opensesame").run("lab", "up", folder, "--profile", "full",
		"-f", compose, "-f", filepath.Join(folder, "queue.yaml"))
	require.Len(t, owner.nodeIDs(), 4)

	keepsNodes := func(name string, use func(*user)) {
		t.Run(name, func(t *testing.T) {
			u := owner.on(t)
			before := u.nodeIDs()
			use(u)
			require.Equal(t, before, u.nodeIDs())
			require.True(t, u.isWhole())
		})
	}

	keepsNodes("lab up", func(u *user) {
		_, words := u.run("lab", "up", folder)
		require.Regexp(u.t, `(?s)keeps the options .*--profile full.*keeps the variables .*: DB_PASSWORD\n`, words)
		require.Contains(u.t, words, "nothing to change")
	})
	keepsNodes("lab apply", func(u *user) { u.run("lab", "apply", u.name) })
	keepsNodes("lab up after a reboot", func(u *user) {
		u.stopContainers()
		u.run("lab", "up", u.name)
	})

	// From here on, the files differ from the running project, and so does the shell.
	owner.run("lab", "scale", owner.name, "queue=2")
	replaceIn(t, compose, "{PASSWORD:", "{EDITED: \"yes\", PASSWORD:")
	replaceIn(t, compose, "  search:", "  index:")
	owner = owner.inShell("DB_PASSWORD=other")

	keepsNodes("scenario run", func(u *user) {
		_, words := u.run("scenario", "run", slow)
		require.Contains(u.t, words, "is used as it is running, although its files differ for db, ")
	})
	keepsNodes("scenario run --lab in another checkout", func(u *user) {
		u.run("scenario", "run", filepath.Join(u.notes(), "slow.yaml"), "--lab", u.name)
	})
	keepsNodes("scenario run after a reboot", func(u *user) {
		u.stopContainers()
		_, words := u.run("scenario", "run", slow)
		require.Contains(u.t, words, "runs on a private copy")
		require.False(u.t, u.isWhole(), "the project itself stays stopped")
		u.run("lab", "restart", "--lab", u.name)
	})
	keepsNodes("lab scale", func(u *user) {
		u.run("lab", "scale", u.name, "db=2")
		require.Equal(u.t, "opensesame", u.variableOf("db-2", "PASSWORD"))
		u.run("lab", "scale", u.name, "db=1")
	})

	owner.run("lab", "apply", owner.name)
	require.Equal(t, "other yes", owner.variableOf("db", "PASSWORD $EDITED"), "that was asked for")
}

func TestAScenarioGivesAProjectItsVariantAndItsReplicasBack(t *testing.T) {
	u := newShopkeeper(t, "given-back")
	folder := u.notes()
	u.inShell("DB_PASSWORD=opensesame").run("lab", "up", folder, "--profile", "full")
	u.run("lab", "scale", u.name, "web=2")
	before := u.nodeIDs("db", "search")

	_, words := u.run("scenario", "run", filepath.Join(folder, "grow.yaml"))
	require.Contains(t, words, "switches the variant of "+u.name)
	require.Equal(t, before, u.nodeIDs("db", "search"))
	require.Len(t, u.nodeIDs("web"), 2)
	status, _ := u.run("lab", "status", u.name, "-o", "json")
	require.NotContains(t, status, "patient")

	u.run("lab", "apply", u.name, "--variant", "patient")
	before = u.nodeIDs()
	u.run("scenario", "run", filepath.Join(folder, "slow.yaml"))
	require.Equal(t, before, u.nodeIDs(), "this scenario asks for no variant")
}

func TestTheVariablesOfAStartAreNoMoreExposedThanInTheNodes(t *testing.T) {
	u := newShopkeeper(t, "secrets")
	folder := u.notes()
	shell := u.inShell("DB_PASSWORD=opensesame", "RELEASE_KEY=inactive-secret", "UNRELATED=other-secret")
	out, words := shell.run("lab", "up", folder, "-o", "json")
	status, _ := u.run("lab", "status", u.name, "-o", "json")
	require.NotContains(t, out+words+status+fmt.Sprint(u.state()), "opensesame")

	var wire engine.Container
	for _, c := range u.state().Containers {
		require.Equal(t, c.Service == "db", strings.Contains(dockerOutput(t, "inspect", c.ID), "opensesame"), c.Name)
		if c.Helper() == engine.HelperWire {
			wire = c
		}
	}
	stored, err := u.client.ReadFile(t.Context(), wire.ID, "/etc/ddsctl/variables.json")
	require.NoError(t, err)
	require.JSONEq(t, `{"DB_PASSWORD": "opensesame"}`, string(stored), "no node has the others")

	mounts := dockerOutput(t, "inspect", wire.ID, "--format", `{{range .Mounts}}{{.Destination}} {{end}}`)
	require.NotContains(t, mounts, "/etc", "a volume could outlive the wire")
}

func TestTheProjectOfAnotherFolderIsRefused(t *testing.T) {
	u := newShopkeeper(t, "namesake")
	folder, other := u.notes(), u.notes()
	replaceIn(t, filepath.Join(other, "compose.yaml"), "  db:", "  cache:")
	u.run("lab", "up", folder)
	before := u.lives()

	var words string
	for _, args := range [][]string{
		{"scenario", "run", filepath.Join(other, "slow.yaml")},
		{"scenario", "measure", filepath.Join(other, "slow.yaml")},
		{"explore", other},
		{"lab", "apply", other},
		{"lab", "up", "-f", filepath.Join(other, "compose.yaml")},
		{"lab", "up", other},
	} {
		var code int
		_, words, code = u.try(args...)
		require.Equal(t, 1, code, args)
		require.Contains(t, words, u.name+" is already running, but it was started from "+folder, args)
		require.Equal(t, before, u.lives(), args)
	}

	link := filepath.Join(t.TempDir(), "link")
	require.NoError(t, os.Symlink(folder, link))
	nodes := u.nodeIDs()
	u.run("lab", "up", link)
	require.Equal(t, nodes, u.nodeIDs(), "another path to the same folder")

	advice := regexp.MustCompile("`ddsctl ([^`]+)`").FindAllStringSubmatch(words, -1)
	require.Len(t, advice, 2)
	u.run(strings.Fields(advice[0][1])...)
	u.run("lab", "down", u.name+"-2", "--volumes")
	require.Equal(t, nodes, u.nodeIDs())
	u.run(strings.Fields(advice[1][1])...)
	require.Len(t, u.nodeIDs("cache"), 1)

	_, words = u.run("lab", "down", u.name, "--volumes")
	require.Contains(t, words, "volume "+u.name+"_data stays: it was created for another folder")
	dockerOutput(t, "volume", "rm", u.name+"_data")
}

func TestALeftoverVolumeDoesNotKeepAProjectFromBeingAttached(t *testing.T) {
	u := newShopkeeper(t, "leftover")
	folder, data := u.notes(), u.name+"_data"
	u.run("lab", "up", folder)
	u.run("lab", "exec", "--lab", u.name, "db", "sh", "-c", "echo precious >/data/notes")
	u.run("fault", "inject", "delay", "--lab", u.name, "client->db", "--delay", "50ms")
	u.run("lab", "down", u.name, "--keep-volumes")

	// This is what `docker compose up` creates.
	project, db := engine.LabelProject+"="+u.name, u.name+"-db-1"
	dockerOutput(t, "network", "create", "--label", project, u.name+"_default")
	t.Cleanup(func() {
		_ = u.command(context.Background(), "detach", u.name).Run()
		_ = exec.Command("docker", "rm", "--force", db).Run() // the test removes it, unless it fails
		dockerOutput(t, "network", "rm", u.name+"_default")
		dockerOutput(t, "volume", "rm", "--force", data)
	})
	dockerOutput(t, "run", "--detach", "--init", "--name", db, "--network", u.name+"_default",
		"--label", project, "--label", engine.LabelService+"=db", "--label", engine.LabelNumber+"=1",
		"--volume", data+":/data", "debian:trixie-slim", "sleep", "infinity")

	_, words, code := u.try("detach", u.name)
	require.Equal(t, 1, code)
	require.Contains(t, words, u.name+" is not attached")
	require.NotContains(t, words, "lab down")

	_, words = u.run("attach", u.name)
	require.Contains(t, words, u.name+" is attached")
	faults, _ := u.run("fault", "list", u.name, "-o", "json")
	require.JSONEq(t, "[]", faults, "those of the earlier lab are not for this project")

	dockerOutput(t, "rm", "--force", db)
	u.run("detach", u.name)
	notes := dockerOutput(t, "run", "--rm", "--volume", data+":/data", "debian:trixie-slim", "cat", "/data/notes")
	require.Equal(t, "precious", notes)
}

func TestAFailedResumeKeepsTheLearnersCopy(t *testing.T) {
	u := newShopkeeper(t, "resume")
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	address := taken.Addr().(*net.TCPAddr)
	require.NoError(t, taken.Close())

	folder := filepath.Join(t.TempDir(), "mine")
	u.run("lab", "init", "https-sidecar", folder)
	replaceIn(t, filepath.Join(folder, "nginx.conf"), "keepalive 16", "keepalive 17")
	replaceIn(t, filepath.Join(folder, "compose.yaml"), "20200", fmt.Sprint(address.Port))
	u.run("lab", "up", folder, "--name", u.name)

	runsTheCopy := func() {
		config, _ := u.run("lab", "exec", "--lab", u.name, "nginx", "cat", "/etc/nginx/conf.d/default.conf")
		require.Contains(t, config, "keepalive 17")
	}
	failToResume := func() (words string) {
		u.stopContainers()
		taken, err = net.ListenTCP("tcp", address)
		require.NoError(t, err)
		t.Cleanup(func() { _ = taken.Close() })

		for range 2 {
			_, words, _ = u.try("lab", "up", "https-sidecar", "--name", u.name)
			require.Regexp(t, "(?s)resuming it from "+folder+".*host port already in use", words)
		}
		return words
	}

	failToResume()
	require.NoError(t, taken.Close())
	u.run("lab", "up", "https-sidecar", "--name", u.name)
	runsTheCopy()

	u.run(strings.Fields(adviceIn(t, failToResume()))...)
	runsTheCopy()

	_, words := u.run("lab", "up", "https-sidecar", "--name", u.name, "--free-ports")
	require.Contains(t, words, "now runs the original files instead of those in "+folder)
	u.run(strings.Fields(adviceIn(t, words))...)
	runsTheCopy()
}

func TestAnApplicationThatIsOnlyReadyThroughItsSidecarRestarts(t *testing.T) {
	u := newShopkeeper(t, "restart")
	u.up("https-sidecar")

	for _, nodes := range [][]string{nil, {"legacy"}} {
		u.run(append([]string{"lab", "restart", "--lab", u.name}, nodes...)...)
		u.watchUntilItWorks(openLab(t, "https-sidecar"))
	}
}
