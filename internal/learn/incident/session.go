package incident

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/internal/learn/offtask"
	"github.com/ddsctl/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/tui/act"
)

// The lines that a session understands, besides answers.
const (
	Changes = "changes"
	Hint    = "hint"
	Reveal  = "reveal"
	quit    = "quit"
)

const prompt = "PLACE KIND, c: changes, h: hint, k: kinds, Enter: users, reveal, q: quit"

// session is a posed case.
type session struct {
	*monitor
	cases.Case
	exercise    format.Exercise
	sheet       score.Sheet
	again       string // the command that poses the same case
	environment record.Environment
	files       *labs.Lab       // the copy that the lab runs from, or nil
	given       offtask.Version // its texts when the case was posed
	execute     func(ctx context.Context, line string) error

	noting    sync.Mutex // commands are noted while the case goes on
	notes     []moment   // what the learner has said and done
	hints     int        // about the cause
	advised   bool       // the hint about the remedy was taken
	diagnosed bool
	ending    string // why the case is over; "" until then
	outcome   Outcome

	wrongAnswers  string    // the complaint of the proof that failed last, or ""
	disproved     time.Time // when it did
	costWasEdited bool      // and the lab may still run with that edit
}

func newSession(m *monitor, c cases.Case, again string) *session {
	return &session{monitor: m, Case: c.Fitted(m.used), exercise: c.Exercise(),
		sheet: score.For(c.Progress(), c.LabVersion), again: again}
}

// request is a line of the learner. Its reply goes to the screen, and also to another command if that has sent it.
type request struct {
	line  string
	reply chan<- Reply
}

// run takes Snapshots and the learner's lines until the case is over, or the learner leaves. socket may be nil.
func (s *session) run(ctx context.Context, socket net.Listener) (Outcome, error) {
	listening, stop := context.WithCancel(ctx)
	var listeners sync.WaitGroup
	defer listeners.Wait()
	defer stop()
	requests, ticks := make(chan request), make(chan struct{}, 1)
	if socket != nil {
		listeners.Go(func() { serve(listening, socket, requests) })
	}
	if err := s.pose(); err != nil {
		return s.outcome, err
	}
	listeners.Go(func() { s.read(ctx, listening, requests) })
	listeners.Go(func() { s.tick(listening, ticks) })
	for s.ending == "" && s.outcome.Left == "" {
		var r request
		var reply Reply
		var err error
		select {
		case <-ctx.Done():
			err = ctx.Err()
		case <-ticks:
			err = s.observe(ctx)
		case r = <-requests:
			if r.line == quit {
				return s.outcome, nil
			}
			reply, err = s.respond(ctx, r.line)
		}
		if err == nil && s.ending != "" {
			reply.Text, err = s.conclude(ctx)
		}
		if err != nil {
			return s.outcome, err
		}
		err = s.show(reply)
		if r.reply != nil {
			r.reply <- reply
		}
		if err != nil {
			return s.outcome, err
		}
	}
	stop()
	listeners.Wait()
	if s.con.Page != nil && s.ending != "" {
		_, _ = s.con.Page.Ask(ctx, "Enter: leave") // the case is over either way
	}
	return s.outcome, nil
}

// tick sends to ticks after each Snapshot and if the lab is lost, unless a tick is still waiting.
func (s *session) tick(ctx context.Context, ticks chan<- struct{}) {
	for range s.seen.Snapshots(ctx) { //nolint:errcheck // the tick's reader asks the buffer why the lab is lost
		select {
		case ticks <- struct{}{}:
		default:
		}
	}
}

func (s *session) pose() error {
	s.page(s.posed, s.complaints(s.posed, complaining))
	text := fmt.Sprintf("\nThis is %s, worth %d points. Name the cause, such as `web-2 dead` or `web db slow`",
		s.exercise.Title, s.exercise.Worth())
	if len(s.Recent()) > 0 {
		text += ", or `change 2` from the recent changes that `c` lists"
	}
	text += ". The prompt also runs commands, such as `ddsctl lab logs`. "
	if s.con.Page != nil {
		return s.con.Markdown(text + "Esc opens the dashboard, and 9 leads back here.\n")
	}
	return s.con.Markdown(text + "In another terminal, you can use `ddsctl dash` and `ddsctl incident answer`.\n\n" +
		kinds() + "\n" + s.recentChanges() + "\n\n[" + prompt + "]\n")
}

