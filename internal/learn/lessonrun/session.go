// Package lessonrun plays the lesson of one lab for a learner. A Session connects the player of scenarios/lesson with
// the running lab, the grades and the result cards.
package lessonrun

import (
	"context"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/workspace"
	answers "github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// Session is a learner's sitting at one lesson. It connects the lab and the grades with what the screen shows of them.
type Session struct {
	*labDriver
	*grader.Grader
	terminal   *console.Console // that of the workspace, unless that is a page
	images     *Prefetch        // of this lab; it may be nil
	nextImages *Prefetch        // of the next lab
	place      string
	early      restoredLab
	steps      []lesson.Step
	cards      resultCards
	subject    lessonport.Subject // of the current step
	question   bool               // the current step asks for a number, which the lab may measure at any time
	judged     string             // the ID of the question whose prediction was judged in the current step, or ""
}

// Options configure a Session.
type Options struct {
	Terminal *console.Console // for programs that need one
	Trusted  bool             // the lab's commands may run on this machine
	Place    string           // where the learner is on their path, for the title of the screen
	// Images is what the previous lesson has prepared for this one, or nil. NextImages runs while the learner reads.
	Images, NextImages *Prefetch
}

// NewSession puts the learner's own form of the questions into the steps, and returns a Session for them. It starts no
// lab yet. Close it afterwards.
func NewSession(
	ctx context.Context, ws *workspace.Workspace, lab *labs.Lab, steps []lesson.Step, options Options,
) (*Session, error) {
	if err := PersonalSteps(ctx, ws.Console, lab, steps); err != nil {
		return nil, err
	}
	driver, err := newLabDriver(ws, lab, progress.New("", nil))
	if err != nil {
		return nil, err
	}
	driver.trust(options.Trusted)

	s := &Session{labDriver: driver, Grader: grader.NewGrader(driver.env, driver.project), steps: steps,
		place: options.Place}
	s.terminal, s.images, s.nextImages = options.Terminal, options.Images, options.NextImages
	s.cards.ws, s.cards.lab = ws, &grader.Lab{Lab: lab}
	s.cards.trials = trialRunner{env: driver.env, project: driver.project, slug: lab.Slug}
	return s, nil
}

// Play leads the learner through the steps that are left. It returns lesson.ErrStopped if they stop before the end.
func (s *Session) Play(ctx context.Context) error {
	return s.withPlayer(ctx, func(p lesson.Player) error { return p.Play(ctx, s.steps) })
}

// PlayFrom is like Play, but begins with the step at an index, and leaves none out.
func (s *Session) PlayFrom(ctx context.Context, at int) error {
	return s.withPlayer(ctx, func(p lesson.Player) error { return p.PlayFrom(ctx, s.steps, at) })
}

// ChooseStep is that of lesson.Player. It does not start the lab.
func (s *Session) ChooseStep(ctx context.Context) (int, error) {
	return lesson.Player{Screen: s.labDriver, Tasks: s, Bookmark: s.bookmark()}.ChooseStep(ctx, s.steps)
}

func (s *Session) bookmark() lesson.Bookmark {
	return NewBookmark(progress.New("", nil), s.Lab.Slug, s.steps)
}

// withPlayer calls play with a player for the lesson, and then ends what its last step has left running.
func (s *Session) withPlayer(ctx context.Context, play func(lesson.Player) error) error {
	performing := sessionStage{nextImages: s.nextImages, early: &s.early, cards: &s.cards,
		Env: s.labDriver.env, Project: s.labDriver.project, Performer: s.labDriver}
	if s.ws.Page != nil {
		performing.capture = s.shell.Capture
		s.ws.Page.Place(s.place)
		labenv.Follow(ctx, s.ws, s.Lab.Project.Name)
	}

	player := lesson.Player{Screen: s, Lab: s, Tasks: s, Turn: s.turn, Stage: sharedStage{performing, s}}
	player.Bookmark = s.bookmark()
	if s.ws.Page == nil {
		s.steps = WithCurvesAsText(s.Lab.Format, s.steps)
	}
	err := play(player)

	s.cards.trials.stop()
	s.early.dismiss()
	s.early.closing.Wait()
	return err
}

func (s *Session) turn(number, steps int) {
	s.cards.trials.stop()
	s.early.dismiss()
	s.judged, s.cards.ended = "", false
	ex := s.steps[number-1].Exercise
	if s.question = ex != nil && ex.Predict != nil && ex.Predict.Number != nil; s.question {
		s.nextImages.Pause()
	}
	if page := s.ws.Page; page != nil {
		page.Turn(number, steps)
		s.subject = subjectOf(s.steps, number-1)
		page.Present(s.subject)
		s.cards.turn(s.steps[number-1])
		s.cards.showCurve(s.steps[number-1])
	}
}

// Ask implements lesson.Screen. On a screen, the lab starts while the learner reads the first step.
func (s *Session) Ask(ctx context.Context, prompt string) (string, error) {
	if s.ws.Page != nil && !s.prepared {
		if err := s.Start(ctx); err != nil {
			return "", err
		}
		s.prepared = true
	}
	labenv.Follow(ctx, s.ws, s.Lab.Project.Name) // the learner's last command may have changed it
	if !s.question && !s.cards.trials.busy() {
		s.nextImages.Resume(ctx)
	}
	return s.labDriver.Ask(ctx, prompt)
}

// Start implements lesson.Lab.
func (s *Session) Start(ctx context.Context) error {
	labenv.Follow(ctx, s.ws, s.Lab.Project.Name)
	s.images.finish(s.ws.Console, s.building)
	err := s.labDriver.Start(ctx)
	labenv.Follow(ctx, s.ws, s.Lab.Project.Name)
	return err
}

// Attempt implements lesson.Tasks.
func (s *Session) Attempt(ctx context.Context, ex format.Exercise, answer string) (bool, error) {
	if ex.ID == s.judged {
		return s.attemptAgain(ctx, ex, answer)
	}

	s.AcknowledgeSave(ex)
	release := s.releaseLab(ex)
	s.showView(ex)
	if grader.NeedsLab(ex) {
		s.nextImages.Pause()
	}
	if number, ok := lesson.Predicted(ex, answer); ok && s.ws.Page != nil {
		n := ex.Predict.Number
		s.cards.predicted = new(answers.Short(s.FirstPrediction(ctx, ex, number)))
		s.ws.Page.Predict(lessonport.Prediction{Answer: *s.cards.predicted, Unit: n.Unit, Value: figureOf(n.Measure)})
	}
	if s.question { // the measurement is the answer, whether the learner's number is right or not
		s.answered()
	}
	grade, err := s.GradeAfter(ctx, ex, answer, release)
	if grade.Ending != grader.Complete { // there is no card, and the next save must not wait for the lab
		return false, err
	}

	s.cards.follow(recording.Attempt{Evidence: grade.Evidence, Result: grade.Result})
	switch {
	case grade.Passed():
		s.answered()
		stop := s.WhenSaved(ctx, ex, s.cards.trials.skipRunning)
		s.cards.show(ctx)
		stop()
	case s.question: // the sentence must wait for the right number, which may get this measurement again
		s.cards.showUnexplained(ctx)
	default:
		s.cards.restart()
	}
	return grade.Passed(), err
}

// releaseLab ends the trial that may be using the lab. For a task with files, it does not wait for that: the attempt
// calls the result when it needs the lab, which is after its simulated checks.
func (s *Session) releaseLab(ex format.Exercise) (wait func()) {
	switch {
	case ex.Edit == nil:
		s.cards.trials.stop()
		return func() {}
	case s.cards.ended: // the card is about the earlier files
		s.cards.restart()
	default:
		s.cards.trials.skipRunning()
	}
	return s.cards.restart // what the lab did with the earlier files does not count
}
