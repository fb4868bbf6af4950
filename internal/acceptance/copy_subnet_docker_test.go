//go:build linux

package acceptance

import (
	"context"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// newProjectWithAddressesInFiles returns testdata/addresses-in-files, and the texts of its files.
func newProjectWithAddressesInFiles(t *testing.T, name string) (*ownProject, map[string]string) {
	p, files := newOwnProject(t, name), textsBelow(t, "testdata/addresses-in-files")
	files["app/latin.conf"] = "# f\xfcr die Datenbank\nhost=10.213.48.10\n"
	p.run("image", "build", "python")
	p.write(files)
	t.Cleanup(func() { _ = p.command(context.Background(), "lab", "down", p.name, "--volumes").Run() })
	return p, files
}

// takeSubnet leaves the project stopped, so that its network keeps the subnet.
func (p *ownProject) takeSubnet() {
	p.run("lab", "up", p.folder)
	p.stopContainers()
}

func TestAMovedCopyKeepsItsFilesAndGetsTheScenariosRequests(t *testing.T) {
	p, files := newProjectWithAddressesInFiles(t, "unedited")
	scenario := filepath.Join(p.folder, "steady.yaml")
	_, words := p.run("scenario", "run", scenario)
	require.NotContains(t, words, "in place of")

	p.takeSubnet()
	_, words = p.run("scenario", "run", scenario, "--keep")
	name, _ := p.copyState()
	t.Cleanup(func() { _ = p.command(context.Background(), "lab", "down", name).Run() })
	require.Contains(t, words, "in place of 10.213.48.0/24")

	for file, text := range files {
		if strings.Contains(file, "/") {
			assert.Equal(t, strings.TrimSpace(text), dockerOutput(t, "exec", name+"-web-1", "cat", "/"+file), file)
		}
	}
}

func TestACopyThatOnlyWorksOnItsOwnSubnetGetsNoVerdictOnAnother(t *testing.T) {
	p, _ := newProjectWithAddressesInFiles(t, "trusting")
	p.write(map[string]string{"app/trusted.conf": "10.213.48."})
	scenario := filepath.Join(p.folder, "steady.yaml")
	p.run("scenario", "run", scenario)

	p.takeSubnet()
	out, words, code := p.try("scenario", "run", scenario)
	require.Equal(t, exit.Failed, code, words)
	require.Empty(t, out)
	require.Regexp(t, `cannot keep the subnet 10\.213\.48\.0/24.* unhealthy before any fault.* of reads`, words)
	require.Contains(t, words, "free that subnet")
}

const labOnOldSubnet = `version: 1
title: Fixed addresses
workloads: [{name: users, target: "http://web:8080/", arrival: {rate: 5}}]
experiments:
  - name: outage
    label: db is paused
    steps: [{inject: [pause, db]}]
    figure: failed requests
    value: failed
    designs: [{label: one database}, {label: a second one, variant: second, should: help}]
variants: {second: {about: a second database, compose: second.yaml}}
`

func TestNoCommandJudgesACopyThatCallsItsOldSubnet(t *testing.T) {
	p := newAddressedProject(t, "stray")
	p.write(map[string]string{"lab.yaml": labOnOldSubnet, "second.yaml": "services: {db: {environment: {A: b}}}"})
	(&valuedProject{ownProject: p}).commitFiles()
	replaceIn(t, filepath.Join(p.folder, "compose.yaml"), "REVISION: old", "REVISION: new")
	p.takeSubnet()

	const calls = "web -> 10.213.47.10:8080 (tcp)"
	scenario := filepath.Join(p.folder, "calm.yaml")
	for _, c := range []struct {
		cause string
		args  []string
	}{
		{calls, []string{"scenario", "run", scenario}},
		{calls, []string{"explore", p.folder}},
		{calls, []string{"explore", p.folder, "--calls"}},
		{calls, []string{"experiment", p.folder}},
		{calls, []string{"experiment", p.folder, "--before=HEAD", "--fault=pause db"}},
		{calls, []string{"incident", p.folder}},
		{"the commands of its guide", []string{"lab", "test", p.folder}},
		{"its allowed hosts include", []string{"scenario", "run", scenario, "--allow-host=10.213.47.0/24"}},
	} {
		out, words, code := p.try(c.args...)
		said := strings.Join(strings.Fields(out+" "+words), " ")
		t.Log(c.args, "\n", out, words)
		assert.Equal(t, exit.Failed, code, c.args)
		for _, want := range []string{"cannot keep the subnet 10.213.47.0/24", c.cause, "free that subnet"} {
			assert.Contains(t, said, want, c.args)
		}
		assert.NotContains(t, said, "to allow a host", c.args)
	}
}

func TestTheSidesOfAnExperimentTakeTurnsOnTheirSubnet(t *testing.T) {
	p := newAddressedProject(t, "turns")
	(&valuedProject{ownProject: p}).commitFiles()
	replaceIn(t, filepath.Join(p.folder, "compose.yaml"), "REVISION: old", "REVISION: new")

	said := p.startExperiment()
	require.Contains(t, said, "so they take turns")
	require.NotContains(t, said, "in place of")
}
