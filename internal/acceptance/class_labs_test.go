package acceptance

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
)

// writeQuiz writes a lab with one question into a lecturer's folder.
func writeQuiz(t *testing.T, folder, answer string, points int) {
	t.Helper()
	dir := filepath.Join(folder, "quiz")
	require.NoError(t, os.MkdirAll(dir, 0o755))
	for name, text := range map[string]string{
		"compose.yaml": "services:\n  cache:\n    image: ddsctl/redis\n    environment: {SEEN: \"${XDG_STATE_HOME:-nothing}\"}\n",
		"guide.md":     "# A quiz\n\n## Do\n\n```console\n$ echo hello\n```\n",
		"answers.yaml": "quorum:\n  answer: " + answer + "\n  explanation: A majority survives.\n",
		".env":         "GRADES_TOKEN=private\n",
		"lab.yaml": fmt.Sprintf("version: 1\ntitle: A quiz\nanswers: answers.yaml\nexercises:\n  - id: quorum\n    title: Quorum\n    points: %d\n    text: How many?\n"+
			"    predict:\n      choices:\n        - {key: a, text: two}\n        - {key: b, text: three}\n", points),
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
	}
}

// settled returns the marks of the class after the server has graded all evidence.
func (p *classProcess) settled() (all board.Export) {
	p.t.Helper()
	require.Eventually(p.t, func() bool {
		var err error
		all, err = p.instructor.Export(p.t.Context())
		for _, m := range all.Marks {
			if m.Judged == class.Pending {
				return false
			}
		}
		return err == nil
	}, time.Minute, 50*time.Millisecond)
	return all
}

func TestALecturersLabChangesDuringTheTerm(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the binary")
	}
	t.Parallel()
	folder, lecturer, ada, bob := t.TempDir(), t.TempDir(), t.TempDir(), t.TempDir()
	writeQuiz(t, folder, "a", 4)
	p := startClass(t, "--name", "Autumn", "--labs", folder)
	p.ok(lecturer, "class", "assign", "quiz", "--data", p.data)
	require.Contains(t, p.ok(ada, "class", "join", p.links().Join, "--name", "Ada"), "fetched the lab quiz")
	p.ok(bob, "class", "join", p.links().Join, "--name", "Bob")
	require.NoError(t, filepath.WalkDir(ada, func(name string, _ fs.DirEntry, err error) error {
		text, _ := os.ReadFile(name)
		require.NotRegexp(t, "^.env|answers.yaml|answer: a|majority|private", filepath.Base(name)+string(text), name)
		return err
	}))
	require.Contains(t, p.ok(ada, "lab", "list", "quiz"), "From your class")
	require.Contains(t, p.ok(ada, "lab", "export", "quiz", "--format", "compose"), "SEEN: nothing", "it cannot read the student's variables")
	require.Contains(t, p.ok(ada, "exercise", "answer", "quorum", "a", "--lab", "quiz"), "submitted to Autumn")

	p.kill()
	writeQuiz(t, folder, "b", 2)
	p.start("--labs", folder)
	require.Contains(t, p.ok(bob, "exercise", "answer", "quorum", "b", "--lab", "quiz"), "Autumn has changed the lab quiz")
	require.Contains(t, p.ok(ada, "class", "submit", "--all"), "Autumn has changed the lab quiz")
	earned := func() (list []string, versions []string) {
		all := p.settled()
		for i, m := range all.Marks {
			row := all.Students[i]
			list, versions = append(list, fmt.Sprintf("%s %s %g/%d, total %g/%d", m.Name, m.Judged, m.Points, m.Worth, row.Points, row.Worth)), append(versions, m.LabVersion)
		}
		return list, versions
	}
	want := []string{"Ada confirmed 2/2, total 2/2", "Bob confirmed 2/2, total 2/2"}
	marks, versions := earned()
	require.Equal(t, want, marks)
	require.NotEqual(t, versions[0], versions[1])
	require.Contains(t, p.ok(lecturer, "class", "export", "--data", p.data, "-o", "csv"), versions[0])
	require.Regexp(t, `"Ada",+2,2,2,.*\s+"Bob",+2,2,2,`,
		p.ok(lecturer, "class", "export", "--data", p.data, "-o", "gradebook"), "both have the whole column")
	evidence := t.TempDir()
	p.ok(lecturer, "class", "export", "--data", p.data, "--evidence", evidence)
	bobs := filepath.Join(evidence, "quiz", "quorum", p.settled().Marks[1].Student+".json")
	require.Contains(t, p.fails(lecturer, "exercise", "grade", bobs), "--lab")
	p.ok(lecturer, "exercise", "grade", bobs, "--lab", filepath.Join(folder, "quiz"))

	// The backup has both versions, so the folder is not needed.
	backup, restored := filepath.Join(t.TempDir(), "class.db"), filepath.Join(t.TempDir(), "class")
	p.ok(lecturer, "class", "backup", backup, "--data", p.data)
	p.kill()
	p.ok(lecturer, "class", "restore", backup, "--data", restored)
	p.data = restored
	p.start("--new-tokens")
	marks, again := earned()
	require.Equal(t, want, marks)
	require.Equal(t, versions, again)
	require.Contains(t, p.ok(t.TempDir(), "class", "join", p.links().Join, "--name", "Cy"), "fetched the lab quiz")
}

