package class

import (
	"encoding/json"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/classfile"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// author is a lecturer without a server, whose own lab has a question of 1 point and one of 4. It is assigned as
// week-1, and is over. In the first question, Ada has given the right answer b, and Bob c and then b. Cy has only
// answered c.
type author struct {
	*lecturer
	labs, file string
	version    string // of the lab that students have last got
}

const choices = "predict: {choices: [{key: a, text: new}, {key: b, text: old}, {key: c, text: error}]}}\n"

func newAuthor(t *testing.T) *author {
	return (&author{lecturer: withoutClass(t)}).afterWeekOne("lag")
}

func (a *author) afterWeekOne(assigned ...string) *author {
	a.labs, a.file = a.t.TempDir(), filepath.Join(a.t.TempDir(), "class.ddsctl")
	a.addLab("lag")
	a.enrol(ada, bob, cy)
	a.ok(append([]string{"assign", "--name", "week-1", "--labs", a.labs, "--file", a.file}, assigned...)...)
	download := a.archive(files{
		inMoodle(ada): a.work(ada, a.answers("b")), inMoodle(bob): a.work(bob, a.answers("c", "b")),
		inMoodle(cy): a.work(cy, a.answers("c")),
	})
	a.dueNow("week-1")
	require.Contains(a.t, a.ok("import", download), nobody)
	require.Equal(a.t, "1 0.5 0", a.points())
	return a
}

func (a *author) addLab(name string) {
	require.NoError(a.t, os.Mkdir(filepath.Join(a.labs, name), 0o700))
	for file, text := range map[string]string{
		"compose.yaml": "services: {cache: {image: ddsctl/redis}}\n",
		"guide.md":     "# Lag\n\nEach user saves a note.\n",
		"answers.yaml": "after-save: {answer: b}\nlater: {answer: a}\n",
		"lab.yaml": "version: 1\ntitle: Lag\nanswers: answers.yaml\nexercises:\n" +
			"  - {id: after-save, title: Save, text: Which note, " + choices +
			"  - {id: later, title: Later, text: Which note, points: 4, " + choices,
	} {
		require.NoError(a.t, os.WriteFile(filepath.Join(a.labs, name, file), []byte(text), 0o600))
	}
}

// answers returns the submission of a student who gives these answers to the first question of the posted lab.
func (a *author) answers(keys ...string) class.Submission {
	const id = "after-save"
	posted, err := classfile.Load(a.file)
	require.NoError(a.t, err)
	if len(posted.Labs) > 0 { // otherwise it is no longer assigned, and the work is from before
		a.version = posted.Labs[0].Version
	}
	version, now, wrong := a.version, time.Now().UTC(), len(keys)
	state := class.Exercise{Attempts: len(keys), Worth: 1, Wrong: &wrong}
	s := claim(nil)
	s.Lab, s.Answers = "lag", map[string][]class.Answer{}
	for i, key := range keys {
		s.Answers[id] = append(s.Answers[id], class.Answer{Key: key, LabVersion: version, Right: key == "b", Before: i})
	}
	if keys[len(keys)-1] == "b" {
		text, err := json.Marshal(exercise.Evidence{
			Version: 1, Lab: "lag", LabVersion: version, Exercise: id, Time: now, Answer: "b",
		})
		require.NoError(a.t, err)
		packed, err := class.Pack(text)
		require.NoError(a.t, err)
		wrong--
		state.Points, state.Passed, state.Evidence = 1/float64(len(keys)), &now, packed.Digest
		state.LabVersion = version
		s.Evidence = map[string]class.Evidence{id: packed}
	}
	s.Exercises = map[string]class.Exercise{id: state}
	return s
}

func (a *author) edit(file, old, with string) {
	file = filepath.Join(a.labs, "lag", file)
	text, err := os.ReadFile(file)
	require.NoError(a.t, err)
	require.Contains(a.t, string(text), old)
	require.NoError(a.t, os.WriteFile(file, []byte(strings.Replace(string(text), old, with, 1)), 0o600))
}

func (a *author) rename(old, with string) {
	a.edit("lab.yaml", old, with)
	a.edit("answers.yaml", old, with)
}

func (a *author) addQuestion() {
	a.edit("lab.yaml", "exercises:\n", "exercises:\n  - {id: extra, title: Extra, text: Which, points: 5, "+choices)
	a.edit("answers.yaml", "later:", "extra: {answer: a}\nlater:")
}

// update gives the class the edited lab, after a dry run that must say the same and change nothing.
func (a *author) update(changes string) (said string) {
	before := a.grades()
	trial := a.ok("assign", "--labs", a.labs, "--dry-run")
	require.Contains(a.t, trial, changes)
	require.Equal(a.t, before.Students, a.grades().Students)
	require.Equal(a.t, before.Attention, a.grades().Attention)
	said = a.ok("assign", "--labs", a.labs)
	require.Contains(a.t, said, changes)
	return said
}

// postedGuide returns the guide that a student gets from the class file.
func (a *author) postedGuide() string {
	posted, err := classfile.Load(a.file)
	require.NoError(a.t, err)
	files, err := handout.Files(posted.Labs[0].Archive)
	require.NoError(a.t, err)
	guide, err := fs.ReadFile(files, labs.GuideFile)
	require.NoError(a.t, err)
	return string(guide)
}

const lostPoints = "\n  Ada Lovelace: from 1 to 0 of 5 points (lag/after-save -1)\n" +
	"  Bob Stone: from 0.5 to 0 of 5 points (lag/after-save -0.5)\n"

func TestThePointsOfARenamedQuestionAreListedUntilTheyAreMoved(t *testing.T) {
	a := newAuthor(t)
	a.ok("accept", ada, "lag/after-save") // an earlier decision does not cover the edit
	a.rename("after-save", "save-then-reload")
	said := a.update(lostPoints)
	for _, list := range []string{said, a.listed()} {
		require.Regexp(t, `1 (new )?case needs your attention:\n\n2 students: points no longer counted in `+
			`lag/after-save\n  who: Ada Lovelace \(1\), Bob Stone \(0.5\)\n  why: .* called save-then-reload`, list)
	}
	a.choose(said, "2 students", "to move the points")
	require.Equal(t, "1 0.5 0", a.points())
	require.Contains(t, a.listed(), nobody)
}

func TestARenamedQuestionThatWasAssignedAloneIsAssignedAgain(t *testing.T) {
	a := (&author{lecturer: withoutClass(t)}).afterWeekOne("lag/after-save")
	a.rename("after-save", "save-then-reload")
	a.choose(a.update("Ada Lovelace: from 1 of 1 to 0 of 0 points"), "2 students", "to assign it")
	a.choose(a.listed(), "2 students", "to move the points")
	require.Equal(t, "1 0.5 0", a.points())
	require.Contains(t, a.listed(), nobody)
}

func TestARemovedQuestionIsListedUntilItIsBackOrAccepted(t *testing.T) {
	a := newAuthor(t)
	a.rename("after-save", "other")
	a.edit("lab.yaml", "title: Save,", "title: Save, points: 2,")
	require.NotContains(t, a.update("from 1 of 5 to 0 of 6 points"), "to move the points", "it is another question")
	a.rename("other", "after-save")
	a.update("from 0 to 2 of 6 points")
	require.Contains(t, a.listed(), nobody)

	a.edit("lab.yaml", "- {id: after-save", "# ")
	a.edit("answers.yaml", "after-save", "# ")
	a.choose(a.update("from 2 of 6 to 0 of 4 points"), "2 students", "to grade without the exercise")
	require.Equal(t, "0 0 0", a.points())
	require.Contains(t, a.listed(), nobody)
}

func TestAnExerciseThatIsAddedAfterTheDueTimeIsListed(t *testing.T) {
	for choice, want := range map[string]string{
		"to leave it out": `"Ada Lovelace",20,1`, "to give everybody": `"Ada Lovelace",60,6`,
		"to count it as it is": `"Ada Lovelace",10,1`,
	} {
		t.Run(choice, func(t *testing.T) {
			a := newAuthor(t)
			a.addQuestion()
			a.update("\n  all 3 students: the same points, but of 10 instead of 5\n")
			list := a.listed()
			require.Contains(t, list, "1 case needs your attention:\n\nall 3 students: 5 points each missed in "+
				"lag/extra\n  why: the exercise was added after week-1 was due")
			a.choose(list, "all 3 students", choice)
			grades, said, _ := a.run("export", "-o", "moodle")
			require.Contains(t, grades, want)
			require.Contains(t, said, nobody)
		})
	}
}

func TestAnExerciseThatIsAddedDuringAnExtensionNeedsNoAttention(t *testing.T) {
	a := newAuthor(t)
	a.ok("assign", "--name", "week-1", "--extend", "2d", "--student", cy)
	a.addQuestion()
	require.Contains(t, a.update("Ada Lovelace, Bob Stone: the same points"), "  who: Ada Lovelace, Bob Stone\n")
}

func TestACorrectedKeyIsListedUntilTheLecturerDecides(t *testing.T) {
	for choice, want := range map[string]string{"to grade by the new key": "0 1 1", "to keep the old": "1 0.5 0"} {
		t.Run(choice, func(t *testing.T) {
			a := newAuthor(t)
			a.edit("answers.yaml", "answer: b", "answer: c")
			a.update("all 3 students: points if you regrade lag/after-save\n" +
				"  who: Ada Lovelace (-1), Bob Stone (+0.5), Cy Young (+1)\n")
			require.Equal(t, "1 0.5 0", a.points())
			a.choose(a.listed(), "all 3 students", choice)
			a.edit("guide.md", "Each", "Every") // another edit does not ask again
			a.ok("assign", "--labs", a.labs)
			require.Equal(t, want, a.points())
			require.Contains(t, a.listed(), nobody)
		})
	}
}

func TestAServerSaysWhatItsLabsDoToTheGrades(t *testing.T) {
	a := newAuthor(t)
	a.rename("after-save", "save-then-reload")
	require.Contains(t, a.ok("serve", "--labs", a.labs, "--dry-run"), "would change:"+lostPoints)
	require.Equal(t, "1 0.5 0", a.points())
	_, said, _ := a.run("serve", "--labs", a.labs, "--listen", "127.0.0.1:none") // so that it ends
	require.Contains(t, said, "have changed:"+lostPoints)
	a.serve()
	a.requireSameListOnPage()
	require.Contains(t, a.page(), ">Bob Stone</a> (0.5)")
}

func TestAClassFileHasTheLabsAsTheyAreOrSaysSo(t *testing.T) {
	a := newAuthor(t)
	post := func() string { return a.ok("assign", "--file", a.file) }
	require.NotContains(t, post(), "warning")
	a.edit("guide.md", "Each user", "CORRECTED: each user")
	a.ok("assign", "--file", a.file, "--dry-run")
	require.NotContains(t, a.postedGuide(), "CORRECTED")
	require.NotContains(t, post(), "warning")
	require.Contains(t, a.postedGuide(), "CORRECTED")

	a.edit("lab.yaml", "title:", "titel:")
	require.Regexp(t, `(?s)warning: the class file has your labs as the class last got them, because .*titel`, post())
	a.edit("lab.yaml", "titel:", "title:")
	a.serve()
	require.NotContains(t, post(), "warning")
	a.edit("guide.md", "CORRECTED", "AGAIN")
	require.Contains(t, post(), "warning: the class file lacks your changes to lag: restart the server with --labs")
	require.NoError(t, os.Remove(host.LabsNote(a.data))) // as in a class of a released version
	require.Contains(t, post(), "warning: the class file has your labs as the class last got them; if they have")
}

func TestAClassFileHasOnlyTheLabsThatAreAssigned(t *testing.T) {
	a := newAuthor(t)
	a.addLab("final-exam")
	posted := func() (labs []string) {
		file, err := classfile.Load(a.file)
		require.NoError(t, err)
		for _, lab := range file.Labs {
			labs = append(labs, lab.Lab)
		}
		return labs
	}

	said := a.ok("assign", "https-sidecar", "--labs", a.labs, "--file", a.file)
	require.Contains(t, said, "does not have your lab final-exam, because it is not assigned")
	require.Equal(t, []string{"lag"}, posted())

	a.serve()
	a.ok("assign", "--file", a.file)
	require.Equal(t, []string{"lag"}, posted(), "with a server")

	require.NotContains(t, a.ok("assign", "final-exam/later", "--file", a.file), "not assigned")
	require.ElementsMatch(t, []string{"lag", "final-exam"}, posted())
}

func TestALabWithoutExercisesCanBeAssignedAndChangesNoGrade(t *testing.T) {
	a := newAuthor(t)
	before := a.filled()
	a.addLab("demo")
	require.NoError(t, os.Remove(filepath.Join(a.labs, "demo", "answers.yaml")))
	lab := []byte("version: 1\ntitle: Demo\n")
	require.NoError(t, os.WriteFile(filepath.Join(a.labs, "demo", "lab.yaml"), lab, 0o600))

	require.NotContains(t, a.ok("assign", "demo", "--labs", a.labs, "--file", a.file), "attention")
	posted, err := classfile.Load(a.file)
	require.NoError(t, err)
	require.Len(t, posted.Labs, 2)
	require.Equal(t, before, a.filled())
}

func TestAClassFileSaysWhichLabsNeedTrust(t *testing.T) {
	a := newAuthor(t)
	a.edit("compose.yaml", "redis}", "redis, privileged: true}")
	a.ok("assign", "--file", a.file)
	posted, err := classfile.Load(a.file)
	require.NoError(t, err)
	require.True(t, posted.Labs[0].Unconfined)
}

// Allocations measure work without a clock. The test is not parallel, so no other one allocates meanwhile.
func TestACommandDoesNotOpenTheCatalogue(t *testing.T) {
	allocations := func(work func()) uint64 {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		work()
		runtime.ReadMemStats(&after)
		return after.Mallocs - before.Mallocs
	}
	l := &lecturer{t: t, data: t.TempDir(), ids: map[string]string{}}
	created := allocations(func() { l.enrol(ada) }) / 2 // it runs two commands
	l.ok("assign", lab)
	l.ok("import", l.write("work.ddsctl", l.work(ada, l.answer(first))))
	graded := allocations(func() { require.Equal(t, "1", l.points()) })
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	opened := allocations(func() {
		for _, e := range entries[:8] {
			_, err := labs.Open(t.Context(), e.Slug, labs.Options{})
			require.NoError(t, err)
		}
	})
	t.Log(created, graded, opened)
	require.Less(t, max(created, graded), opened, "a command must cost less than opening eight labs")
}
