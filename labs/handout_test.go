package labs

import (
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/base/system/ostest"
)

func writeFiles(t *testing.T, dir string, files map[string]string) {
	t.Helper()
	for name, text := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
	}
}

func TestStudentsGetNoAnswersAndNoPrivateFiles(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("it needs symbolic links")
	}
	const question = "    title: T\n    text: Which?\n    predict:\n      choices: [{key: a, text: one}, {key: b, text: two}]\n"
	const key = "first:\n  answer: a\n  explanation: SECRET\n"
	from, outside := t.TempDir(), t.TempDir()
	writeFiles(t, outside, map[string]string{"exam.txt": "SECRET"})
	writeFiles(t, from, map[string]string{
		"compose.yaml": "name: quiz\n# .notes has more\nservices:\n  web:\n    build: .\n    env_file: .web.env\n    environment: {WORD: \"${WORD}\"}\n    volumes: [./.config/web:/etc/web:ro]\n",
		"lab.yaml": "version: 1\ntitle: Quiz # SECRET\nanswers: key.yaml\nexercises:\n  - id: first\n" + question + "    hints: [{text: SECRET, cost: 1}]\n    points: 2\n  - id: second\n" + question +
			"      answer: b\n    explanation: SECRET\n",
		"Dockerfile": "FROM scratch\nCOPY .profile /\n", ".profile": "", ".dockerignore": "", ".web.env": "PORT=1\n", ".config/web/web.conf": "", "data.txt": "data",
		".env": "# SECRET\nTOKEN=SECRET\nWORD='a \"$b\" \\ c'\n", ".notes": "SECRET", ".git/config": "SECRET", ".config/other": "SECRET", ".config/web/.swp": "SECRET",
		"key.yaml": key, "key.yaml~": "SECRET", "same.txt": key, "old.yaml": "second: {answer: a}\n", "draft.txt": "exercises:\n  - id: first\n", "lab.yaml.orig": "SECRET", "solution/main.py": "SECRET",
	})
	for name, target := range map[string]string{"exam.txt": filepath.Join(outside, "exam.txt"), "out": outside, "to-key": "key.yaml", "to-lab": "lab.yaml", "to-env": ".env",
		"to-solution": "solution/main.py", "to-data": "data.txt"} {
		ostest.Symlink(t, target, filepath.Join(from, name))
	}
	dir := filepath.Join(t.TempDir(), "quiz")
	files, omitted, err := InitForClass(t.Context(), from, dir)
	require.NoError(t, err)
	require.Equal(t, []string{".config/web/web.conf", ".dockerignore", ".env", ".profile", ".web.env", "Dockerfile", "compose.yaml", "data.txt", "lab.yaml", "to-data"}, files)
	require.Subset(t, omitted, []string{".git", "key.yaml", "exam.txt"})
	again := filepath.Join(t.TempDir(), "quiz")
	_, _, err = InitForClass(t.Context(), from, again)
	require.NoError(t, err)
	for _, name := range files {
		text, err := os.ReadFile(filepath.Join(dir, name))
		require.NoError(t, err)
		require.NotRegexp(t, `SECRET|answer: [ab]\b`, string(text), name)
		same, err := os.ReadFile(filepath.Join(again, name))
		require.NoError(t, err)
		require.Equal(t, text, same, "otherwise each start of the server makes a new version")
	}
	lab, err := Open(t.Context(), dir, Options{})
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
	writeFiles(t, from, needed)
	writeFiles(t, from, map[string]string{"site/draft.txt": incidents})
	for _, name := range private {
		writeFiles(t, from, map[string]string{name: "SECRET"})
	}
	files, _, err := InitForClass(t.Context(), from, dir)
	require.NoError(t, err)
	require.ElementsMatch(t, slices.Collect(maps.Keys(needed)), files)
	sealed, err := os.ReadFile(filepath.Join(dir, incidentsFile))
	require.NoError(t, err)
	require.NotContains(t, string(sealed), "SECRET")
	_, text, err := IncidentsIn(os.DirFS(dir))
	require.NoError(t, err)
	require.Equal(t, incidents, string(text))

	require.NoError(t, MarkFromClass(dir, "v1"))
	files, err = InitForLearner(t.Context(), dir, filepath.Join(t.TempDir(), "mine"))
	require.NoError(t, err)
	require.NotContains(t, files, incidentsFile)
}

