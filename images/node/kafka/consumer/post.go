package consumer

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"time"

	"github.com/ddsctl/ddsctl/images/node/kafka"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// postTimeout limits the wait for a response. It is long, because a client that gives up on a slow response sends the
// request twice.
const postTimeout = 30 * time.Second

// soon is the pause before the first retry.
const soon = 10 * time.Millisecond

// Post returns a function that sends each record to the service at that address, one after another. A record is an
// object with event (its identity), about (its key), source, number and at (its creation time in microseconds). If
// there is no response, or a temporary error, the record is sent again until it succeeds. With keyed, the request also
// has the identity as its Idempotency-Key, so that the service can recognize repeated requests.
func Post(address string, keyed bool) func(context.Context, []kafka.Record) error {
	client := &http.Client{Timeout: postTimeout}
	return func(ctx context.Context, records []kafka.Record) error {
		for _, r := range records {
			event := r.Source + "/" + strconv.FormatInt(r.Number, 10)
			body, err := json.Marshal(map[string]any{"event": event, "about": r.Key, "source": r.Source, "number": r.Number, "at": r.Sent.UnixMicro()})
			if err != nil {
				return err
			}
			for pause := soon; post(ctx, client, address, event, body, keyed) != nil; pause = min(2*pause, retryInterval) {
				if stoppable.Sleep(ctx, pause) != nil {
					return ctx.Err()
				}
			}
		}
		return nil
	}
}

func post(ctx context.Context, client *http.Client, address, event string, body []byte, keyed bool) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, address, bytes.NewReader(body))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")

	// Every retry has the same key, because the ID belongs to the event.
	if keyed {
		request.Header.Set("Idempotency-Key", event)
	}
	answer, err := client.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = answer.Body.Close() }()
	_, _ = io.Copy(io.Discard, io.LimitReader(answer.Body, 64<<10)) // so that the connection can be reused
	if answer.StatusCode >= http.StatusInternalServerError {
		return fmt.Errorf("%s returned %s", address, answer.Status)
	}
	return nil
}