func TestAStudentLearnsNothingOfALabUntilItIsAssigned(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the binary")
	}
	t.Parallel()
	folder, lecturer, ada := t.TempDir(), t.TempDir(), t.TempDir()
	writeQuiz(t, folder, "a", 4)
	p := startClass(t, "--labs", folder)

	said := p.ok(ada, "class", "join", p.links().Join, "--name", "Ada") + p.ok(ada, "class", "status", "-o", "json")
	p.ok(lecturer, "class", "assign", "https-sidecar", "--data", p.data)
	said += p.ok(ada, "class", "status", "-o", "json") + p.ok(ada, "class", "assignments", "-o", "json")
	require.NotRegexp(t, `\bquiz\b`, said)
	p.fails(ada, "exercise", "list", "quiz")
	require.NoError(t, filepath.WalkDir(ada, func(name string, _ fs.DirEntry, err error) error {
		text, _ := os.ReadFile(name)
		require.NotRegexp(t, `\b(quiz|quorum)\b`, name+" "+string(text))
		return err
	}))

	p.ok(lecturer, "class", "assign", "quiz", "--data", p.data)
	require.Contains(t, p.ok(ada, "exercise", "list", "quiz"), "quorum")
}

func TestAChangedCopyReplacesTheCataloguesLabInItsClass(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the binary")
	}
	t.Parallel()
	folder, lecturer, ada, bob := t.TempDir(), t.TempDir(), t.TempDir(), t.TempDir()
	p := startClass(t, "--name", "Autumn")
	p.ok(ada, "class", "join", p.links().Join, "--name", "Ada")
	p.ok(bob, "class", "join", p.links().Join, "--name", "Bob")
	p.ok(bob, "class", "auto", "off") // so that he does not hear of the change
	answer := func(student, key string) string {
		return p.ok(student, "exercise", "answer", "when-it-dies", key, "--lab", "sharded-redis")
	}
	answer(ada, "b")

	p.kill()
	answers := filepath.Join(folder, "ours", "answers.yaml")
	p.ok(lecturer, "lab", "init", "sharded-redis", filepath.Dir(answers), "--all")
	text, err := os.ReadFile(answers)
	require.NoError(t, err)
	changed := strings.NewReplacer("when-it-dies:\n  answer: b", "when-it-dies:\n  answer: c",
		"    c: The shards are not copies", "    b: The shards are not copies").Replace(string(text))
	require.NoError(t, os.WriteFile(answers, []byte(changed), 0o644))
	p.start("--labs", folder)
	p.ok(lecturer, "class", "assign", "sharded-redis", "--data", p.data)
	answer(bob, "b")
	require.Contains(t, p.ok(bob, "class", "submit"), "fetched the lab sharded-redis")
	marks := p.settled().Marks
	require.Equal(t, []any{"Ada", class.Confirmed, true, ""}, []any{marks[0].Name, marks[0].Judged, marks[0].Counts, marks[0].LabVersion})
	require.False(t, marks[1].Counts)
	require.Contains(t, p.ok(bob, "class", "status"), "not passed in the class's version")
	answer(bob, "c")
	p.ok(bob, "class", "submit")
	marks = p.settled().Marks
	require.True(t, marks[1].Counts, marks[1].Why)
	require.NotEmpty(t, marks[1].LabVersion)

	p.kill()
	p.start("--labs", t.TempDir())
	require.Contains(t, p.ok(bob, "class", "status"), "does not offer its own lab sharded-redis any more")
	for _, m := range p.settled().Marks {
		require.True(t, m.Counts, m.Why)
	}
}

func TestJoiningSuggestsTrustOnlyForALabThatNeedsIt(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the binary")
	}
	t.Parallel()
	folder := t.TempDir()
	writeQuiz(t, folder, "a", 1)
	for name, keys := range map[string]string{"quiet": "", "privileged": ", privileged: true"} {
		dir := filepath.Join(folder, name)
		require.NoError(t, os.Mkdir(dir, 0o755))
		compose := "services: {cache: {image: ddsctl/redis" + keys + "}}"
		require.NoError(t, writeFile(filepath.Join(dir, "compose.yaml"), compose))
		require.NoError(t, writeFile(filepath.Join(dir, "lab.yaml"), "version: 1\ntitle: A lab\n"))
	}
	p := startClass(t, "--labs", folder)
	p.kill()
	p.start() // the class keeps its labs without the folder
	p.ok(t.TempDir(), "class", "assign", "quiz", "quiet", "privileged", "--name", "week-1", "--data", p.data)
	said := p.ok(t.TempDir(), "class", "join", p.links().Join, "--name", "Ada")
	require.Contains(t, said, "`ddsctl learn quiz --trust`")
	require.Contains(t, said, "`ddsctl learn privileged --trust`")
	require.Contains(t, said, "`ddsctl learn quiet`")
}
