package client

import (
	"context"
	"net"
	"net/http"
	"net/url"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
)

// InProcess returns a client for a server in this process, which dial connects to. Close calls stop.
func InProcess(dial func(context.Context) (net.Conn, error), stop func()) *Client {
	transport := &http.Transport{
		DialContext:         func(ctx context.Context, _, _ string) (net.Conn, error) { return dial(ctx) },
		MaxIdleConnsPerHost: 64,
	}
	c := &Client{server: inProcess, http: &http.Client{Transport: transport}, stop: stop}
	c.agreed.Store(true) // the server is this program
	return c
}

// Overview returns the class without its marks.
func (c *Client) Overview(ctx context.Context) (overview class.Overview, err error) {
	return overview, c.get(ctx, http.MethodGet, "/api/overview", nil, &overview)
}

// SubmitFor stores a student's submission as the instructor. It counts as received at the given time.
func (c *Client) SubmitFor(ctx context.Context, id string, s class.Submission, received time.Time) error {
	query := url.Values{"received": {received.Format(time.RFC3339Nano)}}
	path := student(id) + "/submissions/" + url.PathEscape(s.Key) + "/imported?" + query.Encode()
	return c.get(ctx, http.MethodPut, path, s, nil)
}

// LabArchive returns the archive of a lab that the class offers, for the instructor.
func (c *Client) LabArchive(ctx context.Context, o class.Offer) ([]byte, error) {
	return c.archive(ctx, "/api", o)
}

// inProcess is the address of a server in this process.
const inProcess = "http://data-folder"

// IsServed reports whether the client reaches its class through a running server.
func (c *Client) IsServed() bool { return c.server != inProcess }
