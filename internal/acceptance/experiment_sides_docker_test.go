//go:build unix

package acceptance

import (
	"context"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
)

var gateOnDB = []string{"--fault=pause db", "--target=http://web:8080/", "--should=not-harm"}

func TestAMigrationThatFailsOnStoredRowsIsWorse(t *testing.T) {
	e := engineerWith(t, "migration", "change-migration")
	e.commitChanged()

	said := unwrapped(e.declared(exit.Unmet, gateOnDB...))
	require.Regexp(t, `Worse: in two tries, the working tree did not start on the data that base \S+ has written`, said)
	require.Regexp(t, `Its log is in \S+upgrade/after\.log`, said)
	require.Contains(t, e.evidence("upgrade/after.log")[0], "Cannot add a NOT NULL column")
}

func TestTheWorkingTreeRunsItsOwnCodeAlthoughAnOldImageExists(t *testing.T) {
	for name, c := range map[string]struct {
		web, db, image string
		code           int
		says           string
	}{
		"never": {
			"build: ., image: NAME-app, pull_policy: never", "image: ddsctl/python", "app",
			exit.Unmet, "this is the change",
		},
		"sibling": {"image: NAME-db", "build: .", "db", exit.Unmet, "this is the change"},
		"unbuilt": {"image: NAME-app", "build: .", "app", exit.Failed, "which may have been built on this machine"},
	} {
		t.Run(name, func(t *testing.T) {
			e := engineerWith(t, name, "change-image")
			images := strings.NewReplacer("WEB", c.web, "DB", c.db).Replace(e.read("compose.yaml"))
			e.commit("compose.yaml", strings.ReplaceAll(images, "NAME", e.name))
			e.git("tag", "--force", "base")

			old := e.name + "-" + c.image
			e.run("image", "build", "python")
			dockerOutput(t, "build", "--quiet", "--tag", old, e.dir)
			t.Cleanup(func() { _ = e.client.RemoveImage(context.Background(), old) })
			id := dockerOutput(t, "images", "--quiet", old)
			e.commitChanged()

			require.Contains(t, unwrapped(e.declared(c.code, gateOnDB...)), c.says)
			require.Equal(t, id, dockerOutput(t, "images", "--quiet", old))
		})
	}
}

func TestTheRecipeFindsWritesThatACrashLoses(t *testing.T) {
	e := engineer{newShopkeeper(t, "recipe"), t.TempDir(), t.TempDir()}
	e.env = append(e.env, "TMPDIR="+e.temp, "COMPOSE_FILE=compose.yaml:compose.test.yaml")
	require.NoError(t, os.CopyFS(e.dir, os.DirFS(repository+"testdata/signup")))
	e.git("init", "--quiet")
	e.commit("compose.yaml", "name: "+e.name+"\n"+e.read("compose.yaml"))
	e.git("tag", "base")

	const lazy = "ssl=off -c synchronous_commit=off -c wal_writer_delay=10s"
	e.commit("compose.yaml", strings.Replace(e.read("compose.yaml"), "ssl=off", lazy, 1))

	said := unwrapped(e.declared(exit.Unmet, "--fault=kill db", "--should=not-harm"))
	require.Contains(t, said, `it breaks "everyone who got a mail is stored"`)
	require.Contains(t, said, "Each round started on the data that base")
	require.NotContains(t, said, "were refused")
}
