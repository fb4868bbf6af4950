// Package stage is a step of an event pipeline on Kafka. It reads topics as a member of a group, and a Route decides
// where each record is sent. The patterns of event processing are Routes: Copier, Filter, Splitter, Sharder, Merger.
//
//	s, err := stage.New(stage.Options{Brokers: brokers, Group: "copier", Inputs: []string{"events"}, Route: stage.Copier("archive", "work")})
//	err = s.Serve(ctx, listener)
//
// The output and the new position in the input are committed together in a Kafka transaction, so a stage that dies
// leaves neither. Consumers of its outputs must read only committed records.
package stage

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/ddsctl/ddsctl/images/node/kafka"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Options configures a Stage.
type Options struct {
	// Name identifies the stage, and is the prefix of its transactional ID. Stages that run at the same time need
	// different names.
	Name    string
	Brokers []string
	// Group is the consumer group that shares the inputs.
	Group  string
	Inputs []string
	Route  Route
	// Batch is the maximum number of records per transaction; 0 means 200.
	Batch int
	// Every is the minimum time between the starts of two batches, because each transaction causes some work for the
	// brokers.
	Every time.Duration
	// Work is the duration of the work for each record; SetWork changes it.
	Work time.Duration
	// Plain disables transactions: records are visible as soon as they are sent. If the stage dies, those sent since
	// the last commit are sent again.
	Plain bool
	// Session is how long the group waits for a heartbeat; 0 means 6 s.
	Session time.Duration
	Log     *slog.Logger // nil discards the log
}

// Figures are the statistics of a stage. They only include committed batches.
type Figures struct {
	Name       string `json:"name"`
	In         int64  `json:"in"`
	Out        int64  `json:"out"`
	Dropped    int64  `json:"dropped"`    // read, but not sent
	Batches    int64  `json:"batches"`    // committed
	Undone     int64  `json:"undone"`     // rolled back and repeated
	Partitions int    `json:"partitions"` // unread records of its inputs
}

// Stage is a step of a pipeline. Call Serve only once.
type Stage struct {
	options Options
	client  []kgo.Opt

	mu      sync.Mutex
	figures Figures
	work    time.Duration
}

// Time limits of single steps.
const (
	endTimeout         = 10 * time.Second
	retryInterval      = 200 * time.Millisecond
	transactionTimeout = 20 * time.Second // after this time, the brokers roll back the transaction of a dead stage
	maxBatchTime       = 4 * time.Second  // for one batch: a group does not wait long for a member that is not ready for reassignment
	// MaxWork is the maximum duration of the work for a record.
	MaxWork = 2 * time.Second
)

// New returns a stage. It starts when Serve is called.
func New(o Options) (*Stage, error) {
	if o.Route == nil || len(o.Inputs) == 0 || o.Group == "" {
		return nil, errors.New("a stage needs inputs, a group and a route")
	}
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.Batch <= 0 {
		o.Batch = 200
	}
	if o.Session <= 0 {
		o.Session = 6 * time.Second
	}
	s := &Stage{options: o, figures: Figures{Name: o.Name}}
	if err := s.SetWork(o.Work); err != nil {
		return nil, err
	}
	moved := func(sign int) func(context.Context, *kgo.Client, map[string][]int32) {
		return func(_ context.Context, _ *kgo.Client, which map[string][]int32) {
			s.count(func(f *Figures) {
				for _, list := range which {
					f.Partitions += sign * len(list)
				}
			})
		}
	}
	s.client = append(kafka.ClientOptions(o.Brokers, kafka.MemberOptions(o.Name, o.Group, o.Inputs, o.Session)...),
		kgo.FetchMaxWait(300*time.Millisecond), kgo.RebalanceTimeout(15*time.Second), kgo.ProducerLinger(0), kgo.ProducerBatchCompression(kgo.NoCompression()),
		kgo.OnPartitionsAssigned(moved(1)), kgo.OnPartitionsRevoked(moved(-1)), kgo.OnPartitionsLost(moved(-1)))
	return s, nil
}

