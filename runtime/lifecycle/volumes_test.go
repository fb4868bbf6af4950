package lifecycle_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// database has a named volume, an anonymous one, and that of its image at /data.
const database = `
services:
  db: {image: database, environment: {LEVEL: info}, volumes: ["named:/named", /declared]}
volumes: {named: {}}
`

var debugging = strings.Replace(database, "info", "debug", 1)

// folderProject is a project in a fake engine, started from a folder.
type folderProject struct {
	life
	t        *testing.T
	folder   string
	teaching bool
}

func newProject(t *testing.T) folderProject {
	e := fake.New(fake.Options{Program: sandboxProgram})
	t.Cleanup(func() { require.NoError(t, e.Close()) })
	files := fstest.MapFS{"Dockerfile": {Data: []byte("FROM scratch\nVOLUME /data\n")}}
	_, err := e.BuildImage(t.Context(), engine.BuildSpec{Tag: "database", Context: files}, nil)
	require.NoError(t, err)

	return folderProject{life: newLife(t, e, t.TempDir()), t: t, folder: "/home/shop"}
}

func (p folderProject) spec(yaml string) lifecycle.Spec {
	s := spec(p.t, yaml)
	s.Source = p.folder
	if p.teaching {
		userdata.MarkDisposable(s.Project)
	}
	return s
}

// start returns the volumes of the first container afterwards, by path.
func (p folderProject) start(yaml string) map[string]string {
	p.t.Helper()
	_, err := p.Up(p.t.Context(), p.spec(yaml), lifecycle.UpOptions{}, nil)
	require.NoError(p.t, err)
	return p.state().Containers[0].Volumes
}

func (p folderProject) down(options lifecycle.DownOptions) lifecycle.Result {
	p.t.Helper()
	result, err := p.Down(p.t.Context(), "lab", options, nil)
	require.NoError(p.t, err)
	return result
}

func (p folderProject) state() engine.State {
	state, err := p.engine.State(p.t.Context(), "lab")
	require.NoError(p.t, err)
	return state
}

// existing returns the sorted paths of those volumes that still exist.
func (p folderProject) existing(volumes map[string]string) []string {
	paths := []string{}
	for _, path := range slices.Sorted(maps.Keys(volumes)) {
		claims, err := p.engine.Claims(p.t.Context(), engine.Names{Volumes: []string{volumes[path]}})
		require.NoError(p.t, err)
		if len(claims) > 0 {
			paths = append(paths, path)
		}
	}
	return paths
}

// startAsReleased starts the project with anonymous volumes that the engine creates and names.
func (p folderProject) startAsReleased() map[string]string {
	p.start(database)
	desired, err := plan.Want(p.spec(database))
	require.NoError(p.t, err)
	before := p.state().Containers[0]
	require.NoError(p.t, p.engine.RemoveContainer(p.t.Context(), before.ID))
	for _, path := range []string{"/data", "/declared"} {
		require.NoError(p.t, p.engine.RemoveVolume(p.t.Context(), before.Volumes[path]))
	}

	id, err := p.engine.CreateContainer(p.t.Context(), desired.Services[0].Container(1))
	require.NoError(p.t, err)
	require.NoError(p.t, p.engine.StartContainer(p.t.Context(), id))
	return p.state().Containers[0].Volumes
}

var (
	allPaths      = []string{"/data", "/declared", "/named"}
	keepVolumes   = lifecycle.DownOptions{KeepVolumes: true}
	deleteVolumes = lifecycle.DownOptions{DeleteVolumes: true}
)

func TestAUsersVolumesSurviveUntilTheirDeletionIsRequested(t *testing.T) {
	p := newProject(t)
	volumes := p.start(database)
	require.Equal(t, allPaths, p.existing(volumes))
	require.Equal(t, volumes, p.start(debugging))

	_, err := p.Up(t.Context(), p.spec(strings.Replace(database, "database", "x/none", 1)), lifecycle.UpOptions{}, nil)
	require.Error(t, err)
	require.Empty(t, p.state().Containers, "the successor could not be created")
	require.Equal(t, volumes, p.start(database))

	for _, count := range []int{2, 0, 2} {
		_, err := p.Scale(t.Context(), p.spec(database), map[string]int{"db": count}, lifecycle.UpOptions{}, nil)
		require.NoError(t, err)
	}
	replicas := p.state().Containers
	require.Equal(t, volumes, replicas[0].Volumes)
	require.NotEqual(t, volumes["/data"], replicas[1].Volumes["/data"])

	p.start("services: {other: {image: ok}}")
	p.down(keepVolumes)
	require.Equal(t, volumes, p.start(database))

	for _, options := range []lifecycle.DownOptions{{}, {}, keepVolumes} {
		p.down(options)
		require.Equal(t, allPaths, p.existing(volumes))
		require.Empty(t, p.state().Containers)
		require.Empty(t, p.state().Networks)
	}
	p.leavesNothing(t)
}

func TestAProjectOfAnEarlierReleaseKeepsItsAnonymousVolumes(t *testing.T) {
	t.Run("recreated", func(t *testing.T) {
		p := newProject(t)
		volumes := p.startAsReleased()
		result, err := p.up(t, database)
		require.NoError(t, err)
		require.False(t, result.Changed(), "an upgrade recreates nothing")

		require.Equal(t, volumes, p.start(debugging))
		require.Equal(t, volumes, p.start(database))
		p.leavesNothing(t)
		require.Empty(t, p.existing(volumes))
	})

	t.Run("taken down", func(t *testing.T) {
		p := newProject(t)
		volumes := p.startAsReleased()
		result := p.down(lifecycle.DownOptions{})
		require.Equal(t, allPaths, p.existing(volumes))
		require.Contains(t, strings.Join(result.Warnings, "\n"), volumes["/data"])
		require.Nil(t, result.Plan.Steps[0].Grace, "it gets its full time to save the data")
	})
}

