package experiment

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/git"
	"github.com/ddsctl/ddsctl/internal/git/gittest"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// files are texts by their paths.
type files = map[string]string

// repository is a Git repository with a Compose project in a folder.
type repository struct {
	gittest.Repository

	folder string
	said   *strings.Builder // by the last checkout
}

// newRepository returns a repository whose project is in the folder deploy.
func newRepository(t *testing.T, first files) repository {
	return repository{gittest.New(t, first), "deploy", &strings.Builder{}}
}

func (r repository) clone(options ...string) repository {
	r.Repository = r.Clone(options...)
	return r
}

// checkOut checks out HEAD, and reports whether that runs like the working tree.
func (r repository) checkOut() (c checkout, same bool, err error) { return r.checkOutAt("HEAD") }

func (r repository) checkOutAt(name string) (c checkout, same bool, err error) {
	r.T.Helper()
	ctx, o := r.T.Context(), Options{Ref: r.Path(r.folder), Before: name, Trust: true}
	after, err := o.request(o.Ref).Source.Open(ctx, o.Ref)
	require.NoError(r.T, err)
	commit, err := git.Find(ctx, after.Source, o.Before)
	require.NoError(r.T, err)

	r.said.Reset()
	folder, err := filepath.EvalSymlinks(r.T.TempDir())
	require.NoError(r.T, err)
	ws := workspace.New(workspace.Config{Sandbox: sandbox.Sandbox(folder)}, console.New(nil, io.Discard, r.said))
	if c, err = checkOut(ctx, ws, o, commit, after); err != nil {
		return c, false, err
	}
	d, err := c.differenceTo(ctx, after, imagesHere{})
	return c, len(d.Services) == 0, err
}

// control returns the root of a revision's files.
func (r repository) control(name string) string {
	r.T.Helper()
	c, _, err := r.checkOutAt(name)
	require.NoError(r.T, err)
	return c.root
}

func requireFiles(t *testing.T, root string, want files) {
	t.Helper()
	for name, text := range want {
		got, err := os.ReadFile(filepath.Join(root, name))
		require.NoError(t, err)
		require.Equal(t, text, string(got), name)
	}
}

func TestARevisionGetsItsOwnSourceAndTheIgnoredFilesThatItUses(t *testing.T) {
	r := newRepository(t, files{
		"deploy/compose.yaml": "services: {web: {build: ../web, env_file: secret.env, volumes: [./certs:/certs]}}",
		"web/Dockerfile":      "FROM scratch\nCOPY . /", "web/main.py": "old",
		".gitignore":        "*.env\ncerts\nnode_modules\n",
		"deploy/secret.env": "A=1", "deploy/certs/key.pem": "key", "node_modules/large.js": "unused",
	})
	library := newRepository(t, files{"retry.py": "old"})
	r.Git("submodule", "add", library.Root, "web/library")
	r.Git("commit", "--quiet", "--message=Library")

	_, same, err := r.checkOut()
	require.NoError(t, err)
	require.True(t, same)

	r.Write("web/library/retry.py", "new")
	c, same, err := r.checkOut()
	require.NoError(t, err)
	require.False(t, same)
	require.NoDirExists(t, filepath.Join(c.root, "node_modules"))
	requireFiles(t, c.root, files{
		"web/main.py": "old", "web/library/retry.py": "old", "deploy/secret.env": "A=1", "deploy/certs/key.pem": "key",
	})
}

func TestOnlyAChangeThatReachesAContainerMakesADifference(t *testing.T) {
	const project = "services: {web: {image: a, volumes: [./src:/src], configs: [c]}}\nconfigs: {c: {file: c.conf}}\n"
	for _, c := range []struct {
		file, text string
		same       bool
	}{
		{"README.md", "new", true},
		{"deploy/compose.yaml", "# a comment\n" + project, true},
		{"deploy/compose.yaml", project + "networks: {default: {internal: true}}", false},
		{"deploy/c.conf", "new", false},
		{"deploy/src/main.py", "new", false},
		{"deploy/src/untracked.py", "new", false},
	} {
		r := newRepository(t, files{
			"deploy/compose.yaml": project, "deploy/c.conf": "old", "deploy/src/main.py": "old",
		})
		r.Write(c.file, c.text)

		_, same, err := r.checkOut()
		require.NoError(t, err)
		require.Equal(t, c.same, same, "%s: %s", c.file, c.text)
	}
}

