package lecture

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"sync"

	"github.com/ddsctl/ddsctl/internal/lecture/slide"
	"github.com/ddsctl/ddsctl/internal/lecture/web"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/network"
)

// DefaultListen is the usual address of the voting page.
const DefaultListen = ":7070"

// endpoints are where a lecture is served. A resumed one uses them again, so that open pages keep working.
type endpoints struct {
	Listen    string `json:"listen"` // as given, perhaps with port 0
	URL       string `json:"url,omitempty"`
	Phones    string `json:"phones"`
	Projector int    `json:"projector"` // a port of 127.0.0.1
}

// projection is a slide with its pictures for a light and a dark browser, which are drawn when they are first needed.
type projection struct {
	slide.Slide
	svg map[bool]func() string
}

func project(s slide.Slide) *projection {
	draw := func(light bool) func() string {
		return sync.OnceValue(func() string { return s.SVG(theme.Options{Light: light}) })
	}
	return &projection{s, map[bool]func() string{true: draw(true), false: draw(false)}}
}

// serve starts both pages. The projector has a port of its own, so that a proxy for the phones does not publish it.
func (l *lecture) serve(o Options) (stop func(), err error) {
	e := &l.endpoints
	if o.Listen != "" && o.Listen != e.Listen {
		*e = endpoints{Listen: o.Listen, Projector: e.Projector}
	}
	e.URL = cmp.Or(o.URL, e.URL)

	phones, err := net.Listen("tcp", cmp.Or(e.Phones, e.Listen, DefaultListen))
	if err != nil {
		return nil, hint.Wrap(fmt.Errorf("serve the voting page: %w", err), "choose another address: --listen :7071")
	}
	projector, err := net.Listen("tcp", fmt.Sprint("127.0.0.1:", e.Projector))
	if err != nil {
		l.notice = "The projector's page has a new address: j shows it."
		projector, err = net.Listen("tcp", "127.0.0.1:0")
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("serve the projector's page: %w", err), phones.Close())
	}

	e.Phones = phones.Addr().String()
	e.Projector = projector.Addr().(*net.TCPAddr).Port
	l.address = cmp.Or(e.URL, web.URL(phones))
	l.projector = web.URL(projector)
	if e.URL == "" {
		l.warning = network.LANWarning()
	}

	l.publish()
	draw := func(light bool) string { return l.shown.Load().svg[light]() }
	stopPhones := web.Serve(phones, l.hall.Handler())
	stopProjector := web.Serve(projector, web.Projector(draw))
	return func() {
		stopPhones()
		stopProjector()
	}, nil
}
