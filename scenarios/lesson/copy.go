package lesson

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// Copier is the part of Tasks that keeps the learner's copy of the lab. Attempt applies it before the checks.
type Copier interface {
	// Copy returns the copy for a task with files, and makes it if there is none. It watches the files until ctx ends.
	// It returns nil if the learner has to make and apply the copy.
	Copy(ctx context.Context, ex format.Exercise) *Copy
	// Apply makes the lab run the copy, and shows the result.
	Apply(ctx context.Context, ex format.Exercise) error
	// RestoreFile resets a file of a task to its original text, and shows the result. If there is only one, name
	// may be "".
	RestoreFile(ctx context.Context, ex format.Exercise, name string)
	// Solution returns how the author's solution of a task differs from the learner's files, in Markdown. It returns ""
	// if there is none.
	Solution(ctx context.Context, ex format.Exercise) string
}

// Copy is the folder in which a learner solves a task.
type Copy struct {
	// Dir is the folder, as the learner would type it.
	Dir string
	// Saved receives a value after a file of the task was saved.
	Saved <-chan struct{}
}

// isRestore reports whether a line asks to restore a file.
func isRestore(line string) bool { return line == "u" || strings.HasPrefix(line, "u ") }

// errSaved ends the wait for a line.
var errSaved = errors.New("a file was saved")

func (p Player) copyFor(ctx context.Context, ex format.Exercise) *Copy {
	if ex.Edit != nil {
		return p.Tasks.Copy(ctx, ex)
	}
	return nil
}

// askOrSave is like ask, but returns errSaved if the learner saves first. c may be nil.
func (p Player) askOrSave(ctx context.Context, c *Copy, prompt string, answers ...string) (string, error) {
	if c == nil {
		return p.ask(ctx, prompt, answers...)
	}
	asking, stop := context.WithCancel(ctx)
	saved := make(chan bool)
	go func() {
		defer stop()
		select {
		case <-c.Saved:
			stop()
			saved <- true
		case <-asking.Done():
			saved <- false
		}
	}()
	line, err := p.ask(asking, prompt, answers...)
	stop()
	if <-saved && errors.Is(err, context.Canceled) && ctx.Err() == nil {
		return "", errSaved
	}
	return line, err
}

// checksOnSave reports whether a task may be checked halfway. One that judges the whole time would start again.
func checksOnSave(ex format.Exercise) bool {
	checks := ex.Checks()
	return len(checks) == 0 || checks[0].Throughout == nil
}

// The texts of tasks also serve learners without a lesson, so they tell how to make and apply a copy.
var (
	makeCopy = words("([Mm])ake a copy of the lab(?:: `ddsctl lab init [^`]*`\\.?| \\(`ddsctl lab init [^`]*`\\))" +
		"(?: and (?:run it in the lab's place|start it) \\(`ddsctl lab up [^`]*`\\))?")
	applyCopy = words("\\b(?:([Aa])pply (it|(?:the|your) (?:changes?|copy))|" +
		"([Ss]tart|[Rr]un) (?:the|your) copy(?: again| in the lab's place)?)" +
		"(?:(?::| with) `ddsctl lab (?:apply|up) [^`]*`| \\(`ddsctl lab (?:apply|up) [^`]*`\\))")
	openItem      = lazyre.New(`(?m)^(\d+\. (?:Open your copy of the lab|Save [a-z ]+))$`)
	editSteps     = lazyre.New(`(?m)^1\. Open your copy of the lab\.\n2\. (.+)\n3\. Save [a-z ]+\.(\n\n|\z)`)
	openSentence  = words(`(^|\n\n|[^\d\s]\. )Open your copy of the lab(?:\.|, and) (\w)`)
	saveSentence  = words(`([^\d\s]\.) (?:Then s|S)ave (?:it|(?:the|your) changes?)\.`)
	suggestedCopy = lazyre.New("(?:\\./)?\\bmy-[a-z0-9-]+([/`])")
	initCommand   = words("`ddsctl lab init \\S+ \\./(my-[a-z0-9-]+)`")
)

// words returns a pattern whose spaces also match the end of a line.
func words(pattern string) *lazyre.Regexp {
	return lazyre.New(strings.ReplaceAll(pattern, " ", `\s+`))
}

// inCase returns a phrase with a capital letter if the word that it replaces has one.
func inCase(phrase, replaced string) string {
	if replaced[:1] == strings.ToLower(replaced[:1]) {
		return phrase
	}
	return strings.ToUpper(phrase[:1]) + phrase[1:]
}

// Adapt returns the text of a task without the commands that the lesson runs itself. It exchanges verbs and their
// objects, and drops sentences that only repeat the instructions. Other wordings stay, and their commands still work.
func (c *Copy) Adapt(text string) string {
	suggested := initCommand.FindStringSubmatch(text)
	text = makeCopy.ReplaceAllStringFunc(text, func(found string) string {
		return inCase("open your copy of the lab", found)
	})
	if !words("ddsctl lab down").MatchString(text) { // the learner has saved before, and has nothing left to save
		text = applyCopy.ReplaceAllStringFunc(text, func(found string) string {
			if object := applyCopy.FindStringSubmatch(found)[2]; object != "" {
				return inCase("save "+object, found)
			}
			return inCase("save your change", found)
		})
	}
	text = openItem.ReplaceAllString(text, "$1.")
	text = editSteps.ReplaceAllString(text, "$1$2") // the instructions above it have the other two steps
	text = withoutInstructions(text)
	if suggested == nil || filepath.Clean(c.Dir) == suggested[1] {
		return text
	}
	return suggestedCopy.ReplaceAllStringFunc(text, func(found string) string {
		if name := strings.TrimPrefix(found[:len(found)-1], "./"); name != suggested[1] {
			return found
		}
		return filepath.ToSlash(c.Dir) + found[len(found)-1:]
	})
}

// withoutInstructions removes the sentences that only tell the learner to open and save their files.
func withoutInstructions(text string) string {
	text = openSentence.ReplaceAllStringFunc(text, func(found string) string {
		around := openSentence.FindStringSubmatch(found)
		return around[1] + strings.ToUpper(around[2])
	})
	return saveSentence.ReplaceAllString(text, "$1")
}

// instructions names the files of a task, and explains what saving them does.
func (c *Copy) instructions(ex format.Exercise) string {
	var files []string
	for _, name := range ex.Edit.Files {
		files = append(files, "`"+filepath.Join(c.Dir, name)+"`")
	}
	effect := "Each save is applied and checked."
	switch {
	case !checksOnSave(ex):
		effect = "Each save is applied. Press Enter when you have finished."
	case len(exercise.SimulatedNodes(ex)) > 0: // they may keep it from being applied
		effect = "Each save is checked."
	}
	return fmt.Sprintf("**Edit** %s in any editor. %s\n\n", strings.Join(files, ", "), effect)
}
