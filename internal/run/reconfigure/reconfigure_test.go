package reconfigure

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/ostest"
)

func open(t *testing.T, slug, variant string) Lab {
	lab, err := labs.Open(t.Context(), slug, labs.Options{Variant: variant})
	require.NoError(t, err)
	return Lab{Definition: lab}
}

func TestEveryVariantChangesLinesAndEveryServiceHasFiles(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	for _, e := range catalogue {
		base := open(t, e.Slug, "")
		for _, service := range base.Definition.Project.ServiceNames() {
			require.Contains(t, base.Files(service), "compose.yaml", "%s %s", e.Slug, service)
		}

		for name := range base.Definition.Format.Variants {
			varied := open(t, e.Slug, name)
			lines := diff(base.Definition, varied.Definition)
			require.NotEmpty(t, lines, "%s %s", e.Slug, name)
			require.False(t, isComment(lines[0]), "%s %s", e.Slug, name)
			t.Log(e.Slug, name, lines)
			for _, file := range varied.Files("") {
				_, err := varied.Definition.File(file)
				require.NoError(t, err)
			}
		}
	}
}

func TestAnOverlayIsComparedAfterItWasMerged(t *testing.T) {
	var want []trylist.Line
	for _, node := range []string{"etcd-1", "etcd-2", "etcd-3"} {
		command := "command: node etcd --name " + node + " --initial-cluster " +
			"etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380 --heartbeat-interval "
		want = append(want,
			trylist.Line{Where: node, Text: command + "300 --election-timeout 3000"},
			trylist.Line{Where: node, Text: command + "100 --election-timeout 1000", Added: true})
	}
	require.Equal(t, want, diff(open(t, "etcd-cluster", "").Definition, open(t, "etcd-cluster", "fast").Definition))
}

func TestAnotherRateOrBodyIsAChangedLine(t *testing.T) {
	orders := func(rate float64, body string) string {
		mix := []workload.Operation{{Body: body}}
		return requestsOf([]workload.Spec{{Arrival: workload.Arrival{Rate: rate}, Mix: mix}})
	}
	usual := orders(10, "one")

	require.Equal(t, []trylist.Line{{Text: "rate: 10"}, {Text: "rate: 20", Added: true}},
		changedLines("", usual, orders(20, "one")))
	require.Equal(t, []trylist.Line{{Text: "body: one"}, {Text: "body: two", Added: true}},
		changedLines("", usual, orders(10, "two")))
}

func TestTheFilesOfAServiceAreThoseThatRun(t *testing.T) {
	require.Equal(t, []string{"twemproxy.yml", "compose.yaml"}, open(t, "sharded-redis", "").Files("twemproxy"))
	require.Equal(t, "twemproxy-eject.yml", open(t, "sharded-redis", "eject").Files("twemproxy")[0])
	require.Equal(t, []string{"compose.fast.yaml", "compose.yaml"}, open(t, "etcd-cluster", "fast").Files("etcd-1"))
	require.Empty(t, open(t, "sharded-redis", "").Files("client"))
	require.Equal(t, 6, lineOf("db", []byte("services:\n  # first\n  web:\n    depends_on:\n      db: {}\n  db:\n")))
}

// atHome gives a test its own folders, and an editor that is never started.
func atHome(t *testing.T) {
	self, err := os.Executable()
	require.NoError(t, err)
	t.Setenv("VISUAL", self)
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	xdg.Reload()
	t.Chdir(t.TempDir())
}

func TestOnlyASavedFileIsAppliedAndTheCopyIsReused(t *testing.T) {
	atHome(t)
	lab := open(t, "sharded-redis", "eject")
	first, err := lab.Edit(t.Context(), "twemproxy", "twemproxy-eject.yml")
	require.NoError(t, err)
	_, saved := lab.Saved(first, 0)
	require.False(t, saved)

	require.NoError(t, os.WriteFile(first.Path, []byte("mine"), 0o600))
	change, saved := lab.Saved(first, 0)
	require.True(t, saved)
	require.Equal(t, "eject", change.Variant)
	require.Regexp(t, `apply \W+my-sharded-redis\W+keep-faults`, change.Command)
	_, saved = lab.Saved(first, 0)
	require.False(t, saved, "each save counts once")

	require.NoError(t, os.WriteFile(first.Path, []byte("mine"), 0o600))
	require.NoError(t, os.Chtimes(first.Path, time.Time{}, time.Now().Add(-time.Minute)))
	_, saved = lab.Saved(first, time.Hour)
	require.False(t, saved, "the editor may still be writing")
	_, saved = lab.Saved(first, time.Second)
	require.True(t, saved)

	second, err := lab.Edit(t.Context(), "twemproxy", "twemproxy-eject.yml")
	require.NoError(t, err)
	text, err := os.ReadFile(second.Path)
	require.NoError(t, err)
	require.Equal(t, "mine", string(text))
}

func TestUndoKeepsEachTextOfTheUser(t *testing.T) {
	atHome(t)
	d := &draft{}
	d.Copy.Absolute = "."
	d.File = "a.conf"
	require.NoError(t, os.WriteFile(d.File, []byte("given"), 0o600))
	require.NoError(t, d.read())

	for _, text := range []string{"first", "second"} {
		require.NoError(t, os.WriteFile(d.File, []byte(text), 0o600))
		_, err := d.restore()
		require.NoError(t, err)
	}

	for name, want := range map[string]string{"": "given", ".undone": "first", ".undone-2": "second"} {
		text, err := os.ReadFile(d.File + name)
		require.NoError(t, err)
		require.Equal(t, want, string(text))
	}
}

