package classcopy_test

import (
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/internal/fixture"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/ostest"
)

func TestStudentsGetNoAnswersAndNoPrivateFiles(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("it needs symbolic links")
	}
	const question = "    title: T\n    text: Which?\n    predict:\n      choices: [{key: a, text: one}, {key: b, " +
		"text: two}]\n"
	const key = "first:\n  answer: a\n  explanation: SECRET\n"
	from, outside := t.TempDir(), t.TempDir()
	fixture.Write(t, outside, map[string]string{"exam.txt": "SECRET"})
	fixture.Write(t, from, map[string]string{
		"compose.yaml": "name: quiz\n# .notes has more\nservices:\n  web:\n    build: .\n    env_file: .web.env\n   " +
			" environment: {WORD: \"${WORD}\"}\n    volumes: [./.config/web:/etc/web:ro]\n",
		"lab.yaml": "version: 1\ntitle: Quiz # SECRET\nanswers: key.yaml\nexercises:\n  - id: " +
			"first\n" + question + "    hints: [{text: SECRET, cost: 1}]\n    points: 2\n  - id: second\n" + question +
			"      answer: b\n    explanation: SECRET\n",
		"Dockerfile": "FROM scratch\nCOPY .profile /\n", ".profile": "", ".dockerignore": "", ".web.env": "PORT=1\n",
		".config/web/web.conf": "", "data.txt": "data",
		".env": "# SECRET\nTOKEN=SECRET\nWORD='a \"$b\" \\ c'\n", ".notes": "SECRET", ".git/config": "SECRET",
		".config/other": "SECRET", ".config/web/.swp": "SECRET",
		"key.yaml": key, "key.yaml~": "SECRET", "same.txt": key, "old.yaml": "second: {answer: a}\n",
		"draft.txt": "exercises:\n  - id: first\n", "lab.yaml.orig": "SECRET", "solution/main.py": "SECRET",
	})
	for name, target := range map[string]string{"exam.txt": filepath.Join(outside, "exam.txt"), "out": outside,
		"to-key": "key.yaml", "to-lab": "lab.yaml", "to-env": ".env",
		"to-solution": "solution/main.py", "to-data": "data.txt"} {
		ostest.Symlink(t, target, filepath.Join(from, name))
	}
	dir := filepath.Join(t.TempDir(), "quiz")
	files, omitted, err := labs.InitForClass(t.Context(), from, dir)
	require.NoError(t, err)
	require.Equal(t, []string{".config/web/web.conf", ".dockerignore", ".env", ".profile", ".web.env", "Dockerfile",
		"compose.yaml", "data.txt", "lab.yaml", "to-data"}, files)
	require.Subset(t, omitted, []string{".git", "key.yaml", "exam.txt"})
	again := filepath.Join(t.TempDir(), "quiz")
	_, _, err = labs.InitForClass(t.Context(), from, again)
	require.NoError(t, err)
	for _, name := range files {
		text, err := os.ReadFile(filepath.Join(dir, name))
		require.NoError(t, err)
		require.NotRegexp(t, `SECRET|answer: [ab]\b`, string(text), name)
		same, err := os.ReadFile(filepath.Join(again, name))
		require.NoError(t, err)
		require.Equal(t, text, same, "otherwise each start of the server makes a new version")
	}
	lab, err := labs.Open(t.Context(), dir, labs.Options{})
	require.NoError(t, err)
	require.Equal(t, `a "$b" \ c`, *lab.Project.Services["web"].Environment["WORD"])
	require.True(t, lab.Format.Exercises[0].Predict.Answer.Is("first", "a"))
	require.True(t, lab.Format.Exercises[1].Predict.Answer.Is("second", "b"))
}

func TestStudentsGetOnlyWhatTheLabNeeds(t *testing.T) {
	for name, service := range map[string]string{"files": "image: ddsctl/nginx", "the whole folder": "build: ."} {
		t.Run(name, func(t *testing.T) { handOutWithLeftovers(t, service) })
	}
}

