package class

import (
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/classfile"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

const task = "eject"

// passing returns the submission of a student who has passed an exercise now.
func (l *lecturer) passing(e exercise.Evidence) class.Submission {
	e.Version, e.Time = exercise.EvidenceVersion, time.Now().UTC()
	text, err := json.Marshal(e)
	require.NoError(l.t, err)
	packed, err := class.Pack(text)
	require.NoError(l.t, err)

	state := class.Exercise{Attempts: 1, Points: 1, Worth: 1, Passed: &e.Time, Evidence: packed.Digest}
	state.LabVersion = e.LabVersion
	s := claim(map[string]class.Exercise{e.Exercise: state})
	s.Lab, s.Evidence = e.Lab, map[string]class.Evidence{e.Exercise: packed}
	return s
}

// handsIn imports the work file of a student who has passed an exercise now.
func (l *lecturer) handsIn(name string, e exercise.Evidence) {
	l.ok("import", l.write("work.ddsctl", l.work(name, l.passing(e))))
}

func solved(files ...exercise.SourceFile) exercise.Evidence {
	return exercise.Evidence{Lab: lab, Exercise: task, Source: files}
}

func givenFile(t *testing.T, slug, name string) string {
	original, err := labs.Open(t.Context(), slug, labs.Options{})
	require.NoError(t, err)
	text, err := original.File(name)
	require.NoError(t, err)
	return string(text)
}

// filesBelow returns the contents of all files in a folder, by their paths.
func filesBelow(t *testing.T, dir string) map[string]string {
	found := map[string]string{}
	require.NoError(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := os.ReadFile(filepath.Join(dir, name))
		found[name] = string(text)
		return err
	}))
	return found
}

func TestTheFilesOfATaskAreShownForOneStudentOrForAll(t *testing.T) {
	l := newLecturer(t)
	given := givenFile(t, lab, "twemproxy.yml")
	edited := strings.Replace(given, "auto_eject_hosts: false", "auto_eject_hosts: true", 1)
	l.handsIn(ada, solved(exercise.SourceFile{Name: "twemproxy.yml", Text: edited}))
	l.handsIn(bob, solved()) // as in all releases that submitted no source
	l.ok("import", l.write("work.ddsctl", l.work(ada, l.answer(first))))

	require.Equal(t, "==> twemproxy.yml <==\n"+edited, l.output("source", ada, lab+"/"+task))
	require.NotContains(t, l.ok("source", ada, lab), first, "a question has no source")
	changes := l.output("source", ada, lab, "--diff")
	require.Regexp(t, `\n- +auto_eject_hosts: false.*\n\+ +auto_eject_hosts: true`, changes)
	require.Equal(t, 2, strings.Count(changes, "\n+"), "the heading, and one line")

	const older = bob + " passed " + lab + "/" + task + ", but the evidence has no source"
	_, said, code := l.run("source", bob, lab)
	require.Equal(t, exit.Failed, code)
	require.Contains(t, said, older)

	dir := filepath.Join(t.TempDir(), "solutions")
	said = l.ok("source", "--all", lab, "--dir", dir)
	require.Regexp(t, `(?s)`+older+`.*wrote 1 file of 1 student.*no source from: Bob Stone, Cy Young`, said)
	want := map[string]string{"ada-lovelace/sharded-redis/eject/twemproxy.yml": edited}
	require.Equal(t, want, filesBelow(t, dir))

	_, said, code = l.run("source", "--all", lab, "--dir", dir, "--diff")
	require.Equal(t, exit.Usage, code)
	require.Contains(t, said, "is not empty")
	require.Equal(t, want, filesBelow(t, dir))
}

func TestTheFilesOfATaskArriveByServer(t *testing.T) {
	l := withoutClass(t)
	l.serve()
	link, err := client.ParseLink(l.links.Join)
	require.NoError(t, err)
	guest, err := client.New(link, "")
	require.NoError(t, err)
	defer guest.Close()
	joined, err := guest.Join(t.Context(), link.Token, ada)
	require.NoError(t, err)

	student, err := client.Member{Joined: joined, Server: link.Server}.Open()
	require.NoError(t, err)
	defer student.Close()
	work := l.passing(solved(exercise.SourceFile{Name: "twemproxy.yml", Text: "# mine\n"}))
	_, err = student.Submit(t.Context(), joined.ID, work)
	require.NoError(t, err)

	require.Equal(t, "==> twemproxy.yml <==\n# mine\n", l.output("source", ada, lab+"/"+task))
}

