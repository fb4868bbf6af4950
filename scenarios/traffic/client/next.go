package client

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
)

const (
	methodSendNext = "traffic.next"
	// methodProbeNext is like methodSendNext, but returns a response.Reply.
	methodProbeNext = "traffic.probe"
)

// nextAsk is the argument of methodSendNext.
type nextAsk struct {
	Name      string `json:"name,omitempty"`
	Operation int    `json:"operation"`
}

// probeAsk is the argument of methodProbeNext.
type probeAsk struct {
	nextAsk
	Timeout  time.Duration `json:"timeout_ns,omitempty"`
	User     uint64        `json:"user,omitempty"`
	Prepare  bool          `json:"prepare,omitempty"`
	TextSize int           `json:"text_size,omitempty"`
}

// SendNext acts as one more user of a workload that is running or paused, like traffic.Run.SendNext. name may be "" if
// there is only one. failure is why the user's request failed, or "" if it succeeded.
func (c *Client) SendNext(ctx context.Context, name string, operation int) (failure string, err error) {
	ask := nextAsk{Name: name, Operation: operation}
	probe := response.ProbeOf(ctx)
	if probe == nil {
		err = c.to.Call(ctx, methodSendNext, ask, &failure)
		return c.secrets.Values(failure), err
	}

	probing := probeAsk{ask, probe.Timeout, probe.User, probe.Prepare, probe.TextSize}
	if err := c.to.Call(ctx, methodProbeNext, probing, &probe.Reply); err != nil {
		return "", err
	}
	if probe.Reply == nil {
		return "", errors.New("the traffic client has not described the response")
	}

	got, hide := probe.Reply, c.secrets.Values
	got.Failure, got.Location, got.Text = hide(got.Failure), hide(got.Location), hide(got.Text)
	return got.Failure, nil
}

func (r *Role) probeNext(ctx context.Context, ask probeAsk) (*response.Reply, error) {
	probe := &response.Probe{Timeout: ask.Timeout, User: ask.User, Prepare: ask.Prepare, TextSize: ask.TextSize}
	_, err := r.sendNext(response.WithProbe(ctx, probe), ask.nextAsk)
	return probe.Reply, err
}

func (r *Role) sendNext(ctx context.Context, ask nextAsk) (string, error) {
	var asked []string
	if ask.Name != "" {
		asked = []string{ask.Name}
	}
	names, err := known(asked, r.runningNames())
	if err != nil {
		return "", err
	}
	var s *started
	if len(names) == 1 {
		s = r.find(names[0])
	}
	if s == nil {
		text := fmt.Sprintf("%d workloads are running: name one that is running or paused", len(names))
		return "", &control.Error{Code: control.CodeArguments, Text: text}
	}
	switch err := s.run.SendNext(ctx, ask.Operation); {
	case errors.Is(err, traffic.ErrNoOperation):
		return "", &control.Error{Code: control.CodeArguments, Text: "workload " + names[0] + ": " + err.Error()}
	case err != nil:
		return err.Error(), ctx.Err()
	}
	return "", nil
}
