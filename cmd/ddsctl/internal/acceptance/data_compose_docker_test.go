//go:build unix

package acceptance

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// projectState is who runs a project.
type projectState int

const (
	absent projectState = iota
	running
	stopped
	withCompose // Docker Compose has started it
	attached    // the same, and ddsctl is attached
)

// projectStep is one thing that a user does with ddsctl, and with Docker Compose alone.
type projectStep struct {
	name    string
	from    []projectState
	to      projectState
	ddsctl  func(p *ownProject)
	compose func(p *ownProject)
}

var projectSteps = []projectStep{
	{"start", []projectState{absent, stopped}, running, labUp, composeUp},
	{"edit and apply", []projectState{running}, running,
		func(p *ownProject) { p.edit(); p.run("lab", "apply", p.folder) },
		func(p *ownProject) { p.edit(); composeUp(p) }},
	{"stop", []projectState{running}, stopped, stopAll, stopAll},
	{"run a scenario", []projectState{running}, running, runScenario, func(*ownProject) {}},
	{"run a scenario while attached", []projectState{attached}, attached, runScenario, func(*ownProject) {}},
	{"down with the volumes kept", []projectState{running, stopped}, absent,
		func(p *ownProject) { p.run("lab", "down", p.folder, "--keep-volumes") }, composeDown},
	{"attach", []projectState{absent, withCompose}, attached,
		func(p *ownProject) { composeUp(p); p.run("attach", p.name) }, composeUp},
	{"detach", []projectState{attached}, withCompose,
		func(p *ownProject) { p.run("detach", p.name) }, func(*ownProject) {}},
	{"down with both", []projectState{withCompose}, absent,
		func(p *ownProject) { composeDown(p); p.run("lab", "down", p.folder) }, composeDown},
}

func labUp(p *ownProject)       { p.run("lab", "up", p.folder, "--profile", "full") }
func composeUp(p *ownProject)   { p.compose("up", "--detach") }
func composeDown(p *ownProject) { p.compose("down") }

// stopAll stops the containers as a reboot does.
func stopAll(p *ownProject) {
	for _, c := range p.state().Containers {
		require.NoError(p.t, p.client.StopContainer(p.t.Context(), c.ID, nil))
	}
}

func runScenario(p *ownProject) {
	const scenario = "version: 1\ntitle: Calm\nlab: .\nphases: [{name: calm, for: 1s}]\n"
	file := filepath.Join(p.folder, "calm.yaml")
	require.NoError(p.t, writeFile(file, scenario))
	p.run("scenario", "run", file)
}

// edit changes a variable of the database in the Compose file.
func (p *ownProject) edit() {
	file := filepath.Join(p.folder, "compose.yaml")
	text, err := os.ReadFile(file)
	require.NoError(p.t, err)
	require.NoError(p.t, writeFile(file, strings.Replace(string(text), ":-", ":-more-", 1)))
}

// randomSteps returns a sequence of steps that are possible one after another. The first one starts the project.
func randomSteps(seed uint64, count int) []projectStep {
	random := rand.New(rand.NewPCG(seed, 0))
	steps := []projectStep{projectSteps[0]}
	for len(steps) < count {
		step := projectSteps[random.IntN(len(projectSteps))]
		if slices.Contains(step.from, steps[len(steps)-1].to) {
			steps = append(steps, step)
		}
	}

	return steps
}

// markedProject is a project with markers: empty files in all its mounts.
type markedProject struct {
	*ownProject
	volumeOf map[string]string // by marker; "" for the bind mount
}

var markedFolders = map[string][]string{"db": {"/named", "/declared", "/data", "/bound"}, "search": {"/data"}}

// mark adds a marker to each mount of the running containers. It returns the markers that they can read.
func (p markedProject) mark(number int) (readable []string) {
	p.note()
	for _, c := range p.state().Containers {
		if markedFolders[c.Service] == nil || !c.Running() {
			continue
		}

		var script string
		for _, folder := range markedFolders[c.Service] {
			marker := fmt.Sprintf("%s/marker-%s-%d", folder, c.Service, number)
			p.volumeOf[marker] = c.Volumes[folder]
			script += fmt.Sprintf("touch %s && ls %s/marker-* && ", marker, folder)
		}

		var out bytes.Buffer
		spec := engine.ExecSpec{Command: []string{"sh", "-c", script + "true"}, User: "0", Stdout: &out, Stderr: &out}
		code, err := p.client.Exec(p.t.Context(), c.ID, spec)
		require.NoError(p.t, err)
		require.Zero(p.t, code, out.String())
		readable = append(readable, strings.Fields(out.String())...)
	}

	return readable
}

// surviving returns the markers whose volume or file exists, even if no container mounts it.
func (p markedProject) surviving() (markers []string) {
	var names []string
	for name := range p.volumes {
		names = append(names, name)
	}
	volumes := p.existing(names)

	for marker, volume := range p.volumeOf {
		_, err := os.Stat(filepath.Join(p.folder, marker))
		if err == nil || slices.Contains(volumes, volume) {
			markers = append(markers, marker)
		}
	}
	return markers
}

var dataSeeds = []uint64{1, 2, 3}

const stepsPerSeed = 12

func TestTheSeedsForAUsersDataPlayEveryStep(t *testing.T) {
	var played []string
	for _, seed := range dataSeeds {
		for _, step := range randomSteps(seed, stepsPerSeed) {
			played = append(played, step.name)
		}
	}

	for _, step := range projectSteps {
		require.Contains(t, played, step.name)
	}
}

func TestWhateverComposeKeepsDdsctlKeeps(t *testing.T) {
	for _, seed := range dataSeeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			reference := markedProject{newOwnProject(t, fmt.Sprint("compose-", seed)), map[string]string{}}
			ours := markedProject{newOwnProject(t, fmt.Sprint("ddsctl-", seed)), map[string]string{}}

			for i, step := range randomSteps(seed, stepsPerSeed) {
				t.Logf("step %d: %s", i, step.name)
				step.compose(reference.ownProject)
				step.ddsctl(ours.ownProject)

				readable, oursReadable := reference.mark(i), ours.mark(i)
				require.Equal(t, step.to == absent || step.to == stopped, len(readable) == 0)
				require.Subset(t, oursReadable, readable, "the markers that the services can read")
				require.Subset(t, ours.surviving(), reference.surviving(), "the markers that still exist")
			}
		})
	}
}