func TestAProgramIsShownOnceAndComparedWithItsStarter(t *testing.T) {
	const slug = "implement-etcd-locks"
	l := newLecturer(t)
	stages, err := labs.Exercises(slug)
	require.NoError(t, err)
	for _, stage := range stages[:2] {
		text := givenFile(t, slug, "starter/main.py") + "# " + stage.ID + "\n"
		source := []exercise.SourceFile{{Name: "main.py", Text: text}}
		l.handsIn(ada, exercise.Evidence{Lab: slug, Exercise: stage.ID, Source: source})
	}

	changes := l.output("source", ada, "etcd-locks", "--diff")
	require.Contains(t, changes, "\n+# "+stages[1].ID+"\n")
	require.Equal(t, 2, strings.Count(changes, "\n+"), changes)
}

func TestATaskOfTheInstructorsLabHasItsPrerequisitesAndItsDiff(t *testing.T) {
	a := &author{lecturer: withoutClass(t), labs: t.TempDir(), file: filepath.Join(t.TempDir(), "class.ddsctl")}
	a.addLab("lag")
	require.NoError(t, os.WriteFile(filepath.Join(a.labs, "lag", "app.py"), []byte("read(replica)\n"), 0o600))
	a.edit("lab.yaml", "  - {id: later", "  - {id: own-writes, title: T, text: T, needs: [after-save], "+
		"edit: {files: [app.py], checks: [{text: T, file: {path: app.py, match: primary}}]}}\n  - {id: later")
	a.enrol(ada)
	require.Contains(t, a.output("assign", "lag/own-writes", "--labs", a.labs, "--file", a.file),
		"lag/own-writes also needs after-save")

	posted, err := classfile.Load(a.file)
	require.NoError(t, err)
	a.handsIn(ada, exercise.Evidence{
		Lab: "lag", LabVersion: posted.Labs[0].Version, Exercise: "own-writes",
		Source: []exercise.SourceFile{{Name: "app.py", Text: "read(primary)\n"}},
	})
	changes, said, _ := a.run("source", ada, "lag/own-writes", "--diff")
	require.Contains(t, changes, "\n-read(replica)\n+read(primary)\n", said)
	require.NotContains(t, said, "earlier version")
}

func TestSubmittedNamesAndTextsStayTextAndInsideTheFolder(t *testing.T) {
	l := newLecturer(t)
	var files []exercise.SourceFile
	saved := map[string]string{}
	for _, c := range [][2]string{
		{"../../../../up.py", "__/__/__/__/up.py"}, {"/root.py", "_/root.py"}, {`..\back.py`, "_._back.py"},
		{".git/config", "_git/config"}, {"-rf", "_rf"}, {"a\x1b[2J\n$(b).py", "a__2J___b_.py"}, {"NUL.py", "_NUL.py"},
		{"twice", "twice"}, {"twice", "9+twice"}, {"twice/below", "10+below"},
		{strings.Repeat("n", 300) + ".py", strings.Repeat("n", 97) + ".py"},
	} {
		files = append(files, exercise.SourceFile{Name: c[0], Text: "\x1b[2Jtext\r\u202e\n"})
		saved["out/ada-lovelace/sharded-redis/eject/"+c[1]] = "\uFFFD[2Jtext\uFFFD\uFFFD\n"
	}
	l.handsIn(ada, solved(append(files, exercise.SourceFile{Name: "big", Omitted: "\x1b[2J"})...))

	parent := t.TempDir()
	for _, flags := range [][]string{nil, {"--diff"}, {"--dir", filepath.Join(parent, "out")}} {
		shown, said, code := l.run(append([]string{"source", "--all", lab}, flags...)...)
		require.Zero(t, code, said)
		require.False(t, strings.ContainsAny(shown+said, "\x1b\r\u202e"), flags)
	}
	require.Equal(t, saved, filesBelow(t, parent))
}

func TestThePrerequisitesOfAnAssignedTaskAreNamed(t *testing.T) {
	l := newLecturer(t)
	require.Regexp(t, `retry-storm/budget also needs \S+ and afterwards, which this assignment does not contain`,
		l.output("assign", "retry-storm/budget"))
	require.NotContains(t, l.output("assign", lab+"/"+first, lab+"/"+second), "also needs")

	var said strings.Builder
	sayTasks(t.Context(), console.New(nil, &said, &said), "week-1", []string{"retry-storm/budget"})
	require.Regexp(t, `to unlock retry-storm/budget, first pass \S+, then afterwards`, said.String())
	require.Contains(t, said.String(), "for retry-storm/budget, your instructor gets your ")
}
