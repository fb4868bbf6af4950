package counter

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"github.com/ddsctl/ddsctl/images/node/kafka/numbers"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// AuditOptions configures an Audit.
type AuditOptions struct {
	// Producer and Counter are the addresses of the two programs.
	Producer, Counter string
	// Seen returns what was read from a source. If it is set, it replaces the Counter.
	Seen func(ctx context.Context, source string) (Seen, error)
	// Match is a regular expression. Records whose key does not match should not have been read. If it is empty, all
	// records should have been read.
	Match string
	// Within limits the wait for pending acknowledgements, and then the wait until acknowledged records have been read.
	Within time.Duration
	// Resume makes the producer send again afterwards, even if it was paused before.
	Resume bool
	// Client is the HTTP client; nil means http.DefaultClient.
	Client *http.Client
}

// Result compares the acknowledged records of a producer with those that were read.
type Result struct {
	Topic   string `json:"topic"`
	Sent    int64  `json:"sent"`
	Acked   int64  `json:"acked"`
	Waiting int64  `json:"waiting"` // not acknowledged in time, so their fate is unknown
	GivenUp int64  `json:"given_up"`
	Read    int64  `json:"read"`
	// Lost is the number of acknowledged records that were not read in time.
	Lost     int64 `json:"lost"`
	Repeated int64 `json:"repeated"` // repeated reads
	// Surplus is the number of records that were read although they were not acknowledged, or although their key does
	// not match.
	Surplus int64 `json:"surplus"`
}

// LostPercent is the percentage of acknowledged records that were lost.
func (r Result) LostPercent() float64 {
	if r.Acked == 0 {
		return 0
	}
	return 100 * float64(r.Lost) / float64(r.Acked)
}

// String returns the result as one line.
func (r Result) String() string {
	return fmt.Sprintf("%s: %d acknowledged, %d lost (%.1f %%), %d read more than once, %d read without an acknowledgement; %d without an answer",
		r.Topic, r.Acked, r.Lost, r.LostPercent(), r.Repeated, r.Surplus, r.Waiting+r.GivenUp)
}

// Exact reports whether each acknowledged record was read exactly once, and no others were read.
func (r Result) Exact() bool {
	return r.Acked > 0 && r.Lost+r.Repeated+r.Surplus+r.Waiting+r.GivenUp == 0
}

// pollInterval is the pause between two checks.
const pollInterval = 200 * time.Millisecond

// Audit pauses the producer, waits for pending records, and compares the records that were read with those that were
// acknowledged. Afterwards the producer resumes if it was running before.
func Audit(ctx context.Context, o AuditOptions) (result Result, err error) {
	if o.Client == nil {
		o.Client = http.DefaultClient
	}
	if o.Seen == nil {
		o.Seen = func(ctx context.Context, source string) (seen Seen, err error) {
			return seen, o.ask(ctx, http.MethodGet, o.Counter+"/seen?source="+url.QueryEscape(source), &seen)
		}
	}
	var before, status struct {
		Source        string
		Paused        bool
		Sent, Waiting int64
		GivenUp       int64 `json:"given_up"`
		Acked         int64
		Topic         string
		Numbers       []numbers.Range
	}
	if err := o.ask(ctx, http.MethodGet, o.Producer+"/status", &before); err != nil {
		return Result{}, err
	}
	if !before.Paused || o.Resume {
		defer func() {
			last, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
			defer cancel()
			err = errors.Join(err, o.ask(last, http.MethodPost, o.Producer+"/resume", nil))
		}()
	}
	if err := o.ask(ctx, http.MethodPost, o.Producer+"/pause", nil); err != nil {
		return Result{}, err
	}
	for begin := time.Now(); ; {
		status.Numbers = nil
		if err := o.ask(ctx, http.MethodGet, o.Producer+"/acked?match="+url.QueryEscape(o.Match), &status); err != nil {
			return Result{}, err
		}
		if status.Waiting == 0 || time.Since(begin) > o.Within || stoppable.Sleep(ctx, pollInterval) != nil {
			break
		}
	}
	acked := numbers.Of(status.Numbers...)
	result = Result{Topic: status.Topic, Sent: status.Sent, Acked: acked.Len(), Waiting: status.Waiting, GivenUp: status.GivenUp}
	for begin := time.Now(); ; {
		seen, err := o.Seen(ctx, status.Source)
		if err != nil {
			return Result{}, err
		}
		read := numbers.Of(seen.Numbers...)
		result.Read, result.Repeated = read.Len(), seen.Repeated
		result.Lost, result.Surplus = acked.Minus(read), read.Minus(acked)
		if result.Lost == 0 || time.Since(begin) > o.Within || stoppable.Sleep(ctx, pollInterval) != nil {
			return result, ctx.Err()
		}
	}
}

func (o AuditOptions) ask(ctx context.Context, method, address string, into any) error {
	request, err := http.NewRequestWithContext(ctx, method, address, http.NoBody)
	if err != nil {
		return err
	}
	answer, err := o.Client.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = answer.Body.Close() }()
	if answer.StatusCode != http.StatusOK {
		return fmt.Errorf("%s %s: %s", method, address, answer.Status)
	}
	if into == nil {
		return nil
	}
	return json.NewDecoder(answer.Body).Decode(into)
}
