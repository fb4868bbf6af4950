// Package client is the client of the class server's API, for students and instructors.
package client

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/lib/network"
)

const (
	connectTimeout = 10 * time.Second
	answerTimeout  = 30 * time.Second // until the response starts
	maxErrorSize   = 64 << 10         // bytes read from an error response
	maxDataSize    = 64 << 20         // bytes of a response that are kept in memory
	maxExportSize  = 1 << 30          // the same for the marks of a whole class
)

// Refusal is an error response from the server.
type Refusal struct {
	Status int
	Text   string
}

func (r *Refusal) Error() string { return r.Text }

// Later reports whether the same request may succeed later, because the server is unreachable or overloaded.
func Later(err error) bool {
	if refusal, ok := errors.AsType[*Refusal](err); ok {
		return refusal.Status == http.StatusTooManyRequests || refusal.Status >= 500
	}
	return err != nil
}

// Client sends requests to one server.
type Client struct {
	server string
	bearer string
	http   *http.Client
	stop   func() // ends a server in this process, or is nil
	// agreed is set once the server has stated the protocol of this client.
	agreed atomic.Bool
}

// New returns a client for the link's server. bearer is the instructor's token, a student's ID.SECRET, or "".
func New(link Link, bearer string) (*Client, error) {
	transport := &http.Transport{
		Proxy: http.ProxyFromEnvironment, TLSHandshakeTimeout: connectTimeout, ResponseHeaderTimeout: answerTimeout, ForceAttemptHTTP2: true,
		IdleConnTimeout: time.Minute, MaxIdleConnsPerHost: 2,
	}
	if link.Pin != "" {
		u, err := url.Parse(link.Server)
		if err != nil {
			return nil, errors.New("the link is not a valid URL")
		}
		if u.Scheme != "https" {
			return nil, errors.New("the link pins a certificate but does not use https")
		}
		transport.TLSClientConfig = secret.PinnedTLS(u.Hostname(), link.Pin)
	}
	// The API has no redirects, and following one would send the token elsewhere.
	return &Client{server: link.Server, bearer: bearer, http: &http.Client{Transport: transport,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}}, nil
}

// Server returns the address of the server.
func (c *Client) Server() string { return c.server }

// Close closes idle connections, and ends a server that runs in this process.
func (c *Client) Close() {
	c.http.CloseIdleConnections()
	if c.stop != nil {
		c.stop()
		c.stop = nil
	}
}

// do sends a request, but only to a server that speaks this client's protocol.
func (c *Client) do(ctx context.Context, method, path string, body any) (*http.Response, error) {
	if !c.agreed.Load() {
		if _, err := c.Info(ctx); err != nil {
			return nil, err
		}
	}
	return c.send(ctx, method, path, body)
}

func (c *Client) send(ctx context.Context, method, path string, body any) (*http.Response, error) {
	var text io.Reader
	if body != nil {
		encoded, err := json.Marshal(body)
		if err != nil {
			return nil, err
		}
		text = bytes.NewReader(encoded)
	}
	request, err := http.NewRequestWithContext(ctx, method, c.server+path, text)
	if err != nil {
		return nil, err
	}
	if c.bearer != "" {
		request.Header.Set("Authorization", "Bearer "+c.bearer)
	}
	if body != nil {
		request.Header.Set("Content-Type", "application/json")
	}
	done := network.BeginCall(ctx, "the class at "+request.URL.Host, method) // a path can name a student
	answer, err := c.http.Do(request)
	if err != nil {
		done("no response")
		return nil, fmt.Errorf("reach the class at %s: %w", c.server, errors.Unwrap(err)) // without the method and path that url.Error repeats
	}
	done(answer.Status)
	if answer.StatusCode/100 == 2 {
		return answer, nil
	}
	defer func() { _ = answer.Body.Close() }()
	refusal := &Refusal{Status: answer.StatusCode}
	var said class.Failure
	if err := json.NewDecoder(io.LimitReader(answer.Body, maxErrorSize)).Decode(&said); err == nil {
		refusal.Text = said.Error
	}
	if refusal.Text == "" {
		refusal.Text = "the server returned " + answer.Status
	}
	return nil, refusal
}

func (c *Client) get(ctx context.Context, method, path string, body, into any) error {
	answer, err := c.do(ctx, method, path, body)
	if err != nil {
		return err
	}
	defer func() { _ = answer.Body.Close() }()
	return c.decode(answer, into)
}

// decode reads the JSON of a response, unless into is nil.
func (c *Client) decode(answer *http.Response, into any) error {
	if into == nil {
		return nil
	}
	limit := int64(maxDataSize)
	if _, isExport := into.(*board.Export); isExport {
		limit = maxExportSize
	}
	if err := json.NewDecoder(io.LimitReader(answer.Body, limit)).Decode(into); err != nil {
		return fmt.Errorf("read the response from %s: %w", c.server, err)
	}
	return nil
}