func handOutWithLeftovers(t *testing.T, service string) {
	const incidents = "version: 1\ncases:\n  - {seed: 1, fault: [kill, SECRET], cause: SECRET}\n"
	needed := map[string]string{
		"compose.yaml": "# see exam.md\nservices:\n  web:\n    " + service + "\n" +
			"    volumes: [./site:/site, ./db.bak:/db:ro, './web-${MODE:-a}.conf:/web.conf']\n  job: {build: backup}\n",
		"lab.yaml": "version: 1\ntitle: An old solution\nvariants:\n  old: {compose: compose-old.yaml}\n",
		"guide.md": "Run `sh restore.sh`, and read my notes.txt.\n", "my notes.txt": "", "LICENSE": "",
		"restore.sh": "python3 tool.py rows/*.csv", "tool.py": "import shared", "shared.py": "", "rows/1.csv": "",
		"db.bak": "", "compose-old.yaml": "services: {}\n", "web-a.conf": "", "backup/Dockerfile": "COPY . /",
		"site/solution.html": "", "site/incidents.csv": "", "site/deep_copy.js": "",
		"implement/lab.yaml": "version: 1\ntitle: Stages\n", "implement/starter/main.py": "",
		"incidents.yaml": incidents,
	}
	private := []string{
		"implement/solution/main.py", "implement/solution.bak/main.py", "implement/solution copy/main.py",
		"implement/solution2/main.py", "implement/Solutions.zip", "implement/starter/main.py~", "implement-old/main.py",
		"site/solution/main.py", "old/main.py", "solution.md", "compose.yaml.bak", "compose - Copy.yaml",
		"compose_backup.yaml", "#compose.yaml#", "incidents.yaml.orig", "incidents-2026.yaml", "site/index.html.old",
		"implement/Musterloesung.py",
	}
	if !strings.HasPrefix(service, "build") {
		private = append(private, "exam.md", "next-year/main.py", "store.sh")
	}
	from, dir := t.TempDir(), filepath.Join(t.TempDir(), "lab")
	fixture.Write(t, from, needed)
	fixture.Write(t, from, map[string]string{"site/draft.txt": incidents})
	for _, name := range private {
		fixture.Write(t, from, map[string]string{name: "SECRET"})
	}
	files, _, err := labs.InitForClass(t.Context(), from, dir)
	require.NoError(t, err)
	require.ElementsMatch(t, slices.Collect(maps.Keys(needed)), files)
	sealed, err := os.ReadFile(filepath.Join(dir, labfile.Incidents))
	require.NoError(t, err)
	require.NotContains(t, string(sealed), "SECRET")
	_, text, err := labs.IncidentsIn(os.DirFS(dir))
	require.NoError(t, err)
	require.Equal(t, incidents, string(text))

	require.NoError(t, labs.MarkFromClass(dir, "v1"))
	files, err = labs.InitForLearner(t.Context(), dir, filepath.Join(t.TempDir(), "mine"))
	require.NoError(t, err)
	require.NotContains(t, files, labfile.Incidents)
}

func TestEveryLabOfTheCatalogueCanBeHandedOutWhole(t *testing.T) {
	t.Parallel()
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	for _, e := range entries {
		source, dir := filepath.Join("../../..", e.Path), filepath.Join(t.TempDir(), e.Slug)
		_, omitted, err := labs.InitForClass(t.Context(), source, dir)
		require.NoError(t, err, e.Slug)
		before, err := os.ReadFile(filepath.Join(source, labs.FormatFile))
		require.NoError(t, err)
		after, err := os.ReadFile(filepath.Join(dir, labs.FormatFile))
		require.NoError(t, err)
		require.True(t, labfile.SameFormat(before, after), e.Slug)
		require.True(t, labfile.SameFormat(before, labfile.InBlockStyle(before)), e.Slug)
		require.Subset(t, []string{"answers.yaml", "exercise-answers.yaml", "implement/answers.yaml",
			"implement/solution"}, omitted, e.Slug)
	}
}
