package worker

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/images/node/workqueue/api"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// errGone means that the lease has expired.
var errGone = errors.New("the lease has expired")

// poll is how long a request for an item waits at the queue. It is short, because a worker that stops or reduces its
// slots has to wait for the response: if it disconnected, it could miss an item that it has been given.
const poll = time.Second

// queueClient is a client of the manager.
type queueClient struct {
	base, name string
	client     *http.Client
}

// take requests an item, and returns false if there is none.
func (q *queueClient) take(ctx context.Context, slots int) (api.Task, bool, error) {
	asking, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
	defer cancel()
	address := fmt.Sprintf("%s/tasks?worker=%s&slots=%d&wait=%s", q.base, url.QueryEscape(q.name), max(slots, 1), poll)
	text, code, err := q.post(asking, address, "")
	if err != nil || code == http.StatusNoContent {
		return api.Task{}, false, err
	}
	var task api.Task
	if code != http.StatusOK {
		return api.Task{}, false, fmt.Errorf("the queue returned %d: %s", code, strings.TrimSpace(text))
	}
	if err := json.Unmarshal([]byte(text), &task); err != nil {
		return api.Task{}, false, fmt.Errorf("the queue's task: %w", err)
	}
	return task, true, nil
}

// say reports the result of an attempt. It retries until the manager responds or the time is over.
func (q *queueClient) say(ctx context.Context, task api.Task, verb, body string, patience time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for {
		err := q.once(ctx, task, verb, body)
		if err == nil || errors.Is(err, errGone) {
			return err
		}
		if stoppable.Sleep(ctx, pause) != nil {
			return err
		}
	}
}

func (q *queueClient) once(ctx context.Context, task api.Task, verb, body string) error {
	text, code, err := q.post(ctx, q.base+"/tasks/"+task.Token+"/"+verb, body)
	switch {
	case err != nil:
		return err
	case code == http.StatusConflict:
		return errGone
	case code != http.StatusOK:
		return fmt.Errorf("the queue returned %d: %s", code, strings.TrimSpace(text))
	}
	return nil
}

func (q *queueClient) post(ctx context.Context, address, body string) (string, int, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, address, strings.NewReader(body))
	if err != nil {
		return "", 0, err
	}
	answer, err := q.client.Do(request)
	if err != nil {
		return "", 0, err
	}
	defer func() { _ = answer.Body.Close() }()
	text, err := io.ReadAll(io.LimitReader(answer.Body, 2*api.MaxDataSize))
	return string(text), answer.StatusCode, err
}
