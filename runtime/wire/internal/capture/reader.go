//go:build linux

package capture

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/gopacket/gopacket/afpacket"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/track"
)

// Reader reads packets while at least one stream is open. Its methods are safe for concurrent use.
type Reader struct {
	// Marks are the requests that faults have hit.
	Marks track.Marks

	log *slog.Logger

	mu      sync.Mutex // guards the fields below, and everything that they refer to
	scope   Scope
	session *session // nil while no stream is open
}

// session is the time from the first stream to the end of the last.
type session struct {
	socket    *afpacket.TPacket
	tracker   *track.Tracker
	selection track.Selection // that of the socket's filter
	streams   []*stream
	// since is when the socket got its filter. Earlier packets may belong to anyone, and are not looked at.
	since time.Time
	// The times of the next step of the tracker, of its last counts, and of whatever is due next.
	step, counted, due time.Time
	packets, drops     uint // of the socket, at the last step
	err                error
	failed             chan struct{}
}

// NewReader returns a Reader that reads nothing until it has a Scope and a stream.
func NewReader(log *slog.Logger) *Reader { return &Reader{log: log} }

// SetScope changes what is read.
func (r *Reader) SetScope(scope Scope) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.scope = scope
	if s := r.session; s != nil {
		r.failIf(s, s.apply(scope))
	}
}

// Recall returns what is known about a connection. That is nothing while no stream is open.
func (r *Reader) Recall(client, server netip.AddrPort) track.Recalled {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.session == nil {
		return track.Recalled{}
	}
	return r.session.tracker.Recall(client, server)
}

// UsualType is like track.Tracker.UsualType. It returns "" while no stream is open.
func (r *Reader) UsualType(server netip.AddrPort, operation string) string {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.session == nil {
		return ""
	}
	return r.session.tracker.UsualType(server, operation)
}

// Stream implements linkreport.Method. The first stream opens the socket, in the network namespace of the calling
// thread. While emit blocks, the next report covers a longer period.
func (r *Reader) Stream(ctx context.Context, ask linkreport.Ask, emit func(any) error) error {
	if ask.Interval < 0 {
		return errors.New("requests: a negative interval")
	}
	s, own, err := r.join(ask)
	if err != nil {
		return err
	}
	defer r.leave(s, own)
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-s.failed:
			return s.err
		case <-own.ready:
		}
		r.mu.Lock()
		report := own.take()
		r.mu.Unlock()
		if err := emit(report); err != nil {
			return err
		}
	}
}

func (r *Reader) join(ask linkreport.Ask) (*session, *stream, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.session
	if s == nil {
		socket, err := open()
		if err != nil {
			return nil, nil, err
		}
		s = &session{socket: socket, failed: make(chan struct{})}
		options := track.Options{Protocols: protocol.All(), Ended: s.ended, Marks: &r.Marks, Log: r.log}
		s.tracker = track.New(options, time.Now())
		if err := s.apply(r.scope); err != nil {
			socket.Close()
			return nil, nil, err
		}
		s.since = time.Now().Round(0) // packets have no monotonic time
		s.counted, s.step = s.since, s.since.Add(track.Step)
		r.session = s
		go r.read(s)
	}
	own := newStream(ask, s.counted)
	s.streams, s.due = append(s.streams, own), time.Time{}
	s.declare()
	return s, own, nil
}

func (r *Reader) leave(s *session, own *stream) {
	r.mu.Lock()
	defer r.mu.Unlock()
	s.streams = slices.DeleteFunc(s.streams, func(other *stream) bool { return other == own })
	s.declare()
	if len(s.streams) == 0 && r.session == s {
		r.session = nil
	}
}

// declare tells the tracker what the streams ask for. They share its counts, and usually have the same routes.
func (s *session) declare() {
	var routes []telemetry.Route
	s.tracker.KeepTargets(slices.ContainsFunc(s.streams, (*stream).needsTargets))
	for _, own := range s.streams {
		routes = append(routes, own.ask.Routes...)
	}
	s.tracker.Declare(routes)
}

func (r *Reader) failIf(s *session, err error) {
	if err != nil && r.session == s {
		r.session, s.err = nil, err
		close(s.failed)
	}
}

// read passes the packets to the tracker until the session ends.
func (r *Reader) read(s *session) {
	defer s.socket.Close()
	for running := true; running; {
		data, info, err := s.socket.ZeroCopyReadPacketData()
		r.mu.Lock()
		switch {
		case errors.Is(err, afpacket.ErrTimeout):
			r.failIf(s, s.advance(time.Now().Round(0).Add(-pollTimeout), r.scope))
		case err != nil:
			r.failIf(s, fmt.Errorf("read packets: %w", err))
		case s.since.IsZero() || !info.Timestamp.Before(s.since):
			s.since = time.Time{} // the clock may be set back later
			r.failIf(s, s.advance(info.Timestamp, r.scope))
			s.tracker.Packet(info.Timestamp, data, info.Length)
		}
		running = r.session == s
		r.mu.Unlock()
	}
}

// apply makes the session read another scope.
func (s *session) apply(scope Scope) error {
	for _, port := range scope.Services {
		s.tracker.Serve(port)
	}
	s.tracker.Rename(scope.Names)
	return s.filter(scope, s.tracker.Selection())
}

func (s *session) filter(scope Scope, selection track.Selection) error {
	program, err := filter(scope, selection)
	if err != nil {
		return err
	}
	if err := s.socket.SetBPF(program); err != nil {
		return fmt.Errorf("set the packet filter of %d instructions: %w", len(program), err)
	}
	s.selection = selection
	return nil
}

// maxDisorder is how far the time may go back before the clock is taken to have been set.
const maxDisorder = time.Second

// advance does what is due, now that all packets before a time have been read. The periods of the reports thus follow
// the times of the packets, and not when the kernel hands them over.
func (s *session) advance(now time.Time, scope Scope) error {
	if back := s.step.Sub(now); back > maxDisorder {
		s.step, s.counted, s.due = now, s.counted.Add(-back), now
		for _, own := range s.streams {
			own.due = own.due.Add(-back)
		}
	}
	if now.Before(s.due) {
		return nil
	}
	if !now.Before(s.step) {
		s.step = following(s.step, track.Step, now)
		if err := s.tick(now, scope); err != nil {
			return err
		}
	}
	if slices.ContainsFunc(s.streams, func(own *stream) bool { return !now.Before(own.due) }) {
		report := linkreport.Report{Time: now, Period: now.Sub(s.counted), Links: s.tracker.Links(now)}
		s.counted = now
		for _, own := range s.streams {
			own.add(report)
		}
	}
	s.due = s.step
	for _, own := range s.streams {
		if own.due.Before(s.due) {
			s.due = own.due
		}
	}
	return nil
}

func (s *session) tick(now time.Time, scope Scope) error {
	_, stats, err := s.socket.SocketStats()
	if err != nil {
		return fmt.Errorf("read the statistics of the packet socket: %w", err)
	}
	if drops, packets := uint32(stats.Drops()-s.drops), uint32(stats.Packets()-s.packets); drops > 0 {
		s.tracker.Lost(float64(drops) / float64(max(drops, packets)))
	}
	s.packets, s.drops = stats.Packets(), stats.Drops()
	s.tracker.Tick(now)
	if selection := s.tracker.Selection(); !selection.Equal(s.selection) {
		return s.filter(scope, selection)
	}
	return nil
}

func (s *session) ended(e telemetry.Exchange) {
	for _, own := range s.streams {
		own.offer(&e)
	}
}
