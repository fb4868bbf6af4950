package lecture

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/ddsctl/ddsctl/internal/learn/course"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/internal/learn/review"
	"github.com/ddsctl/ddsctl/internal/lecture/slide"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

const maxTyped = 30 // bytes of a prediction

var errOnlyRecorded = errors.New("this is a recording: that key needs a live lab")

// Study lets one learner work through embedded recordings, beginning with that of a lab. It uses no network, and an
// engine only for the simulated checks of a task. It stores no progress, so nothing counts for a grade. It returns the
// lab to continue with, or "" if the learner's path has none left. looksBack reports whether they go on to its last
// screen.
func Study(ctx context.Context, ws *workspace.Workspace, slug string) (next string, looksBack bool, err error) {
	for slug != "" {
		l, err := newRecordedLesson(ctx, slug, time.Now)
		if err != nil {
			return "", false, err
		}
		quiet := *ws
		quiet.Console = ws.Muted() // messages would overwrite the slide
		l.practice = &practice{env: labenv.Of(&quiet)}
		err = l.present(ctx, ws.Console)
		l.practice.stop()
		if err != nil || !l.finished {
			return slug, false, err
		}
		if err := l.rememberWatched(slug); err != nil || !l.movesOn {
			return l.nextLab, false, err
		}
		slug = l.nextLab
	}
	return "", true, nil
}

// rememberWatched stores that the lab was watched, and the learner's predictions for the end of the path.
func (l *lecture) rememberWatched(slug string) error {
	var made []review.Prediction
	for _, it := range l.items {
		if r := it.result(); r != nil && l.prediction(it) != "" {
			vote := l.prediction(it)
			made = append(made, review.Prediction{
				Exercise: it.Exercise.ID, Predicted: it.inWords(vote), Actual: it.inWords(r.Answer),
				Right: r.Mistake(vote) == "",
			})
		}
	}

	review.KeepWatched(slug, made)
	return course.MarkWatched(slug)
}

// inWords returns the text of the choice that a vote stands for, or its number with the unit.
func (it *item) inWords(vote string) string {
	for _, c := range it.question.Options {
		if c.Key == vote {
			return c.Text
		}
	}
	return review.Number(vote, it.question.Predict.Number.Unit)
}

func newRecordedLesson(ctx context.Context, slug string, now func() time.Time) (*lecture, error) {
	lab, err := workspace.Read(ctx, slug)
	if err != nil {
		return nil, err
	}
	if !builtin.Has(slug) || lab.ClassVersion() != "" { // the slides would give away a class's own answers
		return nil, fmt.Errorf("%s has no recording, because it is not one of ddsctl's own lessons; "+
			"`ddsctl lab list` lists those", slug)
	}

	steps := lesson.Of(lab.Guide(), lab.Format)
	l, err := newLecture([]selection{{lab: lab, steps: steps}}, "", now)
	if err != nil {
		return nil, err
	}
	if l.nextLab, err = course.NextToWatch(ctx, slug); err != nil {
		return nil, err
	}

	l.alone = true
	l.addReadings(steps)
	return l, l.useBuiltInRecordings(ctx)
}

// addReadings adds what a lecturer would say: the guide's introduction and, after the questions, its explanation and
// its code.
func (l *lecture) addReadings(steps []lesson.Step) {
	p, introduction, why := l.parts[0], steps[0], steps[len(steps)-1]
	p.items[0].reading = slide.Text(introduction.Text)

	readings := []lesson.Step{why}
	sections := guidetext.Subsections(p.lab.Guide())
	for _, declared := range p.lab.Format.Lesson {
		if heading := declared.Code; heading != "" {
			readings = append(readings, lesson.Step{Title: "The code: " + heading, Text: sections[heading]})
		}
	}
	for _, s := range readings {
		it := &item{Step: s, part: p, reading: slide.Text(s.Text)}
		l.items = append(l.items, it)
		l.agenda = append(l.agenda, it)
	}
}

func (l *lecture) aloneFarewell() string {
	onward := course.Onward(l.nextLab)
	return "**You have watched this lab.** " + onward + "\n\nRecordings earn no points. With Docker, `ddsctl learn` " +
		"lets you break and fix each lab yourself; `ddsctl doctor` shows what is missing."
}

func (l *lecture) moveOn() {
	l.movesOn = true
	l.ended = true
}

// isTyping reports whether keys go into the prediction of a learner alone.
func (l *lecture) isTyping() bool { return l.alone && l.cover == uncovered && l.item().isVoting() }

// isChoice reports whether a key selects an answer at the moment, instead of what it usually does.
func (l *lecture) isChoice(key string) bool {
	return l.isTyping() && slices.ContainsFunc(l.item().question.Options, func(c format.Choice) bool {
		return strings.EqualFold(c.Key, key)
	})
}

// typeKey edits the prediction, and reports whether it has used up the key. Enter submits it, and then goes on.
func (l *lecture) typeKey(sent, key string) bool {
	isText := !strings.ContainsFunc(sent, unicode.IsControl)
	continuesNumber := l.typed != "" || strings.ContainsAny(sent, ".,-(") || strings.ContainsFunc(sent, unicode.IsDigit)

	switch {
	case l.isChoice(sent):
		l.typed = strings.ToUpper(sent)
	case isText && continuesNumber && l.item().question.Options == nil:
		if len(l.typed) < maxTyped {
			l.typed += sent
		}
	case key == erase:
		_, size := utf8.DecodeLastRuneInString(l.typed)
		l.typed = l.typed[:len(l.typed)-size]
	case key == enter && l.typed == "":
		l.notice = "Type your prediction first. p plays the recording without one."
	case key == enter:
		err := l.hall.Cast(l.typed)
		if err != nil {
			l.notice = err.Error()
		}
		l.typed = ""
		return err != nil
	case isText && l.item().question.Options == nil && strings.EqualFold(sent, "a"): // as in "about 40"
		l.typed = sent
	default:
		l.typed = ""
		return false
	}
	return true
}

// prediction returns the vote of a learner alone, or "".
func (l *lecture) prediction(it *item) string {
	return cmp.Or(l.hall.Votes(it.question)[0].Sorted()...)
}

func (l *lecture) ownVerdict(it *item) slide.Block {
	vote := l.prediction(it)
	r := it.result()
	if vote == "" || r == nil {
		return nil
	}

	return slide.Text(fmt.Sprintf("**Your prediction, %s, was %s.** %s",
		r.Spell(vote), r.Verdict(vote), r.Reply(r.Mistake(vote))))
}
