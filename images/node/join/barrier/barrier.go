// Package barrier stores joins, to which several producers each contribute a part. A join ends once, when a Decider
// releases or abandons it. Everything that was acknowledged is on disk.
//
//	b, err := barrier.Open(barrier.Options{Path: "/data/join.db", Policy: barrier.Policy{Late: barrier.Wait}})
//	name, err := b.Begin("", "lord", []string{"north", "south"})
//	recorded, err := b.Add(name, "north", "12")
//	err = b.Review(barrier.FollowPolicy)
//	for _, j := range b.Untold() { ...; err = b.Told(j.Name) }
package barrier

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/images/node/journal"
	"github.com/ddsctl/ddsctl/lib/itemlog"
)

// Reasons to reject a part or a join.
var (
	ErrKnown   = errors.New("a join with this name already exists")
	ErrFull    = errors.New("the maximum number of joins is reached")
	ErrUnknown = errors.New("no join with this name needs this part")
	ErrLate    = errors.New("the join was released without this part, or abandoned")
)

// Options configures a Barrier.
type Options struct {
	// Path is the file of the journal.
	Path   string
	Policy Policy
	// Most is the maximum number of joins in the journal, including finished ones. Default: 20000.
	Most int
	// Now returns the current time; nil means the system clock.
	Now func() time.Time
	// Items gets the events of each join; nil discards them.
	Items *itemlog.Log
}

// Barrier stores joins. It is safe for concurrent use.
type Barrier struct {
	options Options
	journal *journal.Journal[Join]
	opened  time.Time

	mu     sync.Mutex
	policy Policy
	joins  map[string]Join
	live   []string // those that still need work, in order
	change chan struct{}
}

