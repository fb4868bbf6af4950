package outbox

import (
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// Queued describes what was added to the queue.
type Queued struct {
	Submissions int
	// Left lists exercises (LAB/EXERCISE) whose evidence is too large to submit.
	Left []string
	// Skipped explains why labs were not submitted.
	Skipped []error
}

// GatherInto adds the changes in these labs to a queue. worth returns the points of an exercise, or 0 if they are unknown.
func GatherInto(q Queue, store progress.Store, names []string, worth func(lab, id string) int, now time.Time) (Queued, error) {
	var out Queued
	memory := q.Memory()
	for _, name := range names {
		done, err := store.Load(name)
		if err != nil {
			out.Skipped = append(out.Skipped, err)
			continue
		}
		found, err := Submissions(Lab{
			Done:     done,
			Worth:    func(id string) int { return worth(done.Lab, id) },
			Evidence: func(id string) ([]byte, error) { return store.Evidence(done.Lab, id) },
		}, memory[done.Lab], now)
		if err != nil {
			out.Skipped = append(out.Skipped, fmt.Errorf("%s: %w", name, err))
			continue
		}
		for _, id := range found.Left {
			out.Left = append(out.Left, done.Lab+"/"+id)
		}
		for _, s := range found.Submissions {
			if err := q.Add(s); err != nil {
				return out, err
			}
			out.Submissions++
		}
		// This happens after the submissions are on disk. A crash in between sends them twice, but they count once.
		memory[done.Lab] = found.Remember
		if err := q.Remember(memory); err != nil {
			return out, err
		}
	}
	return out, nil
}
