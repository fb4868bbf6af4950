package client

import "context"

const methodRevision = "traffic.revision"

// Revision returns a number that changes whenever a command starts, stops or changes a workload, and when the traffic
// client is restarted.
func (c *Client) Revision(ctx context.Context) (revision int64, err error) {
	err = c.to.Call(ctx, methodRevision, nil, &revision)
	return revision, err
}

func (r *Role) readRevision(context.Context, struct{}) (int64, error) { return r.revision.Load(), nil }
