package barrier

import (
	"fmt"
	"strings"
	"time"
)

// Decider returns a Decision for each Question, in the same order.
type Decider func(Policy, []Question) ([]Decision, error)

// Question describes a waiting join to a Decider.
type Question struct {
	Name    string   `json:"name"`
	Arrived []string `json:"arrived"`
	Missing []string `json:"missing"`
	// Seconds is how long the join has waited since it was created, or since the Barrier was opened.
	Seconds float64 `json:"seconds"`
	// Failures are the missing parts that no producer gets until they are retried.
	Failures []FailedPart `json:"failures"`
}

// FailedPart describes a Failure to a Decider.
type FailedPart struct {
	Part      string `json:"part"`
	Attempts  int    `json:"attempts"`
	Permanent bool   `json:"permanent"`
	// Seconds is the time since the latest failure.
	Seconds float64 `json:"seconds"`
}

// Decision is what a Decider wants to happen to a join.
type Decision struct {
	Action Action `json:"action"`
	// Retry are the failed parts that their producers get again, if the join keeps waiting.
	Retry []string `json:"retry"`
	// Error is why this join could not be decided. It then keeps waiting.
	Error string `json:"error"`
}

// Review asks a Decider about all waiting joins, and carries out its decisions. The Barrier is not locked meanwhile, so
// a join that has changed is left for the next Review.
func (b *Barrier) Review(decide Decider) error {
	waiting := b.find(func(j Join) bool { return j.State == Waiting })
	if len(waiting) == 0 {
		return nil
	}

	now := b.options.Now()
	questions := make([]Question, len(waiting))
	for i, j := range waiting {
		questions[i] = b.question(j, now)
	}
	decisions, err := decide(b.Policy(), questions)
	if err != nil {
		return err
	}
	if len(decisions) != len(waiting) {
		return fmt.Errorf("got %d decisions for %d joins", len(decisions), len(waiting))
	}

	for i, j := range waiting {
		if err := b.carryOut(j, decisions[i]); err != nil {
			return err
		}
	}
	return nil
}

func (b *Barrier) question(j Join, now time.Time) Question {
	q := Question{Name: j.Name, Arrived: []string{}, Missing: j.Missing(), Failures: []FailedPart{}}
	q.Seconds = min(now.Sub(j.Began), now.Sub(b.opened)).Seconds()
	for _, part := range j.Needs {
		switch f := j.Failures[part]; {
		case j.Has(part):
			q.Arrived = append(q.Arrived, part)
		case j.suspended(part):
			q.Failures = append(q.Failures, FailedPart{part, f.Attempt, f.Permanent, now.Sub(f.At).Seconds()})
		}
	}
	return q
}

func (b *Barrier) carryOut(asked Join, d Decision) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	j := b.joins[asked.Name]
	if j.revision != asked.revision {
		return nil
	}

	switch {
	case d.Error != "":
		if j.problem != d.Error {
			j.problem = d.Error
			b.joins[j.Name] = j
			b.options.Items.Note(j.Name, "stuck", d.Error)
		}
		return nil
	case d.Action == Wait:
		return b.retry(j, d.Retry)
	case d.Action == Release, d.Action == Fail:
		return b.end(j, d.Action)
	}
	return fmt.Errorf("join %s: the action must be wait, release or fail, not %q", j.Name, d.Action)
}

func (b *Barrier) retry(j Join, parts []string) error {
	for _, part := range parts {
		if !j.suspended(part) {
			continue
		}

		j = b.joins[j.Name].clone()
		failure := j.Failures[part]
		failure.Retried = true
		j.Failures[part] = failure
		if err := b.record(j, "retried", fmt.Sprintf("%s, attempt %d", part, failure.Attempt+1)); err != nil {
			return err
		}
	}
	return nil
}

func (b *Barrier) end(j Join, action Action) error {
	j.Ended = b.options.Now()
	detail := fmt.Sprintf("after %.1f s", j.Ended.Sub(j.Began).Seconds())
	missing := j.Missing()
	if len(missing) > 0 {
		detail += ", without " + strings.Join(missing, ", ")
	}

	switch {
	case action == Fail || len(j.Parts) == 0:
		j.State = Failed
		return b.record(j, "abandoned", detail)
	case len(missing) > 0:
		j.State = Partial
		return b.record(j, "released partly", detail)
	}
	j.State = Whole
	return b.record(j, "released", detail)
}