func TestARevisionThatIsNotSeparateIsRefused(t *testing.T) {
	for service, want := range map[string]string{
		"volumes: [../../beside:/x]":     "outside the Git repository",
		"volumes: [orders:/x]":           "the external volume orders",
		"network_mode: host":             "network_mode: host of web",
		"volumes_from: ['container:db']": "the volumes of the container db",
	} {
		project := "services: {web: {image: a, " + service + "}}\nvolumes: {orders: {external: true}}"
		_, _, err := newRepository(t, files{"deploy/compose.yaml": project}).checkOut()
		require.ErrorContains(t, err, want)
	}
}

func TestARevisionGetsTheFilesThatOnlyItUses(t *testing.T) {
	for service, want := range map[string]string{
		"volumes: [../old:/x]":                                 "old/page",
		"volumes: [../link/page:/x]":                           "old/page",
		"configs: [old]":                                       "old/page",
		"env_file: ../old/settings":                            "old/settings",
		"env_file: [{path: ../old/settings, required: false}]": "old/settings",
		"env_file: ../old/secret":                              "old/secret",
		"extends: {file: ../old/base.yaml, service: base}":     "old/base.yaml",
		"volumes: [../old/secret:/x]":                          "old/secret",
	} {
		t.Run(service, func(t *testing.T) {
			project := "services: {web: {image: a, " + service + "}}\n"
			if service == "configs: [old]" {
				project += "configs: {old: {file: ../old/page}}"
			}
			old := files{
				"old/page": "old", "old/settings": "A=1", "old/secret": "B=2", "old/base.yaml": "services: {base: {}}",
			}
			r := newRepository(t, files{"deploy/docker-compose.yml": project, ".gitignore": "secret"})
			ostest.Symlink(t, "old", r.Path("link"))
			r.Commit(old)
			r.Git("rm", "--quiet", "-r", "deploy", "old", "link")
			r.Write("deploy/compose.yaml", "services: {web: {image: a}}")

			requireFiles(t, r.control("HEAD"), files{want: old[want]})
		})
	}
}

func TestAnErrorSaysWhatTheRevisionLacks(t *testing.T) {
	const project = "services: {web: {image: a}}"
	for want, old := range map[string]files{
		"main has no folder deploy":    {"ops/compose.yaml": project},
		"main has no Compose file in ": {"deploy/README": ""},
		"as main has it: ":             {"deploy/compose.yaml": "services: {web: {image: a, env_file: gone.env}}"},
	} {
		r := newRepository(t, old)
		r.Write("deploy/compose.yaml", project)

		c, _, err := r.checkOutAt("main")
		require.ErrorContains(t, err, want)
		require.NotContains(t, err.Error()+hint.Of(err), c.root)
		require.NotContains(t, hint.Of(err), "lab list")
	}
}

func TestAnUntrackedFileThatTheRevisionMountsIsNamed(t *testing.T) {
	r := newRepository(t, files{"deploy/compose.yaml": "services: {web: {image: a, volumes: [./local.conf:/c]}}"})
	r.Write("deploy/local.conf", "mine")
	r.control("main")
	require.Contains(t, r.said.String(), "main uses deploy/local.conf, which only the working tree has")

	r.Write(".gitignore", "local.conf")
	requireFiles(t, r.control("main"), files{"deploy/local.conf": "mine"})
	require.NotContains(t, r.said.String(), "only the working tree")
}

func TestAnIgnoredProjectCanBuildFromTheRevision(t *testing.T) {
	r := newRepository(t, files{
		"deploy/compose.yaml": "services: {web: {build: ../web}}", "web/Dockerfile": "old", ".gitignore": "deploy",
	})
	r.Write("web/Dockerfile", "new")
	requireFiles(t, r.control("main"), files{"web/Dockerfile": "old"})
}

func TestANoteSaysThatTheRevisionHasMovedOn(t *testing.T) {
	r := newRepository(t, files{"deploy/compose.yaml": mountsPages, "deploy/pages/last.html": "Welcome"})
	r.Git("branch", "feature")
	r.Git("mv", "deploy/pages/last.html", "deploy/pages/old.html")
	r.Commit(nil)
	r.Git("switch", "--quiet", "feature")

	r.control("main")
	require.Contains(t, r.said.String(), "note: main has 1 commit that your branch lacks")

	_, same, err := r.checkOutAt("main...HEAD")
	require.NoError(t, err)
	require.True(t, same)
	require.NotContains(t, r.said.String(), "note:")
}