func TestATeachingLabStartsCleanAndLeavesNothing(t *testing.T) {
	p := newProject(t)
	p.teaching = true
	first := p.start(database)
	second := p.start(debugging)
	require.Equal(t, []string{"/named"}, p.existing(first))

	p.down(keepVolumes)
	require.Equal(t, []string{"/named"}, p.existing(second))
	require.Empty(t, p.state().Networks)

	p.start(database)
	p.down(lifecycle.DownOptions{})
	require.True(t, p.state().Empty())
}

func TestADryRunNamesEveryVolumeThatIsDeleted(t *testing.T) {
	for name, start := range map[string]func(*folderProject) map[string]string{
		"own project":     func(p *folderProject) map[string]string { return p.start(database) },
		"teaching lab":    func(p *folderProject) map[string]string { p.teaching = true; return p.start(database) },
		"earlier release": func(p *folderProject) map[string]string { return p.startAsReleased() },
		"inherited":       func(p *folderProject) map[string]string { p.startAsReleased(); return p.start(debugging) },
	} {
		for command, run := range map[string]func(p folderProject, dry bool) lifecycle.Result{
			"down": func(p folderProject, dry bool) lifecycle.Result {
				return p.down(lifecycle.DownOptions{DryRun: dry})
			},
			"down and delete": func(p folderProject, dry bool) lifecycle.Result {
				return p.down(lifecycle.DownOptions{DryRun: dry, DeleteVolumes: true})
			},
			"down and keep": func(p folderProject, dry bool) lifecycle.Result {
				return p.down(lifecycle.DownOptions{DryRun: dry, KeepVolumes: true})
			},
			"recreate": func(p folderProject, dry bool) lifecycle.Result {
				options := lifecycle.UpOptions{DryRun: dry, ForceRecreate: true}
				result, err := p.Up(p.t.Context(), p.spec(database), options, nil)
				require.NoError(p.t, err)
				return result
			},
		} {
			t.Run(name+"/"+command, func(t *testing.T) {
				p := newProject(t)
				volumes := start(&p)
				announced := run(p, true)
				run(p, false)

				for path, volume := range volumes {
					deleted := !slices.Contains(p.existing(volumes), path)
					named := slices.ContainsFunc(announced.Outcomes, func(o plan.Outcome) bool {
						removed := o.Kind == engine.KindVolume && o.Change == plan.Removed
						return removed && strings.HasPrefix(volume, o.Name)
					})
					require.Equal(t, deleted, named, path)
					printed := strings.Contains(announced.Plan.String(), "remove volume "+volume[:min(12, len(volume))])
					require.Equal(t, deleted, printed, path)
				}
			})
		}
	}
}

func TestATeachingLabThatBecameAUsersProjectKeepsItsVolumes(t *testing.T) {
	p := newProject(t)
	p.teaching = true
	p.start(database)
	p.teaching = false
	volumes := p.start(debugging)

	p.down(lifecycle.DownOptions{})
	require.Equal(t, allPaths, p.existing(volumes))
}

func TestTheNetworkThatAnEarlierReleaseKeptWithTheVolumesGoes(t *testing.T) {
	p := newProject(t)
	volumes := p.start(database)
	network := p.state().Networks[0]
	kept := engine.NetworkSpec{Name: network.Name, Labels: maps.Clone(network.Labels)}
	kept.Labels[engine.LabelConfigHash] = "kept-volumes"

	for _, startsAgain := range []bool{false, true} {
		p.down(keepVolumes)
		_, err := p.engine.CreateNetwork(t.Context(), kept)
		require.NoError(t, err)
		if startsAgain {
			require.Equal(t, volumes, p.start(database))
		}

		p.down(lifecycle.DownOptions{})
		require.Empty(t, p.state().Networks)
		require.Equal(t, allPaths, p.existing(volumes))
	}
}

func TestOnlyAPrivateCopyLosesVolumesThatDdsctlHasNotCreated(t *testing.T) {
	p := newProject(t)
	labels := map[string]string{engine.LabelProject: "lab", engine.LabelVolume: "named"}
	_, err := p.engine.CreateVolume(t.Context(), engine.VolumeSpec{Name: "lab_named", Labels: labels})
	require.NoError(t, err)
	volumes := p.start(database)
	p.down(deleteVolumes)
	require.Equal(t, []string{"/named"}, p.existing(volumes))

	p.start(database)
	p.folder = "/home/other/shop"
	p.start(debugging)
	p.down(lifecycle.DownOptions{Private: true})
	require.True(t, p.state().Empty())
}

func TestDownKeepsTheVolumesOfAnotherFolder(t *testing.T) {
	for _, teaching := range []bool{false, true} {
		p := newProject(t)
		volumes := p.start(database)
		p.down(keepVolumes)

		p.folder, p.teaching = "/home/other/shop", teaching
		others := p.start(database)
		p.down(deleteVolumes)
		require.Equal(t, allPaths, p.existing(volumes))
		require.Equal(t, []string{"/named"}, p.existing(others), "Docker Compose shares only that one, too")
	}
}
