package client

import (
	"context"
	"errors"
	"fmt"

	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
)

const methodSendNext = "traffic.next"

// nextAsk is the argument of methodSendNext.
type nextAsk struct {
	Name      string `json:"name,omitempty"`
	Operation int    `json:"operation"`
}

// SendNext acts as one more user of a workload that is running or paused, like traffic.Run.SendNext. name may be "" if
// there is only one. failure is why the user's request failed, or "" if it succeeded.
func (c *Client) SendNext(ctx context.Context, name string, operation int) (failure string, err error) {
	err = c.to.Call(ctx, methodSendNext, nextAsk{Name: name, Operation: operation}, &failure)
	return failure, err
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
