package protocol

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// kafka connects to a Kafka cluster through the target, the first broker. Here, a Conn is a client with connections to
// the brokers that it is directed to. Like every Kafka client, it finds the new leader of a partition itself. The loss
// of a broker therefore appears as latency, and as errors only if the timeout ends first.
type kafka struct {
	config Config
	topic  string
}

func newKafka(config Config) (Protocol, error) {
	topic, _, _ := strings.Cut(strings.Trim(config.Target.Path, "/"), "?")
	return &kafka{config: config, topic: topic}, nil
}

type kafkaOp struct {
	consume bool
	topic   string
	acks    string
	value   template
}

// Compile prepares an operation.
func (p *kafka) Compile(op workload.Operation) (any, error) {
	topic := op.Topic
	if topic == "" {
		topic = p.topic
	}
	if topic == "" {
		return nil, errors.New("the target needs a topic, for example kafka://host:9092/topic")
	}
	switch op.Operation {
	case workload.Produce:
		op.Body = cmp.Or(op.Body, "{value}")
		return &kafkaOp{topic: topic, acks: op.Acks, value: bodyTemplate(op, p.config.Names)}, nil
	case workload.Consume:
		return &kafkaOp{topic: topic, consume: true}, nil
	}
	return nil, unknownOperation(workload.Kafka, op)
}

// Open asks the first broker for the cluster's metadata, so that a missing broker is noticed immediately.
func (p *kafka) Open(ctx context.Context) (Conn, error) {
	c := &kafkaConn{config: p.config, producers: map[string]*kgo.Client{}, consumers: map[string]*kgo.Client{}}
	client, err := c.client()
	if err != nil {
		return nil, err
	}
	defer client.Close()
	ctx, cancel := context.WithTimeout(ctx, p.config.Timeout)
	defer cancel()
	if err := client.Ping(ctx); err != nil {
		return nil, c.failure(ctx, err)
	}
	return c, nil
}

type kafkaConn struct {
	config    Config
	producers map[string]*kgo.Client // by acks
	consumers map[string]*kgo.Client // by topic; each keeps fetched records that no request has consumed yet

	mu     sync.Mutex
	broken error // error of the last attempt to reach a broker; nil if it succeeded
	all    []*kgo.Client
	closed bool
}

// client returns a new client of the cluster.
func (c *kafkaConn) client(options ...kgo.Opt) (*kgo.Client, error) {
	client, err := kgo.NewClient(append([]kgo.Opt{
		kgo.SeedBrokers(c.config.Target.Address()),
		kgo.ClientID("ddsctl"),
		kgo.Dialer(func(ctx context.Context, _, address string) (net.Conn, error) {
			dial := c.config.Dial
			if dial == nil {
				dial = (&net.Dialer{Timeout: c.config.Timeout}).DialContext
			}
			conn, err := dial(ctx, "tcp", address)
			c.reached(err)
			return conn, err
		}),
		kgo.RetryTimeout(c.config.Timeout),
		kgo.RequestTimeoutOverhead(min(max(c.config.Timeout, 100*time.Millisecond), 15*time.Minute)),
		// These settings find a new leader quickly. The defaults are meant for programs that run for weeks.
		kgo.MetadataMinAge(100 * time.Millisecond),
		kgo.RetryBackoffFn(func(failures int) time.Duration {
			return min(20*time.Millisecond<<min(failures, 4), 250*time.Millisecond)
		}),
		kgo.DisableClientMetrics(),
	}, options...)...)
	if err != nil {
		return nil, fmt.Errorf("kafka client: %w", err)
	}
	return client, nil
}

func (c *kafkaConn) reached(err error) {
	if errors.Is(err, context.Canceled) {
		return // a closed client
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.broken = err
}

// keep registers a client, so that Close closes it.
func (c *kafkaConn) keep(client *kgo.Client) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		client.Close()
		return net.ErrClosed
	}
	c.all = append(c.all, client)
	return nil
}

// Do appends a record and waits for its acknowledgement, or consumes the next records.
func (c *kafkaConn) Do(ctx context.Context, r *Request, answer *Answer) error {
	op := r.Op.(*kafkaOp)
	ctx, cancel := context.WithTimeout(ctx, c.config.Timeout)
	defer cancel()
	if op.consume {
		return c.consume(ctx, op, answer)
	}
	return c.produce(ctx, op, r)
}

