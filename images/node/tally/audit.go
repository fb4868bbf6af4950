// Package tally audits the replicas of the lab concurrent-updates: it sends them concurrent additions, and counts the
// lost ones. README.md describes the API that it expects.
package tally

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
)

// Report compares the acknowledged additions with the stored number.
type Report struct {
	Acknowledged int64 // by the replicas
	Counted      int64 // in the stored number
	Failed       int64 // additions whose result is unknown
	Conflicts    int64 // attempts that were repeated
}

// Lost is the number of acknowledged additions that are missing in the stored number.
func (r Report) Lost() int64 { return max(0, r.Acknowledged-r.Counted) }

// String returns the report as one line.
func (r Report) String() string {
	share := 0.0
	if r.Acknowledged > 0 {
		share = 100 * float64(r.Lost()) / float64(r.Acknowledged)
	}
	return fmt.Sprintf("%d acknowledged, %d counted, %d lost (%.1f %%), %d conflicts, %d unknown", r.Acknowledged, r.Counted, r.Lost(), share, r.Conflicts, r.Failed)
}

// Audit lets several clients add one to a number that nothing else uses. They run concurrently, without pauses, and
// alternate between the replicas. After the last response, Audit reads the number. The first replica then
// exports the result as metrics.
func Audit(ctx context.Context, replicas []string, name string, clients, adds int) (Report, error) {
	if len(replicas) == 0 || clients < 1 || adds < 1 {
		return Report{}, errors.New("an audit needs replicas, clients and additions")
	}
	var left, acknowledged, failed, again atomic.Int64
	left.Store(int64(adds))
	var wait sync.WaitGroup
	for i := range clients {
		at := strings.TrimSuffix(replicas[i%len(replicas)], "/") + "/numbers/" + name
		wait.Go(func() {
			client := &http.Client{Transport: &http.Transport{}}
			defer client.CloseIdleConnections()
			for left.Add(-1) >= 0 && ctx.Err() == nil {
				_, header, err := ask(ctx, client, http.MethodPost, at+"/add")
				if err != nil {
					failed.Add(1)
					continue
				}
				acknowledged.Add(1)
				tries, _ := strconv.ParseInt(header.Get("X-Tries"), 10, 64)
				again.Add(max(0, tries-1))
			}
		})
	}
	wait.Wait()
	text, _, err := ask(ctx, http.DefaultClient, http.MethodGet, strings.TrimSuffix(replicas[0], "/")+"/numbers/"+name)
	if err != nil {
		return Report{}, fmt.Errorf("read the number: %w", err)
	}
	counted, err := strconv.ParseInt(text, 10, 64)
	r := Report{Acknowledged: acknowledged.Load(), Counted: counted, Failed: failed.Load(), Conflicts: again.Load()}
	if err == nil {
		publish(ctx, replicas[0], clients, r)
	}
	return r, err
}

// publish sends the result of an audit to a replica. The result is valid even if that fails.
func publish(ctx context.Context, replica string, clients int, r Report) {
	address := fmt.Sprintf("%s/audits/%d?counted=%d&lost=%d&repeated=%d",
		strings.TrimSuffix(replica, "/"), clients, r.Counted, r.Lost(), r.Conflicts)
	_, _, _ = ask(ctx, http.DefaultClient, http.MethodPut, address)
}

func ask(ctx context.Context, client *http.Client, method, url string) (string, http.Header, error) {
	request, err := http.NewRequestWithContext(ctx, method, url, http.NoBody)
	if err != nil {
		return "", nil, err
	}
	response, err := client.Do(request)
	if err != nil {
		return "", nil, err
	}
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(io.LimitReader(response.Body, 1<<16))
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s", response.Status, strings.TrimSpace(string(text)))
	}
	return strings.TrimSpace(string(text)), response.Header, err
}
