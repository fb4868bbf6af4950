package server

import (
	"cmp"
	"context"
	"errors"
	"runtime"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/internal/base/system/stoppable"
	"github.com/ddsctl/ddsctl/scenarios/class"
	"github.com/ddsctl/ddsctl/scenarios/class/store"
)

// Judge grades evidence again. The result depends only on the arguments, so it is not stored: each server computes it
// itself.
type Judge func(lab, exercise string, compressed []byte, digest string) class.Judgement

// piece is a piece of evidence that a submission names.
type piece struct{ student, lab, exercise, digest string }

// matter identifies what a piece is evidence of, independently of the student.
type matter struct{ lab, exercise, digest string }

// judges grades evidence in the background, one piece after another, because that can take long and no request should
// wait for it.
type judges struct {
	judge Judge
	more  chan struct{}

	mu    sync.Mutex
	todo  []piece
	busy  int            // pieces that are being judged
	seen  map[piece]bool // queued in todo, or judged
	found map[matter]class.Judgement
}

func newJudges(judge Judge) *judges {
	return &judges{judge: judge, more: make(chan struct{}, 1), seen: map[piece]bool{}, found: map[matter]class.Judgement{}}
}

// known returns the judgement on a piece of evidence, and false if there is none yet.
func (j *judges) known(lab, exercise, digest string) (class.Judgement, bool) {
	j.mu.Lock()
	defer j.mu.Unlock()
	found, known := j.found[matter{lab, exercise, digest}]
	return found, known
}

// take queues the evidence that a submission names.
func (j *judges) take(r class.Record) {
	j.mu.Lock()
	defer j.mu.Unlock()
	for id, e := range r.Exercises {
		if e.Size > 0 { // large evidence stays on the student's disk
			e.Evidence = ""
		}
		for _, digest := range []string{e.Evidence, e.Part} {
			if p := (piece{r.Student, r.Lab, id, digest}); digest != "" && !j.seen[p] {
				j.seen[p] = true
				j.todo = append(j.todo, p)
			}
		}
	}
	if len(j.todo) > 0 {
		select {
		case j.more <- struct{}{}:
		default:
		}
	}
}

func (j *judges) next() (piece, bool) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if len(j.todo) == 0 {
		return piece{}, false
	}
	p := j.todo[0]
	j.todo = j.todo[1:]
	j.busy++
	return p, true
}

// settle stores a judgement. Missing evidence is looked up again when another submission names it.
func (j *judges) settle(p piece, found class.Judgement) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.busy--
	at := matter{p.lab, p.exercise, p.digest}
	if found.Verdict == class.Missing {
		delete(j.seen, p)
		if _, known := j.found[at]; known {
			return // another student has submitted it
		}
	}
	j.found[at] = found
}

// again requeues a piece that could not be read.
func (j *judges) again(p piece) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.todo = append(j.todo, p)
	j.busy--
}

const (
	// judgeTimeout limits how long an export waits for judgements, as after an import. Other marks are pending.
	judgeTimeout = 20 * time.Second
	judgePause   = 5 * time.Millisecond
)

// wait returns when all queued evidence is judged, or when ctx ends. j may be nil.
func (j *judges) wait(ctx context.Context) {
	for j != nil && !j.idle() {
		if stoppable.Sleep(ctx, judgePause) != nil {
			return
		}
	}
}

// awaitJudgements waits for the judgements that an export needs. Only a server limits the time.
func (s *Server) awaitJudgements(ctx context.Context) {
	if !s.options.Local {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, cmp.Or(s.options.judgeTimeout, judgeTimeout))
		defer cancel()
	}
	s.judges.wait(ctx)
}

func (j *judges) idle() bool {
	j.mu.Lock()
	defer j.mu.Unlock()
	return len(j.todo) == 0 && j.busy == 0
}

// judgesAtOnce returns how many pieces are judged at the same time. A server leaves the processors to its requests.
func (s *Server) judgesAtOnce() int {
	if s.options.Local {
		return runtime.GOMAXPROCS(0)
	}
	return 1
}

// judgeEvidence judges queued evidence until ctx ends.
func (s *Server) judgeEvidence(ctx context.Context) {
	for ctx.Err() == nil {
		p, some := s.judges.next()
		if !some {
			s.live.told() // update the pages with the result
			select {
			case <-s.judges.more:
			case <-ctx.Done():
			}
			continue
		}
		compressed, err := s.store.Evidence(ctx, p.student, p.lab, p.exercise, p.digest)
		switch {
		case errors.Is(err, store.ErrNoEvidence):
			s.judges.settle(p, class.Judgement{Verdict: class.Missing, Why: "it was announced but not submitted"})
		case err != nil:
			s.judges.again(p)
			pause := time.NewTimer(followAgain)
			select {
			case <-pause.C:
			case <-ctx.Done():
				pause.Stop()
			}
		default:
			s.judges.settle(p, s.judges.judge(p.lab, p.exercise, compressed, p.digest))
		}
	}
}