// kinds lists what an answer can name, in Markdown.
func kinds() string {
	words := map[bool][]string{}
	for _, d := range cases.Diagnoses() {
		words[d.OnLinks] = append(words[d.OnLinks], fmt.Sprintf("`%s` (%s)", d.Name, d.Means))
	}
	return fmt.Sprintf("- **A node:** %s.\n- **The link between two nodes, or all links of one:** %s.\n"+
		"- **A recent change:** `change` and its number.\n",
		strings.Join(words[false], ", "), strings.Join(words[true], ", "))
}

func (s *session) show(reply Reply) error {
	if s.con.Page != nil && s.ending != "" {
		s.con.Page.OnCall()
		s.con.Page.Clear("")
	}
	if reply.Text == "" {
		return nil
	}
	return s.con.Markdown("\n" + reply.Text + "\n")
}

// observe holds the hidden fault, and ends the case if the state of the lab is a reason for that.
func (s *session) observe(ctx context.Context) error {
	now := s.seen.Last().Time
	switch err := s.system.Hold(ctx); {
	case errors.Is(err, fault.ErrLifted) && errors.Is(err, os.ErrDeadlineExceeded): // nothing was given away
		s.outcome.Left = "ddsctl was suspended, so the fault has ended. That costs no points: `" + s.again +
			"` poses it again"
	case errors.Is(err, fault.ErrLifted): // `fault heal --all` has printed the answer
		s.ending = "The incident has ended, because all faults were healed."
	case s.seen.Err() != nil, err != nil:
		return cmp.Or(ctx.Err(), s.explain(s.seen.Err()), err)
	case s.diagnosed && s.confirmed(ctx, now, s.mended) && s.proven(ctx, now):
		s.solve()
	case now.Sub(s.injected) > timeLimit:
		s.ending = "The time is up."
	}
	return nil
}

func (s *session) solve() { s.outcome.Solved, s.ending = true, "Solved." }

func (s *session) respond(ctx context.Context, line string) (Reply, error) {
	switch line {
	case "":
		now := s.seen.Last().Time
		if s.diagnosed && s.complaints(now, content) == "" {
			s.wrongAnswers = s.objection(ctx, now)
		}
		return Reply{Text: now.Local().Format("15:04") + "  " + s.verdict(now)}, nil
	case "k", "kinds", "?":
		return Reply{Text: kinds()}, nil
	case "c", Changes:
		return Reply{Text: s.recentChanges()}, nil
	case "h", Hint:
		return s.hint(ctx)
	case Reveal:
		s.ending = "You have given up the points."
		return Reply{}, nil
	}
	return s.answer(ctx, line)
}

func (s *session) note(text string) {
	s.noting.Lock()
	defer s.noting.Unlock()
	s.notes = append(s.notes, moment{s.seen.Now(), text})
}

func (s *session) noted() []moment {
	s.noting.Lock()
	defer s.noting.Unlock()
	return slices.Clone(s.notes)
}

// hint returns the next hint. Those that the learner has paid for in an earlier try are free.
func (s *session) hint(ctx context.Context) (Reply, error) {
	const aboutCause = 2
	var text string
	switch {
	case s.diagnosed:
		s.advised, text = true, s.Remedy.Text
	case s.hints == 0:
		s.hints, text = 1, s.exercise.Hints[0].Text
	case s.Generated || s.Lasts > 0: // only a dashboard that was open has seen a trigger
		s.hints, text = aboutCause, strings.TrimSpace(s.Sign.Text+" This metric changed first: "+s.firstSign().text+".")
	default:
		s.hints, text = aboutCause, s.Sign.Text
	}
	taken := s.hints
	if s.advised {
		taken++
	}
	done, err := s.sheet.Load()
	if err != nil || done.Of(s.exercise.ID).Hints >= taken {
		return Reply{Text: "**Hint.** " + text}, err
	}
	s.note("you take a hint")
	_, _, err = s.sheet.Hint(s.exercise)
	s.sheet.Submit(ctx, s.con, false)
	return Reply{Text: "**Hint (1 point).** " + text}, err
}

