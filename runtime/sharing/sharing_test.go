package sharing

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/adrg/xdg"
	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// machine is an engine that shares one folder, and has its own files for some other paths.
type machine struct {
	shared string
	own    map[string]string
	broken error
}

func (m machine) RunContainer(ctx context.Context, spec engine.ContainerSpec, stdout, _ io.Writer) (int, error) {
	var questions []question
	if err := errors.Join(m.broken, json.Unmarshal([]byte(spec.Service.Command[2]), &questions)); err != nil {
		return 0, err
	}

	for i, mount := range spec.Mounts {
		questions[i].Path = m.own[mount.Source]
		if within(m.shared, mount.Source) {
			questions[i].Path = mount.Source
		}
		if questions[i].Path == "" {
			return 0, errors.New("invalid mount config: bind source path does not exist: " + mount.Source)
		}
	}

	text, err := json.Marshal(questions)
	return 0, errors.Join(err, Answer(ctx, stdout, string(text)))
}

func (m machine) probe() Probe { return Probe{Engine: m, Address: "unix:///docker.sock"} }

// folderWith returns a new folder. A name that ends with a slash is a folder, and one with "empty" has no content.
func folderWith(t *testing.T, names ...string) string {
	root := t.TempDir()
	for _, name := range names {
		folder, file := filepath.Split(name)
		require.NoError(t, os.MkdirAll(filepath.Join(root, folder), 0o700))
		if file != "" {
			content := map[bool]string{false: "content"}[strings.Contains(file, "empty")]
			require.NoError(t, os.WriteFile(filepath.Join(root, name), []byte(content), 0o600))
		}
	}

	return root
}

func mounting(dir string, sources ...string) *types.Project {
	var web types.ServiceConfig
	web.Volumes = []types.ServiceVolumeConfig{{Type: types.VolumeTypeVolume, Source: "app"}}
	for _, source := range sources {
		web.Volumes = append(web.Volumes, types.ServiceVolumeConfig{Type: types.VolumeTypeBind, Source: source})
	}

	return &types.Project{WorkingDir: dir, Services: types.Services{"web": web}}
}

func TestAProjectIsRefusedIfItWouldRunWithoutItsFiles(t *testing.T) {
	dir := folderWith(t, "compose.yaml", "app/lib/main.py", "app/modules/", "flags/empty", "data/.gitignore")
	app, beside := filepath.Join(dir, "app"), folderWith(t, "main.py")
	stubs, others := folderWith(t, "modules/", "empty"), folderWith(t, "notes")
	const passes, warns, refuses = "passes", "warns", "refuses"

	for name, c := range map[string]struct {
		source        string
		own           map[string]string
		project, copy string
		says          string
	}{
		"a folder":               {"app", nil, refuses, refuses, "app, so web would get an empty folder"},
		"a file":                 {"compose.yaml", nil, refuses, refuses, "compose.yaml, so web"},
		"only empty files":       {"flags", nil, refuses, refuses, "flags, so web"},
		"left by an earlier run": {"app", map[string]string{app: stubs}, refuses, refuses, "an empty folder"},
		"a folder for a file": {
			"compose.yaml", map[string]string{filepath.Join(dir, "compose.yaml"): stubs}, refuses, refuses, "empty",
		},
		"the engine's own files": {"app", map[string]string{app: others}, warns, refuses, "machine has at that path"},
		"beside the project":     {beside, nil, warns, refuses, "an empty folder"},
		"a folder for data":      {"data", nil, warns, warns, "would write its files on the engine's machine"},
		"a missing folder":       {"new/data", nil, warns, warns, "would write its files on the engine's machine"},
		"the system's files":     {"/etc/hosts", nil, passes, passes, ""},
		"the whole machine":      {"/", nil, passes, passes, ""},
	} {
		t.Run(name, func(t *testing.T) {
			project := mounting(dir, c.source)
			outcome := func(m machine, box sandbox.Sandbox) string {
				warnings, err := MountsOf(project, box).Check(t.Context(), m.probe())
				switch {
				case err != nil:
					assert.ErrorContains(t, err, c.says)
					assert.Contains(t, hint.Of(err), "such as your home folder")
					return refuses
				case len(warnings) > 0:
					assert.Contains(t, warnings[0], c.says)
					return warns
				}
				return passes
			}

			box := sandbox.Sandbox(t.TempDir())
			assert.Equal(t, c.project, outcome(machine{own: c.own}, ""))
			assert.Equal(t, c.copy, outcome(machine{own: c.own}, box))
			assert.Equal(t, passes, outcome(machine{shared: filepath.Dir(dir)}, box))
		})
	}
}

