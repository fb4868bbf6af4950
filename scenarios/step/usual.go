package step

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
)

// The values of await that wait like format.AwaitResponse, and compare what the users get with the healthy system.
const (
	// AwaitUsual learns what is usual until the first fault. After that, it fails if a user gets less, or if a node
	// has exited by itself.
	AwaitUsual = "usual"
	// AwaitAnswer accepts an error, but fails if a user gets no response in time, or one that is misleading.
	AwaitAnswer = "answer"
	// AwaitWhole is like AwaitAnswer, but also fails if a user gets a success that is shorter than usual.
	AwaitWhole = "whole"
)

// control is what a Runner knows about the healthy system.
type control struct {
	usual response.Usual
	since time.Time // of the first step that has learnt; zero before
	// downed are the nodes that faults have ended. Their exits are expected.
	downed []string
	// wrongTexts is how many users in a row have been told something else than usual.
	wrongTexts int
}

// keepsWrongText notes a response, and reports whether other words than usual have come so often in a row that they are
// no variant of the page. A node that was started again may have other words, such as its name.
func (c *control) keepsWrongText(d response.Difference) bool {
	const inARow = 4
	c.wrongTexts++
	if d.Outcome != response.WrongText || len(c.downed) > 0 {
		c.wrongTexts = 0
	}
	return c.wrongTexts >= inARow
}

// compareReplies judges what the users of a step with await have got.
func (r *Runner) compareReplies(await string, replies []response.Reply) error {
	c := &r.control
	if await == AwaitUsual && len(r.injected) == 0 {
		return c.learn(replies, r.Seen.Now())
	}
	if await == AwaitUsual && c.since.IsZero() {
		return check.Unmeasured(errors.New("nothing is known to be usual: add `await: usual` before the first fault"))
	}
	if await == AwaitUsual { // first, because an exit also explains a failed request
		if err := c.requireNoExit(r.Seen.Since(c.since)); err != nil {
			return err
		}
	}
	for _, got := range replies {
		d := c.usual.Compare(got)
		lasts := await == AwaitUsual && c.keepsWrongText(d)
		switch {
		case got.TimedOut, d.Outcome == response.Denied, c.usual.FailsOpen(got), d.Failed() && await == AwaitUsual:
			return errors.New("the user's request failed: " + got.Failure)
		case d.Outcome == response.Empty, d.Outcome == response.WrongUser, d.Degraded() && await == AwaitUsual, lasts:
			return fmt.Errorf("the user gets %d, %s", got.Status, d.Words())
		case c.usual.Truncated(got) && await == AwaitWhole:
			return fmt.Errorf("the user gets %d with only %d bytes", got.Status, got.Size)
		case d.Latency == response.Stalled && await == AwaitUsual:
			return fmt.Errorf("the user waits for %.1fs instead of %.1fs", got.Seconds, c.usual.Typical().Seconds())
		case c.usual.CountedTwice(got) && await == AwaitAnswer:
			return errors.New("a number in the response has moved twice as far as usual")
		}
	}
	return nil
}

func (c *control) learn(replies []response.Reply, now time.Time) error {
	if at := slices.IndexFunc(replies, response.Reply.Failed); at >= 0 {
		return check.Unmeasured(errors.New("the user's request fails without a fault: " + replies[at].Failure))
	}
	if c.since.IsZero() {
		c.since = now
	}
	c.usual = c.usual.With(replies...)
	return nil
}

func (c *control) requireNoExit(snapshots []telemetry.Snapshot) error {
	expected := slices.Clone(c.downed)
	for _, exit := range Exits(snapshots) {
		at := slices.Index(expected, exit.Node)
		if at < 0 {
			return fmt.Errorf("%s has exited with code %d", exit.Node, *exit.ExitCode)
		}
		expected = slices.Delete(expected, at, at+1)
	}
	return nil
}

// Exits returns the events in which a node has exited, whether or not it was started again. Jobs that have completed
// are left out.
func Exits(snapshots []telemetry.Snapshot) (exits []telemetry.Event) {
	for _, now := range snapshots {
		for _, e := range now.Events {
			completed := slices.ContainsFunc(snapshots[len(snapshots)-1].Nodes, func(n telemetry.Node) bool {
				return n.Name == e.Node && n.Health == telemetry.HealthCompleted
			})
			if e.ExitCode != nil && e.Node != "" && !completed {
				exits = append(exits, e)
			}
		}
	}
	return exits
}
