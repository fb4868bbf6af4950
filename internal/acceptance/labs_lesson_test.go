package acceptance

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/creack/pty"
	"github.com/rogpeppe/go-internal/testscript"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// learner plays `ddsctl learn --plain` on a terminal, in the order of the lesson. It offers these script commands:
//
//	lesson [ID]     presses Enter until the exercise ID is asked, or to the end; every claim on the way must hold
//	wrong [ANSWER]  answers the question, or lets the task be checked; the exercise must not be passed
//	right [ANSWER]  the same, and the exercise must be passed
//	enter LINE      types a command at the prompt, which must succeed
//
// Afterwards, `stdout` checks what the terminal has shown.
type learner struct {
	lab      *labs.Lab
	program  string // ddsctl, alone in its folder
	flags    []string
	shown    string // everything so far
	terminal *os.File
	kill     func()
	wait     func() error // for the end of the program
	prompt   string       // "" when the lesson has ended
	waited   time.Duration

	exercise string // at which the command `lesson` has stopped last
	finished bool
	passed   map[string]bool // by exercise
}

func newLearner(lab *labs.Lab, program string) *learner {
	return &learner{lab: lab, program: program, passed: map[string]bool{}}
}

// longestStep ends a test whose lesson no longer answers.
const longestStep = 10 * time.Minute

var (
	lessonPrompt = regexp.MustCompile(`\[[^\[\n]*(\?: help|q: stop)\] ?$`) // Wine's console omits the space
	stepFailed   = regexp.MustCompile(`The (step|command) failed|The lab did not show`)
)

// start starts the lesson, and returns its output up to the first prompt.
func (l *learner) start(ts *testscript.TestScript) string {
	ctx, cancel := context.WithCancel(context.Background())
	cmd := exec.CommandContext(ctx, l.program, append([]string{"learn", l.lab.Slug, "--plain"}, l.flags...)...)
	cmd.Dir, cmd.Env = ts.MkAbs("."), []string{"TERM=dumb", "NO_COLOR=1", "LC_ALL=C.UTF-8"}
	for _, name := range []string{
		"PATH", "HOME", "TMPDIR", "XDG_STATE_HOME", "DOCKER_HOST", "KUBECONFIG", "DDSCTL_NODE_BINARY",
		workspace.LabVariable, workspace.RuntimeVariable, workspace.ContainerdVariable,
	} {
		cmd.Env = append(cmd.Env, name+"="+ts.Getenv(name))
	}
	if l.lab.Format.ShortPath && ts.Getenv(workspace.RuntimeVariable) == "" { // these lessons must work on a bare machine
		cmd.Env = append(cmd.Env, "PATH="+filepath.Dir(l.program))
	}
	terminal, err := pty.StartWithSize(cmd, &pty.Winsize{Rows: 50, Cols: 120})
	l.wait = sync.OnceValue(cmd.Wait)
	ts.Defer(func() {
		cancel()
		_ = terminal.Close()
		_ = l.wait()
	})
	ts.Check(err)
	l.terminal, l.kill = terminal, cancel
	return l.read(ts)
}

// read returns the output up to the next prompt, or to the end of the program. It also adds it to that of the script's command.
func (l *learner) read(ts *testscript.TestScript) string {
	began, buffer := time.Now(), make([]byte, 1<<16)
	defer time.AfterFunc(longestStep, l.kill).Stop()
	var raw []byte
	for {
		n, err := l.terminal.Read(buffer)
		raw = append(raw, buffer[:n]...)
		text := strings.ReplaceAll(ansi.Strip(string(raw)), "\r", "")
		if l.prompt = lessonPrompt.FindString(text); l.prompt != "" || err != nil {
			l.waited += time.Since(began)
			l.shown += text
			_, err := fmt.Fprintf(ts.Stdout(), "%s (after %.0f s)\n", text, time.Since(began).Seconds())
			ts.Check(err)
			return text
		}
	}
}

// press enters a line, and returns the output up to the next prompt.
func (l *learner) press(ts *testscript.TestScript, line string) string {
	if l.prompt == "" {
		ts.Fatalf("the lesson is not at a prompt")
	}
	_, err := l.terminal.WriteString(line + "\r") // what the key Enter sends
	ts.Check(err)
	return l.read(ts)
}

// pressInTheEnd enters a line. If the result is not good and the output says that the machine was too busy, it waits
// until the machine is less busy and enters again, at most twice.
func (l *learner) pressInTheEnd(ts *testscript.TestScript, line, again string, good func(shown string) bool) (string, bool) {
	shown := l.press(ts, line)
	retryIfBusy(ts, func() (string, bool) { return shown, good(shown) }, func() { shown = l.press(ts, again) })
	return shown, good(shown)
}

