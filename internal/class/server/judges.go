package server

import (
	"cmp"
	"context"
	"errors"
	"runtime"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/store"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Judge grades evidence. If the result names its criteria, it is stored, and that evidence is never graded again.
type Judge func(lab, exercise string, compressed []byte, digest string) class.Judgement

const (
	// judgeTimeout limits how long an export waits for judgements, as after an import. Other marks are pending.
	judgeTimeout = 20 * time.Second
	judgePause   = 5 * time.Millisecond
	// judgedTogether is the most judgements that wait for one write, and that a killed server has to repeat.
	judgedTogether = 64
	// catchUpTimeout is how long an export waits for the watch, before it reads the class itself.
	catchUpTimeout = 2 * time.Second
)

// noteEvidence passes new evidence and stored judgements to the judges.
func (s *Server) noteEvidence(c store.Change) {
	switch {
	case s.judges == nil:
	case c.Submitted != nil:
		s.judges.Add(*c.Submitted)
	case c.Judged != nil:
		s.judges.Load(*c.Judged)
	}
}

// awaitJudgements returns when all queued evidence is judged, or when ctx ends.
func (s *Server) awaitJudgements(ctx context.Context) {
	for s.judges.Pending() > 0 {
		if stoppable.Sleep(ctx, judgePause) != nil {
			return
		}
	}
}

// catchUp waits until the live class has everything that is stored now, and reports whether it has.
func (s *Server) catchUp(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, catchUpTimeout)
	defer cancel()
	revision, err := s.store.Revision(ctx)
	return err == nil && s.live.reaches(ctx, revision)
}

// readBoard reads the whole class from the store.
func (s *Server) readBoard(ctx context.Context) (*board.Board, error) {
	whole := board.New(s.options.Course)
	add := fold(whole)
	return whole, s.store.Read(ctx, func(c store.Change) {
		add(c)
		s.noteEvidence(c) // the watch may not have reported it yet
	})
}

// grades returns the marks for everything that was acknowledged so far. It waits for their judgements; only a server
// limits that time.
func (s *Server) grades(ctx context.Context) (marks board.Export, err error) {
	read := s.live.read
	if !s.catchUp(ctx) {
		whole, err := s.readBoard(ctx)
		if err != nil {
			return marks, err
		}
		read = func(use func(*board.Board)) { use(whole) }
	}
	if !s.options.Local {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, cmp.Or(s.options.judgeTimeout, judgeTimeout))
		defer cancel()
	}
	for isRead := false; !isRead; {
		s.awaitJudgements(ctx)
		read(func(b *board.Board) {
			pending := s.judges.Pending() // more may have arrived
			if isRead = pending == 0 || ctx.Err() != nil; isRead {
				marks = b.Export(s.options.Now().UTC())
				marks.Pending = pending
			}
		})
	}
	return marks, nil
}

// judgesAtOnce returns how many pieces are judged at the same time. A server leaves the processors to its requests.
func (s *Server) judgesAtOnce() int {
	if s.options.Local {
		return runtime.GOMAXPROCS(0)
	}
	return 1
}

// judgeEvidence judges queued evidence until ctx ends. That includes all stored evidence without a judgement.
func (s *Server) judgeEvidence(ctx context.Context) {
	if s.live.wait(ctx) != nil { // the stored judgements come first
		return
	}
	for ctx.Err() == nil {
		final := s.judgeSome(ctx)
		if len(final) == 0 {
			s.live.told() // update the pages with the result
			select {
			case <-s.judges.More():
			case <-ctx.Done():
			}
			continue
		}
		saving, cancel := context.WithTimeout(ctx, answerTimeout)
		if err := s.store.KeepJudgements(saving, final); err != nil && ctx.Err() == nil {
			s.errors.Printf("%v; the next start grades this evidence again", err)
		}
		cancel()
		s.judges.Saved(len(final))
	}
}

// judgeSome returns the next judgements to store. It returns none if the queue is empty.
func (s *Server) judgeSome(ctx context.Context) (final []store.StoredJudgements) {
	for len(final) < judgedTogether && ctx.Err() == nil {
		p, some := s.judges.Next()
		if !some {
			break
		}
		found := class.Judgement{Verdict: class.Missing, Why: "it was announced but not submitted"}
		switch compressed, err := s.store.Evidence(ctx, p.Student, p.Lab, p.Exercise, p.Digest); {
		case err == nil:
			found = s.options.Judge(p.Lab, p.Exercise, compressed, p.Digest)
		case !errors.Is(err, store.ErrNoEvidence):
			s.judges.Retry(p)
			_ = stoppable.Sleep(ctx, followAgain) // the loop ends with ctx
			continue
		}
		if stored, isFinal := s.judges.Settle(p, found); isFinal {
			final = append(final, stored)
		}
	}
	return final
}