// fromClass returns the folder of a changed sharded-redis, as a student gets it from a class.
func fromClass(t *testing.T, compose string) string {
	t.Helper()
	own, dir := filepath.Join(t.TempDir(), "own"), filepath.Join(t.TempDir(), "sharded-redis")
	_, err := Init(t.Context(), "sharded-redis", own)
	require.NoError(t, err)
	writeFiles(t, own, map[string]string{"twemproxy.yml": "# the lecturer's\n", "compose.override.yaml": compose})
	_, _, err = InitForClass(t.Context(), own, dir)
	require.NoError(t, err)
	require.NoError(t, MarkFromClass(dir, "v1"))
	return dir
}

func TestALabFromAClassIsTheOriginalOfItsCopies(t *testing.T) {
	dir, mine := fromClass(t, "services: {}\n"), filepath.Join(t.TempDir(), "mine")
	files, err := InitForLearner(t.Context(), dir, mine)
	require.NoError(t, err)
	lab, err := Open(t.Context(), mine, Options{})
	require.NoError(t, err)
	require.Equal(t, []any{"v1", false, dir}, []any{lab.ClassVersion(), lab.IsOriginal(), lab.Original()})
	require.NotEmpty(t, solvingFiles(lab.Format))
	for _, name := range solvingFiles(lab.Format) {
		require.NotContains(t, files, name)
	}
	for name := range lab.Format.Variants {
		_, err := Open(t.Context(), mine, Options{Variant: name})
		require.NoError(t, err)
	}
	changed, err := lab.ChangedFiles()
	require.NoError(t, err)
	require.Empty(t, changed, "it differs only from the catalogue")
	writeFiles(t, mine, map[string]string{"twemproxy.yml": "# mine\n"})
	changed, err = lab.ChangedFiles()
	require.NoError(t, err)
	require.Equal(t, []string{"twemproxy.yml"}, changed)

	writeFiles(t, mine, map[string]string{classFile: string(classMark{Version: "v1", Original: t.TempDir()}.text())})
	lab, err = Open(t.Context(), mine, Options{})
	require.NoError(t, err)
	require.Equal(t, "sharded-redis", lab.Original(), "a mark cannot point to any folder")
}

func TestACopyOfALabFromAClassHasItsNameInAnyFolder(t *testing.T) {
	dir, mine := filepath.Join(t.TempDir(), "saga"), filepath.Join(t.TempDir(), "my-saga")
	writeFiles(t, dir, map[string]string{
		"compose.yaml": "services: {db: {image: ddsctl/redis}}", "lab.yaml": "{version: 1, title: T}",
	})
	require.NoError(t, MarkFromClass(dir, "v1"))
	original, err := Open(t.Context(), dir, Options{})
	require.NoError(t, err)
	_, err = InitForLearner(t.Context(), original.Original(), mine)
	require.NoError(t, err)
	lab, err := Open(t.Context(), mine, Options{})
	require.NoError(t, err)
	require.Equal(t, []string{"saga", "saga"}, []string{lab.Slug, lab.Project.Name})
}

func TestALabFromAClassIsConfined(t *testing.T) {
	_, err := Open(t.Context(), fromClass(t, "services:\n  redis-1: {privileged: true}\n"), Options{})
	require.ErrorContains(t, err, "privileged")
	lab, err := Open(t.Context(), fromClass(t, "services:\n  redis-1: {hostname: \"${TOKEN:-none}\"}\n"), Options{Environment: map[string]string{"TOKEN": "private"}})
	require.NoError(t, err)
	require.Equal(t, "none", lab.Project.Services["redis-1"].Hostname)
}

func TestEveryLabOfTheCatalogueCanBeHandedOutWhole(t *testing.T) {
	t.Parallel()
	entries, err := Catalogue()
	require.NoError(t, err)
	for _, e := range entries {
		dir := filepath.Join(t.TempDir(), e.Slug)
		_, omitted, err := InitForClass(t.Context(), filepath.FromSlash(e.Path), dir)
		require.NoError(t, err, e.Slug)
		before, err := os.ReadFile(filepath.Join(e.Path, FormatFile))
		require.NoError(t, err)
		after, err := os.ReadFile(filepath.Join(dir, FormatFile))
		require.NoError(t, err)
		require.True(t, sameLab(before, after), e.Slug)
		require.True(t, sameLab(before, inBlockStyle(before)), e.Slug)
		require.Subset(t, []string{"answers.yaml", "exercise-answers.yaml", "implement/answers.yaml", "implement/solution"}, omitted, e.Slug)
	}
}