// asked returns the ID of the exercise that waits for an answer, or "".
func (l *learner) asked(ts *testscript.TestScript) string {
	if !strings.Contains(l.prompt, "h: hint") {
		return ""
	}
	done, err := progressStore(ts).Load(l.lab.Slug)
	ts.Check(err)
	steps := lesson.Of(l.lab.Guide(), l.lab.Format)
	step := steps[slices.IndexFunc(steps, func(s lesson.Step) bool { return !slices.Contains(done.Steps, s.ID) })]
	if step.Exercise == nil {
		ts.Fatalf("the prediction that %q answers was wrong", step.Title)
	}
	return step.Exercise.ID
}

func progressStore(ts *testscript.TestScript) progress.Store {
	return progress.New(filepath.Join(ts.Getenv("XDG_STATE_HOME"), "ddsctl", "progress"), nil)
}

// solvedBySaving reports whether the lesson has noticed an edit, and has passed the task before Enter was pressed.
func (l *learner) solvedBySaving(ts *testscript.TestScript) bool {
	done, err := progressStore(ts).Load(l.lab.Slug)
	ts.Check(err)
	return l.asked(ts) == "" && !l.passed[l.exercise] && done.Of(l.exercise).Passed != nil
}

func (l *learner) lesson(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) > 1 {
		ts.Fatalf("usage: lesson [EXERCISE]")
	}
	var all strings.Builder
	if l.terminal == nil {
		all.WriteString(l.start(ts))
	}
	for l.asked(ts) == "" && !strings.Contains(all.String(), " is finished\n") {
		shown, ok := l.pressInTheEnd(ts, "", "r", func(shown string) bool { return !stepFailed.MatchString(shown) })
		if !ok {
			ts.Fatalf("a step does not show what its text says")
		}
		all.WriteString(shown)
	}
	if asked, want := l.asked(ts), strings.Join(args, ""); asked != want {
		ts.Fatalf("the lesson is at the exercise %q, want %q", asked, want)
	}
	l.exercise = strings.Join(args, "")
	if l.finished = len(args) == 0; l.finished {
		ts.Logf("waiting in the whole lesson: %.0f s", l.waited.Seconds())
		if l.prompt != "" {
			l.quit(ts)
		}
	}
}

// quit ends the lesson at its last prompt. It waits for the program, because Wine keeps the terminal open for longer.
func (l *learner) quit(ts *testscript.TestScript) {
	defer time.AfterFunc(longestStep, l.kill).Stop()
	l.prompt = ""
	_, err := l.terminal.WriteString("q\r")
	ts.Check(err)
	ts.Check(l.wait())
}

// attempt returns the exercise and the line for `wrong` and `right`.
func (l *learner) attempt(ts *testscript.TestScript, neg bool, args []string) (id, line string) {
	if id = l.asked(ts); neg || id == "" {
		ts.Fatalf("usage: wrong|right [ANSWER], after `lesson EXERCISE`")
	}
	line = strings.Join(args, " ")
	for _, ex := range l.lab.Format.Exercises { // the screen has other letters than the keys
		if at := slices.Index(ex.Choices(), line); ex.ID == id && at >= 0 {
			return id, ex.Predict.Choices[at].Text
		}
	}
	return id, line
}

func (l *learner) wrong(ts *testscript.TestScript, neg bool, args []string) {
	id, line := l.attempt(ts, neg, args)
	shown, _ := l.pressInTheEnd(ts, line, line, func(shown string) bool {
		return l.asked(ts) != id || strings.Contains(shown, "✗")
	})
	if l.asked(ts) != id {
		ts.Fatalf("%s was passed", id)
	}
	if !strings.Contains(shown, "✗") {
		ts.Fatalf("%s was not graded", id)
	}
}

func (l *learner) right(ts *testscript.TestScript, neg bool, args []string) {
	if !neg && strings.Join(args, "") == "" && l.solvedBySaving(ts) {
		l.passed[l.exercise] = true
		return
	}
	id, line := l.attempt(ts, neg, args)
	if _, ok := l.pressInTheEnd(ts, line, line, func(string) bool { return l.asked(ts) != id }); !ok {
		ts.Fatalf("%s was not passed", id)
	}
	l.passed[id] = true
}

func (l *learner) enter(ts *testscript.TestScript, neg bool, args []string) {
	if len(args) != 1 {
		ts.Fatalf("usage: enter 'LINE'")
	}
	shown := l.press(ts, "$ "+args[0])
	if failed := stepFailed.MatchString(shown); failed != neg {
		ts.Fatalf("the command failed: %t, want %t", failed, neg)
	}
}
