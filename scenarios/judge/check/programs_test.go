package check_test

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/alicebob/miniredis/v2"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

const (
	pythonLibrary   = "../../../images/python/files"
	functionLibrary = "../../../images/functions/files"
)

// programTask is a task in which the learner changes a Python program.
type programTask struct{ lab, exercise string }

// programTasks returns all such tasks of the catalogue.
func programTasks(t *testing.T) (tasks []programTask) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	for _, entry := range catalogue {
		for _, ex := range openLab(t, entry.Slug).Format.Exercises {
			if len(programsOf(ex)) > 0 {
				tasks = append(tasks, programTask{entry.Slug, ex.ID})
			}
		}
	}
	require.Contains(t, tasks, loginTask)
	return tasks
}

// programsOf returns the Python files that an exercise lets the learner change.
func programsOf(ex format.Exercise) []string {
	if ex.Edit == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(ex.Edit.Files), func(file string) bool { return path.Ext(file) != ".py" })
}

// Each lab and its solutions are read once for all tests, which must neither change them nor run in parallel.
var (
	openedLabs    = map[string]*labs.Lab{}
	readSolutions = map[string]map[string]labs.ModelSolution{}
	copiedLabs    = map[string]fstest.MapFS{}
)

func openLab(t *testing.T, slug string) *labs.Lab {
	if openedLabs[slug] == nil {
		lab, err := labs.Open(t.Context(), slug, labs.Options{})
		require.NoError(t, err)
		openedLabs[slug] = lab
	}
	return openedLabs[slug]
}

func solutionsOf(t *testing.T, slug string) map[string]labs.ModelSolution {
	if readSolutions[slug] == nil {
		solutions, err := openLab(t, slug).ModelSolutions()
		require.NoError(t, err)
		readSolutions[slug] = solutions
	}
	return readSolutions[slug]
}

// learnersCopy returns the files of a learner's copy of a lab.
func learnersCopy(t *testing.T, slug string) fs.FS {
	if copiedLabs[slug] == nil {
		dir := t.TempDir()
		_, err := labs.InitForLearner(t.Context(), slug, dir)
		require.NoError(t, err)

		files := fstest.MapFS{}
		require.NoError(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
			if err != nil || entry.IsDir() {
				return err
			}
			data, err := os.ReadFile(filepath.Join(dir, name))
			files[name] = &fstest.MapFile{Data: data, Mode: 0o700}
			return err
		}))
		copiedLabs[slug] = files
	}
	return copiedLabs[slug]
}

func (task programTask) String() string { return task.lab + "/" + task.exercise }

func (task programTask) open(t *testing.T) (*labs.Lab, format.Exercise) {
	lab := openLab(t, task.lab)
	for _, ex := range lab.Format.Exercises {
		if ex.ID == task.exercise {
			return lab, ex
		}
	}
	require.FailNow(t, "no such exercise", task.exercise)
	return nil, format.Exercise{}
}

// edited returns the files that the solutions of the lab's earlier tasks change, and then some more edits.
func (task programTask) edited(t *testing.T, last []labs.Replacement) map[string]string {
	lab, solutions := openLab(t, task.lab), solutionsOf(t, task.lab)

	var edits []labs.Replacement
	for _, ex := range lab.Format.Exercises {
		if ex.ID == task.exercise {
			break
		}
		if len(programsOf(ex)) > 0 {
			edits = append(edits, solutions[ex.ID].Edits...)
		}
	}

	files := map[string]string{}
	for _, edit := range append(edits, last...) {
		if _, read := files[edit.File]; !read {
			text, err := lab.File(edit.File)
			require.NoError(t, err)
			files[edit.File] = string(text)
		}
		changed, err := edit.Apply(files[edit.File])
		require.NoError(t, err)
		files[edit.File] = changed
	}
	return files
}

// solved returns the changed files of the task's model solution.
func (task programTask) solved(t *testing.T) map[string]string {
	return task.edited(t, solutionsOf(t, task.lab)[task.exercise].Edits)
}

// solution returns the task's first program, as the model solution has it.
func (task programTask) solution(t *testing.T) string {
	_, ex := task.open(t)
	return task.solved(t)[programsOf(ex)[0]]
}

// rejection is like rejectionOf for the model solution with another first program.
func (task programTask) rejection(t *testing.T, program string) string {
	_, ex := task.open(t)
	files := task.solved(t)
	files[programsOf(ex)[0]] = program
	return task.rejectionOf(t, files, 0)
}

// runCheck runs the arguments of python3 in a folder, with a shorter time for an endless loop if one is given. It
// prints the check's output if that fails.
const runCheck = `
import os, subprocess, sys
folder, max_running, arguments, variables = %q, %g, [%s], %s
child = f"""
import runpy, sys, harness, tier_settings
tier_settings.FILE, sys.argv = {folder!r} + "/tier.yaml", {arguments!r}
if not sys.argv[0].startswith({folder!r}):  # a check of a function; the others do not need this slow import
    import function_trial
    function_trial.FOLDER = {folder!r}
harness.MAX_RUNNING = {max_running} or harness.MAX_RUNNING
sys.path.insert(0, {folder!r})
runpy.run_path(sys.argv[0], run_name="__main__")
"""
variables = os.environ | variables | {"PYTHONDONTWRITEBYTECODE": "1"}
result = subprocess.run([sys.executable, "-c", child], env=variables, capture_output=True, text=True, timeout=300)
if result.returncode:
    print((result.stdout + result.stderr).strip() or result.returncode, end="")
`

// rejectionOf runs the task's scripts on this machine, in a copy of its lab with changed files. It returns the report
// of the first that fails.
func (task programTask) rejectionOf(t *testing.T, files map[string]string, maxRunning float64) string {
	ostest.NeedsUnix(t, "the paths and files of a container")
	lab, ex := task.open(t)
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, learnersCopy(t, task.lab)))
	for name, text := range files {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}

	libraries := []string{absolute(t, pythonLibrary), absolute(t, functionLibrary), absolute(t, kafkaLibrary)}
	onHost := strings.NewReplacer("/program/", dir+"/", "/app/", dir+"/", "/checks/", libraries[1]+"/checks/")
	for _, c := range ex.Edit.Checks {
		if !check.IsScript(c.Command) {
			continue
		}
		if settings, err := lab.File(c.Command.Node + ".yaml"); err == nil {
			require.NoError(t, os.WriteFile(filepath.Join(dir, "tier.yaml"), settings, 0o600))
		}

		arguments := fmt.Sprintf("%q, %q", onHost.Replace(c.Command.Run[1]), c.Command.Run[2])
		script := fmt.Sprintf(runCheck, dir, maxRunning, arguments, variablesOf(t, lab, c.Command.Node))
		if why := ostest.Python(t, script, libraries...); why != "" {
			return why
		}
	}
	return ""
}

func absolute(t *testing.T, name string) string {
	name, err := filepath.Abs(name)
	require.NoError(t, err)
	return name
}

// variablesOf returns the environment of a node as JSON, with a Redis of the test in place of the lab's.
func variablesOf(t *testing.T, lab *labs.Lab, node string) []byte {
	variables := map[string]*string{}
	maps.Copy(variables, lab.Project.Services[node].Environment)
	if variables["CODES"] != nil {
		address := miniredis.RunT(t).Addr()
		variables["CODES"] = &address
	}

	text, err := json.Marshal(variables)
	require.NoError(t, err)
	return text
}
