package incident

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// runCopy lets the lab run from a temporary copy of its files, which the case and the learner can edit.
func (l *runningLab) runCopy(ctx context.Context, c cases.Case) (err error) {
	running := l.up.Lab
	if running.Attached() {
		if len(c.Setup())+len(c.Release())+len(c.Repair()) == 0 {
			return nil
		}
		return running.RequireOwn("pose this incident in", "stop the project, so that ddsctl can start the lab itself")
	}
	if l.temporary, err = os.MkdirTemp(l.ws.SharedFolder(ctx), "ddsctl-"); err != nil { // a sandbox sees its own edits
		return err
	}
	dir := filepath.Join(l.temporary, running.Slug)
	if _, err := labs.InitForLearner(ctx, handout.Resolve(running.Ref()), dir); err != nil {
		return err
	}
	if err := os.RemoveAll(filepath.Join(dir, "incidents.yaml")); err != nil {
		return err
	}
	back := running.Again()
	if l.copied, err = back.Source.Read(ctx, dir); err != nil {
		return err
	}
	if l.replaced == nil && !l.up.Started() {
		l.replaced = &back
	}
	return l.Deploy(ctx, c.Setup())
}

func (l *runningLab) Deploy(ctx context.Context, edits []labs.Replacement) error {
	if l.copied == nil {
		return errors.New("the lab does not run from a copy")
	}
	if err := cases.Edit(l.copied, edits); err != nil {
		return hint.Wrap(fmt.Errorf("edit the lab's files: %w", err), "`ddsctl lab lint` checks the incidents of a lab")
	}
	silent, request := *l.ws, l.up.Lab.Again()
	silent.Console = l.ws.Muted()
	request.Ref = l.copied.Source
	request.Quiet = true
	_, err := silent.Ensure(ctx, request)
	return err
}

func (l *runningLab) Unapplied(ctx context.Context) bool {
	running, err := l.ws.Find(ctx, l.Project)
	return err == nil && len(l.ws.Outdated(ctx, running)) > 0
}

// recentChanges lists the changes with their edits, in Markdown.
func (s *session) recentChanges() string {
	var b strings.Builder
	for i, change := range s.Recent() {
		fmt.Fprintf(&b, "**Change %d**, %s: %s\n%s\n", i+1, change.Node, change.Text, diff(change.Edits))
	}
	return cmp.Or(b.String(), "There are no recent changes. ") + s.howToEdit()
}

// howToEdit tells the learner where the files are, or returns "" if there are none.
func (s *session) howToEdit() string {
	if s.files == nil {
		return ""
	}
	var text strings.Builder
	fmt.Fprintf(&text, "The system's files are in `%s`, where the prompt's commands run. ", s.files.Source)
	substitutes := cases.Substitutes(s.files)
	for _, name := range slices.Sorted(maps.Keys(substitutes)) {
		fmt.Fprintf(&text, "It uses `%s` as `%s`. ", substitutes[name], name)
	}
	return text.String() + "`ddsctl lab apply` deploys your edits."
}

// diff returns edits as a block of code, in Markdown. A bar separates the signs from the text, in which a dash may
// begin an item of YAML.
func diff(edits []labs.Replacement) string {
	var b strings.Builder
	for _, e := range edits {
		before, after := strings.Split(e.Old, "\n"), strings.Split(e.New, "\n")
		fmt.Fprintf(&b, "%s\n", e.File)
		write := func(sign string, lines []string) {
			for _, line := range lines {
				fmt.Fprintf(&b, "%s | %s\n", sign, line)
			}
		}
		shorter := min(len(before), len(after))
		head, tail := 0, 0 // the numbers of lines that stay
		for head < shorter && before[head] == after[head] {
			head++
		}
		for head+tail < shorter && before[len(before)-1-tail] == after[len(after)-1-tail] {
			tail++
		}
		write(" ", before[:head])
		write("-", before[head:len(before)-tail])
		write("+", after[head:len(after)-tail])
		write(" ", before[len(before)-tail:])
	}
	return "```diff\n" + b.String() + "```\n"
}
