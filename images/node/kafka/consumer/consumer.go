// Package consumer reads a topic as a member of a consumer group. Each partition is read by one member, and the brokers
// store the group's position in it. The consumer's work is to report the records to a counter.
//
//	c, err := consumer.New(consumer.Options{Group: "billing", Topics: []string{"orders"}, Brokers: brokers, Deliver: consumer.HTTP("http://counter:8080")})
//	err = c.Serve(ctx, listener)
package consumer

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/ddsctl/ddsctl/images/node/kafka"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Options configures a Consumer.
type Options struct {
	// Name identifies the member in the output of Kafka's tools.
	Name    string
	Brokers []string
	Group   string
	Topics  []string
	// Commit is when the position is committed: CommitAfter or CommitBefore the work.
	Commit string
	// Batch is the maximum number of records per batch; 0 means 100.
	Batch int
	// Every is the minimum time between two commits with CommitAfter; 0 commits after each batch.
	Every time.Duration
	// Work is the duration of the work for each record.
	Work time.Duration
	// Session is how long the group waits for a member's heartbeat before it reassigns the member's partitions; 0 means
	// 6 s.
	Session time.Duration
	// Balance is how partitions are reassigned: BalanceSticky or BalanceRange.
	Balance string
	// Deliver does the work for a batch of records. Its ctx ends two seconds after the consumer's.
	Deliver func(ctx context.Context, records []kafka.Record) error
	Log     *slog.Logger // nil discards the log
}

// The values of Options.Commit and Options.Balance.
const (
	CommitAfter  = "after"  // if a member dies in between, others repeat some of its work
	CommitBefore = "before" // if a member dies in between, some of its work is lost
	// BalanceSticky lets members keep most of their partitions, and continue with them during the reassignment.
	BalanceSticky = "sticky"
	// BalanceRange assigns adjacent partitions to the same member, and stops all members during the reassignment.
	BalanceRange = "range"
)

// Figures are the statistics of a member.
type Figures struct {
	Name       string `json:"name"`
	Partitions int    `json:"partitions"` // currently assigned
	Records    int64  `json:"records"`
	// Foreign is the number of records that another program wrote.
	Foreign int64 `json:"foreign"`
	// Lag is the number of unread records in its partitions, as far as it knows.
	Lag int64 `json:"lag"`
	// Rebalances is how often its partitions changed.
	Rebalances int64 `json:"rebalances"`
	Failed     int64 `json:"failed"` // commits
}

// Consumer reads records. Call Serve only once.
type Consumer struct {
	options Options
	client  *kgo.Client

	mu      sync.Mutex
	figures Figures
	lag     map[partition]int64

	// The partitions can only change between two batches.
	done      map[partition]*kgo.Record // the last processed records whose position is not committed yet
	committed time.Time
}

type partition struct {
	topic  string
	number int32
}

// Time limits of single steps.
const (
	commitTimeout = 3 * time.Second
	deliverGrace  = 2 * time.Second // from the moment when ctx ends
	retryInterval = 200 * time.Millisecond
)

// New returns a member. It joins the group when Serve is called.
func New(o Options) (*Consumer, error) {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.Batch <= 0 {
		o.Batch = 100
	}
	if o.Session <= 0 {
		o.Session = 6 * time.Second
	}
	if o.Commit == "" {
		o.Commit = CommitAfter
	}
	if o.Commit != CommitAfter && o.Commit != CommitBefore {
		return nil, fmt.Errorf("commit %q: it must be %s or %s", o.Commit, CommitAfter, CommitBefore)
	}
	balancer := kgo.CooperativeStickyBalancer()
	switch o.Balance {
	case "", BalanceSticky:
	case BalanceRange:
		balancer = kgo.RangeBalancer()
	default:
		return nil, fmt.Errorf("balance %q: it must be %s or %s", o.Balance, BalanceSticky, BalanceRange)
	}
	c := &Consumer{options: o, figures: Figures{Name: o.Name}, lag: map[partition]int64{}, done: map[partition]*kgo.Record{}}
	client, err := kafka.Client(o.Brokers, append(kafka.MemberOptions(o.Name, o.Group, o.Topics, o.Session),
		kgo.Balancers(balancer), kgo.RebalanceTimeout(10*time.Second), kgo.FetchMaxWait(500*time.Millisecond), kgo.FetchMaxPartitionBytes(256<<10),
		// Partitions are only reassigned between two batches, after the position has been committed.
		kgo.OnPartitionsAssigned(func(_ context.Context, _ *kgo.Client, which map[string][]int32) { c.changed(1, which) }),
		kgo.OnPartitionsRevoked(func(ctx context.Context, _ *kgo.Client, which map[string][]int32) {
			c.commitOffsets(ctx)
			c.changed(-1, which)
		}),
		kgo.OnPartitionsLost(func(_ context.Context, _ *kgo.Client, which map[string][]int32) { c.changed(-1, which) }))...)
	if err != nil {
		return nil, err
	}
	c.client = client
	return c, nil
}

