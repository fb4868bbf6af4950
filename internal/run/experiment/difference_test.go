package experiment

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/git"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
)

// imagesHere is a machine's images that were built on it, and those with ONBUILD instructions.
type imagesHere struct{ local, triggering []string }

func (h imagesHere) MayBeLocal(_ context.Context, ref string) (bool, error) {
	return slices.Contains(h.local, ref), nil
}

func (h imagesHere) HasTriggers(_ context.Context, ref string) bool {
	return slices.Contains(h.triggering, ref)
}

func (r repository) workingTree() *labs.Lab {
	r.T.Helper()
	o := Options{Ref: r.Path(r.folder), Trust: true}
	after, err := o.request(o.Ref).Source.Open(r.T.Context(), o.Ref)
	require.NoError(r.T, err)
	return after
}

// difference compares HEAD with the working tree.
func (r repository) difference(store imageStore) difference {
	r.T.Helper()
	c, _, err := r.checkOut()
	require.NoError(r.T, err)
	d, err := c.differenceTo(r.T.Context(), r.workingTree(), store)
	require.NoError(r.T, err)
	return d
}

// gate returns the verdict of --should not-harm and its Markdown, or "" if that needs rounds.
func (r repository) gate(store imageStore) (expect.Verdict, string) {
	r.T.Helper()
	c := change{after: r.workingTree(), difference: r.difference(store), commit: git.Revision{Commit: "26d0b08"}}
	c.Plan.Should, c.Experiment.Designs = rounds.NotHarm, []format.Candidate{{Label: "main"}}

	only, isSettled := c.withoutRounds()
	if !isSettled {
		return "", ""
	}
	whole := report{Experiments: []result{only}}
	whole.conclude()
	return whole.Verdict, whole.markdown()
}

// newShop returns a project whose program is in src, and in the build output dist, which Git ignores.
func newShop(t *testing.T, web, db, instructions string) repository {
	r := newRepository(t, files{
		"compose.yaml": fmt.Sprintf("name: shop\nservices:\n  web: {%s}\n  db: {%s}\n", web, db),
		"Dockerfile":   "FROM ddsctl/python\n" + instructions, "db/Dockerfile": "FROM ddsctl/python",
		"src/web.py": "old", "dist/web.py": "old", ".gitignore": "dist/\n.env\n__pycache__\n", "README.md": "old",
	})
	r.folder = "."
	return r
}

const (
	stockImage   = "image: ddsctl/python"
	copiesSource = "COPY src/web.py /app/"
)

func TestAChangeThatNeitherSideWouldRunDoesNotPass(t *testing.T) {
	for name, c := range map[string]struct{ web, db, instructions, says string }{
		"mounted":  {stockImage + `, volumes: ["./dist:/app:ro"]`, "build: db", "", `["dist"]`},
		"copied":   {"build: .", stockImage, "COPY dist/web.py /app/", `["dist/web.py"]`},
		"all":      {"build: .", stockImage, "COPY . /app/", `["dist"]`},
		"image":    {"image: shop-app", "build: db", "", `["shop-app"]`},
		"base":     {"build: .", stockImage, "COPY --from=shop-app /app /app", `["shop-app"]`},
		"settings": {"build: ., env_file: dist/web.py", stockImage, copiesSource, `["dist/web.py"]`},
	} {
		r := newShop(t, c.web, c.db, c.instructions)
		r.Write("src/web.py", "NEW=1")
		r.Write("dist/web.py", "NEW=1")

		verdict, text := r.gate(imagesHere{local: []string{"shop-app"}})
		require.Equal(t, expect.Unknown, verdict, name)
		require.Contains(t, text, "both sides would get the same", name)
		require.Contains(t, text, "same_on_both_sides: "+c.says, name)

		_, advice, _ := strings.Cut(text, "```\n")
		advice, _, _ = strings.Cut(advice, "```")
		r.Write("lab.yaml", advice)
		verdict, _ = r.gate(imagesHere{local: []string{"shop-app"}})
		require.NotEqual(t, expect.Unknown, verdict, "%s, after following the advice", name)
	}
}

