// Package lecture asks a room the questions of lessons, and lets their labs answer them.
//
// The lecturer's keys change the lecture, and the slide and the phones are derived from it. The lab only works in the
// background, so no key ever waits for it.
package lecture

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/lecture/slide"
	"github.com/ddsctl/ddsctl/internal/lecture/web"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Options configure a lecture.
type Options struct {
	Labs      []string // each a lab or a folder, and optionally a slash and the ID of a question
	Trust     bool
	Listen    string // by default, that of the resumed lecture, or DefaultListen
	URL       string // the address that students open; by default, that of Listen
	Recording string // a file of `lab test --record`; by default, the embedded one
	// Homework has the open assignments of the lecturer's classes.
	Homework []class.Assignment
}

type lecture struct {
	parts  []*part
	items  []*item // of all parts
	agenda []*item // those that Enter leads through
	name   string  // of its saved file
	alone  bool    // one learner types predictions, and there is no live lab
	now    func() time.Time

	hall      *web.Hall
	endpoints endpoints
	address   string // of the phones' page
	warning   string // about that address
	projector string
	shown     atomic.Pointer[projection]

	position
	history []checkpoint
	stepped time.Time // when the last checkpoint was added
	changes int
	saver   *saver // nil if nothing is saved
	ended   bool
	pastEnd bool // the farewell is on display because no slide is left

	nextLab  string // what a learner alone can watch afterwards, or ""
	finished bool   // the last slide was reached
	movesOn  bool   // the learner has chosen nextLab

	practice *practice // nil unless a learner alone can try the tasks

	cover     cover
	coverPage int
	cursor    int    // the row of a menu
	typed     string // a prediction that is not submitted yet
	notice    string // replaces the status until the next key

	owned        []string    // the names of the labs that the lecture removes
	prepared     *experiment // nil unless the lab waits to run an item
	run          *run        // nil unless the item is being demonstrated
	failedReplay *item       // its recording has given no result
	working      sync.WaitGroup
	doing        atomic.Value // an activity.Activity: what the lab is busy with
	started      atomic.Pointer[error]
}

func newLecture(chosen []selection, recordingFile string, now func() time.Time) (*lecture, error) {
	l := &lecture{name: nameOf(chosen), hall: web.New(now), now: now}
	l.shown.Store(project(slide.Slide{}))

	for _, s := range chosen {
		if err := l.include(s); err != nil {
			return nil, err
		}
	}
	l.scheduleFollowUps()
	if len(l.parts) > 1 {
		l.qualifyQuestions()
	}

	if recordingFile != "" {
		return l, l.useRecording(recordingFile)
	}
	return l, nil
}

// openLecture reads the labs and recordings of a lecture. It starts nothing.
func openLecture(ctx context.Context, all *liveLabs, o Options) (*lecture, error) {
	var chosen []selection
	for _, argument := range o.Labs {
		ref, question := splitQuestion(ctx, argument, o.Trust)
		lab, err := all.open(ctx, ref)
		if err != nil {
			return nil, err
		}
		chosen = append(chosen, selection{lab: lab.lab, steps: lab.steps, live: lab, question: question})
	}

	l, err := newLecture(chosen, o.Recording, time.Now)
	if err != nil {
		return nil, err
	}
	l.markHomework(o.Homework)
	return l, l.useBuiltInRecordings(ctx)
}

// Give leads a lecture on the terminal, until the lecturer ends it.
func Give(ctx context.Context, ws *workspace.Workspace, o Options) (err error) {
	var l *lecture
	all := &liveLabs{ws: ws, trust: o.Trust, doing: func(a activity.Activity) { l.doing.Store(a) }}
	defer func() { err = errors.Join(err, all.close(ctx)) }()

	if l, err = openLecture(ctx, all, o); err != nil {
		return err
	}
	if err := console.RequireForeground(ws.Stdin); err != nil {
		return err
	}
	if !ws.FullScreen() {
		return hint.Wrap(errors.New("a lecture needs a terminal"), "add --dry-run to print its agenda")
	}

	held, err := l.lockFile(ctx, ws.Console)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, held.Release()) }()

	l.cover = invitation
	if err := l.offerToResume(ctx, ws.Console); err != nil {
		return err
	}
	if l.owned, err = all.borrow(ctx, l.owned); err != nil {
		return err
	}
	return l.hold(ctx, ws.Console, o)
}

// hold serves the pages, starts the lab, and shows the slides.
func (l *lecture) hold(ctx context.Context, con *console.Console, o Options) error {
	stop, err := l.serve(o)
	if err != nil {
		return err
	}
	con.Say("students vote at %s; nothing else is reachable from the network", l.address)
	con.Say("a browser on this machine shows the slides at %s", l.projector)

	working, cancel := context.WithCancel(ctx)
	first := l.item().live
	l.working.Go(func() { l.started.Store(new(first.Start(working))) })
	l.saver = newSaver(l.file())
	err = l.present(working, con)
	cancel()

	con.Say("the lecture has ended; cleaning up")
	if l.ended && l.hall.Present() > 0 {
		_ = stoppable.Sleep(ctx, web.FarewellTime)
	}
	stop()

	l.owned = nil // they are about to be removed
	l.changes++
	l.save()
	l.saver.close()
	if problem := l.saver.problem(); problem != "" {
		con.Warn(problem)
	}
	l.keepVotesIfComplete(con)
	l.working.Wait()
	return err
}
