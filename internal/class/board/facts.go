package board

import (
	"cmp"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
)

// fromFile is how a claim was imported. Since is when it got its time.
type fromFile struct {
	class.Timing
	source string
	done   time.Time // by the student's clock
}

// newClaim returns what a record claims about an exercise.
func newClaim(r class.Record, id string) claim {
	c := claim{Exercise: r.Exercises[id], received: r.Received, stored: r.Stored, key: r.Key, answers: r.Answers[id]}
	c.trusted = r.Trusted
	if r.Import == nil {
		return c
	}
	c.file = &fromFile{At: r.Received, Since: r.Stored, source: r.Import.Source, done: r.Time}
	if timing, set := r.Import.Times[id]; set {
		c.file.Timing = timing
	}
	c.received = c.file.At
	return c
}

// statement is what a claim says about points and evidence. Most submissions only repeat earlier ones.
type statement struct {
	points         float64
	passed         bool
	evidence, part string
	large          bool
}

// fact is a statement, and when it was first made.
type fact struct {
	statement
	// received is the earliest time at which it counts. key and file are those of that claim.
	received time.Time
	key      string
	file     *fromFile
	// stored is when the class first stored it. trusted is set if its points count without evidence.
	stored  time.Time
	trusted bool
}

func factOf(c claim) fact {
	said := statement{points: c.Points, passed: c.Passed != nil, evidence: c.Evidence, part: c.Part, large: c.Size > 0}
	return fact{statement: said, received: c.received, key: c.key, file: c.file, stored: c.stored, trusted: c.trusted}
}

func (f fact) compare(other fact) int {
	return cmp.Or(f.received.Compare(other.received), cmp.Compare(f.key, other.key))
}

// addFact adds a fact. The facts stay sorted by time.
func (r *result) addFact(f fact) {
	if f.points == 0 && !f.passed {
		return
	}
	if i := slices.IndexFunc(r.facts, func(old fact) bool { return old.statement == f.statement }); i >= 0 {
		old := r.facts[i]
		stored := slices.MinFunc([]time.Time{old.stored, f.stored}, time.Time.Compare)
		trusted := old.trusted || f.trusted
		f = slices.MinFunc([]fact{old, f}, fact.compare)
		f.stored, f.trusted = stored, trusted
		r.facts = slices.Delete(r.facts, i, i+1)
	}
	i, _ := slices.BinarySearchFunc(r.facts, f, fact.compare)
	r.facts = slices.Insert(r.facts, i, f)
}

// changed returns when the class last stored other points or evidence for a result.
func (r *result) changed() (at time.Time) {
	for _, f := range r.facts {
		at = latest(at, f.stored)
	}
	return at
}

// fileAt returns how the fact that counts at a time was imported, or nil if the server received it.
func (r *result) fileAt(received time.Time) *fromFile {
	for _, f := range r.facts {
		if f.received.Equal(received) {
			return f.file
		}
	}
	return nil
}

// isTrusted reports whether a pass with this digest, or with "" a pass without one, counts without its evidence.
func (r *result) isTrusted(digest string) bool {
	return slices.ContainsFunc(r.facts, func(f fact) bool {
		return f.passed && f.evidence == digest && f.trusted
	})
}
