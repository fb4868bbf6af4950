package implement

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// view shows a session: as scrolling text, or on the dashboard's page.
type view interface {
	// begin announces that a stage runs.
	begin(stage int)
	// update shows the list of stages, and the current activity.
	update(stages []lessonport.Stage, doing string)
	// judged shows the result of a stage.
	judged(ctx context.Context, stage int, o outcome)
	// passed shows that all stages pass.
	passed(ctx context.Context, doing func(string)) error
	// draw shows the calls that a request of the learner has caused.
	draw(d sequence.Diagram)
}

// session runs the stages again and again, while the learner works on the program.
type session struct {
	*tester
	view    view
	stages  *workbench.Stages
	allPass atomic.Bool // this version of the program has passed all stages
}

// Watch tests the program now and after each save, until ctx ends or the learner quits. If ws prints to a page of the
// dashboard, it uses the whole page. It returns the number of the stage that the latest version has failed, or 0.
func Watch(ctx context.Context, ws *workspace.Workspace, p *Pattern, f Folder, o Options) (failing int, err error) {
	page := ws.Page
	if page != nil {
		introduce(page, p, f)
		defer page.Workbench(nil)
	}
	member.AnnounceSource(ws.Console, f.Dir)
	err = withTester(ctx, ws, p, f, o, func(t *tester) error {
		s := t.newSession()
		defer func() { failing = s.failing() }()
		if page == nil {
			ws.Say("to send a request of your own: %s", p.fetchCommand())
			return s.watch(ctx, page)
		}
		defer func() {
			page.Workbench(nil)
			page.Clear("")
			_ = page.Follow(ctx, "", "")
		}()
		if err := page.Follow(ctx, p.Project.Name, f.absolute); err != nil {
			return err
		}
		s.view = screenView{t, page}
		return s.watch(ctx, page)
	})
	return failing, err
}

func (t *tester) newSession() *session {
	return &session{tester: t, view: plainView{t}, stages: workbench.NewStages(t.pattern.sheet, t.pattern.Stages())}
}

// failing returns the number of the stage that has failed in the last run, or 0.
func (s *session) failing() int {
	fails := func(row lessonport.Stage) bool { return row.Verdict == expect.Fails && !row.Stale }
	return 1 + slices.IndexFunc(s.stages.Rows, fails)
}

// watch runs the stages after each save. page is nil for scrolling text.
func (s *session) watch(ctx context.Context, page lessonport.WorkbenchScreen) error {
	if err := s.resume(); err != nil {
		return err
	}
	return s.loop(page).Run(ctx)
}

func (s *session) loop(page lessonport.WorkbenchScreen) workbench.Loop {
	return workbench.Loop{Console: s.con, Files: s.folder.files(), Stages: s.stages, Page: page, Prompt: prompt,
		Check: s.advance, Choose: s.stages.MoveTo, Answer: s.answer}
}

// resume continues at the chosen stage, or else at the first one that the learner has not passed. A new starter has
// passed none.
func (s *session) resume() error {
	done, err := s.pattern.sheet.Load()
	rows := s.stages.Rows
	for i, stage := range s.pattern.Stages() {
		if done.Of(stage.ID).Passed != nil && !s.folder.New {
			rows[i].Verdict, rows[i].Stale = expect.Holds, true
		}
	}
	s.stages.MoveTo(max(slices.IndexFunc(rows, func(row lessonport.Stage) bool { return row.Verdict == "" }), 0))
	if s.Stage != 0 {
		s.stages.MoveTo(s.Stage - 1)
	}
	return err
}

// answer returns the work that a line asks for, or else a text in Markdown.
func (s *session) answer(line string) (workbench.Work, string, error) {
	word := strings.ToLower(line)
	switch {
	case (word == "m" || word == "measure") && s.allPass.Load():
		return func(ctx context.Context) error {
			defer s.doing("")
			return s.sayComparison(ctx, s.doing)
		}, "", nil
	case workbench.IsRequest(line):
		request, err := s.pattern.receivers().Parse(line)
		if err != nil {
			return nil, "", err
		}
		return func(ctx context.Context) error {
			defer s.doing("")
			d, err := s.send(ctx, request, s.doing)
			if len(d.Calls) > 1 {
				s.view.draw(d)
			}
			return err
		}, "", nil
	}
	text, err := s.textFor(word)
	return nil, text, err
}

// advance runs stages from the current one on, until one fails. At the end, it repeats those that only an earlier
// version of the program has passed.
func (s *session) advance(ctx context.Context) error {
	s.built = false
	s.allPass.Store(false)
	s.stages.Outdate()
	defer s.doing("")
	defer s.submit(ctx)
	for range s.stages.Rows {
		at := s.stages.Index()
		s.view.begin(at)
		o, err := s.run(ctx, s.stages.Current(), s.doing)
		if err != nil {
			return err
		}
		s.stages.SetVerdict(o.verdict)
		s.doing("")
		s.view.judged(ctx, at, o)
		if o.verdict != expect.Holds {
			return nil
		}
		s.stages.MoveTo((at + 1) % len(s.stages.Rows))
	}
	s.stages.MoveTo(0)
	s.allPass.Store(true)
	return s.view.passed(ctx, s.doing)
}

func (s *session) doing(text string) {
	rows, at := slices.Clone(s.stages.Rows), s.stages.Index()
	rows[at].Current = rows[at].Stale || rows[at].Verdict != expect.Holds
	s.view.update(rows, text)
}

// plainView prints scrolling text.
type plainView struct{ *tester }

func (plainView) update([]lessonport.Stage, string) {}
func (plainView) draw(sequence.Diagram)             {}

func (v plainView) begin(stage int) {
	if v.pattern.Searches(v.pattern.Stages()[stage]) {
		v.saySearch(stage)
	}
}

func (v plainView) judged(ctx context.Context, stage int, o outcome) {
	v.sayOutcome(ctx, stage, o)
	if o.verdict == expect.Unknown {
		v.con.Say("save %s to run it again", v.folder.Main())
	}
	if o.verdict == expect.Fails {
		s := v.pattern.Stages()[stage]
		v.con.Say("%s\nsave %s to try again; for a hint: ddsctl exercise hint %s --lab %s",
			strings.TrimSpace(s.Text), v.folder.Main(), s.ID, quote.Path(v.pattern.ref))
	}
}

func (v plainView) passed(ctx context.Context, doing func(string)) error {
	if err := v.sayPass(ctx, doing); err != nil {
		return err
	}
	v.sayNext()
	v.con.Say("a save runs all stages again; Ctrl-C stops")
	return nil
}