// Open opens the journal, or creates it. No part could arrive while it was closed, so the waiting time of each join
// starts over.
func Open(o Options) (*Barrier, error) {
	if err := o.Policy.Check(); err != nil {
		return nil, err
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	o.Most = cmp.Or(o.Most, 20_000)
	b := &Barrier{options: o, opened: o.Now(), policy: o.Policy, joins: map[string]Join{}, change: make(chan struct{})}
	var err error
	b.journal, err = journal.Open(o.Path, "join", func(j Join) string { return j.Name }, func(j Join) {
		b.joins[j.Name] = j
		if j.live() {
			b.live = append(b.live, j.Name)
		}
	})
	if err != nil {
		return nil, err
	}
	slices.SortFunc(b.live, func(one, other string) int { return cmp.Compare(b.joins[one].Sequence, b.joins[other].Sequence) })
	return b, nil
}

// Close closes the journal.
func (b *Barrier) Close() error { return b.journal.Close() }

// write stores a join first on disk and then in memory.
func (b *Barrier) write(j Join) error {
	if err := b.journal.Write(j); err != nil {
		return err
	}
	if _, known := b.joins[j.Name]; !known {
		b.live = append(b.live, j.Name)
	}
	j.revision++
	b.joins[j.Name] = j
	if !j.live() {
		b.live = slices.DeleteFunc(b.live, func(name string) bool { return name == j.Name })
	}
	close(b.change)
	b.change = make(chan struct{})
	return nil
}

// record writes a join, and logs the event that has changed it.
func (b *Barrier) record(j Join, event, detail string) error {
	if err := b.write(j); err != nil {
		return err
	}
	b.options.Items.Note(j.Name, event, detail)
	return nil
}

// Changed returns a channel that is closed at the next change.
func (b *Barrier) Changed() <-chan struct{} {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.change
}

// SetPolicy changes the policy, until the Barrier is closed.
func (b *Barrier) SetPolicy(p Policy) error {
	if err := p.Check(); err != nil {
		return err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.policy = p
	return nil
}

// Policy returns the current policy.
func (b *Barrier) Policy() Policy {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.policy
}

// Begin creates a join that needs these parts, and returns its name. If name is empty, the join gets a number.
func (b *Barrier) Begin(name, data string, needs []string) (string, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.joins) >= b.options.Most {
		return "", ErrFull
	}
	j := Join{
		Name: name, State: Waiting, Data: data, Needs: needs, Began: b.options.Now(), Sequence: len(b.joins) + 1,
		Parts: map[string]string{}, Came: map[string]time.Time{},
	}
	for n := j.Sequence; j.Name == ""; n++ {
		if _, known := b.joins[fmt.Sprintf("join-%06d", n)]; !known {
			j.Name = fmt.Sprintf("join-%06d", n)
		}
	}
	if _, known := b.joins[j.Name]; known {
		return "", ErrKnown
	}
	return j.Name, b.record(j, "ordered", "needs "+strings.Join(needs, ", "))
}

// Add records a part. If the part has already arrived, the first one is kept, and Add returns false without an error:
// two producers may deliver the same part.
func (b *Barrier) Add(name, part, result string) (recorded bool, err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	j, known := b.joins[name]
	if !known || !slices.Contains(j.Needs, part) {
		return false, ErrUnknown
	}

	// The first result for a part wins, so duplicates do no harm.
	if j.Has(part) {
		return false, nil
	}
	if j.State != Waiting {
		return false, b.discard(j, part)
	}

	j = j.clone()
	j.Parts[part] = result
	j.Came[part] = b.options.Now()
	return true, b.record(j, "arrived", part)
}

// discard records, once, that a part came too late. It returns ErrLate unless that fails.
func (b *Barrier) discard(j Join, part string) error {
	if slices.Contains(j.LateParts, part) {
		return ErrLate
	}

	j = j.clone()
	j.LateParts = append(j.LateParts, part)
	if err := b.record(j, "late", part+" is discarded"); err != nil {
		return err
	}
	return ErrLate
}

// AddFailure records a failed attempt. The part is then no longer owed, until a Decider retries it. Attempt 0 means the
// current one. If the attempt is not the current one, or the part has arrived, AddFailure returns false without an
// error: two producers may work on the same part.
func (b *Barrier) AddFailure(name, part string, f Failure) (recorded bool, err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	j, known := b.joins[name]
	if !known || !slices.Contains(j.Needs, part) {
		return false, ErrUnknown
	}

	current := j.Failures[part].Attempt + 1
	f.Attempt, f.At = cmp.Or(f.Attempt, current), b.options.Now()
	if j.Has(part) || j.suspended(part) || f.Attempt != current {
		return false, nil
	}
	if j.State != Waiting {
		return false, ErrLate
	}

	j = j.clone()
	j.Failures[part] = f
	return true, b.record(j, "failed", fmt.Sprintf("%s, attempt %d: %s", part, f.Attempt, f.Reason))
}

// Owed returns the joins whose part with that name needs a producer; most 0 means all. Those with the fewest failures
// come first, so that retries do not hold up other joins, and among those the oldest.
func (b *Barrier) Owed(part string, most int) []Join {
	owed := b.find(func(j Join) bool {
		return j.State == Waiting && slices.Contains(j.Needs, part) && !j.Has(part) && !j.suspended(part)
	})
	slices.SortStableFunc(owed, func(one, other Join) int {
		return cmp.Compare(one.Failures[part].Attempt, other.Failures[part].Attempt)
	})
	if most > 0 && len(owed) > most {
		return owed[:most]
	}
	return owed
}

// Untold returns the released joins that the next stage has not acknowledged yet.
func (b *Barrier) Untold() []Join { return b.find(Join.released) }

func (b *Barrier) find(keep func(Join) bool) []Join {
	b.mu.Lock()
	defer b.mu.Unlock()
	found := []Join{}
	for _, name := range b.live {
		if j := b.joins[name]; keep(j) {
			found = append(found, j)
		}
	}
	return found
}

// Told records that the next stage has received a join.
func (b *Barrier) Told(name string) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	j, known := b.joins[name]
	if !known || !j.released() {
		return ErrUnknown
	}
	j.Told = b.options.Now()
	return b.write(j)
}

// Join returns the join with that name.
func (b *Barrier) Join(name string) (Join, bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	j, known := b.joins[name]
	return j, known
}

// Joins returns a snapshot of all joins, in the order in which they were created.
func (b *Barrier) Joins() []Join {
	b.mu.Lock()
	defer b.mu.Unlock()
	all := make([]Join, 0, len(b.joins))
	for _, j := range b.joins {
		all = append(all, j)
	}
	slices.SortFunc(all, func(one, other Join) int { return cmp.Compare(one.Sequence, other.Sequence) })
	return all
}