func TestAMissingEditorMakesNoCopy(t *testing.T) {
	atHome(t)
	t.Setenv("VISUAL", "no-such-editor --wait")
	_, err := open(t, "sharded-redis", "").Edit(t.Context(), "twemproxy", "twemproxy.yml")
	require.ErrorContains(t, err, "no-such-editor")
	require.Contains(t, hint.Of(err), "set EDITOR")
	require.NoDirExists(t, "my-sharded-redis")
}

// undoEdit opens a file of the working directory, changes it, and undoes that.
func undoEdit(t *testing.T, file string, edit func()) {
	d := &draft{}
	d.Copy.Absolute = "."
	d.File = file
	require.NoError(t, d.read())

	edit()
	_, err := d.restore()
	require.NoError(t, err)
}

func requireText(t *testing.T, file, want string) {
	t.Helper()
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, want, string(text), file)
}

func TestUndoRestoresTheFileBehindALink(t *testing.T) {
	atHome(t)
	require.NoError(t, os.WriteFile("real.conf", []byte("given"), 0o600))
	ostest.Symlink(t, "real.conf", "a.conf")
	require.NoError(t, os.Link("real.conf", "hard.conf"))

	undoEdit(t, "a.conf", func() { require.NoError(t, os.WriteFile("a.conf", []byte("edited"), 0o600)) })

	target, err := os.Readlink("a.conf")
	require.NoError(t, err)
	require.Equal(t, "real.conf", target)
	requireText(t, "real.conf", "given")
	requireText(t, "hard.conf", "given")
	requireText(t, "a.conf.undone", "edited")
}

func TestUndoKeepsTheFileAndItsMode(t *testing.T) {
	for _, mode := range []os.FileMode{0o666, 0o600, 0o444} {
		atHome(t)
		write := func(text string) {
			_ = os.Chmod("a.conf", 0o600) // it may not exist yet
			require.NoError(t, os.WriteFile("a.conf", []byte(text), 0o600))
			require.NoError(t, os.Chmod("a.conf", mode))
		}
		stat := func(file string) os.FileInfo {
			info, err := os.Stat(file)
			require.NoError(t, err)
			return info
		}
		write("given")
		before := stat("a.conf")

		undoEdit(t, "a.conf", func() { write("edited") })
		requireText(t, "a.conf", "given")
		require.True(t, os.SameFile(before, stat("a.conf")), "the same file has the same owner")
		require.Equal(t, before.Mode(), stat("a.conf").Mode())
		require.Zero(t, stat("a.conf.undone").Mode()&^before.Mode(), "the copy of a secret is as private")

		undoEdit(t, "a.conf", func() { require.NoError(t, os.Remove("a.conf")) })
		requireText(t, "a.conf", "given")
		require.Equal(t, before.Mode(), stat("a.conf").Mode())
	}
}

func TestBindMountedTextFilesCanBeEdited(t *testing.T) {
	atHome(t)
	require.NoError(t, os.MkdirAll("shop/nginx", 0o700))
	for name, text := range map[string]string{
		"nginx/default.conf": "listen 80;",
		"shop.db":            "SQLite format 3\x00",
		"compose.yaml": `services:
  proxy:
    image: nginx
    volumes: ["./nginx/default.conf:/etc/default.conf:ro", "./shop.db:/shop.db", "./nginx:/all", "./new:/new"]
  db: {image: redis}`,
	} {
		require.NoError(t, os.WriteFile("shop/"+name, []byte(text), 0o600))
	}
	ostest.Symlink(t, "shop", "link")

	for _, folder := range []string{"./shop", "./link"} {
		lab := open(t, folder, "")
		require.Equal(t, []string{"nginx/default.conf", "compose.yaml"}, lab.Files("proxy"))
		require.Equal(t, []string{"compose.yaml"}, lab.Files("db"))

		draft, err := lab.Edit(t.Context(), "proxy", "nginx/default.conf")
		require.NoError(t, err)
		requireText(t, draft.Path, "listen 80;")
	}
}

func TestACopyFromBeforeTheLabHadItsProgramIsReplacedAndKept(t *testing.T) {
	for _, file := range []string{"retry.py", "compose.yaml"} {
		old, err := filepath.Abs("testdata/my-retry-storm")
		require.NoError(t, err)
		t.Run(file, func(t *testing.T) {
			atHome(t)
			require.NoError(t, os.CopyFS("my-retry-storm", os.DirFS(old)))
			lab := open(t, "retry-storm", "")

			draft, err := lab.Edit(t.Context(), "gateway", file)
			require.NoError(t, err)
			require.Contains(t, open(t, draft.Absolute, "").Files("gateway"), "retry.py", "the copy runs the program")
			require.Regexp(t, `new copy in \S*my-retry-storm-2`, draft.News)
			require.NoFileExists(t, "my-retry-storm/retry.py")

			again, err := lab.Edit(t.Context(), "gateway", file)
			require.NoError(t, err)
			require.Equal(t, draft.Path, again.Path)
			require.Empty(t, again.News)
		})
	}
}
