//go:build unix

package acceptance

import (
	"context"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/compose/composetest"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// databaseProject keeps data in every kind of mount. Its image declares the volume /data, as that of PostgreSQL does.
const databaseProject = `
name: NAME
services:
  db:
    image: ddsctl/redis
    command: [--appendonly, "yes"]
    environment: {LEVEL: "${LEVEL:-info}"}
    volumes: ["named:/named", /declared, "./bound:/bound"]
  search:
    image: ddsctl/redis
    profiles: [full]
volumes: {named: {}}
`

// ownProject is a user's own project in a folder.
type ownProject struct {
	*user
	folder  string
	volumes map[string]bool // that its containers were seen with
}

// newOwnProject writes the project, and removes all its objects at the end of the test.
func newOwnProject(t *testing.T, name string) *ownProject {
	p := &ownProject{user: newUser(t, name), volumes: map[string]bool{}}
	images := supply.New(p.client, supply.Options{Address: p.client.Address()})
	_, err := images.Ensure(t.Context(), []supply.Request{{Ref: "ddsctl/redis"}}, nil)
	require.NoError(t, err)

	p.env = []string{"XDG_STATE_HOME=" + t.TempDir()}
	p.folder = p.newFolder()
	t.Cleanup(p.remove)

	return p
}

func (p *ownProject) newFolder() string {
	folder := p.t.TempDir()
	text := strings.ReplaceAll(databaseProject, "NAME", p.name)
	require.NoError(p.t, writeFile(filepath.Join(folder, "compose.yaml"), text))
	require.NoError(p.t, os.Mkdir(filepath.Join(folder, "bound"), 0o755))
	return folder
}

// write adds files to the project's folder. NAME stands for its name, and FOLDER for its folder.
func (p *ownProject) write(files map[string]string) {
	own := strings.NewReplacer("NAME", p.name, "FOLDER", p.folder)
	for name, text := range files {
		file := filepath.Join(p.folder, name)
		require.NoError(p.t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(p.t, writeFile(file, own.Replace(text)))
	}
}

func (p *ownProject) remove() {
	ctx := context.Background()
	state, err := p.client.State(ctx, p.name)
	require.NoError(p.t, err)

	for _, c := range state.Containers {
		require.NoError(p.t, p.client.RemoveContainer(ctx, c.ID))
	}
	for _, n := range state.Networks {
		require.NoError(p.t, p.client.RemoveNetwork(ctx, n.ID))
	}
	for _, v := range state.Volumes {
		p.volumes[v.Name] = true
	}
	for name := range p.volumes {
		require.NoError(p.t, p.client.RemoveVolume(ctx, name))
	}
}

// compose runs Docker Compose in the project's folder.
func (p *ownProject) compose(args ...string) {
	p.t.Helper()
	program := composetest.Command(p.t.Context())
	if program == nil {
		p.t.Skip("Docker Compose is not installed; `bench/install.sh docker-compose` builds it")
	}

	line := slices.Concat(program[1:], []string{"--profile=full"}, args)
	cmd := exec.CommandContext(p.t.Context(), program[0], line...)
	cmd.Dir, cmd.Env = p.folder, append(os.Environ(), "DOCKER_HOST="+p.client.Address())
	out, err := cmd.CombinedOutput()
	require.NoError(p.t, err, "docker compose %v\n%s", args, out)
	p.note()
}

// note remembers the volumes that are mounted now, and returns their names.
func (p *ownProject) note() []string {
	var names []string
	for _, c := range p.state().Containers {
		if c.Helper() == "" {
			names = slices.AppendSeq(names, maps.Values(c.Volumes))
		}
	}
	for _, name := range names {
		p.volumes[name] = true
	}

	return names
}

// existing returns those of the volumes that exist.
func (u *user) existing(volumes []string) []string {
	claims, err := u.client.Claims(u.t.Context(), engine.Names{Volumes: volumes})
	require.NoError(u.t, err)

	var names []string
	for _, c := range claims {
		names = append(names, c.Name)
	}
	return names
}

// fill starts the project, stores a key in its database, and returns its volumes.
func (p *ownProject) fill() []string {
	p.run("lab", "up", p.folder)
	p.redis("set", "note", "precious")
	volumes := p.note()
	require.Len(p.t, volumes, 3)
	return volumes
}

func (p *ownProject) redis(args ...string) string {
	out, _ := p.run(append([]string{"lab", "exec", "--lab", p.name, "db", "redis-cli"}, args...)...)
	return strings.TrimSpace(out)
}

func TestAChangedVariableKeepsTheDatabase(t *testing.T) {
	p := newOwnProject(t, "variable")
	volumes := p.fill()

	p.env = append(p.env, "LEVEL=debug")
	p.run("lab", "apply", p.folder)
	level, _ := p.run("lab", "exec", "--lab", p.name, "db", "printenv", "LEVEL")
	require.Equal(t, "debug\n", level)
	require.Equal(t, "precious", p.redis("get", "note"))

	p.run("lab", "down", p.name, "--keep-volumes")
	_, words := p.run("lab", "up", p.folder)
	require.Equal(t, "precious", p.redis("get", "note"))
	require.Regexp(t, "lab down "+p.name+`\s+remove it again, and keep its data`, words)

	_, words = p.run("lab", "down", p.name, "--dry-run")
	require.NotContains(t, words, "would remove volume "+p.name+"_named")

	_, words = p.run("lab", "down", p.name, "--dry-run", "--volumes")
	for _, name := range volumes {
		require.Contains(t, words, "would remove volume "+name)
	}
	p.run("lab", "down", p.name, "--volumes")
	require.Empty(t, p.existing(volumes))
	require.True(t, p.state().Empty())
}

func TestAGuideDoesNotMakeDataDisposable(t *testing.T) {
	p := newOwnProject(t, "with-guide")
	p.run("lab", "init", "--from-compose", p.folder)
	volumes := p.fill()

	p.write(map[string]string{"guide.md": "# Team guide\n\nHow we deploy.\n"})
	for _, level := range []string{"2", "3"} {
		p.env = append(p.env, "LEVEL="+level)
		p.run("lab", "apply", p.folder)
		require.Equal(t, "precious", p.redis("get", "note"))
	}

	s := p.screen(24, 200, noColor, "lab", "down", p.name)
	s.waitFor(`Delete this data, too\? \[y/N\]`)
	s.press("\n")
	require.Zero(t, s.end())
	require.ElementsMatch(t, volumes, p.existing(volumes))
}

func TestLabDownAsksBeforeItDeletesAUsersVolumes(t *testing.T) {
	p := newOwnProject(t, "decision")
	volumes := p.fill()

	for _, answer := range []string{"\x03", "\n", "y\n"} {
		s := p.screen(24, 200, noColor, "lab", "down", p.name)
		s.waitFor(`Delete this data, too\? \[y/N\]`)
		for _, name := range volumes {
			require.Contains(t, s.all(), name)
		}
		s.press(answer)

		interrupted := answer == "\x03"
		require.Equal(t, interrupted, s.end() != 0)
		require.Equal(t, interrupted, len(p.state().Containers) > 0)
		require.Equal(t, answer == "y\n", len(p.existing(volumes)) == 0)
	}

	volumes = p.fill()
	require.Zero(t, p.screen(24, 200, noColor, "lab", "down", p.name, "--volumes").end())
	require.Empty(t, p.existing(volumes))
}

func TestLabDownInAnotherFolderKeepsTheFirstProjectsData(t *testing.T) {
	p := newOwnProject(t, "namesake")
	volumes, other := p.fill(), p.newFolder()

	for _, args := range [][]string{{"."}, {other, "--volumes"}, {p.name}} {
		cmd := p.command(t.Context(), append([]string{"lab", "down"}, args...)...)
		cmd.Dir = other
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s", out)
		require.Contains(t, string(out), "another folder, "+p.folder)
		require.ElementsMatch(t, volumes, p.existing(volumes), args)
	}

	p.run("lab", "up", other)
	p.note()
	_, words := p.run("lab", "down", other)
	require.Contains(t, words, p.name+"_named stays: it was created for another folder")
	p.run("lab", "down", other, "--volumes")
	require.ElementsMatch(t, volumes, p.existing(volumes))
}

func TestLabDownKeepsTheVolumesThatComposeHasUsed(t *testing.T) {
	for name, handOver := range map[string]func(p *ownProject){
		"between": func(p *ownProject) {
			p.run("lab", "down", p.name, "--keep-volumes")
			p.compose("up", "--detach")
			p.compose("down")
		},
		"again": func(p *ownProject) {
			p.run("lab", "down", p.name, "--keep-volumes")
			p.compose("up", "--detach")
			p.compose("down")
			p.run("lab", "up", p.folder)
		},
		"once": func(p *ownProject) {
			p.run("lab", "down", p.name, "--keep-volumes")
			p.compose("run", "--rm", "--entrypoint", "true", "db")
		},
		"meanwhile": func(p *ownProject) {
			p.compose("up", "--detach")
			p.compose("down")
		},
		"still": func(p *ownProject) {
			p.run("lab", "down", p.name, "--keep-volumes")
			p.compose("up", "--detach")
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := newOwnProject(t, "handed-"+name)
			volumes := p.fill()
			handOver(p)
			takenOver := name == "still"

			_, words := p.run("lab", "down", p.name)
			require.Regexp(t, "the volumes of "+p.name+" stay|"+p.name+"_named stays: Docker Compose has", words)
			require.ElementsMatch(t, volumes, p.existing(volumes))

			p.run("lab", "down", p.name, "--volumes")
			require.Equal(t, takenOver, slices.Contains(p.existing(volumes), p.name+"_named"))
		})
	}
}

func TestACatalogueLabStartsCleanAndLeavesNoVolume(t *testing.T) {
	p := newOwnProject(t, "clean")
	redis := func(args ...string) string {
		out, _ := p.run(append([]string{"lab", "exec", "--lab", p.name, "redis-1", "redis-cli"}, args...)...)
		return strings.TrimSpace(out)
	}
	start := func() []string {
		p.run("lab", "up", "sharded-redis", "--name", p.name, "--free-ports", "--no-traffic")
		require.Equal(t, "0", redis("dbsize"))
		redis("set", "note", "of the last lesson")
		redis("save")
		return p.note()
	}

	require.NotEmpty(t, start())
	p.run("lab", "apply", p.name, "--variant", "eject")
	before := p.note()

	_, words := p.run("lab", "apply", p.name, "--force-recreate", "--dry-run")
	p.run("lab", "apply", p.name, "--force-recreate")
	require.Empty(t, p.existing(before))
	for _, name := range before {
		require.Contains(t, words, "would remove volume "+name[:12])
	}
	require.Equal(t, "0", redis("dbsize"), "a recreated node starts empty")
	redis("set", "note", "of this lesson")
	redis("save")
	p.note()

	require.Zero(t, p.screen(24, 200, noColor, "lab", "down", p.name).end(), "it asks no question")
	require.True(t, p.state().Empty())
	require.Empty(t, p.existing(slices.Collect(maps.Keys(p.volumes))))

	start()
}
