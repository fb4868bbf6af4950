package kubernetes

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/hint"
)

// The ways to change part of an object.
const (
	mergePatch     = "application/merge-patch+json"
	strategicPatch = "application/strategic-merge-patch+json"
	jsonPatch      = "application/json-patch+json"
	applyPatch     = "application/apply-patch+yaml" // JSON is valid YAML
)

// owner is the field manager that the server records for the fields that ddsctl sets.
const owner = "ddsctl"

// status is the body of a server's error response.
type status struct {
	Status  string `json:"status"`
	Message string `json:"message"`
	Reason  string `json:"reason"`
	Code    int    `json:"code"`
	Details struct {
		Causes []struct {
			Reason  string `json:"reason"`
			Message string `json:"message"`
		} `json:"causes"`
	} `json:"details"`
}

func (s status) Error() string { return s.Message }

// call sends body, unless it is nil, and decodes the response into reply, unless that is nil.
func (c *Client) call(ctx context.Context, method, path string, query url.Values, body, reply any) error {
	return c.send(ctx, method, path, query, "application/json", body, reply)
}

// patch changes part of an object in one of the ways above.
func (c *Client) patch(ctx context.Context, kind, path string, body, reply any) error {
	query := url.Values{}
	if kind == applyPatch {
		query.Set("fieldManager", owner)
		query.Set("force", "true")
	}
	return c.send(ctx, http.MethodPatch, path, query, kind, body, reply)
}

// apply creates an object, or updates it if it exists.
func (c *Client) apply(ctx context.Context, path string, object any) error {
	return c.patch(ctx, applyPatch, path, object, nil)
}

func (c *Client) send(ctx context.Context, method, path string, query url.Values, kind string, body, reply any) error {
	var content io.Reader
	if body != nil {
		text, err := json.Marshal(body)
		if err != nil {
			return fmt.Errorf("%s %s: %w", method, path, err)
		}
		content = bytes.NewReader(text)
	}
	answer, err := c.open(ctx, method, path, query, kind, content)
	if err != nil {
		return err
	}
	defer func() { _ = answer.Close() }()
	if reply == nil {
		_, err = io.Copy(io.Discard, answer) // so that the connection can be reused
		return err
	}
	if err := json.NewDecoder(answer).Decode(reply); err != nil {
		return fmt.Errorf("%s %s: decode the response: %w", method, path, err)
	}
	return nil
}

// open sends a request whose response is read by the caller.
func (c *Client) open(ctx context.Context, method, path string, query url.Values, kind string, body io.Reader) (io.ReadCloser, error) {
	where := c.url(path, query)
	request, err := http.NewRequestWithContext(ctx, method, where.String(), body)
	if err != nil {
		return nil, err
	}
	request.Header.Set("Accept", "application/json, */*")
	if body != nil {
		request.Header.Set("Content-Type", kind)
	}
	response, err := c.http.Do(request)
	if err != nil {
		return nil, c.unreachable(ctx, err)
	}
	if response.StatusCode >= http.StatusBadRequest {
		defer func() { _ = response.Body.Close() }()
		return nil, c.refusal(method, path, response)
	}
	return response.Body, nil
}

func (c *Client) url(path string, query url.Values) *url.URL {
	where := c.cluster.URL.JoinPath(path)
	where.RawQuery = query.Encode()
	return where
}

func (c *Client) unreachable(ctx context.Context, err error) error {
	ended := ctx.Err()
	if deadline, ok := ctx.Deadline(); ok && ended == nil && !time.Now().Before(deadline) {
		ended = context.DeadlineExceeded // the connection can time out a moment before ctx
	}
	if ended != nil {
		return fmt.Errorf("send a request to the cluster: %w", ended)
	}
	var dial *net.OpError
	if errors.As(err, &dial) || errors.Is(err, os.ErrDeadlineExceeded) {
		return hint.Wrap(fmt.Errorf("%w: cluster %s at %s: %w", engine.ErrUnreachable, c.context, c.cluster.URL.Host, dial),
			"check whether `kubectl --context %s get nodes` works; to use another cluster, add --host CONTEXT", c.context)
	}
	return fmt.Errorf("send a request to the cluster %s: %w", c.context, err)
}

// maxRefusal is the maximum number of bytes read of an error response.
const maxRefusal = 1 << 20

// refusal converts an error response into the errors of package engine.
func (c *Client) refusal(method, path string, response *http.Response) error {
	text, _ := io.ReadAll(io.LimitReader(response.Body, maxRefusal))
	said := status{Code: response.StatusCode, Message: response.Status + ": " + string(text)}
	var read status
	if json.Unmarshal(text, &read) == nil && read.Message != "" {
		said = read
	}
	switch response.StatusCode {
	case http.StatusNotFound:
		return fmt.Errorf("%w: %w", engine.ErrNotFound, said)
	case http.StatusConflict:
		return fmt.Errorf("%w: %w", engine.ErrConflict, said)
	case http.StatusUnauthorized, http.StatusForbidden:
		if said.terminating() {
			return fmt.Errorf("%w: %w", engine.ErrConflict, said)
		}
		return hint.Wrap(fmt.Errorf("%w: cluster %s: %w", engine.ErrPermission, c.context, said),
			"`ddsctl --runtime kubernetes doctor` lists the permissions that labs need; `kubectl auth whoami` shows your user")
	}
	return fmt.Errorf("%s %s: %w", method, path, said)
}

// terminating reports whether the namespace is being deleted.
func (s status) terminating() bool {
	for _, cause := range s.Details.Causes {
		if cause.Reason == "NamespaceTerminating" {
			return true
		}
	}
	return false
}
