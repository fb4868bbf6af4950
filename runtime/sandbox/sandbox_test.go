package sandbox

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

func newSandbox(t *testing.T) Sandbox {
	s := Sandbox(filepath.Join(resolved(t.TempDir()), "ddsctl-tmp-abcdef"))
	require.NoError(t, os.Mkdir(string(s), 0o700))
	return s
}

func isolated(t *testing.T, s Sandbox, project *types.Project) []string {
	project.Name = s.Name("shop")
	notes, err := s.Isolate(t.Context(), project)
	require.NoError(t, err)
	for _, m := range s.Uncopied(project) {
		require.NoError(t, CopyAsIs(t.Context(), m.Original, m.Copy))
		require.NoError(t, s.MarkCopied(m))
	}
	return notes
}

func TestACopySharesNoNameWithItsOriginal(t *testing.T) {
	var db types.ServiceConfig
	db.ContainerName, db.Networks = "database", map[string]*types.ServiceNetworkConfig{"proxy": nil}
	db.Volumes = []types.ServiceVolumeConfig{
		{Type: types.VolumeTypeVolume, Source: "rows"}, {Type: types.VolumeTypeVolume, Source: "maps", ReadOnly: true},
	}
	project := &types.Project{
		Services: types.Services{"db": db},
		Networks: types.Networks{"proxy": {Name: "proxy", External: true}},
		Volumes: types.Volumes{
			"named": {Name: "precious"}, "rows": {Name: "rows", External: true}, "maps": {Name: "maps", External: true},
			"disk": {DriverOpts: types.Options{"type": "none", "o": "bind", "device": "/srv"}},
		},
	}

	require.Equal(t, []string{"the copy has its own network in place of proxy"}, isolated(t, newSandbox(t), project))
	shared := types.Extensions{replacesSharedExtension: true}
	assert.Equal(t, types.Volumes{
		"named": {Name: "shop-tmp-abcdef_named"}, "rows": {Name: "shop-tmp-abcdef_rows", Extensions: shared},
		"disk": {Name: "shop-tmp-abcdef_disk", Extensions: shared}, "maps": {Name: "maps", External: true},
	}, project.Volumes)
	assert.Equal(t, types.Networks{"proxy": {Name: "shop-tmp-abcdef_proxy"}}, project.Networks)
	assert.Equal(t, "database-tmp-abcdef", project.Services["db"].ContainerName)
	assert.Equal(t, []string{"database"}, project.Services["db"].Networks["proxy"].Aliases)
}

func TestACopyGetsItsOwnCopyOfWhatItCouldWrite(t *testing.T) {
	s, dir := newSandbox(t), resolved(t.TempDir())
	for _, name := range []string{"app/main.py", "app/static/site.css", "maps/world"} {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(name), 0o644))
	}
	ostest.TrySymlink(t, "main.py", filepath.Join(dir, "app", "link"))
	start := func() map[string]string {
		var web types.ServiceConfig
		for _, name := range []string{"app/static:ro", "app", "maps:ro", "missing:ro"} {
			source, readOnly := strings.CutSuffix(name, ":ro")
			web.Volumes = append(web.Volumes, types.ServiceVolumeConfig{
				Type: types.VolumeTypeBind, Source: filepath.Join(dir, source), Target: source, ReadOnly: readOnly,
			})
		}
		require.Empty(t, isolated(t, s, &types.Project{Services: types.Services{"web": web}}))

		sources := map[string]string{}
		for _, m := range web.Volumes {
			sources[m.Target] = m.Source
		}
		return sources
	}

	sources := start()
	assert.True(t, contains(string(s), sources["app"]))
	assert.True(t, contains(string(s), sources["missing"]), "the engine would create it")
	assert.Equal(t, filepath.Join(sources["app"], "static"), sources["app/static"], "it sees what the other one writes")
	assert.Equal(t, filepath.Join(dir, "maps"), sources["maps"], "it is not copied, whatever its size")
	assert.FileExists(t, filepath.Join(sources["app"], "static", "site.css"))

	require.NoError(t, os.Remove(filepath.Join(sources["app"], "main.py")))
	require.Equal(t, sources, start())
	assert.NoFileExists(t, filepath.Join(sources["app"], "main.py"), "a recreated container finds its own changes")
	assert.FileExists(t, filepath.Join(dir, "app", "main.py"))
}

func TestAFolderThatCannotBeCopiedIsOnlyRead(t *testing.T) {
	s := newSandbox(t)
	var web types.ServiceConfig
	web.Volumes = []types.ServiceVolumeConfig{{Type: types.VolumeTypeBind, Source: filepath.Dir(string(s))}}

	notes := isolated(t, s, &types.Project{Services: types.Services{"web": web}})
	assert.Equal(t, []string{"the copy can only read " + filepath.Dir(string(s))}, notes)
	assert.True(t, web.Volumes[0].ReadOnly)
}

func TestCommandsAreRedirectedToThePortsOfTheCopy(t *testing.T) {
	s := newSandbox(t)
	require.NoError(t, s.KeepPort("9000"))
	publish := func() (ports []string) {
		var web types.ServiceConfig
		web.Ports = []types.ServicePortConfig{{Published: "80"}, {Published: "9000"}, {Published: "7000-7005"}}
		isolated(t, s, &types.Project{Services: types.Services{"web": web}})
		for _, p := range web.Ports {
			ports = append(ports, p.Published)
		}
		return ports
	}
	own := publish()[0]
	require.NotContains(t, []string{"", "80"}, own)
	require.Equal(t, []string{own, "9000", ""}, publish())

	for line, want := range map[string]string{
		"curl http://127.0.0.1:80/a?n=80":         "curl http://127.0.0.1:OWN/a?n=80",
		"curl http://localhost/ localhost:8080":   "curl http://localhost:OWN/ localhost:8080",
		"redis-cli -p 80 set n 80":                "redis-cli -p OWN set n 80",
		"psql --port=80 -p80 -p 9000":             "psql --port=OWN -pOWN -p 9000",
		"curl http://web:80/ https://localhost/a": "curl http://web:80/ https://localhost/a",
	} {
		assert.Equal(t, strings.Fields(strings.ReplaceAll(want, "OWN", own)), s.Redirect(strings.Fields(line)))
	}
	assert.Equal(t, "shop is at 127.0.0.1:80", s.Original("shop-tmp-abcdef is at 127.0.0.1:"+own))
}
