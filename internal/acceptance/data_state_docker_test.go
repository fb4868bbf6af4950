//go:build linux

package acceptance

import (
	"archive/tar"
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// twin is one of two instances of a drawn project. One is used with ddsctl, and the other only with Docker Compose.
type twin struct {
	*ownProject
	drawn   *drawnProject
	random  *rand.Rand        // for the details of the current step
	placeOf map[string]string // by volume: where it was first mounted, which is the same for both twins
}

func newTwin(t *testing.T, name string, drawn *drawnProject) *twin {
	p := &twin{ownProject: newOwnProject(t, name), drawn: drawn, placeOf: map[string]string{}}
	p.write(drawn.files)
	t.Cleanup(func() {
		p.removeImages()
		p.inFolder(nil, "find", "/state/folder", "-mindepth", "1", "-delete") // containers have written as root
	})

	for name, mode := range map[string]os.FileMode{"app/settings.ini": 0o664, "static/settings.ini": 0o644} {
		require.NoError(t, os.Chmod(filepath.Join(p.folder, name), mode))
	}
	require.NoError(t, os.Symlink("settings.ini", filepath.Join(p.folder, "app", "link")))
	p.inFolder(nil, "chown", "1234:5678", "/state/folder/app/settings.ini")

	outside := dockerOutput(t, "volume", "create", strings.ReplaceAll(outsideVolume, "NAME", p.name))
	p.volumes[outside], p.placeOf[outside] = true, outsideVolume

	if drawn.namesImage {
		p.compose("build")
	}
	return p
}

// inFolder runs a command as root, with the project's folder at /state/folder and each volume at /state/VOLUME.
func (p *twin) inFolder(volumes []string, command ...string) string {
	args := []string{"run", "--rm", "--network", "none", "--volume", p.folder + ":/state/folder"}
	for _, name := range volumes {
		args = append(args, "--volume", name+":/state/"+name+":ro")
	}
	return dockerOutput(p.t, slices.Concat(args, []string{"debian:trixie-slim"}, command)...)
}

// mark adds a marker to each mount that a running container can write to. It returns the markers that they can read.
func (p *twin) mark(number int) (readable []string) {
	p.note()
	containers := p.state().Containers
	slices.SortFunc(containers, func(a, b engine.Container) int { return strings.Compare(a.Service, b.Service) })

	for _, c := range containers {
		places := p.drawn.places[c.Service]
		if places == nil || !c.Running() {
			continue
		}

		var script string
		for _, place := range places {
			if volume := c.Volumes[place]; volume != "" && p.placeOf[volume] == "" {
				p.placeOf[volume] = "volume at " + c.Service + ":" + place
			}
			script += fmt.Sprintf("echo mine >%s/marker-%s-%d && ls %[1]s/marker-%[2]s-* && ", place, c.Service, number)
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

// belonging is a file in a project's folder or in a volume, or a tag of an image.
type belonging struct {
	place, name string
	attributes  string // a file's type, mode and owner
	content     string // for a tag, the version in its image
}

const (
	inFolder = "folder"
	inImages = "images"
)

// wholeState is everything that belongs to the user of a project.
type wholeState struct {
	belongings map[belonging]bool
	imageIDs   map[string]string // by tag
}

// wholeState also includes the volumes that no container mounts any more.
func (p *twin) wholeState() wholeState {
	state := wholeState{map[belonging]bool{}, map[string]string{}}
	general := strings.NewReplacer(p.folder, "FOLDER", p.name, "NAME")

	volumes := p.existing(slices.Collect(maps.Keys(p.placeOf)))
	archive := tar.NewReader(strings.NewReader(p.inFolder(volumes, "tar", "-cC", "/state", "--hard-dereference", ".")))
	for {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			break
		}
		require.NoError(p.t, err)
		content, err := io.ReadAll(archive)
		require.NoError(p.t, err)

		place, name, _ := strings.Cut(path.Clean(header.Name), "/")
		if place != inFolder {
			place = p.placeOf[place]
		}
		attributes := fmt.Sprintf("%v %d:%d", header.FileInfo().Mode(), header.Uid, header.Gid)
		state.belongings[belonging{place, name, attributes, header.Linkname + general.Replace(string(content))}] = true
	}

	for _, tag := range p.tags() {
		const format = `{{.Id}} {{index .Config.Labels "version"}}`
		id, version, _ := strings.Cut(dockerOutput(p.t, "image", "inspect", "--format", format, tag), " ")
		state.belongings[belonging{place: inImages, name: general.Replace(tag), content: version}] = true
		state.imageIDs[general.Replace(tag)] = id
	}
	return state
}

// change is the state of a twin before and after a step.
type change struct{ before, after wholeState }

// beyond returns, sorted, what a step has done to one twin but not to the other.
func (c change) beyond(reference change) (found []string) {
	for b := range c.before.belongings {
		if !c.after.belongings[b] && reference.after.belongings[b] {
			found = append(found, fmt.Sprintf("lost %q", b))
		}
	}

	for b := range c.after.belongings {
		if !c.before.belongings[b] && !reference.after.belongings[b] && !c.isMountPoint(b, reference) {
			found = append(found, fmt.Sprintf("new %q", b))
		}
	}

	for tag, id := range c.before.imageIDs {
		if c.after.imageIDs[tag] != id && reference.after.imageIDs[tag] == reference.before.imageIDs[tag] {
			found = append(found, "moved "+tag)
		}
	}

	slices.Sort(found)
	return found
}

// isMountPoint reports whether a file is a new, empty one, at a path where Compose has put a config or secret.
func (c change) isMountPoint(b belonging, reference change) bool {
	hasPath := func(s wholeState) bool {
		isThere := func(other belonging) bool { return other.place == b.place && other.name == b.name }
		return slices.ContainsFunc(slices.Collect(maps.Keys(s.belongings)), isThere)
	}
	return b.content == "" && !hasPath(c.before) && hasPath(reference.after)
}
