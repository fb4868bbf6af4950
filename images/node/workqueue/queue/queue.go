// Package queue stores the items of a work queue, and which worker has which item. Each item is given to workers until
// one of them reports that it is finished, and it is finished only once. Everything that was acknowledged is on disk.
//
//	q, err := queue.Open(queue.Options{Path: "/data/queue.db", Lease: 6 * time.Second, Attempts: 3})
//	fresh, err := q.Add("film-1", "film-2")
//	item, ok, err := q.Take("worker-1")         // for a while
//	recorded, err := q.Done(item.Token, result)  // or q.Fail(item.Token, "exit status 1", false)
package queue

import (
	"cmp"
	"container/heap"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/images/node/journal"
)

// ErrStale means that the token does not belong to the item's last attempt: the lease has expired, and another worker
// has the item or will get it.
var ErrStale = errors.New("the lease has expired: another worker has the item, or it is waiting again")

// State is the state of an item, which is in exactly one of four.
type State string

// The states.
const (
	Waiting  State = "waiting"
	InFlight State = "in_flight" // a worker has it
	Done     State = "done"
	Dead     State = "dead" // set aside: it is not retried automatically
)

// Item is a piece of work.
type Item struct {
	Name  string `json:"name"`
	State State  `json:"state"`
	// Attempts is the number of attempts, including the current one.
	Attempts int `json:"attempts"`
	// Worker is the worker that has the item, or had it last.
	Worker string    `json:"worker,omitempty"`
	Added  time.Time `json:"added"`
	// Due is when a waiting item can be taken, or when the lease of an item in flight expires.
	Due time.Time `json:"due,omitzero"`
	// Began is when the last attempt started. Ended is when the item was finished or set aside.
	Began  time.Time `json:"began,omitzero"`
	Ended  time.Time `json:"ended,omitzero"`
	Error  string    `json:"error,omitempty"` // of the last failed attempt
	Result string    `json:"result,omitempty"`
	// Token is the token of the last attempt.
	Token string `json:"token,omitempty"`

	Sequence uint64 `json:"sequence"` // the order in which they arrived
}

// Options configures a Queue.
type Options struct {
	// Path is the file of the journal.
	Path string
	// Lease is how long a worker keeps an item without renewing its lease.
	Lease time.Duration
	// Attempts is the maximum number of attempts; after that, the item is set aside.
	Attempts int
	// Wait is the pause after the first failed attempt. It doubles after each further failure, up to 20 times its
	// length.
	Wait time.Duration
	// Now returns the current time; nil means the system clock.
	Now func() time.Time
	// Changed is called with the old and the new state for each change of an item, in order; it may be nil. It must not
	// call the Queue.
	Changed func(before, after Item)
}

// Counts are the numbers of items in each state. Items is the total, which is counted separately: the states must add
// up to it.
type Counts struct {
	Items    int `json:"items"`
	Waiting  int `json:"waiting"`
	InFlight int `json:"in_flight"`
	Done     int `json:"done"`
	Dead     int `json:"dead"`
	// Redone is the number of finished items that needed more than one attempt.
	Redone int `json:"redone"`
}

// Unaccounted returns the number of items that are in no state; it is negative if some are in two.
func (c Counts) Unaccounted() int { return c.Items - c.Waiting - c.InFlight - c.Done - c.Dead }

// Queue stores items. It is safe for concurrent use.
type Queue struct {
	options Options
	journal *journal.Journal[Item]

	mu     sync.Mutex
	items  map[string]Item
	tokens map[string]string // the last token of each item, with the item's name
	states map[State]int
	redone int
	last   uint64 // the sequence number of the newest item
	line   line   // the waiting items, and outdated entries
	more   chan struct{}
}

// Open opens the journal, or creates it. While it was closed, workers could not renew their leases, so each lease
// starts over.
func Open(o Options) (*Queue, error) {
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Changed == nil {
		o.Changed = func(Item, Item) {}
	}
	q := &Queue{options: o, items: map[string]Item{}, tokens: map[string]string{}, states: map[State]int{}, more: make(chan struct{})}
	lease := o.Now().Add(o.Lease)
	var err error
	q.journal, err = journal.Open(o.Path, "item", func(i Item) string { return i.Name }, func(i Item) {
		if i.State == InFlight {
			i.Due = lease
		}
		q.keep(i)
	})
	if err != nil {
		return nil, err
	}
	return q, nil
}