func TestEachServiceThatRunsAChangedFileDiffers(t *testing.T) {
	web, both := []changedService{{"web", []aspect{inImage}}}, []changedService{
		{"db", []aspect{inImage}}, {"web", []aspect{inImage}},
	}
	for name, c := range map[string]struct {
		web, db, instructions string
		want                  []changedService
	}{
		"plain":    {"build: .", stockImage, copiesSource, web},
		"never":    {"build: ., image: shop-app, pull_policy: never", stockImage, copiesSource, web},
		"sibling":  {"image: shop-db", "build: .", copiesSource, both},
		"wildcard": {"build: .", stockImage, "COPY s*/*.py /app/", web},
		"run":      {"build: .", stockImage, "RUN --mount=source=src,target=/src cp -r /src /app", web},
		"base":     {`build: {dockerfile_inline: "FROM shop-db"}`, "build: .", copiesSource, both},
		"mount": {
			stockImage + ", volumes: [./src:/app]", stockImage, "", []changedService{{"web", []aspect{inMount}}},
		},
	} {
		r := newShop(t, c.web, c.db, c.instructions)
		r.Write("src/web.py", "new")
		r.Write("README.md", "new")
		r.Write("notes.txt", "new")

		d := r.difference(imagesHere{local: []string{"shop-app", "shop-db"}})
		require.Equal(t, c.want, d.Services, name)
		require.Equal(t, []string{"README.md", "notes.txt"}, d.Unreached, name)
		require.Zero(t, d.undeclared, name)
	}
}

func TestChangedSettingsNameTheirServices(t *testing.T) {
	r := newShop(t, stockImage, stockImage, "")
	r.Write("compose.yaml", "name: shop\nservices:\n  web: {"+stockImage+", command: [a]}\n  mail: {"+stockImage+"}")

	d := r.difference(imagesHere{})
	require.Equal(t, []changedService{
		{"db", []aspect{removed}}, {"mail", []aspect{added}}, {"web", []aspect{inSetting}},
	}, d.Services)
	require.Equal(t, []string{"mail", "web"}, d.names())
	require.Empty(t, d.Unreached)
}

func TestAnEditOfTheReadmePassesOnlyIfNoBuildCanReadIt(t *testing.T) {
	ostest.NeedsUnix(t, "symbolic links")
	for instructions, want := range map[string]expect.Verdict{
		copiesSource:                   expect.Holds,
		"COPY . /app":                  "",
		"ARG F\nCOPY $F /app":          "",
		"COPY link /app":               "",
		"RUN --mount=target=/src make": "",
		"FROM with-triggers":           "",
	} {
		r := newShop(t, "build: .", "image: postgres", instructions)
		require.NoError(t, os.Symlink("README.md", r.Path("link")))
		r.Commit(files{".dockerignore": "dist"})
		r.Write("README.md", "new")

		verdict, _ := r.gate(imagesHere{triggering: []string{"with-triggers"}})
		require.Equal(t, want, verdict, instructions)
	}
}

func TestAProjectThatBuildsNothingMustDeclareItsImagesToPassAtOnce(t *testing.T) {
	r := newShop(t, "image: example.org/shop", stockImage, "")
	r.Write("src/web.py", "new")
	verdict, _ := r.gate(imagesHere{})
	require.Equal(t, expect.Unknown, verdict)

	r.Write("lab.yaml", "{version: 1, title: Shop, same_on_both_sides: [example.org/shop]}")
	verdict, _ = r.gate(imagesHere{})
	require.Equal(t, expect.Holds, verdict)
}

func TestADeclarationCoversOnlyWhatItNames(t *testing.T) {
	r := newShop(t, stockImage+`, volumes: [".:/app"], environment: [KEY=$KEY]`, stockImage, "")
	r.Write(".env", "KEY=1")
	r.Write("src/__pycache__/web.pyc", "")
	require.NoError(t, os.MkdirAll(r.Path("db/__pycache__"), 0o755))
	r.Write("lab.yaml", "{version: 1, title: Shop, same_on_both_sides: [./.env, '**/__pycache__']}")

	d := r.difference(imagesHere{})
	require.Equal(t, []string{".env", "src/__pycache__"}, d.Declared)
	require.Equal(t, []string{"dist"}, d.undeclared.files)
}
