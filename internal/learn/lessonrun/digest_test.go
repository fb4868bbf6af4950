package lessonrun

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun/perform"
	"github.com/ddsctl/ddsctl/internal/shell"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

func TestAStepOnAPageBeginsWithItsResult(t *testing.T) {
	outputs := map[string]string{"get": "grace\n", "sleep 6; get": "ada\n", "list": "a\nb\n"}
	perform := func(match string, commands ...string) string {
		f := fakelab.New(t)
		declared := &format.LessonStep{Claims: []format.Claim{{Text: "the write is lost", Prints: match}}}
		capture := func(_ context.Context, line string, shown, printed io.Writer) error {
			if strings.HasPrefix(line, "ddsctl ") {
				outputs[line] = "ID  KIND\n"
			}
			_, err := io.WriteString(io.MultiWriter(shown, printed), outputs[line])
			if line == "ddsctl fault inject nothing" {
				return errors.New("exit status 1")
			}
			return err
		}
		performing := perform.Stage{Env: f.Env(), Project: f.Files.Slug, Performer: &labDriver{env: f.Env()}}
		_, _ = performing.PerformDigested(t.Context(), lesson.Step{Commands: commands, Declared: declared}, capture)
		return f.Shown.String()
	}
	story := []string{"ddsctl fault inject cut a", "get", "ddsctl fault heal --all", "sleep 6; get", "list"}
	const result = "the write is lost\n\n" +
		"$ get → grace\n$ ddsctl fault heal --all\n$ sleep 6; get → ada\n$ list\na\nb\n"
	shown := perform("ada", story...)
	require.Contains(t, shown, result)
	require.NotContains(t, shown, "KIND")

	require.Contains(t, perform("ada", "ddsctl fault inject nothing"), "inject nothing\nID  KIND", "it has the error")
}

func TestCommandsThatDifferInTheMiddleAreShownWhole(t *testing.T) {
	lab, steps, err := Open(t.Context(), "etcd-locks", false)
	require.NoError(t, err)
	step := steps[slices.IndexFunc(steps, func(s lesson.Step) bool { return s.Title == "Take a lock yourself" })]
	capture := func(_ context.Context, line string, shown, printed io.Writer) error {
		output := "FAILURE\n\njob/lock\nalice\n"
		if strings.Contains(line, "alice") {
			output = "SUCCESS\n\nOK\n"
		}
		_, err := io.WriteString(io.MultiWriter(shown, printed), output)
		return err
	}
	f := fakelab.New(t)
	driver := &labDriver{env: f.Env()}
	driver.tools = shell.ToolsOf(lab, false)

	_, err = perform.Stage{Env: f.Env(), Project: f.Files.Slug, Performer: driver}.PerformDigested(t.Context(), step,
		capture)

	require.NoError(t, err)
	const transaction = `$ printf 'create("job/lock") = "0"\n\nput job/lock %s\n\nget job/lock\n\n' | etcdctl txn`
	require.Contains(t, f.Shown.String(), fmt.Sprintf(transaction+"\nSUCCESS", "alice"))
	require.Contains(t, f.Shown.String(), fmt.Sprintf(transaction+"\nFAILURE", "bob"))
}

func TestALessonCallsAToolByItsNameAndExplainsThatOnce(t *testing.T) {
	driver := &labDriver{tools: shell.LabTools{"etcdctl": {Node: "admin"}}}
	const text = "Run `ddsctl lab exec admin etcdctl get a`.\n"
	require.Equal(t, "Run `etcdctl get a`.\n\nIn this lesson, `etcdctl` stands for `ddsctl lab exec admin etcdctl`.\n",
		driver.withTools(text))
	require.Equal(t, "Run `etcdctl get a`.\n", driver.withTools(text))
}