// SetWork changes the duration of the work for each record, starting with the next batch.
func (s *Stage) SetWork(each time.Duration) error {
	if each < 0 || each > MaxWork {
		return fmt.Errorf("work of %s per record: it must be from 0s to %s", each, MaxWork)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.work = each
	return nil
}

// next returns the maximum size of the next batch, and the duration of the work for each record.
func (s *Stage) next() (most int, work time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	most = s.options.Batch
	if s.work > 0 {
		most = min(most, max(1, int(maxBatchTime/s.work)))
	}
	return most, s.work
}

func (s *Stage) count(f func(*Figures)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f(&s.figures)
}

// Figures returns the current statistics.
func (s *Stage) Figures() Figures {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.figures
}

// Serve processes records, and handles HTTP requests on listener, until ctx ends. Then it leaves the group.
func (s *Stage) Serve(ctx context.Context, listener net.Listener) error {
	run := s.transactions
	if s.options.Plain {
		run = s.plainly
	}
	return kafka.Serve(ctx, listener, s.Handler(), run)
}

// onward returns the records to send for those that were read.
func (s *Stage) onward(records []*kgo.Record) (out []*kgo.Record, dropped int64) {
	for _, r := range records {
		to := s.options.Route(r.Key)
		if len(to) == 0 {
			dropped++
		}
		for _, topic := range to {
			out = append(out, &kgo.Record{Topic: topic, Key: r.Key, Value: r.Value, Headers: r.Headers})
		}
	}
	return out, dropped
}

// note counts a committed batch.
func (s *Stage) note(in, out int, dropped int64) {
	s.count(func(f *Figures) {
		f.In += int64(in)
		f.Out += int64(out)
		f.Dropped += dropped
		f.Batches++
	})
}

// taken returns the next records. It is not an error if there are none.
func (s *Stage) taken(ctx context.Context, most int, poll func(context.Context, int) kgo.Fetches) []*kgo.Record {
	return kafka.Poll(ctx, poll, most, s.options.Log).Records()
}

// transactions processes batches until ctx ends. Each batch is committed completely or not at all.
func (s *Stage) transactions(ctx context.Context) error {
	for ctx.Err() == nil {
		session, err := kgo.NewGroupTransactSession(append(slices.Clip(s.client), kgo.TransactionalID(s.options.Name), kgo.TransactionTimeout(transactionTimeout))...)
		if err != nil {
			return fmt.Errorf("kafka client: %w", err)
		}
		if err := s.session(ctx, session); err != nil && ctx.Err() == nil {
			s.options.Log.Warn("repeats the batch", "error", err)
			_ = stoppable.Sleep(ctx, retryInterval)
		}
		session.CloseAllowingRebalance()
		s.count(func(f *Figures) { f.Partitions = 0 })
	}
	return nil
}

// session processes batches until ctx ends, or until the outcome of a transaction is unknown. The next session uses the
// same transactional ID, and thereby rolls back any open transaction.
func (s *Stage) session(ctx context.Context, session *kgo.GroupTransactSession) error {
	// This rolls back the open transaction of a previous run. It happens as early as possible, because consumers cannot
	// read past that transaction.
	if _, _, err := session.Client().ProducerID(ctx); err != nil {
		return fmt.Errorf("start as %s: %w", s.options.Name, err)
	}
	for ctx.Err() == nil {
		begin := time.Now()
		most, work := s.next()
		if records := s.taken(ctx, most, session.PollRecords); len(records) > 0 {
			if err := s.transaction(ctx, session, records, work*time.Duration(len(records))); err != nil {
				return err
			}
		}
		session.AllowRebalance()
		_ = stoppable.Sleep(ctx, s.options.Every-time.Since(begin))
	}
	return nil
}

// transaction processes one batch, whose work takes a given time.
func (s *Stage) transaction(ctx context.Context, session *kgo.GroupTransactSession, records []*kgo.Record, work time.Duration) error {
	if err := session.Begin(); err != nil {
		return fmt.Errorf("start a transaction: %w", err)
	}

	out, dropped := s.onward(records) // applies the stage's Route
	produced := s.produce(ctx, session, out, work)

	// Commits the output and the input's offsets together, or aborts both.
	committed, err := end(ctx, session, produced)
	switch {
	case err != nil:
		return fmt.Errorf("end a transaction: %w", err)
	case committed:
		s.note(len(records), len(out), dropped)
	default:
		s.count(func(f *Figures) { f.Undone++ })
	}
	return nil
}

// produce sends records after the time of their work, and reports whether the brokers have all of them.
func (s *Stage) produce(
	ctx context.Context, session *kgo.GroupTransactSession, out []*kgo.Record, work time.Duration,
) bool {
	if work > 0 && stoppable.Sleep(ctx, work) != nil {
		return false
	}

	err := session.ProduceSync(ctx, out...).FirstErr()
	if err != nil {
		s.options.Log.Warn("cannot send", "error", err)
	}
	return err == nil
}

// end commits or aborts the open transaction, even if ctx has ended.
func end(ctx context.Context, session *kgo.GroupTransactSession, commit bool) (committed bool, err error) {
	last, cancel := context.WithTimeout(context.WithoutCancel(ctx), endTimeout)
	defer cancel()
	return session.End(last, kgo.TransactionEndTry(commit))
}

// plainly processes batches until ctx ends, without transactions. Records are visible as soon as they are sent, and the
// position is committed afterwards.
func (s *Stage) plainly(ctx context.Context) error {
	client, err := kgo.NewClient(s.client...)
	if err != nil {
		return fmt.Errorf("kafka client: %w", err)
	}
	defer client.CloseAllowingRebalance()
	for ctx.Err() == nil {
		begin := time.Now()
		most, work := s.next()
		if records := s.taken(ctx, most, client.PollRecords); len(records) > 0 && s.batch(ctx, client, records, work) {
			bound, cancel := context.WithTimeout(ctx, endTimeout)
			if err := client.CommitRecords(bound, records...); err != nil {
				s.options.Log.Warn("cannot commit the position", "error", err)
			}
			cancel()
		}
		client.AllowRebalance()
		_ = stoppable.Sleep(ctx, s.options.Every-time.Since(begin))
	}
	return nil
}

// batch sends the records one after another, each when its work is done, until all are sent or ctx ends.
func (s *Stage) batch(ctx context.Context, client *kgo.Client, records []*kgo.Record, work time.Duration) bool {
	for i := range records {
		if work > 0 && stoppable.Sleep(ctx, work) != nil {
			return false
		}
		out, dropped := s.onward(records[i : i+1])
		for client.ProduceSync(ctx, out...).FirstErr() != nil {
			if stoppable.Sleep(ctx, retryInterval) != nil {
				return false
			}
		}
		s.note(1, len(out), dropped)
	}
	return true
}