func TestTheRemedyFitsTheFolderAndTheEngine(t *testing.T) {
	dir, box := folderWith(t, "pages/last.html"), sandbox.Sandbox(folderWith(t, "mounts/last.html"))
	mounts := MountsOf(mounting(dir, "pages", box.Path("mounts")), box)

	_, err := mounts.Check(t.Context(), machine{shared: dir}.probe())
	require.ErrorContains(t, err, "cannot see the private copy in ")
	assert.Contains(t, hint.Of(err), "set TMPDIR")

	_, err = mounts.Check(t.Context(), Probe{Engine: machine{}, Address: "ssh://server"})
	require.ErrorContains(t, err, "pages")
	assert.Contains(t, hint.Of(err), "ssh://server is on another machine, run ddsctl there")
}

func TestACopyWithOnlyEmptyFilesIsCheckedByItsMarker(t *testing.T) {
	box := sandbox.Sandbox(folderWith(t, "mounts/flags/empty"))
	require.NoError(t, Mark(box.Path()))
	mounts := MountsOf(mounting(t.TempDir(), box.Path("mounts", "flags")), box)

	_, err := mounts.Check(t.Context(), machine{}.probe())
	require.ErrorContains(t, err, "cannot see the private copy")
	_, err = mounts.Check(t.Context(), machine{shared: box.Path()}.probe())
	require.NoError(t, err)
}

func TestACopyDoesNotStartUnchecked(t *testing.T) {
	project, broken := mounting(folderWith(t, "main.py"), "."), machine{broken: errors.New("no such image")}

	_, err := MountsOf(project, sandbox.Sandbox(t.TempDir())).Check(t.Context(), broken.probe())
	require.ErrorContains(t, err, "cannot check")

	warnings, err := MountsOf(project, "").Check(t.Context(), broken.probe())
	require.NoError(t, err)
	require.Len(t, warnings, 1)
	assert.Equal(t, "cannot check whether the container engine sees the mounted files: no such image", warnings[0])
}

func TestTemporaryFilesGoWhereTheEngineSeesThem(t *testing.T) {
	temporary, cache := t.TempDir(), t.TempDir()
	t.Cleanup(xdg.Reload)
	for name, value := range map[string]string{"TMPDIR": temporary, "TMP": temporary, "XDG_CACHE_HOME": cache} {
		t.Setenv(name, value)
	}
	xdg.Reload()
	copies := filepath.Join(cache, "ddsctl", "copies")

	assert.Equal(t, temporary, machine{shared: filepath.Dir(cache)}.probe().Folder(t.Context()))
	assert.NoDirExists(t, copies)
	assert.Equal(t, copies, machine{shared: cache}.probe().Folder(t.Context()))
	assert.Equal(t, temporary, machine{}.probe().Folder(t.Context()), "a lab without mounts works in any folder")

	for _, folder := range []string{temporary, copies} {
		left, err := os.ReadDir(folder)
		require.NoError(t, err)
		assert.Empty(t, left)
	}
}

// recorder is an engine that only notes what it should run.
type recorder struct{ spec engine.ContainerSpec }

func (r *recorder) RunContainer(_ context.Context, spec engine.ContainerSpec, _, _ io.Writer) (int, error) {
	r.spec = spec
	return 1, nil
}

func TestTheCheckOfSharedFoldersCanOnlyRead(t *testing.T) {
	dir, r := folderWith(t, "app/main.py"), &recorder{}
	warnings, err := MountsOf(mounting(dir, "app"), "").Check(t.Context(), Probe{Engine: r})
	require.NoError(t, err)
	require.Len(t, warnings, 1, "no answer is no pass")

	app := engine.Mount{Kind: engine.MountBind, Source: filepath.Join(dir, "app"), Target: "/mounts/0", ReadOnly: true}
	assert.Equal(t, []engine.Mount{app}, r.spec.Mounts)
	assert.Equal(t, "none", r.spec.NetworkMode)
	assert.Equal(t, [][]string{{"ALL"}, {"DAC_OVERRIDE"}}, [][]string{r.spec.Service.CapDrop, r.spec.Service.CapAdd})
}

func TestACopyWhoseNodesAreWritingToItsMountIsStillSeen(t *testing.T) {
	box := sandbox.Sandbox(folderWith(t, "mounts/data/orders"))
	mounts := MountsOf(mounting(t.TempDir(), box.Path("mounts", "data")), box)
	require.NoError(t, os.WriteFile(box.Path("mounts", "data", "orders"), []byte("one more order than before"), 0o600))

	_, err := mounts.Check(t.Context(), machine{shared: box.Path()}.probe())
	require.NoError(t, err)
}