func (s *session) answer(ctx context.Context, line string) (Reply, error) {
	mend := "Now repair it. The incident ends when the users have had right answers for a few seconds. " +
		s.howToEdit()
	if s.diagnosed {
		return Reply{Text: "Nothing was run: if that is a command, start it with `$`. You have found the cause. " +
			mend}, nil
	}
	if err := s.observe(ctx); err != nil || s.ending != "" || s.outcome.Left != "" {
		return Reply{Text: s.outcome.Left}, err
	}
	said, err := cases.ParseAnswer(line)
	var j cases.Judgement
	if err == nil {
		j, err = s.Judge(said, s.healthy)
	}
	if err != nil {
		return Reply{Text: fmt.Sprintf("That did not count: %v; %s", err, hint.Of(err)), Invalid: true}, nil
	}
	s.diagnosed = j.Right
	if j.Right {
		s.note("you answer " + said.String() + ": right")
		if s.Remedy == nil {
			s.solve()
		}
		return Reply{Text: fmt.Sprintf("✓ `%s` is right. %s", said, mend)}, nil
	}
	s.note("you answer " + said.String() + ": wrong")
	why := "neither the place nor the kind is right"
	if said.IsChange() {
		why = "that change is harmless"
	} else if j.Place {
		why = "the place is right, but not the kind"
	} else if j.Kind {
		why = "the kind is right, but not the place"
	}
	state, err := s.sheet.Record(s.exercise, exercise.Evidence{Answer: said.String()},
		exercise.Result{Verdict: expect.Fails})
	s.sheet.Submit(ctx, s.con, false)
	left := s.sheet.NextAnswer(s.exercise, state)
	return Reply{Text: fmt.Sprintf("✗ `%s`: %s. You can still get %s of %d points.", said, why, console.Points(left),
		s.exercise.Worth()), Wrong: true}, err
}

// conclude heals the lab, records the points, and returns the debriefing.
func (s *session) conclude(ctx context.Context) (string, error) {
	ended := s.seen.Now()
	s.seen.Close() // the healing is no part of the case
	points, err := s.record(ctx)
	if err = errors.Join(err, s.system.Lift(ctx)); err != nil {
		return "", err
	}
	d := s.debrief(ended)
	result := fmt.Sprintf("%s You have %s of %d points after %s.", s.ending, points, s.exercise.Worth(),
		clock(ended.Sub(s.posed)))
	s.outcome.Summary = result + " Others get the same incident with:\n\n    " + s.again
	if saved, err := d.save(result); err != nil {
		s.con.Warn("cannot keep the debriefing: " + err.Error())
	} else {
		s.outcome.Summary += "\n\nTo save the debriefing as a page:\n\n    " + act.Command([]string{"scenario",
			"report", saved, "--html", "debriefing.html"})
	}
	return d.markdown() + "\n" + s.outcome.Summary, nil
}

// record stores the end of the case, and returns the learner's points. After the debriefing, it earns no more.
func (s *session) record(ctx context.Context) (string, error) {
	defer s.sheet.Submit(ctx, s.con, s.outcome.Solved)
	if !s.outcome.Solved {
		state, err := s.sheet.Reveal(s.exercise)
		return console.Points(s.sheet.Points(s.exercise, state)), err
	}
	last := s.seen.Last()
	evidence := exercise.Evidence{Time: s.seen.Now(), Answer: s.Truth().String(),
		Measure: &exercise.Sample{From: s.posed, To: last.Time, Snapshots: []telemetry.Snapshot{s.healthy, last}}}
	state, err := s.sheet.Record(s.exercise, evidence, s.sheet.Grade(s.exercise, evidence))
	return console.Points(s.sheet.Points(s.exercise, state)), err
}