func (c *kafkaConn) produce(ctx context.Context, op *kafkaOp, r *Request) error {
	client, err := c.producer(op.acks)
	if err != nil {
		return err
	}
	// The client may keep a record after the request has stopped waiting for it.
	record := &kgo.Record{Topic: op.topic, Key: append([]byte(nil), r.Key...), Value: op.value.append(nil, r)}
	done := make(chan error, 1)
	client.Produce(ctx, record, func(_ *kgo.Record, err error) { done <- err })
	select {
	case err := <-done:
		return c.failure(ctx, err)
	case <-ctx.Done(): // the client checks its contexts only now and then
		return c.failure(ctx, ctx.Err())
	}
}

func (c *kafkaConn) producer(acks string) (*kgo.Client, error) {
	if client := c.producers[acks]; client != nil {
		return client, nil
	}
	required := kgo.AllISRAcks()
	switch acks {
	case "leader":
		required = kgo.LeaderAck()
	case "none":
		required = kgo.NoAck()
	}
	client, err := c.client(kgo.RequiredAcks(required), kgo.DisableIdempotentWrite(), kgo.ProducerLinger(0),
		kgo.AllowAutoTopicCreation(), kgo.RecordDeliveryTimeout(max(c.config.Timeout, time.Second)),
		kgo.ProduceRequestTimeout(max(c.config.Timeout, 100*time.Millisecond)))
	if err != nil {
		return nil, err
	}
	if err := c.keep(client); err != nil {
		return nil, err
	}
	c.producers[acks] = client
	return client, nil
}

const (
	// consumeWait is how long a consumer waits for new records. Then the read counts as a miss.
	consumeWait = 250 * time.Millisecond
	// consumeBatch is the maximum number of records per request.
	consumeBatch = 100
)

func (c *kafkaConn) consume(ctx context.Context, op *kafkaOp, answer *Answer) error {
	consumer, err := c.consumer(op.topic)
	if err != nil {
		return err
	}
	limited, cancel := context.WithTimeout(ctx, min(consumeWait, c.config.Timeout))
	defer cancel()
	fetches := consumer.PollRecords(limited, consumeBatch)
	if fetches.NumRecords() > 0 {
		answer.Found = FoundHit
		return nil
	}
	if err := fetches.Err0(); err != nil && limited.Err() == nil {
		return c.failure(ctx, err)
	}
	for _, e := range fetches.Errors() {
		if !errors.Is(e.Err, context.DeadlineExceeded) && !errors.Is(e.Err, context.Canceled) {
			return c.failure(ctx, e.Err)
		}
	}
	if err := c.unreachable(); err != nil {
		return err
	}
	answer.Found = FoundMiss
	return ctx.Err()
}

func (c *kafkaConn) consumer(topic string) (*kgo.Client, error) {
	if consumer := c.consumers[topic]; consumer != nil {
		return consumer, nil
	}
	client, err := c.client(kgo.ConsumeTopics(topic), kgo.ConsumeStartOffset(kgo.NewOffset().AtStart()), kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()),
		kgo.FetchMaxWait(consumeWait), kgo.FetchMaxBytes(1<<20), kgo.FetchMaxPartitionBytes(256<<10))
	if err != nil {
		return nil, err
	}
	if err := c.keep(client); err != nil {
		return nil, err
	}
	c.consumers[topic] = client
	return client, nil
}

// unreachable returns the error of the last attempt to reach a broker, or nil if it succeeded.
func (c *kafkaConn) unreachable() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.broken
}

// failure classifies an error of the client.
func (c *kafkaConn) failure(ctx context.Context, err error) error {
	var answered *kerr.Error
	switch {
	case err == nil:
		return nil
	case errors.As(err, &answered):
		return &Failure{Kind: KindServer, Text: answered.Error()}
	case errors.Is(err, kgo.ErrClientClosed):
		return &outcome{err: net.ErrClosed, broken: true}
	}
	// A client that retried until the end reports a timeout. why is the error of the last attempt.
	if cause := c.unreachable(); cause != nil && !errors.Is(ctx.Err(), context.Canceled) {
		return &outcome{err: fmt.Errorf("%w (%v)", cause, err)} //nolint:errorlint // the kind is the cause's
	}
	if errors.Is(err, kgo.ErrRecordTimeout) || errors.Is(err, kgo.ErrRecordRetries) {
		err = fmt.Errorf("%w: %w", context.DeadlineExceeded, err)
	}
	if KindOf(err) == KindOther { // the client's errors for invalid responses have no type
		return &Failure{Kind: KindProtocol, Text: err.Error()}
	}
	return &outcome{err: err}
}

// Close closes the client and its connections.
func (c *kafkaConn) Close() error {
	c.mu.Lock()
	all := c.all
	c.all, c.closed = nil, true
	c.mu.Unlock()
	for _, client := range all {
		client.Close()
	}
	return nil
}
