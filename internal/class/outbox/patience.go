package outbox

import (
	"context"
	"math/rand/v2"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// The pauses between attempts. They grow, and are randomized so that a whole class does not reconnect at the same time.
const (
	firstPause = 500 * time.Millisecond
	maxPause   = 30 * time.Second
)

// SendPatiently sends the queued submissions. If the server is unreachable, it retries for the duration of patience. If
// patience is 0, it tries only once.
func (q Queue) SendPatiently(ctx context.Context, send Sender, later func(error) bool, patience time.Duration) ([]Sent, error) {
	var all []Sent
	err := Patiently(ctx, patience, later, func() error {
		sent, err := q.Send(ctx, send, later)
		all = append(all, sent...)
		return err
	})
	return all, err
}

// Patiently calls try until it succeeds, for the duration of patience. It ends at once with an error that is not for
// later.
func Patiently(ctx context.Context, patience time.Duration, later func(error) bool, try func() error) error {
	end := time.Now().Add(patience)
	for pause := firstPause; ; pause = min(2*pause, maxPause) {
		err := try()
		if err == nil || !later(err) || ctx.Err() != nil {
			return err
		}
		wait := pause/2 + rand.N(pause)
		if time.Now().Add(wait).After(end) {
			return err
		}
		if err := stoppable.Sleep(ctx, wait); err != nil {
			return err
		}
	}
}
