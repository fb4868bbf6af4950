// Package producer sends numbered records to a topic, and remembers which of them were acknowledged. They can then be
// compared one by one with the records that consumers have read.
//
//	p, err := producer.New(producer.Options{Name: "orders", Brokers: []string{"kafka-1:9092"}, Topic: "orders", Rate: 50, Keys: 100})
//	err = p.Serve(ctx, listener)
package producer

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net"
	"regexp"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/ddsctl/ddsctl/images/node/kafka"
	"github.com/ddsctl/ddsctl/images/node/kafka/numbers"
	"github.com/ddsctl/ddsctl/lib/itemlog"
)

// Options configures a Producer.
type Options struct {
	// Name is the prefix of the producer's sources.
	Name    string
	Brokers []string
	Topic   string
	// Rate is the number of records per second.
	Rate float64
	// Keys is the number of keys, which are used in turn. The key determines the partition. 0 means records without a
	// key.
	Keys int
	// Classes are the prefixes of the keys, which are used in turn; the default is "key".
	Classes []string
	// Items make each record an order for one of them. They are used in turn.
	Items []string
	// Unkeyed puts the key only into the record, not into Kafka's own key field, so the record can go to any partition.
	Unkeyed bool
	// Acks determines which copies must have a record before it counts as acknowledged: AcksAll or AcksLeader.
	Acks string
	// GiveUp is how long sending a record is retried; 0 means forever. It is unknown whether a record that was given up
	// has been written.
	GiveUp time.Duration
	// NameEvery gives every nth record a name, so that it is logged as an item; 0 names none.
	NameEvery int64
	ItemLog   *itemlog.Log // nil discards the events of items
	Log       *slog.Logger // nil discards the log
}

// The values of Options.Acks.
const (
	AcksAll    = "all"    // all in-sync copies
	AcksLeader = "leader" // the leader's copy; the others may never get the record
)

// MaxRate is the maximum rate in records per second. maxWaiting is the maximum number of pending records.
const (
	MaxRate    = 5000
	maxWaiting = 20_000
)

// maxQuantity is the largest quantity of an order.
const maxQuantity = 3

// Status is the producer's status. The numbers refer to its current source.
type Status struct {
	Topic  string  `json:"topic"`
	Source string  `json:"source"`
	Rate   float64 `json:"rate"`
	Paused bool    `json:"paused"`
	Sent   int64   `json:"sent"`
	Acked  int64   `json:"acked"`
	// Waiting is the number of records that were sent, but neither acknowledged nor given up.
	Waiting int64 `json:"waiting"`
	// GivenUp is the number of records that were given up. They may have been written or not.
	GivenUp int64 `json:"given_up"`
	// WaitingSeconds is the age of the oldest pending record.
	WaitingSeconds float64 `json:"waiting_seconds"`
	// LongestSeconds is the longest time until a record was acknowledged or given up.
	LongestSeconds float64 `json:"longest_seconds"`
}

// Acked are the acknowledged numbers of a source.
type Acked struct {
	Status
	Numbers []numbers.Range `json:"numbers"`
}

// Producer sends records. Call Serve only once.
type Producer struct {
	options Options
	client  *kgo.Client
	changed chan struct{} // signals that rate or paused has changed; has room for one signal

	mu      sync.Mutex
	status  Status
	acked   *numbers.Set
	waiting map[*kgo.Record]time.Time
	life    int // number of sources
}

// New returns a Producer. It does not wait for a connection to the brokers.
func New(o Options) (*Producer, error) {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	if o.Rate < 0 || o.Rate > MaxRate {
		return nil, fmt.Errorf("rate %g: it must be from 0 to %d per second", o.Rate, MaxRate)
	}
	options := []kgo.Opt{kgo.DefaultProduceTopic(o.Topic), kgo.ProducerLinger(0), kgo.MaxBufferedRecords(maxWaiting), kgo.RecordDeliveryTimeout(o.GiveUp)}

	// By default, a hash of the record's key chooses its partition.
	if o.Unkeyed {
		roundRobin := kgo.RoundRobinPartitioner()
		options = append(options, kgo.RecordPartitioner(roundRobin))
	}

	switch o.Acks {
	case "", AcksAll: // each record is written once, no matter how often it is sent
	case AcksLeader:
		options = append(options, kgo.RequiredAcks(kgo.LeaderAck()), kgo.DisableIdempotentWrite())
	default:
		return nil, fmt.Errorf("acks %q: it must be %s or %s", o.Acks, AcksAll, AcksLeader)
	}
	client, err := kafka.Client(o.Brokers, options...)
	if err != nil {
		return nil, err
	}
	p := &Producer{options: o, client: client, changed: make(chan struct{}, 1), status: Status{Topic: o.Topic, Rate: o.Rate}}
	p.Begin()
	return p, nil
}

// Begin starts a new source, whose numbers start at 1. Pending records of the old source no longer count.
func (p *Producer) Begin() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.life++
	p.acked, p.waiting = &numbers.Set{}, map[*kgo.Record]time.Time{}
	p.status = Status{Topic: p.status.Topic, Rate: p.status.Rate, Paused: p.status.Paused,
		Source: fmt.Sprintf("%s-%d-%d", p.options.Name, time.Now().UnixMilli(), p.life)}
}