// Close closes the journal.
func (q *Queue) Close() error { return q.journal.Close() }

// write stores items first on disk and then in memory.
func (q *Queue) write(items ...Item) error {
	if err := q.journal.Write(items...); err != nil {
		return err
	}
	for _, i := range items {
		before := q.items[i.Name]
		q.keep(i)
		q.options.Changed(before, i)
	}
	return nil
}

// keep stores an item in memory, and replaces its previous state.
func (q *Queue) keep(i Item) {
	q.drop(i.Name)
	q.items[i.Name] = i
	q.last = max(q.last, i.Sequence)
	q.states[i.State]++
	if i.Token != "" && i.State != Waiting {
		q.tokens[i.Token] = i.Name
	}
	if i.State == Done && i.Attempts > 1 {
		q.redone++
	}
	if i.State == Waiting {
		heap.Push(&q.line, place{i.Name, i.Due, i.Sequence})
		close(q.more)
		q.more = make(chan struct{})
	}
}

// drop removes an item from memory, if it exists. Its entries in the line are skipped when they are due.
func (q *Queue) drop(name string) {
	before, known := q.items[name]
	if !known {
		return
	}
	delete(q.items, name)
	delete(q.tokens, before.Token)
	q.states[before.State]--
	if before.State == Done && before.Attempts > 1 {
		q.redone--
	}
}

// Forget removes all items except those with these names and those that a worker has, and returns how many it removed.
// This keeps the journal from growing with items that are no longer needed.
func (q *Queue) Forget(but ...string) (int, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	keep := make(map[string]bool, len(but))
	for _, name := range but {
		keep[name] = true
	}
	var old []string
	for name, i := range q.items {
		if !keep[name] && i.State != InFlight {
			old = append(old, name)
		}
	}
	if len(old) == 0 {
		return 0, nil
	}
	if err := q.journal.Delete(old...); err != nil {
		return 0, err
	}
	for _, name := range old {
		q.drop(name)
	}
	return len(old), nil
}

// Add adds items, and returns how many of them are new. When it returns, they are on disk.
func (q *Queue) Add(names ...string) (int, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	now := q.options.Now()
	var fresh []Item
	seen := map[string]bool{}
	for _, name := range names {
		if _, known := q.items[name]; known || seen[name] {
			continue
		}
		seen[name] = true
		fresh = append(fresh, Item{Name: name, State: Waiting, Added: now, Due: now, Sequence: q.last + uint64(len(fresh)) + 1})
	}
	if len(fresh) == 0 {
		return 0, nil
	}
	return len(fresh), q.write(fresh...)
}

// Take leases the item that has waited longest to a worker. It returns false if no item is due.
func (q *Queue) Take(worker string) (Item, bool, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	now := q.options.Now()
	for q.line.Len() > 0 && !q.line[0].due.After(now) {
		first := q.line[0]
		i := q.items[first.name]
		if i.State != Waiting || !i.Due.Equal(first.due) {
			heap.Pop(&q.line) // it is no longer waiting
			continue
		}

		// Lease the item. It stays in the queue until it is acknowledged.
		i.State = InFlight
		i.Worker = worker
		i.Token = rand.Text() // only this attempt can acknowledge it
		i.Began = now
		i.Due = now.Add(q.options.Lease)
		i.Attempts++

		if err := q.write(i); err != nil {
			return Item{}, false, err
		}
		heap.Pop(&q.line)
		return i, true, nil
	}
	return Item{}, false, nil
}

// Next returns when the next waiting item is due, or false if none is waiting. The channel more is closed when another
// item starts to wait.
func (q *Queue) Next() (due time.Time, waits bool, more <-chan struct{}) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.line.Len() > 0 {
		due, waits = q.line[0].due, true
	}
	return due, waits, q.more
}

