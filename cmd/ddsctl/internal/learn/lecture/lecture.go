// Package lecture plays a lab's lesson in front of a room, which votes on its questions.
//
// The lecturer's keys change the lecture, and the slide and the phones are derived from it. The lab only works in the
// background, so no key ever waits for it.
package lecture

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/lecture/hall"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/lecture/slide"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/study"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/internal/draw/picture"
	"github.com/ddsctl/ddsctl/internal/draw/theme"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// Options configure a lecture.
type Options struct {
	Lab       string
	Trust     bool
	Listen    string
	URL       string // the address that students open; by default, that of Listen
	Recording string // a file of `lab test --record`; by default, that in ddsctl's repository
}

// demonstrator plays a step on the live lab.
type demonstrator interface {
	Play(ctx context.Context, s lesson.Step, name string, recorder *recording.Recorder) error
}

type lecture struct {
	lab       *labs.Lab
	live      demonstrator
	recorded  *recording.Recording // nil if there is none
	hall      *hall.Hall
	now       func() time.Time
	address   string // of the phones' page
	projector string

	items   []*item
	at      int // the item on display
	page    int
	cover   cover
	run     *run   // nil unless the item is being demonstrated
	notice  string // replaces the status until the next key
	ended   bool
	working sync.WaitGroup
	doing   atomic.Value // a string: what the lab is busy with
	started atomic.Pointer[error]
}

// Give leads a lecture on the terminal, until the lecturer ends it.
func Give(ctx context.Context, ws *workspace.Workspace, o Options) (err error) {
	l := &lecture{hall: hall.New(time.Now), now: time.Now, cover: invitation}
	d, err := study.NewDemonstrator(ctx, ws.Config, o.Lab, o.Trust, func(text string) { l.doing.Store(text) })
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, d.Close(ctx)) }()
	l.lab, l.live = d.Lab, d
	if l.items, err = itemsOf(d.Lab, d.Steps); err != nil {
		return err
	}
	if l.recorded, err = recordingOf(d.Lab, o.Recording); err != nil {
		return err
	}
	if !ws.FullScreen() {
		return hint.Wrap(errors.New("a lecture needs a terminal"), "to read its steps, run `ddsctl learn LAB | less`")
	}
	var shown atomic.Pointer[projection]
	shown.Store(project(slide.Slide{}))
	stop, err := l.serve(o, &shown)
	if err != nil {
		return err
	}
	defer stop()
	if d.Borrowed, err = borrow(ctx, ws, d.Lab.Project.Name); err != nil {
		return err
	}
	ws.Say("students vote at %s; nothing else is reachable from the network", l.address)
	ws.Say("a browser on this machine shows the slides at %s", l.projector)
	ctx, cancel := context.WithCancel(ctx)
	defer l.working.Wait()
	defer cancel()
	l.working.Go(func() { l.started.Store(new(d.Start(ctx))) })
	defer ws.Say("the lecture has ended; cleaning up")
	return l.present(ctx, ws.Console, &shown)
}

// projection is a slide with its pictures for a light and a dark browser, which are drawn when they are first needed.
type projection struct {
	slide.Slide
	svg map[bool]func() string
}

func project(s slide.Slide) *projection {
	draw := func(light bool) func() string {
		return sync.OnceValue(func() string {
			var b strings.Builder
			_ = picture.SVG(&b, s.Draw(), s.Theme(theme.Options{Light: light}), s.Title) // a Builder does not fail
			return b.String()
		})
	}
	return &projection{s, map[bool]func() string{true: draw(true), false: draw(false)}}
}

// serve starts both pages. The projector has a port of its own, so that a proxy for the phones does not publish it.
func (l *lecture) serve(o Options, shown *atomic.Pointer[projection]) (stop func(), err error) {
	phones, err := net.Listen("tcp", o.Listen)
	if err != nil {
		return nil, hint.Wrap(fmt.Errorf("serve the voting page: %w", err), "choose another address: --listen :7071")
	}
	projector, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, errors.Join(fmt.Errorf("serve the projector's page: %w", err), phones.Close())
	}
	l.address, l.projector = cmp.Or(o.URL, hall.URL(phones)), hall.URL(projector)
	l.hall.Show(l.topic())
	stopPhones := hall.Serve(phones, l.hall.Handler())
	stopProjector := hall.Serve(projector, hall.Projector(func(light bool) string { return shown.Load().svg[light]() }))
	return func() {
		stopPhones()
		stopProjector()
	}, nil
}

// borrow returns the running lab with a name, after asking for it, or nil if there is none.
func borrow(ctx context.Context, ws *workspace.Workspace, name string) (*workspace.Lab, error) {
	for _, l := range ws.RunningIfKnown(ctx) { // the first slide says if there is no engine
		if l.Name != name || len(l.State.Containers) == 0 || l.Attached() {
			continue
		}
		agreed, err := ws.Confirm(ctx, name+" is already running. May the lecture reset it, and break it?")
		if err == nil && !agreed {
			err = hint.Wrap(fmt.Errorf("%s is in use", name), "answer y, or remove it with `ddsctl lab down %s`", name)
		}
		return &l, err
	}
	return nil, nil
}
