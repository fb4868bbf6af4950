package server

import (
	"context"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/store"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

const (
	followAgain = time.Second
	// dueInterval is how often the server looks whether a due time has passed.
	dueInterval = time.Second
)

// live is the current state of the class, according to the store's watch.
type live struct {
	course board.Course
	now    func() time.Time
	ready  chan struct{} // closed when the class has been read
	ended  chan struct{} // closed when the server shuts down
	known  sync.Once
	// note receives each change that the watch reports, while nobody reads the board.
	note func(store.Change)

	mu    sync.RWMutex
	board *board.Board
	next  *board.Board // being read again; until then, the old board is shown
	class store.Class
	stale bool
	// version starts at random, so that a page cannot mistake that of another start or server for its own.
	version uint64
	changed chan struct{} // closed at the next change
	// revision is that of the store, up to which all changes are applied.
	revision int64
	// dueTimes has those of all assignments and extensions, also of replaced ones.
	dueTimes []time.Time

	summaries sync.Mutex // held while last is computed, so that several open pages do it once
	last      summary
}

// summary is the class at one version, for the pages.
type summary struct {
	version uint64
	stale   bool
	view    board.View
	export  board.Export
}

func newLive(course board.Course, now func() time.Time) *live {
	return &live{
		course: course, now: now, board: board.New(course), note: func(store.Change) {}, version: rand.Uint64(),
		ready: make(chan struct{}), ended: make(chan struct{}), changed: make(chan struct{}),
	}
}

// follow keeps the live class up to date until ctx ends. If the connection to the store is lost, it retries and marks
// the page as out of date.
func (s *Server) follow(ctx context.Context) {
	for {
		err := s.store.Follow(ctx, s.live.apply, s.live.publish)
		if ctx.Err() != nil {
			return
		}
		s.errors.Printf("lost the connection to the store, trying again: %v", err)
		s.live.lost()
		pause := time.NewTimer(followAgain)
		select {
		case <-ctx.Done():
			pause.Stop()
			return
		case <-pause.C:
		}
	}
}

// followDueTimes updates the pages whenever a due time passes, because work is missing from then on.
func (s *Server) followDueTimes(ctx context.Context) {
	for last := s.options.Now(); stoppable.Sleep(ctx, dueInterval) == nil; {
		now := s.options.Now()
		if s.live.hasDueTime(last, now) {
			s.live.told()
		}
		last = now
	}
}

// hasDueTime reports whether an assignment or an extension ends in a span of time.
func (l *live) hasDueTime(from, until time.Time) bool {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return slices.ContainsFunc(l.dueTimes, func(due time.Time) bool { return !due.Before(from) && due.Before(until) })
}

func (l *live) apply(c store.Change) {
	l.mu.Lock()
	defer l.mu.Unlock()
	target := l.board
	if l.next != nil {
		target = l.next
	}
	rule(target, c)
	l.note(c)
	switch {
	case c.Reset:
		l.next, l.dueTimes = board.New(l.course), nil
	case c.Assigned != nil:
		l.dueTimes = append(l.dueTimes, c.Assigned.Due)
		for _, e := range c.Assigned.Extensions {
			l.dueTimes = append(l.dueTimes, e.Due)
		}
	case c.Joined != nil:
		target.Join(*c.Joined)
	case c.Left != "":
		target.Leave(c.Left)
	case c.Submitted != nil:
		target.Submit(*c.Submitted)
	case c.Revision > 0:
		l.revision = c.Revision
	case c.Class != nil:
		l.class = *c.Class
	}
}

func (l *live) publish() {
	l.mu.Lock()
	if l.next != nil {
		l.board, l.next = l.next, nil
	}
	l.stale = false
	l.wake()
	l.mu.Unlock()
	l.known.Do(func() { close(l.ready) })
}

// told updates the open pages.
func (l *live) told() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.wake()
}

func (l *live) lost() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.stale = true
	l.wake()
}

func (l *live) wake() {
	l.version++
	close(l.changed)
	l.changed = make(chan struct{})
}

// end ends all downloads.
func (l *live) end() { close(l.ended) }

// wait waits until the class has been read for the first time.
func (l *live) wait(ctx context.Context) error {
	select {
	case <-l.ready:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// reaches waits until the board has a revision of the store. It returns false if ctx ends first.
func (l *live) reaches(ctx context.Context, revision int64) bool {
	for {
		l.mu.RLock()
		isReached, changed := l.revision >= revision && l.next == nil, l.changed
		l.mu.RUnlock()
		if isReached {
			return true
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return false
		}
	}
}

func (l *live) read(use func(*board.Board)) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	use(l.board)
}

func (l *live) view() (view board.View, version uint64, stale bool) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.board.View(), l.version, l.stale
}

// summary returns the current state of the class. The caller must not change it.
func (l *live) summary() summary {
	l.summaries.Lock()
	defer l.summaries.Unlock()
	l.mu.RLock()
	defer l.mu.RUnlock()
	if l.last.version != l.version {
		l.last = summary{version: l.version, stale: l.stale, view: l.board.View(), export: l.board.Export(l.now())}
	}
	return l.last
}

func (l *live) row(id string) (board.Row, bool) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.board.Row(id)
}

func (l *live) marks(id string) []board.Mark {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.board.Marks(id)
}

func (l *live) size(id string) board.Size {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.board.Size(id)
}

func (l *live) student(id string) (class.Student, bool) {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.board.Student(id)
}

func (l *live) kept() store.Class {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.class
}

// expected reports whether the roster has a student with this name who has not joined yet.
func (l *live) expected(name string) bool {
	view, _, _ := l.view()
	for _, row := range view.Students {
		if row.Joined.IsZero() && class.Fold(row.Name) == class.Fold(name) {
			return true
		}
	}
	return false
}