// held returns the item whose last token this is, if a worker has it.
func (q *Queue) held(token string) (Item, error) {
	i, known := q.items[q.tokens[token]]
	if !known || i.State != InFlight {
		return Item{}, ErrStale
	}
	return i, nil
}

// Renew restarts the lease.
func (q *Queue) Renew(token string) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	i, err := q.held(token)
	if err != nil {
		return err
	}
	// This is not written to disk, because Open restarts all leases anyway.
	i.Due = q.options.Now().Add(q.options.Lease)
	q.items[i.Name] = i
	return nil
}

// Done records the result of an item. A second call with the same token
// returns false and no error, because the result is already recorded.
func (q *Queue) Done(token, result string) (recorded bool, err error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if i := q.items[q.tokens[token]]; i.State == Done {
		return false, nil
	}

	i, err := q.held(token)
	if err != nil {
		return false, err // the token's lease has expired
	}

	i.State = Done
	i.Result = result
	i.Ended = q.options.Now()
	i.Error = ""
	return true, q.write(i)
}

// Fail records a failed attempt, and returns the item's new state. The item waits for another attempt. It is set aside
// if it has used all its attempts, or if final reports that a retry would fail too.
func (q *Queue) Fail(token, reason string, final bool) (Item, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	i, err := q.held(token)
	if err != nil {
		return Item{}, err
	}
	i = q.failed(i, reason, final)
	return i, q.write(i)
}

// failed returns the state of an item after a failed attempt: it is
// either dead-lettered, or retried with exponential backoff.
func (q *Queue) failed(i Item, reason string, final bool) Item {
	now := q.options.Now()
	i.Error = reason
	if final || i.Attempts >= q.options.Attempts {
		i.State = Dead
		i.Ended = now
		i.Due = time.Time{}
		return i
	}

	backoff := q.options.Wait << min(i.Attempts-1, 10)
	i.State = Waiting
	i.Due = now.Add(min(backoff, 20*q.options.Wait))
	return i
}

// Release returns an item to the queue as if it had never been taken.
func (q *Queue) Release(token string) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	i, err := q.held(token)
	if err != nil {
		return err
	}
	i.State, i.Due = Waiting, q.options.Now()
	i.Attempts--
	return q.write(i)
}

// Expire ends the expired leases, whose attempts count as failed, and returns the new states of their items.
func (q *Queue) Expire() ([]Item, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	now := q.options.Now()

	// An expired lease counts as a failed attempt.
	var late []Item
	for _, name := range q.tokens {
		if i := q.items[name]; i.State == InFlight && !i.Due.After(now) {
			reason := fmt.Sprintf("%s did not renew the lease for %s",
				i.Worker, q.options.Lease)
			late = append(late, q.failed(i, reason, false))
		}
	}
	if len(late) == 0 {
		return nil, nil
	}
	slices.SortFunc(late, bySequence)
	return late, q.write(late...)
}

// Revive returns all items that were set aside to the queue, with the full number of attempts, and returns how many
// there were.
func (q *Queue) Revive() (int, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	var again []Item
	for _, i := range q.items {
		if i.State == Dead {
			i.State, i.Attempts, i.Due, i.Ended = Waiting, 0, q.options.Now(), time.Time{}
			again = append(again, i)
		}
	}
	if len(again) == 0 {
		return 0, nil
	}
	slices.SortFunc(again, bySequence)
	return len(again), q.write(again...)
}

// Counts returns the number of items in each state.
func (q *Queue) Counts() Counts {
	q.mu.Lock()
	defer q.mu.Unlock()
	return Counts{Items: len(q.items), Waiting: q.states[Waiting], InFlight: q.states[InFlight], Done: q.states[Done], Dead: q.states[Dead], Redone: q.redone}
}

// Items returns a snapshot of the items for which keep returns true, in the order in which they arrived.
func (q *Queue) Items(keep func(Item) bool) []Item {
	q.mu.Lock()
	defer q.mu.Unlock()
	found := []Item{}
	for _, i := range q.items {
		if keep(i) {
			found = append(found, i)
		}
	}
	slices.SortFunc(found, bySequence)
	return found
}

func bySequence(a, b Item) int { return cmp.Compare(a.Sequence, b.Sequence) }