func student(id string) string { return "/api/students/" + url.PathEscape(id) }

// Join creates a new student.
func (c *Client) Join(ctx context.Context, token, name string) (joined class.Joined, err error) {
	return joined, c.get(ctx, http.MethodPost, "/api/join", class.JoinRequest{Token: token, Name: name}, &joined)
}

// JoinPersonally joins with the token of a personal link, and with a secret that the student has or a new one. It is safe
// to send the same request again.
func (c *Client) JoinPersonally(ctx context.Context, token, key string) (joined class.Joined, err error) {
	return joined, c.get(ctx, http.MethodPost, "/api/join", class.JoinRequest{Token: token, Secret: key}, &joined)
}

// Contact returns where the server is, and whether it has the submission with the key last.
func (c *Client) Contact(ctx context.Context, id, last string) (contact class.Contact, err error) {
	return contact, c.get(ctx, http.MethodGet, student(id)+"/contact?last="+url.QueryEscape(last), nil, &contact)
}

// Marks returns a student's own marks.
func (c *Client) Marks(ctx context.Context, id string) (marks []board.Mark, err error) {
	return marks, c.get(ctx, http.MethodGet, student(id)+"/marks", nil, &marks)
}

// Submit sends a submission. It is safe to send the same submission again.
func (c *Client) Submit(ctx context.Context, id string, s class.Submission) (receipt class.Receipt, err error) {
	path := student(id) + "/submissions/" + url.PathEscape(s.Key)
	return receipt, c.get(ctx, http.MethodPut, path, s, &receipt)
}

// Student returns one student's record.
func (c *Client) Student(ctx context.Context, id string) (row board.Row, err error) {
	return row, c.get(ctx, http.MethodGet, student(id), nil, &row)
}

// Roster returns the class as the page shows it.
func (c *Client) Roster(ctx context.Context) (view board.View, err error) {
	return view, c.get(ctx, http.MethodGet, "/api/roster", nil, &view)
}

// Links returns the links of the class and of its students.
func (c *Client) Links(ctx context.Context) (links class.Links, err error) {
	return links, c.get(ctx, http.MethodGet, "/api/links", nil, &links)
}

// Import adds and changes the students of a roster.
func (c *Client) Import(ctx context.Context, r class.RosterRequest) (report class.Imported, err error) {
	return report, c.get(ctx, http.MethodPost, "/api/roster", r, &report)
}

// Set changes the settings of the class.
func (c *Client) Set(ctx context.Context, settings class.Settings) error {
	return c.get(ctx, http.MethodPut, "/api/class", settings, nil)
}

// Rename changes a student's name.
func (c *Client) Rename(ctx context.Context, id, name string) error {
	return c.get(ctx, http.MethodPut, student(id)+"/name", class.Renamed{Name: name}, nil)
}

// Export returns all marks.
func (c *Client) Export(ctx context.Context) (marks board.Export, err error) {
	return marks, c.get(ctx, http.MethodGet, "/api/export", nil, &marks)
}

// Evidence returns the evidence of a mark, after checking its digest.
func (c *Client) Evidence(ctx context.Context, m board.Mark) ([]byte, error) {
	answer, err := c.do(ctx, http.MethodGet, student(m.Student)+"/evidence/"+url.PathEscape(m.Lab)+"/"+url.PathEscape(m.Exercise)+"/"+url.PathEscape(m.Evidence), nil)
	if err != nil {
		return nil, err
	}
	defer func() { _ = answer.Body.Close() }()
	compressed, err := io.ReadAll(io.LimitReader(answer.Body, class.MaxEvidenceBytes+1))
	if err != nil {
		return nil, fmt.Errorf("read the evidence: %w", err)
	}
	return class.Unpack(compressed, m.Evidence)
}

// Remove removes a student.
func (c *Client) Remove(ctx context.Context, id string) error {
	return c.get(ctx, http.MethodDelete, student(id), nil, nil)
}

// Reset gives a student a new secret.
func (c *Client) Reset(ctx context.Context, id string) (joined class.Joined, err error) {
	return joined, c.get(ctx, http.MethodPost, student(id)+"/secret", nil, &joined)
}

// Backup writes a copy of the class's database to w.
func (c *Client) Backup(ctx context.Context, w io.Writer) (int64, error) {
	answer, err := c.do(ctx, http.MethodGet, "/api/backup", nil)
	if err != nil {
		return 0, err
	}
	defer func() { _ = answer.Body.Close() }()
	n, err := io.Copy(w, answer.Body)
	if err != nil {
		return n, fmt.Errorf("read the backup: %w", err)
	}
	return n, nil
}