func (c *Consumer) changed(sign int, which map[string][]int32) {
	c.mu.Lock()
	defer c.mu.Unlock()
	n := 0
	for topic, list := range which {
		n += len(list)
		for _, p := range list {
			delete(c.lag, partition{topic, p})
			delete(c.done, partition{topic, p})
		}
	}
	if n == 0 {
		return
	}
	c.figures.Partitions += sign * n
	c.figures.Rebalances++
	c.options.Log.Info("partitions changed", "by", sign*n, "now", c.figures.Partitions)
}

// Figures returns the current statistics.
func (c *Consumer) Figures() Figures {
	c.mu.Lock()
	defer c.mu.Unlock()
	f := c.figures
	for _, lag := range c.lag {
		f.Lag += lag
	}
	return f
}

// Serve reads records, and handles HTTP requests on listener, until ctx ends. Then it leaves the group.
func (c *Consumer) Serve(ctx context.Context, listener net.Listener) error {
	defer c.client.CloseAllowingRebalance()
	return kafka.Serve(ctx, listener, c.Handler(), func(ctx context.Context) error { c.read(ctx); return nil })
}

func (c *Consumer) read(ctx context.Context) {
	for ctx.Err() == nil {
		c.batch(ctx)
		c.client.AllowRebalance()
	}
	last, cancel := context.WithTimeout(context.WithoutCancel(ctx), commitTimeout)
	defer cancel()
	c.commitOffsets(last) // it leaves, and its successor must continue at the right position
}

// batch polls for records, processes them and commits their offsets.
func (c *Consumer) batch(ctx context.Context) {
	fetches := kafka.Poll(ctx, c.client.PollRecords, c.options.Batch,
		c.options.Log)
	records := fetches.Records()
	if c.options.Commit == CommitBefore { // at most once
		c.advanceOffsets(fetches)
		if !c.commitOffsets(ctx) {
			return // skips the records rather than risk a duplicate
		}
	}

	if !c.work(ctx, records) {
		return
	}

	if c.options.Commit == CommitAfter { // at least once
		c.advanceOffsets(fetches)
		if time.Since(c.lastCommit()) >= c.options.Every {
			c.commitOffsets(ctx)
		}
	}
}

// commitOffsets commits the offsets after the processed records, and reports whether that succeeded. A failed commit is
// repeated next time. If another member has the partition by then, it continues at the last committed offset.
func (c *Consumer) commitOffsets(ctx context.Context) bool {
	c.mu.Lock()
	var records []*kgo.Record
	for _, r := range c.done {
		records = append(records, r)
	}
	c.mu.Unlock()
	if len(records) == 0 {
		return true
	}
	ctx, cancel := context.WithTimeout(ctx, commitTimeout)
	defer cancel()
	err := c.client.CommitRecords(ctx, records...)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.committed = time.Now()
	if err != nil {
		c.figures.Failed++
		c.options.Log.Warn("cannot commit the position", "error", err)
		return false
	}
	clear(c.done)
	return true
}

func (c *Consumer) lastCommit() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.committed
}

// work processes the records, until it is finished or ctx ends.
func (c *Consumer) work(ctx context.Context, records []*kgo.Record) bool {
	var list []kafka.Record
	for _, r := range records {
		if record, ok := kafka.Read(r.Value); ok {
			list = append(list, record)
		}
	}
	if c.options.Work > 0 && stoppable.Sleep(ctx, c.options.Work*time.Duration(len(list))) != nil {
		return false
	}
	for len(list) > 0 {
		err := c.deliver(ctx, list)
		if err == nil {
			break
		}
		c.options.Log.Warn("cannot deliver", "error", err)
		if stoppable.Sleep(ctx, retryInterval) != nil {
			return false
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.figures.Records += int64(len(list))
	c.figures.Foreign += int64(len(records) - len(list))
	return true
}

// deliver does not stop immediately when ctx ends. If a receiver had accepted the records, but nothing waited for its
// response, the next member would read them again.
func (c *Consumer) deliver(ctx context.Context, list []kafka.Record) error {
	delivering, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(deliverGrace, cancel) })()
	return c.options.Deliver(delivering, list)
}

// advanceOffsets records which records are processed, and how far the consumer lags behind.
func (c *Consumer) advanceOffsets(fetches kgo.Fetches) {
	c.mu.Lock()
	defer c.mu.Unlock()
	fetches.EachPartition(func(p kgo.FetchTopicPartition) {
		if n := len(p.Records); n > 0 {
			c.done[partition{p.Topic, p.Partition}] = p.Records[n-1]
			c.lag[partition{p.Topic, p.Partition}] = max(0, p.HighWatermark-p.Records[n-1].Offset-1)
		}
	})
}
