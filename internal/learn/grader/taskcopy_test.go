package grader

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"testing/fstest"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/labcopy"
	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func editTask() format.Exercise {
	return format.Exercise{ID: "eject", Title: "Eject", Hints: []format.Hint{{Text: "look at the proxy"}},
		Edit: &format.Edit{Files: []string{"twemproxy.yml", "compose.yaml"}, Checks: fakelab.PingTask().Do.Checks}}
}

func TestALessonMakesOneCopyAndOverwritesNothing(t *testing.T) {
	t.Chdir(t.TempDir())
	f := fakelab.New(t, editTask())
	notes := filepath.Join("my-sharded-redis", "notes.txt")
	require.NoError(t, os.Mkdir(filepath.Dir(notes), 0o755))
	require.NoError(t, os.WriteFile(notes, []byte("mine"), 0o644))
	made := graderOf(f).Copy(t.Context(), editTask())
	require.Equal(t, "my-sharded-redis-2", filepath.Clean(made.Dir))
	file := filepath.Join(made.Dir, "compose.yaml")
	require.FileExists(t, file)
	require.NoError(t, os.WriteFile(file, []byte("half: [edited"), 0o644))
	<-made.Saved

	require.Equal(t, made.Dir, graderOf(f).Copy(t.Context(), editTask()).Dir)
	for name, want := range map[string]string{notes: "mine", file: "half: [edited"} {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		require.Equal(t, want, string(text))
	}
}

// fromClass lets a version of a class's own lab run. Its task is about a.py and b.py, which a service mounts.
func fromClass(t *testing.T, f *fakelab.Lab, version, b string) format.Exercise {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "saga")
	require.NoError(t, os.CopyFS(dir, fstest.MapFS{
		"a.py": {Data: []byte("given")}, "b.py": {Data: []byte(b)},
		"compose.yaml": {Data: []byte(`services: {app: {image: ddsctl/python, volumes: [".:/app:ro"]}}`)},
		"lab.yaml": {Data: []byte(`{version: 1, title: T, exercises: [
			{id: fix, title: T, text: T, edit: {files: [a.py, b.py], checks: [{text: T, expect: faults == 0}]}}]}`)},
	}))
	require.NoError(t, labs.MarkFromClass(dir, version))
	var err error
	f.Files, err = labs.Open(t.Context(), dir, labs.Options{})
	require.NoError(t, err)
	return f.Files.Format.Exercises[0]
}

func TestALessonCopiesALabOfTheClassAndFollowsItsChanges(t *testing.T) {
	t.Chdir(t.TempDir())
	f := fakelab.New(t)
	ex := fromClass(t, f, "v1", "given")
	grader := graderOf(f)
	made := grader.Copy(t.Context(), ex)
	require.NotNil(t, made, f.Shown.String())
	require.Contains(t, grader.copy.editedFiles(ex),
		labcopy.File{Service: "app", Inside: "/app/a.py", Own: filepath.Join("my-saga", "a.py")})
	for _, name := range ex.Edit.Files {
		require.NoError(t, os.WriteFile(filepath.Join(made.Dir, name), []byte("mine"), 0o644))
	}
	require.Equal(t, made.Dir, graderOf(f).Copy(t.Context(), ex).Dir)

	ex = fromClass(t, f, "v2", "corrected")
	require.Equal(t, "my-saga-2", filepath.Clean(graderOf(f).Copy(t.Context(), ex).Dir))
	require.Regexp(t, `Repeat\s+your\s+edits\s+of\s+b.py\s+in`, f.Shown.String())
	for name, want := range map[string]string{
		"my-saga/b.py": "mine", "my-saga-2/a.py": "mine", "my-saga-2/b.py": "corrected",
	} {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		require.Equal(t, want, string(text), name)
	}
}

