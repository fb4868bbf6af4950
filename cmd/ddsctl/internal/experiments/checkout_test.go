package experiments

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/revision"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/sandbox"
)

// repository is a Git repository with a Compose project in its folder deploy.
type repository struct {
	t    *testing.T
	root string
}

func newRepository(t *testing.T, files map[string]string) repository {
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("needs git")
	}

	r := repository{t, filepath.Join(t.TempDir(), "shop")}
	for name, text := range files {
		r.write(name, text)
	}
	r.git("init", "--quiet")
	r.git("add", ".")
	r.git("commit", "--quiet", "--message=All")
	return r
}

func (r repository) write(name, text string) {
	path := filepath.Join(r.root, name)
	require.NoError(r.t, os.MkdirAll(filepath.Dir(path), 0o755))
	require.NoError(r.t, os.WriteFile(path, []byte(text), 0o600))
}

func (r repository) git(args ...string) {
	settings := []string{
		"-C", r.root, "-c", "user.name=Ada", "-c", "user.email=ada@ddsctl.invalid", "-c", "protocol.file.allow=always",
	}
	said, err := exec.CommandContext(r.t.Context(), "git", append(settings, args...)...).CombinedOutput()
	require.NoError(r.t, err, string(said))
}

// checkOut checks out HEAD, and reports whether that runs like the working tree.
func (r repository) checkOut() (c checkout, same bool, err error) {
	ctx, o := r.t.Context(), Options{Ref: filepath.Join(r.root, "deploy"), Before: "HEAD", Trust: true}
	after, err := o.request(o.Ref).Source.Open(ctx, o.Ref)
	require.NoError(r.t, err)
	commit, err := revision.Find(ctx, o.Ref, o.Before)
	require.NoError(r.t, err)

	box := sandbox.Sandbox(r.t.TempDir())
	ws := workspace.New(workspace.Config{Sandbox: box}, console.New(nil, io.Discard, io.Discard))
	if c, err = checkOut(ctx, ws, o, commit, after); err != nil {
		return c, false, err
	}
	same, err = c.runsLike(ctx, after)
	return c, same, err
}

func TestARevisionGetsItsOwnSourceAndTheIgnoredFilesThatItUses(t *testing.T) {
	r := newRepository(t, map[string]string{
		"deploy/compose.yaml": "services: {web: {build: ../web, env_file: secret.env, volumes: [./certs:/certs]}}",
		"web/Dockerfile":      "FROM scratch", "web/main.py": "old", ".gitignore": "*.env\ncerts\nnode_modules\n",
		"deploy/secret.env": "A=1", "deploy/certs/key.pem": "key", "node_modules/large.js": "unused",
	})
	library := newRepository(t, map[string]string{"retry.py": "old"})
	r.git("submodule", "add", library.root, "web/library")
	r.git("commit", "--quiet", "--message=Library")

	_, same, err := r.checkOut()
	require.NoError(t, err)
	require.True(t, same)

	r.write("web/library/retry.py", "new")
	c, same, err := r.checkOut()
	require.NoError(t, err)
	require.False(t, same)
	require.NoDirExists(t, filepath.Join(c.root, "node_modules"))
	for name, want := range map[string]string{
		"web/main.py": "old", "web/library/retry.py": "old", "deploy/secret.env": "A=1", "deploy/certs/key.pem": "key",
	} {
		text, err := os.ReadFile(filepath.Join(c.root, name))
		require.NoError(t, err)
		require.Equal(t, want, string(text), name)
	}
}

func TestOnlyAChangeThatReachesAContainerMakesADifference(t *testing.T) {
	const project = "services: {web: {image: a, volumes: [./src:/src], configs: [c]}}\nconfigs: {c: {file: c.conf}}\n"
	for _, c := range []struct {
		file, text string
		same       bool
	}{
		{"README.md", "new", true},
		{"deploy/compose.yaml", "# a comment\n" + project, true},
		{"deploy/compose.yaml", project + "volumes: {data: {}}", false},
		{"deploy/c.conf", "new", false},
		{"deploy/src/main.py", "new", false},
		{"deploy/src/untracked.py", "new", false},
	} {
		r := newRepository(t, map[string]string{
			"deploy/compose.yaml": project, "deploy/c.conf": "old", "deploy/src/main.py": "old",
		})
		r.write(c.file, c.text)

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
		_, _, err := newRepository(t, map[string]string{"deploy/compose.yaml": project}).checkOut()
		require.ErrorContains(t, err, want)
	}
}
