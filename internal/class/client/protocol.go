package client

import (
	"context"
	"fmt"
	"net/http"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// Info returns the public information about the class. It returns a Refusal if the server speaks another protocol.
func (c *Client) Info(ctx context.Context) (info class.Info, err error) {
	answer, err := c.send(ctx, http.MethodGet, "/api/class", nil)
	if err != nil {
		return info, err
	}
	defer func() { _ = answer.Body.Close() }()
	if err := c.decode(answer, &info); err != nil {
		return info, err
	}

	if info.Protocol != class.Protocol {
		return info, mismatch(info.Protocol)
	}
	c.agreed.Store(true)
	return info, nil
}

// mismatch explains which side has to be updated, given the server's protocol.
func mismatch(protocol int) error {
	age, next := "an older", "the instructor must update ddsctl on the server and start it again"
	if protocol > class.Protocol {
		age, next = "a newer", "update ddsctl on this machine, and run the command again"
	}

	const text = "the class server runs %s ddsctl, which cannot work with this one (protocol %d, not %d)"
	refusal := &Refusal{Status: http.StatusUpgradeRequired, Text: fmt.Sprintf(text, age, protocol, class.Protocol)}
	return hint.Wrap(refusal, "%s", next)
}
