//go:build linux

package acceptance

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// inNode runs a shell command in the first container of a service, whoever has started it.
func (p *ownProject) inNode(service, script string) string {
	return dockerOutput(p.t, "exec", "--user", "0", p.name+"-"+service+"-1", "sh", "-c", script)
}

// tags returns the tags that contain the project's name.
func (p *ownProject) tags() (tags []string) {
	for tag := range strings.FieldsSeq(dockerOutput(p.t, "images", "--format", "{{.Repository}}:{{.Tag}}")) {
		if strings.Contains(tag, p.name) {
			tags = append(tags, tag)
		}
	}
	return tags
}

// removeImages removes the project's images, after its containers.
func (p *ownProject) removeImages() {
	p.remove()
	for _, tag := range p.tags() {
		dockerOutput(p.t, "rmi", tag)
	}
}

// writingLab has an experiment that writes into the database's volume and into its bind mount.
const writingLab = `
version: 1
title: My project
experiments:
  - name: outage
    label: write, then kill
    steps:
      - run: {node: db, run: [sh, -c, "echo from the test | tee -a /named/marker /bound/marker"]}
      - inject: [kill, db]
    settle: 1s
    window: 2s
    figure: nodes that are down
    value: nodes_down
    noise: 0.1
`

func TestLabTestLeavesTheProjectAsItWas(t *testing.T) {
	p, temporary := newOwnProject(t, "tested"), t.TempDir()
	p.env = append(p.env, "TMPDIR="+temporary)
	p.write(map[string]string{"lab.yaml": writingLab, "node_modules/large": "", "bound/large": ""})
	replaceIn(t, filepath.Join(p.folder, "compose.yaml"), "    command:", "    user: root\n    command:")
	for _, folder := range []string{"node_modules", "bound"} {
		require.NoError(t, os.Truncate(filepath.Join(p.folder, folder, "large"), 80<<20))
	}
	test := func() {
		before := p.lives()
		p.run("lab", "test", p.folder, "--only", "experiments", "--trust")
		require.Equal(t, before, p.lives())
		p.requireNoCopy()

		left, err := filepath.Glob(filepath.Join(temporary, "ddsctl-tmp-*"))
		require.NoError(t, err)
		require.Empty(t, left)
	}

	p.run("lab", "up", p.folder)
	p.note()
	p.inNode("db", "echo mine | tee /named/marker /bound/marker")
	test()
	p.run("lab", "down", p.name, "--keep-volumes")
	test()
	p.compose("up", "--detach")
	p.compose("stop")
	test()
	p.compose("down")
	test()

	p.compose("up", "--detach")
	require.Equal(t, "mine\nmine", p.inNode("db", "cat /named/marker /bound/marker"))
}

const versionedImage = "FROM debian:trixie-slim\nCOPY version /version\nCMD [\"sleep\", \"infinity\"]\n"

// newFixedProject returns a project whose variant builds older code, and a scenario that ends with that variant.
func newFixedProject(t *testing.T, name string) (p *ownProject, scenario string) {
	p = newOwnProject(t, name)
	t.Cleanup(p.removeImages)
	p.write(map[string]string{
		"compose.yaml":    "name: NAME\nservices: {web: {build: site, init: true}}",
		"before.yaml":     "services: {web: {build: old}}",
		"lab.yaml":        "version: 1\ntitle: Before and after\nvariants: {before: {compose: before.yaml}}",
		"site/Dockerfile": versionedImage, "site/version": "new",
		"old/Dockerfile": versionedImage, "old/version": "old",
		"proof.yaml": `
version: 1
title: Before and after
lab: .
settle: 1s
phases: [{name: first, for: 2s}, {name: second, for: 2s}]
compare:
  - {name: after, expect: ["nodes_down == 0"]}
  - {name: before, variant: before, expect: ["nodes_down == 0"]}
`,
	})
	return p, filepath.Join(p.folder, "proof.yaml")
}

func TestAVariantDoesNotLeaveItsCodeUnderTheProjectsImageName(t *testing.T) {
	p, scenario := newFixedProject(t, "old-code")
	p.run("scenario", "run", scenario)
	require.Empty(t, p.tags())

	p.compose("up", "--detach")
	require.Equal(t, "new", p.inNode("web", "cat /version"))
}

// startInPipe starts ddsctl with both of its outputs in one pipe, and returns the pipe's other end.
func (u *user) startInPipe(args ...string) (*exec.Cmd, *os.File) {
	reader, writer, err := os.Pipe()
	require.NoError(u.t, err)
	u.t.Cleanup(func() { _ = reader.Close() })

	cmd := u.command(u.t.Context(), args...)
	cmd.Stdout, cmd.Stderr = writer, writer
	require.NoError(u.t, cmd.Start())
	require.NoError(u.t, writer.Close())
	return cmd, reader
}

func TestAClosedPipeSwitchesTheVariantBack(t *testing.T) {
	p, scenario := newFixedProject(t, "closed-pipe")
	p.run("lab", "up", p.folder)

	cmd, pipe := p.startInPipe("scenario", "run", scenario)
	lines := bufio.NewScanner(pipe)
	for _, awaited := range []string{"switches the variant", "phase"} {
		for !strings.Contains(lines.Text(), awaited) {
			require.True(t, lines.Scan(), "no line has %q", awaited)
		}
	}
	require.Equal(t, "old", p.inNode("web", "cat /version"))
	require.NoError(t, pipe.Close())

	require.EqualError(t, cmd.Wait(), "signal: broken pipe")
	require.Equal(t, "new", p.inNode("web", "cat /version"))
	require.Equal(t, []string{p.name + "-web:latest"}, p.tags())
}
