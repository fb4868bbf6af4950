// Package kafka contains what the programs for Kafka labs have in common: the format of a record, the connection to the
// brokers, and their HTTP pages. The programs are in the subpackages: topics creates topics, producer sends records,
// consumer reads them as a member of a group, and counter compares the records that were read with those that were
// acknowledged.
//
// README.md describes their interface.
package kafka

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/ddsctl/ddsctl/images/node/serving"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Record is what a producer sends, as JSON. Source and Number together identify it.
type Record struct {
	// Source identifies one run of a producer: NAME-1700000000000.
	Source string `json:"source"`
	// Number is the record's number within its source, starting at 1.
	Number int64 `json:"number"`
	// Name is set if the reader can follow the record as an item. The nodes then log what they do with it.
	Name string `json:"name,omitempty"`
	// Key is the record's key, even if the record has no key in Kafka.
	Key string `json:"key,omitempty"`
	// Item and Quantity are what is ordered, if the record is an order.
	Item     string `json:"item,omitempty"`
	Quantity int64  `json:"quantity,omitempty"`
	// Sent is when the record was created.
	Sent time.Time `json:"sent"`
}

// ItemName returns a short name for a record, such as orders-42-9f3c. Its end tells the runs of a producer apart.
func ItemName(source string, number int64) string {
	producer, _, _ := strings.Cut(source, "-")
	return fmt.Sprintf("%s-%d-%04x", producer, number, crc32.ChecksumIEEE([]byte(source))&0xffff)
}

// maxNumber is the largest number that is accepted.
const maxNumber = 1 << 40

// Read parses a record. It returns false for anything else, for example data that other programs wrote to the same
// topic.
func Read(value []byte) (Record, bool) {
	var r Record
	if json.Unmarshal(value, &r) != nil || r.Source == "" || len(r.Source) > 200 || r.Number < 1 || r.Number > maxNumber {
		return Record{}, false
	}
	return r, true
}

// Time limits of single steps.
const (
	pollTimeout   = time.Second
	retryInterval = 200 * time.Millisecond
)

// ClientOptions returns the options that all Kafka clients share, followed by the given ones. The clients look for a
// new leader more often than by default, because the defaults are made for programs that run for weeks.
func ClientOptions(brokers []string, options ...kgo.Opt) []kgo.Opt {
	return append([]kgo.Opt{
		kgo.SeedBrokers(brokers...),
		kgo.DisableClientMetrics(),
		kgo.MetadataMinAge(200 * time.Millisecond),
		kgo.MetadataMaxAge(10 * time.Second),
		kgo.DialTimeout(2 * time.Second),
		kgo.RequestTimeoutOverhead(3 * time.Second),
		kgo.RetryBackoffFn(func(failures int) time.Duration {
			return min(50*time.Millisecond<<min(failures, 4), 400*time.Millisecond)
		}),
	}, options...)
}

// Client returns a client with ClientOptions. It does not wait for a connection.
func Client(brokers []string, options ...kgo.Opt) (*kgo.Client, error) {
	client, err := kgo.NewClient(ClientOptions(brokers, options...)...)
	if err != nil {
		return nil, fmt.Errorf("kafka client: %w", err)
	}
	return client, nil
}

// Serve handles requests on listener until ctx ends, and meanwhile calls run with a context that ends at the same time.
// It also stops if run returns an error. When Serve returns, run has returned too.
func Serve(ctx context.Context, listener net.Listener, handler http.Handler, run func(context.Context) error) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	var failed error
	err := serving.HTTP(ctx, listener, handler, serving.Options{Cancel: true}, func(ctx context.Context) {
		defer stop()
		failed = run(ctx)
	})
	return errors.Join(failed, err)
}

// Poll reads the next records with poll, for example kgo.Client.PollRecords. It returns most records at most, and none
// if none arrives within a second. Errors are logged, and the read is retried next time.
func Poll(ctx context.Context, poll func(context.Context, int) kgo.Fetches, most int, log *slog.Logger) kgo.Fetches {
	limited, cancel := context.WithTimeout(ctx, pollTimeout)
	fetches := poll(limited, most)
	cancel()
	for _, e := range fetches.Errors() {
		if !errors.Is(e.Err, context.DeadlineExceeded) && !errors.Is(e.Err, context.Canceled) {
			log.Warn("cannot read", "topic", e.Topic, "partition", e.Partition, "error", e.Err)
			_ = stoppable.Sleep(ctx, retryInterval)
		}
	}
	return fetches
}

// MemberOptions returns the options of a client that reads topics as a member of a group. It starts at the beginning if
// the group has no position yet, reads only committed records, and allows partitions to be reassigned only between two
// polls. The caller has to commit the position.
func MemberOptions(name, group string, topics []string, session time.Duration) []kgo.Opt {
	return []kgo.Opt{
		kgo.ClientID(name), kgo.ConsumerGroup(group), kgo.ConsumeTopics(topics...), kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()),
		kgo.FetchIsolationLevel(kgo.ReadCommitted()), kgo.DisableAutoCommit(), kgo.BlockRebalanceOnPoll(),
		kgo.SessionTimeout(session), kgo.HeartbeatInterval(min(session/6, time.Second)),
	}
}

// Pages returns the HTTP pages that all programs have, to which more can be added: /healthz, and /metrics with the
// metrics of collect.
func Pages(collect func(chan<- prometheus.Metric)) *http.ServeMux {
	registry := prometheus.NewRegistry()
	registry.MustRegister(collector(collect))
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write([]byte("ok\n")) })
	mux.Handle("GET /metrics", promhttp.HandlerFor(registry, promhttp.HandlerOpts{}))
	return mux
}

type collector func(chan<- prometheus.Metric)

// Describe implements prometheus.Collector.
func (c collector) Describe(to chan<- *prometheus.Desc) { prometheus.DescribeByCollect(c, to) }

// Collect implements prometheus.Collector.
func (c collector) Collect(to chan<- prometheus.Metric) { c(to) }

// Say responds with a value as JSON.
func Say(w http.ResponseWriter, value any) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(value)
}
