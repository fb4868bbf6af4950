package store

import (
	"sync"

	"github.com/ddsctl/ddsctl/internal/class"
)

// This file keeps the judgements of a class, and the evidence that still needs one.
//
// A judgement that names its criteria is final: it is stored, and never made again. The others are about evidence that
// is missing or damaged, whose grading has timed out, or that only a newer ddsctl can grade. They last until the class
// is closed.

// Matter identifies evidence, whoever has submitted it.
type Matter struct{ Lab, Exercise, Digest string }

// Piece is the evidence that a student's submission names.
type Piece struct {
	Student string // the ID
	Matter
}

// StoredJudgements is the final judgement on a piece.
type StoredJudgements struct {
	Piece
	Judgement class.Judgement
}

func isFinal(j class.Judgement) bool { return j.Criteria != "" }

// JudgementQueue is safe for concurrent use.
type JudgementQueue struct {
	more chan struct{}

	mu       sync.Mutex
	todo     []Piece
	busy     int            // pieces that are being judged
	unsaved  int            // final judgements that the store does not have yet
	isStored map[Piece]bool // has every piece that was queued or judged
	found    map[Matter]class.Judgement
}

// NewJudgementQueue returns an empty queue.
func NewJudgementQueue() *JudgementQueue {
	return &JudgementQueue{more: make(chan struct{}, 1), isStored: map[Piece]bool{},
		found: map[Matter]class.Judgement{}}
}

// Known returns the judgement on a piece of evidence, and false if there is none yet.
func (q *JudgementQueue) Known(lab, exercise, digest string) (class.Judgement, bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	found, known := q.found[Matter{lab, exercise, digest}]
	return found, known
}

// Load adds a judgement from the store.
func (q *JudgementQueue) Load(s StoredJudgements) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.isStored[s.Piece], q.found[s.Matter] = true, s.Judgement
}

// Add queues the evidence that a submission names.
func (q *JudgementQueue) Add(r class.Record) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for id, e := range r.Exercises {
		if e.Size > 0 { // large evidence stays on the student's disk
			e.Evidence = ""
		}
		for _, digest := range []string{e.Evidence, e.Part} {
			p := Piece{r.Student, Matter{r.Lab, id, digest}}
			if _, isSeen := q.isStored[p]; digest != "" && !isSeen {
				q.isStored[p] = false
				q.todo = append(q.todo, p)
			}
		}
	}
	q.wake()
}

func (q *JudgementQueue) wake() {
	if len(q.todo) > 0 {
		select {
		case q.more <- struct{}{}:
		default:
		}
	}
}

// More returns a channel that receives a value if Next may have a piece again.
func (q *JudgementQueue) More() <-chan struct{} { return q.more }

// Next returns a piece without a stored judgement, or false. The caller must pass it to Settle or Retry.
func (q *JudgementQueue) Next() (Piece, bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for i, p := range q.todo {
		if !q.isStored[p] {
			q.todo = q.todo[i+1:]
			q.busy++
			q.wake()
			return p, true
		}
	}
	q.todo = nil
	return Piece{}, false
}

// Retry queues a piece again that could not be read.
func (q *JudgementQueue) Retry(p Piece) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.todo = append(q.todo, p)
	q.busy--
}

// Settle records a judgement. If it returns true, the caller must store the result, and then call Saved. What another
// student submits under the same digest does not change a final judgement.
func (q *JudgementQueue) Settle(p Piece, found class.Judgement) (StoredJudgements, bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.busy--
	isMissing := found.Verdict == class.Missing
	if isMissing { // it is looked up again when another submission names it
		delete(q.isStored, p)
	}
	if old, known := q.found[p.Matter]; !known || (!isFinal(old) && !isMissing) {
		q.found[p.Matter] = found
	}
	if isFinal(found) {
		q.unsaved++
	}
	return StoredJudgements{p, q.found[p.Matter]}, isFinal(found)
}

// Saved records that a number of judgements no longer wait for the store.
func (q *JudgementQueue) Saved(count int) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.unsaved -= count
}

// Pending returns the number of pieces whose judgement is not made or not stored yet. q may be nil.
func (q *JudgementQueue) Pending() int {
	if q == nil {
		return 0
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	return len(q.todo) + q.busy + q.unsaved
}
