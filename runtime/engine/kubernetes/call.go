package kubernetes

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"strconv"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/network"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// The ways to change part of an object.
const (
	mergePatch     = "application/merge-patch+json"
	strategicPatch = "application/strategic-merge-patch+json"
	jsonPatch      = "application/json-patch+json"
	applyPatch     = "application/apply-patch+yaml" // JSON is valid YAML
)

// manager is the field manager that the server records for the fields that ddsctl sets.
const manager = "ddsctl"

// call sends body, unless it is nil, and decodes the response into reply, unless that is nil.
func (c *Client) call(ctx context.Context, method, path string, query url.Values, body, reply any) error {
	return c.send(ctx, method, path, query, "application/json", body, reply)
}

// patch changes part of an object in one of the ways above.
func (c *Client) patch(ctx context.Context, kind, path string, body, reply any) error {
	query := url.Values{}
	if kind == applyPatch {
		query.Set("fieldManager", manager)
		query.Set("force", "true")
	}
	return c.send(ctx, http.MethodPatch, path, query, kind, body, reply)
}

// apply creates an object, or updates it if it exists.
func (c *Client) apply(ctx context.Context, path string, object any) error {
	return c.patch(ctx, applyPatch, path, object, nil)
}

func (c *Client) send(ctx context.Context, method, path string, query url.Values, kind string, body, reply any) error {
	request := c.request(method, path, query)
	if body != nil {
		text, err := json.Marshal(body)
		if err != nil {
			return fmt.Errorf("%s %s: %w", method, path, err)
		}
		request.SetHeader("Content-Type", kind).Body(text)
	}
	done := c.begin(ctx, method, path)
	result := request.Do(ctx)
	done(result.Error())
	if err := result.Error(); err != nil {
		return c.failure(ctx, method, path, err)
	}
	if text, _ := result.Raw(); reply != nil {
		if err := json.Unmarshal(text, reply); err != nil {
			return fmt.Errorf("%s %s: decode the response: %w", method, path, err)
		}
	}
	return nil
}

// open sends a GET request whose response is read by the caller.
func (c *Client) open(ctx context.Context, path string, query url.Values) (io.ReadCloser, error) {
	done := c.begin(ctx, http.MethodGet, path)
	body, err := c.request(http.MethodGet, path, query).Stream(ctx)
	done(err)
	if err != nil {
		return nil, c.failure(ctx, http.MethodGet, path, err)
	}
	return body, nil
}

// begin reports a call to package network. It leaves out the cluster's messages, because they can quote an object.
func (c *Client) begin(ctx context.Context, method, path string) (done func(error)) {
	report := network.BeginCall(ctx, "the cluster at "+c.base.Host, method+" "+path)
	return func(err error) {
		refused, responded := errors.AsType[*apierrors.StatusError](err)
		switch {
		case err == nil:
			report("ok")
		case responded:
			report(strconv.Itoa(int(refused.ErrStatus.Code)))
		default:
			report("no response")
		}
	}
}

// request returns a request that is retried if the server responds with Retry-After, up to 10 times. Requests that
// start a command or a port forward are not retried.
func (c *Client) request(method, path string, query url.Values) *rest.Request {
	request := c.api.Verb(method).AbsPath(path)
	for name, values := range query {
		for _, value := range values {
			request.Param(name, value)
		}
	}
	return request
}

// maxRedirects is the limit that net/http has by default.
const maxRedirects = 10

// checkRedirect refuses a redirect to another server, because client-go would send the user's credentials there.
func (c *Client) checkRedirect(next *http.Request, via []*http.Request) error {
	if next.URL.Scheme != c.base.Scheme || next.URL.Host != c.base.Host {
		return hint.Wrap(errors.New("the cluster redirects to another server"), "check the cluster's `server` in the kubeconfig")
	}
	if len(via) >= maxRedirects {
		return fmt.Errorf("stopped after %d redirects", maxRedirects)
	}
	return nil
}

// failure converts an error of client-go into the errors of package engine.
func (c *Client) failure(ctx context.Context, method, path string, err error) error {
	refused, ok := errors.AsType[*apierrors.StatusError](err)
	if !ok {
		return c.unreachable(ctx, err)
	}
	switch code := refused.ErrStatus.Code; {
	case code == http.StatusNotFound:
		return fmt.Errorf("%w: %w", engine.ErrNotFound, err)
	case code == http.StatusConflict, apierrors.HasStatusCause(err, "NamespaceTerminating"):
		return fmt.Errorf("%w: %w", engine.ErrConflict, err)
	case code == http.StatusUnauthorized, code == http.StatusForbidden:
		return hint.Wrap(fmt.Errorf("%w: cluster %s: %w", engine.ErrPermission, c.context, err),
			"`ddsctl --runtime kubernetes doctor` lists the permissions that labs need; `kubectl auth whoami` shows your user")
	}
	return fmt.Errorf("%s %s: %w", method, path, err)
}

// isServerError reports whether the status is 500 or higher, as from a proxy whose cluster is down.
func isServerError(err error) bool {
	refused, responded := errors.AsType[*apierrors.StatusError](err)
	return responded && refused.ErrStatus.Code >= http.StatusInternalServerError
}

func (c *Client) unreachable(ctx context.Context, err error) error {
	ended := ctx.Err()
	if deadline, ok := ctx.Deadline(); ok && ended == nil && !time.Now().Before(deadline) {
		ended = context.DeadlineExceeded // the connection can time out a moment before ctx
	}
	if ended != nil {
		return fmt.Errorf("send a request to the cluster: %w", ended)
	}
	if dial, ok := errors.AsType[*net.OpError](err); ok {
		err = dial // without the URL
	} else if !errors.Is(err, os.ErrDeadlineExceeded) {
		return fmt.Errorf("send a request to the cluster %s: %w", c.context, err)
	}
	return c.unreachableBecause(err)
}

func (c *Client) unreachableBecause(err error) error {
	return hint.Wrap(fmt.Errorf("%w: cluster %s at %s: %w", engine.ErrUnreachable, c.context, c.base.Host, err),
		"check whether `kubectl --context %s get nodes` works; to use another cluster, add --host CONTEXT", c.context)
}