// SetRate changes the rate, in records per second.
func (p *Producer) SetRate(rate float64) error {
	if !(rate >= 0 && rate <= MaxRate) {
		return fmt.Errorf("rate %g: it must be from 0 to %d per second", rate, MaxRate)
	}
	p.mu.Lock()
	p.status.Rate = rate
	p.mu.Unlock()
	p.tell()
	return nil
}

// Pause stops sending or resumes it. Pending records are still delivered.
func (p *Producer) Pause(pause bool) {
	p.mu.Lock()
	p.status.Paused = pause
	p.mu.Unlock()
	p.tell()
}

func (p *Producer) tell() {
	select {
	case p.changed <- struct{}{}:
	default:
	}
}

// Status returns the current status.
func (p *Producer) Status() Status {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.now()
}

// now returns the current status. The caller holds mu.
func (p *Producer) now() Status {
	s := p.status
	s.Acked, s.Waiting = p.acked.Len(), int64(len(p.waiting))
	now := time.Now()
	for _, since := range p.waiting {
		s.WaitingSeconds = max(s.WaitingSeconds, now.Sub(since).Seconds())
	}
	return s
}

// Acked returns the acknowledged records of the current source: all of them, or those whose key matches.
func (p *Producer) Acked(match *regexp.Regexp) Acked {
	p.mu.Lock()
	defer p.mu.Unlock()
	of := p.acked
	if match != nil {
		of = &numbers.Set{}
		for _, r := range p.acked.Ranges() {
			for n := r.First; n <= r.Last; n++ {
				if match.Match(p.key(n)) {
					of.Add(n)
				}
			}
		}
	}
	return Acked{Status: p.now(), Numbers: of.Ranges()}
}

// Serve sends records, and handles HTTP requests on listener, until ctx ends.
func (p *Producer) Serve(ctx context.Context, listener net.Listener) error {
	defer p.client.Close()
	return kafka.Serve(ctx, listener, p.Handler(), func(ctx context.Context) error { p.send(ctx); return nil })
}

// send sends records at the configured rate. If it falls behind, for example because the process was paused, it catches
// up by at most one second's worth of records.
func (p *Producer) send(ctx context.Context) {
	next := time.Now()
	for ctx.Err() == nil {
		s := p.Status()
		if s.Paused || s.Rate == 0 {
			select {
			case <-p.changed:
			case <-ctx.Done():
			}
			next = time.Now()
			continue
		}
		now := time.Now()
		if next.Before(now.Add(-time.Second)) {
			next = now
		}
		timer := time.NewTimer(next.Sub(now))
		select {
		case <-timer.C:
			p.one(ctx)
			next = next.Add(time.Duration(float64(time.Second) / s.Rate))
		case <-p.changed:
			timer.Stop()
			next = time.Now()
		case <-ctx.Done():
			timer.Stop()
		}
	}
}

// key returns the key of a record: CLASS-N, or "" if records have no keys.
func (p *Producer) key(number int64) []byte {
	if p.options.Keys <= 0 {
		return nil
	}
	class := "key"
	if n := int64(len(p.options.Classes)); n > 0 {
		class = p.options.Classes[number%n]
	}
	return fmt.Appendf(nil, "%s-%d", class, number%int64(p.options.Keys))
}

// one sends a single record. Its acknowledgement arrives later.
func (p *Producer) one(ctx context.Context) {
	p.mu.Lock()
	if p.status.Paused || len(p.waiting) >= maxWaiting {
		p.mu.Unlock()
		return // the brokers are unreachable, and more records would only fill the memory
	}
	p.status.Sent++
	life, number, now := p.life, p.status.Sent, time.Now()
	key := p.key(number)
	content := kafka.Record{Source: p.status.Source, Number: number, Key: string(key), Sent: now}
	if n := int64(len(p.options.Items)); n > 0 {
		content.Item, content.Quantity = p.options.Items[number%n], 1+number/n%maxQuantity
	}
	if every := p.options.NameEvery; every > 0 && number%every == 0 {
		content.Name = kafka.ItemName(content.Source, number)
	}
	value, err := json.Marshal(content)
	record := &kgo.Record{Key: key, Value: value}
	if p.options.Unkeyed {
		record.Key = nil
	}
	p.waiting[record] = now
	p.mu.Unlock()
	if err != nil {
		p.options.Log.Error("cannot send", "number", number, "error", err) // it remains pending, so the status shows it
		return
	}
	p.noteSent(content.Name, content.Key)
	p.client.Produce(ctx, record, func(_ *kgo.Record, err error) {
		p.mu.Lock()
		defer p.mu.Unlock()
		if life != p.life {
			return
		}
		delete(p.waiting, record)
		p.status.LongestSeconds = max(p.status.LongestSeconds, time.Since(now).Seconds())
		if err != nil {
			p.status.GivenUp++
			p.options.Log.Warn("given up", "number", number, "error", err)
			return
		}
		p.acked.Add(number)
	})
}
