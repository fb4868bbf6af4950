package design

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"sync/atomic"

	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

const prompt = "Enter: again, 1-%d: round, r: request, b: brief, h: hint, o: output, q: stop"

// Watch checks the design now and after each save, until ctx ends or the learner quits. round is the number of the only
// round to run, or 0. If ws prints to a page of the dashboard, Watch uses the whole page.
func Watch(ctx context.Context, ws *workspace.Workspace, b *Brief, f workbench.Files, round int) error {
	member.AnnounceSource(ws.Console, f.Dir)
	return withSession(ctx, ws, b, f, func(s *session) error {
		w := &watcher{session: s, only: round}
		if s.page = ws.Page; s.page != nil {
			defer s.page.Workbench(nil)
			defer s.page.Clear("")
			s.page.Place(s.mainFile())
		}
		return w.loop().Run(ctx)
	})
}

// watcher is a session with a learner at the keyboard.
type watcher struct {
	*session
	only    int                    // the number of the round that a save runs, or 0 for the original ones
	printed atomic.Pointer[string] // by the nodes in the last run
}

func (w *watcher) loop() workbench.Loop {
	return workbench.Loop{Console: w.con, Files: w.files, Stages: w.rounds, Page: w.page, Prompt: prompt,
		Check: w.advance, Choose: func(index int) { w.only = index + 1 }, Answer: w.answer}
}

func (w *watcher) advance(ctx context.Context) error {
	if w.page != nil {
		w.page.Clear(w.brief.Title)
		_ = w.page.Markdown(fmt.Sprintf("%s Read `%s`, and edit `%s` beside it. Each save is checked here.",
			w.brief.Format.Summary, filepath.Join(w.files.Dir, pageFile), w.files.Main))
	}
	result, err := w.once(ctx, w.only)
	w.printed.Store(new(w.output(ctx)))
	switch {
	case err != nil:
	case !result.Passed:
		w.con.Say("save %s to try again; %s has the parts", w.mainFile(), pageFile)
	case w.only != 0 && !w.brief.isChange(w.only-1):
		w.only = 0
		w.con.Say("this round passes. The next run begins with round 1, which earns the points")
	default:
		if err = w.sayPass(result); err == nil {
			return w.offerChange()
		}
	}
	return err
}

// offerChange shows the changed requirement after a pass of the original ones, and makes it the one that saves try.
func (w *watcher) offerChange() error {
	next := w.rounds.Index() + 1
	if next == len(w.rounds.Rows) {
		return w.sayEnding()
	}

	w.only = next + 1
	round := w.brief.Rounds()[next]
	text := fmt.Sprintf("**Round %d: %s.** %s\n\nWill your design cope? Press Enter to see, or change it first.",
		w.only, round.Title, round.Text)
	return w.show(text)
}

// sayEnding closes the brief if all of its rounds have been passed.
func (w *watcher) sayEnding() error {
	if !w.brief.IsFinished() {
		return nil
	}
	return w.show(w.brief.Ending() + "\n\nEnter `q` to leave, or go on improving your design.")
}

// show prints a text in Markdown.
func (w *watcher) show(text string) error {
	if w.page == nil {
		w.con.Tell("%s", text)
		return nil
	}
	return w.page.Markdown(text)
}

// answer returns the work that a line asks for, or else a text in Markdown.
func (w *watcher) answer(line string) (workbench.Work, string, error) {
	if workbench.IsRequest(line) {
		return func(ctx context.Context) error { return w.send(ctx, line) }, "", nil
	}
	switch strings.ToLower(line) {
	case "o", "output":
		return nil, *cmp.Or(w.printed.Load(), new("The output of the nodes follows after this run.")), nil
	case "r", "request":
		return nil, w.brief.requestHelp(), nil
	case "b", "brief":
		return nil, w.brief.Page(), nil
	}
	const keys = "Edit `%s` in your editor. Here, enter one of the keys below, or a request such as `GET /`."
	return nil, fmt.Sprintf(keys, w.mainFile()), nil
}
