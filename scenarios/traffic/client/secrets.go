package client

import (
	"context"

	"github.com/ddsctl/ddsctl/lib/redact"
)

// Hiding returns a Client that applies a lab's filter to the text from its servers. It tells the filter the secrets of
// the workloads that it starts or shows. The traffic client itself knows only those of each workload.
func (c *Client) Hiding(secrets *redact.Filter) *Client {
	return &Client{to: c.to, rows: c.rows, secrets: secrets}
}

// statuses calls a method that returns the statuses of workloads.
func (c *Client) statuses(ctx context.Context, method string, ask any) ([]Status, error) {
	var all []Status
	err := c.to.Call(ctx, method, ask, &all)
	return c.filtered(all), err
}

// filtered removes the secrets from what servers have said.
func (c *Client) filtered(all []Status) []Status {
	hide := c.secrets.Values
	for i := range all {
		s := &all[i]
		s.Error = hide(s.Error)
		if s.Report != nil {
			for k, e := range s.Report.Errors {
				s.Report.Errors[k].Example = hide(e.Example)
			}
		}

		for k, failed := range s.FailedResponses {
			s.FailedResponses[k].Body = hide(failed.Body)
			for n, header := range failed.Headers {
				failed.Headers[n] = hide(header)
			}
		}
	}
	return all
}