func TestACopyIsAppliedBeforeItsChecksAndASaveStartsThemAgain(t *testing.T) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		ex := editTask()
		f := fakelab.New(t, ex)
		grader := graderOf(f)
		dir := grader.Copy(t.Context(), ex).Dir
		broken := labs.Replacement{File: "compose.yaml", Old: "services:", New: "services: ["}
		fakelab.Replace(t, dir, broken)
		require.False(t, tries(t, grader, ex, ""))
		require.Empty(t, f.Calls)
		require.Regexp(t, `(?s)compose.yaml.*nothing was checked`, f.Shown.String())

		fakelab.Replace(t, dir, labs.Replacement{File: broken.File, Old: broken.New, New: broken.Old})
		f.Prints = func() string {
			f.Prints = func() string { return "PONG" }
			fakelab.Replace(t, dir, labs.Replacement{File: "twemproxy.yml", Old: "false", New: "true"})
			time.Sleep(time.Second)
			return "no"
		}
		require.True(t, tries(t, grader, ex, ""))
		require.Equal(t, []string{"apply", "ping", "apply", "ping"}, f.Calls)
		require.Len(t, f.ProgressIn(t, ex).Attempts, 1, "the check of the outdated files does not count")
	})
}

func TestASyntaxErrorIsShownBeforeAnyNodeIsReplaced(t *testing.T) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		ex := editTask()
		ex.Edit.Files = []string{"subscribe.py"}
		f := fakelab.New(t)
		files, err := labs.Open(t.Context(), "faas-signup", labs.Options{})
		require.NoError(t, err)
		f.Files, files.Format.Exercises = files, []format.Exercise{ex}
		grader := graderOf(f)
		own := filepath.Join(grader.Copy(t.Context(), ex).Dir, "subscribe.py")
		require.NoError(t, os.WriteFile(own, []byte("post(timeout=5, {})"), 0o600))

		f.Exit, f.Prints = 1, func() string { return "[stdin]:1: SyntaxError" }
		require.False(t, tries(t, grader, ex, ""))
		require.Contains(t, f.Shown.String(), own+":1: SyntaxError")
		require.Len(t, f.Calls, 1)
		require.Contains(t, f.Calls[0], "post(timeout=5, {})")

		f.Calls = nil
		f.Prints = func() string {
			if slices.Contains(f.Calls, "apply") {
				return "[stdin]:2: SyntaxError"
			}
			return "the node is down"
		}
		require.False(t, tries(t, grader, ex, ""))
		require.Contains(t, f.Shown.String(), own+":2: SyntaxError", "the new node parses it")
	})
}

func TestAWrongAnswerGetsItsSentenceAndARightOneItsExplanation(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		number := fakelab.CountQuestion()
		choice := format.Exercise{ID: "which", Title: "Which", Predict: &format.Predict{
			Choices: []format.Choice{{Key: "a"}, {Key: "b"}, {Key: "c"}}, Answer: format.ClearAnswer("b")}}
		require.NoError(t, number.Misconceptions.UnmarshalTextMap(map[string]string{"low": "More.", "high": "Less."}))
		require.NoError(t, choice.Misconceptions.UnmarshalTextMap(map[string]string{"a": "Early.", "c": "Late."}))
		require.NoError(t, choice.Explanation.UnmarshalText([]byte("Because.")))
		f := fakelab.New(t, number, choice)
		f.Prints = func() string { return "216" }
		sentences := func() []string {
			defer f.Shown.Reset()
			return regexp.MustCompile(`(More|Less|Early|Late|Because)\.`).FindAllString(f.Shown.String(), -1)
		}
		for _, c := range []struct {
			ex           format.Exercise
			answer, want string
		}{{number, "20", "More."}, {number, "900", "Less."}, {choice, "c", "Late."}} {
			require.False(t, tries(t, graderOf(f), c.ex, c.answer))
			require.NoError(t, graderOf(f).Explain(t.Context(), choice))
			require.Equal(t, []string{c.want}, sentences())
		}
		require.True(t, tries(t, graderOf(f), choice, "b"))
		require.Equal(t, []string{"Because."}, sentences())
	})
}

func TestASaveIsAcknowledgedWhileThePreviousOneIsApplied(t *testing.T) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		f, grader, ex, own := atTask(t, "sharded-redis", "eject", "twemproxy")
		f.Startup = time.Minute
		go tries(t, grader, ex, "")
		time.Sleep(10 * time.Second)

		fakelab.Replace(t, filepath.Dir(own), labs.Replacement{File: "twemproxy.yml", New: "# more\n"})
		time.Sleep(time.Second)
		synctest.Wait()
		require.Contains(t, f.Shown.String(), "saved again")
		time.Sleep(time.Hour)
	})
}
