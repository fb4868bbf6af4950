package implement

import (
	"context"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// prompt fills a terminal of 80 columns. Its argument is the number of stages.
const prompt = "Enter: again, 1-%d: stage, r: request, c: contract, h: hint, o: output, q: stop"

// keys is the answer to a line that means nothing. Its argument is the program's main file.
const keys = "To change the program, edit `%s` in your editor. Here, enter one of the keys below, or a request " +
	"such as `GET /`. After the last stage, `s` shows the solutions, and `m` measures your program."

// screenView shows a session on a page of the dashboard.
type screenView struct {
	*tester
	page lessonport.WorkbenchScreen
}

// introduce shows the contract while the lab starts.
func introduce(page lessonport.WorkbenchScreen, p *Pattern, f Folder) {
	stages := workbench.NewStages(p.sheet, p.Stages()).Rows
	page.Workbench(&lessonport.Workbench{Stages: stages, Output: func() []string { return nil }})
	page.Place(f.Main())
	page.Clear("")
	_ = page.Markdown(fmt.Sprintf("Open `%s` in your editor. Each time you save it, it is tested here.\n\n%s",
		f.Main(), p.Contract()))
}

func (v screenView) title(stage int) string {
	return fmt.Sprintf("stage %d of %d", stage+1, len(v.pattern.Stages()))
}

// task returns what a stage asks for, in Markdown.
func (v screenView) task(stage int) string {
	s := v.pattern.Stages()[stage]
	return fmt.Sprintf("**%s.** %s", s.Title, s.Text)
}

func (v screenView) begin(stage int) {
	v.page.Clear(v.title(stage))
	_ = v.page.Markdown(v.task(stage))
}

func (v screenView) update(stages []lessonport.Stage, doing string) {
	v.page.Workbench(&lessonport.Workbench{Stages: stages, Doing: doing, Output: v.output.ofProgram})
}

func (v screenView) judged(ctx context.Context, stage int, o outcome) {
	if o.verdict == expect.Holds {
		return
	}
	v.page.Clear(v.title(stage))
	v.con.Tell("%s %s", v.con.Mark(o.verdict), o.why)
	for _, text := range []string{o.advice, strings.Join(o.cause, "\n")} {
		if text != "" {
			v.con.Tell("\n%s", text)
		}
	}
	if d := v.counterexample(ctx, o); len(d.Calls) > 0 {
		v.draw(d)
	}
	for _, text := range []string{v.pattern.quote(o.rule), o.rows, o.faults} {
		if text != "" {
			v.con.Tell("\n%s", text)
		}
	}
	_ = v.page.Markdown(fmt.Sprintf("%s\n\nSave `%s` to try again; `%s` beside it has the rules. %s",
		v.task(stage), v.folder.Main(), contractFile, v.note(o)))
}

func (v screenView) draw(d sequence.Diagram) {
	v.page.Diagram(d)
	if d.Title != "" {
		_ = v.page.Markdown(d.Title)
	}
}

func (v screenView) passed(ctx context.Context, doing func(string)) error {
	v.page.Clear("passed")
	if err := v.sayPass(ctx, doing); err != nil {
		return err
	}
	var next []string
	if v.pattern.ClassVersion() == "" { // a class hands out no solutions
		next = append(next, "Enter `s` to read the reference solutions in Python and Go.")
	}
	if !v.Compare && v.pattern.Format.Implement.Compare != nil {
		next = append(next, "Enter `m` to measure your program against the real component, which may be built first.")
	}
	return v.page.Markdown(strings.Join(next, " "))
}

// textFor returns what a key asks for, in Markdown.
func (t *tester) textFor(key string) (string, error) {
	switch key {
	case "c", "contract":
		return t.pattern.Contract(), nil
	case "o", "output":
		return "    " + strings.Join(t.output.last(), "\n    "), nil
	case "r", "request":
		return t.pattern.requestHelp(), nil
	case "s", "solution":
		return t.references()
	}
	return fmt.Sprintf(keys, t.folder.Main()), nil
}

// references returns both reference solutions in Markdown, that in the learner's language first.
func (t *tester) references() (string, error) {
	order := []Language{Python, Go}
	if t.folder.Language.Name == Go.Name {
		order = []Language{Go, Python}
	}
	var b strings.Builder
	for _, l := range order {
		text, err := t.pattern.Reference(l)
		if err != nil {
			return "", err
		}
		fmt.Fprintf(&b, "## %s\n\n````%s\n%s````\n\n", l.main, l.Name, strings.ReplaceAll(text, "\t", "    "))
	}
	return b.String(), nil
}
