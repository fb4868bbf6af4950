package configmanager

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"time"
)

// tellTimeout limits a single notification.
const tellTimeout = 5 * time.Second

// Call returns a Teller that sends a POST request to the URL; any response other than 2xx is an error.
func Call(url string) Teller {
	return func(ctx context.Context) error {
		ctx, cancel := context.WithTimeout(ctx, tellTimeout)
		defer cancel()
		request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, nil)
		if err != nil {
			return err
		}
		answer, err := http.DefaultClient.Do(request)
		if err != nil {
			return err
		}
		_, _ = io.Copy(io.Discard, io.LimitReader(answer.Body, 1<<20))
		_ = answer.Body.Close()
		if answer.StatusCode >= http.StatusMultipleChoices {
			return fmt.Errorf("%s returned %s", url, answer.Status)
		}
		return nil
	}
}
