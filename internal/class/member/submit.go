// Package member submits a student's work to the class that they joined.
package member

import (
	"context"
	"errors"
	"net/http"
	"path/filepath"
	"time"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/outbox"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// stateFolder returns the folder with a student's membership and queue.
func stateFolder() string { return filepath.Join(xdg.StateHome, "ddsctl", "class") }

// File returns the path of the file that names the student's class.
func File() string { return filepath.Join(stateFolder(), "member.json") }

// OpenQueue opens the queue of what the student has not submitted yet.
func OpenQueue(m client.Member) (outbox.Queue, error) {
	return outbox.OpenQueue(filepath.Join(stateFolder(), "queue", m.ID))
}

// SubmitChanges queues the changes in the given labs, or in all labs, and sends the queue. If the server lacks earlier
// work, because it was restored from a backup, that is sent again. A single attempt takes at most each; retryFor limits
// the time for retries.
func SubmitChanges(ctx context.Context, con *console.Console, m client.Member, q outbox.Queue, names []string, each, retryFor time.Duration) ([]outbox.Sent, error) {
	if err := queueUp(ctx, con, q, names); err != nil {
		return nil, err
	}
	if err := queueAttempts(m, q, names); err != nil {
		return nil, err
	}
	var c *client.Client
	err := outbox.Patiently(ctx, retryFor, func(err error) bool { return errors.As(err, new(UnreachedError)) }, func() (err error) {
		c, err = reachClass(ctx, con, m, q, each)
		return err
	})
	if err != nil {
		return nil, err
	}
	defer c.Close()
	sent, err := q.SendPatiently(ctx, func(ctx context.Context, s class.Submission) (class.Receipt, error) {
		ctx, cancel := context.WithTimeout(ctx, each)
		defer cancel()
		receipt, err := c.Submit(ctx, m.ID, s)
		if err == nil {
			saySources(ctx, con, s)
		}
		return receipt, Explain(err)
	}, worthRetrying, retryFor)
	if err != nil {
		return sent, err
	}
	ctx, cancel := context.WithTimeout(ctx, each)
	defer cancel()
	if standing, err := FetchStanding(ctx, m, c); err == nil {
		for i := range sent { // a receipt only repeats what was claimed
			sent[i].Receipt.Points = standing.pointsIn(sent[i].Receipt.Lab)
			if sent[i].Receipt.Attempts > 0 { // such a submission claims nothing
				sent[i].Receipt.Passed = standing.passedIn(sent[i].Receipt.Lab)
			}
		}
	}
	return sent, nil
}

// reachClass connects to the class wherever it is now, fetches its labs, and queues what the server has lost.
func reachClass(ctx context.Context, con *console.Console, m client.Member, q outbox.Queue, timeout time.Duration) (*client.Client, error) {
	asking, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	last := q.Last()
	now, c, contact, err := m.Reach(asking, last)
	if err = Explain(err); err != nil {
		if !errors.Is(err, ErrUnknownStudent) && client.Later(err) {
			err = UnreachedError{err}
		}
		return nil, err
	}
	if err := Follow(con, m, now); err != nil {
		c.Close()
		return nil, err
	}
	FetchLabs(ctx, con, now, c, contact.Labs)
	waiting, err := q.Len()
	if err == nil && (!contact.Known || last == "" && waiting == 0 && len(q.Memory()) > 0) {
		if !contact.Known {
			con.Say("%s lacks some of your earlier work; submitting it again", now.Class)
		}
		if err = q.Forget(); err == nil {
			err = errors.Join(queueUp(ctx, con, q, nil), queueAttempts(m, q, nil))
		}
	}
	if err != nil {
		c.Close()
		return nil, err
	}
	return c, nil
}

// UnreachedError means that the server could not be reached, or is too busy.
type UnreachedError struct{ error }

func (u UnreachedError) Unwrap() error { return u.error }

// Follow saves what the server has told about itself.
func Follow(con *console.Console, before, now client.Member) error {
	if now.Same(before) {
		return nil
	}
	if now.Server != before.Server {
		con.Say("%s is now at %s", now.Class, now.Server)
	}
	return now.Save(File())
}

// queueUp adds the changes in the given labs, or in all labs, to the student's queue.
func queueUp(ctx context.Context, con *console.Console, q outbox.Queue, names []string) error {
	done := progress.New("", nil)
	if len(names) == 0 {
		var err error
		if names, err = done.Labs(); err != nil {
			return err
		}
	}
	queued, err := outbox.GatherInto(q, done, names, Worths(ctx), time.Now())
	if err != nil {
		return err
	}
	for _, problem := range queued.Skipped {
		con.Say("not submitted: %v", problem)
	}
	for _, id := range queued.Left {
		con.Say("%s: the evidence is too large to submit, so your instructor must accept the points", id)
	}
	return nil
}

// worthRetrying reports whether a submission should be kept and sent again after this error.
func worthRetrying(err error) bool { return errors.Is(err, ErrUnknownStudent) || client.Later(err) }

// ErrUnknownStudent is returned if the server does not know the student. Retrying does not help, and no submission is
// lost.
var ErrUnknownStudent = errors.New("the class does not accept your secret")

// Explain turns the server's refusal of a student's secret into ErrUnknownStudent, with the next step.
func Explain(err error) error {
	var refusal *client.Refusal
	if errors.As(err, &refusal) && refusal.Status == http.StatusUnauthorized {
		return hint.Wrap(ErrUnknownStudent, "ask your instructor whether you were removed, and join again with the link; or ask for a new secret (ddsctl class roster --reset NAME)")
	}
	return err
}

// Worths returns how many points the exercises of labs are worth, 0 for a lab that is not available here.
func Worths(ctx context.Context) func(lab, id string) int {
	known := map[string]map[string]int{}
	return func(name, id string) int {
		if known[name] == nil {
			known[name] = map[string]int{}
			for _, e := range ExercisesOf(ctx, name) {
				known[name][e.ID] = e.Worth()
			}
		}
		return known[name][id]
	}
}

// ExercisesOf returns the exercises that count under a name: those of a lab, or its cases of `ddsctl incident`.
func ExercisesOf(ctx context.Context, name string) []format.Exercise {
	if lab, err := workspace.Read(ctx, name); err == nil && lab.Format != nil {
		return lab.Format.Exercises
	}
	all, _ := cases.Offered() // those of the catalogue are embedded
	return cases.Exercises(all)[name]
}
