// Package topics creates the topics of a lab as soon as its brokers are available.
//
//	err := topics.Make(ctx, client, []topics.Topic{{Name: "orders", Partitions: 6, Copies: 3, InSync: 2}})
package topics

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Topic is the configuration of a topic.
type Topic struct {
	Name       string
	Partitions int32
	Copies     int16 // of each partition
	// InSync is how many copies must have a record before it is acknowledged to a producer that requests
	// acknowledgements from all copies.
	InSync int
}

// Parse parses NAME:PARTITIONS:COPIES[:INSYNC]. The default of INSYNC is 1.
func Parse(text string) (Topic, error) {
	words := strings.Split(text, ":")
	wrong := fmt.Errorf("topic %q: it must have the form NAME:PARTITIONS:COPIES[:INSYNC], for example orders:6:3:2", text)
	if len(words) < 3 || len(words) > 4 || words[0] == "" {
		return Topic{}, wrong
	}
	var numbers [3]int
	numbers[2] = 1
	for i, word := range words[1:] {
		n, err := strconv.Atoi(word)
		if err != nil || n < 1 || n > 1000 {
			return Topic{}, wrong
		}
		numbers[i] = n
	}
	t := Topic{Name: words[0], Partitions: int32(numbers[0]), Copies: int16(numbers[1]), InSync: numbers[2]}
	if t.InSync > int(t.Copies) {
		return Topic{}, fmt.Errorf("topic %q: %d in-sync copies are impossible with %d copies", text, t.InSync, t.Copies)
	}
	return t, nil
}

// retryInterval is the pause between two attempts.
const retryInterval = 200 * time.Millisecond

// Make creates the topics that do not exist. It waits until there are as many brokers as copies, until all copies of
// each partition are in sync, and until the first copy is the leader. This is the initial state, and the brokers return
// to it some time after one of them has restarted. Make also looks up coordinators, so that the brokers create their
// internal topics for consumer offsets and transactions before the first client needs them.
func Make(ctx context.Context, client *kgo.Client, topics []Topic) error {
	brokers := 0
	for _, t := range topics {
		brokers = max(brokers, int(t.Copies))
	}
	err := until(ctx, func() error {
		answer, err := kmsg.NewPtrMetadataRequest().RequestWith(ctx, client)
		if err == nil && len(answer.Brokers) < brokers {
			err = fmt.Errorf("%d of %d brokers are available", len(answer.Brokers), brokers)
		}
		return err
	})
	if err != nil {
		return err
	}
	// With the first request, the brokers start to create their internal topics, while the topics below are created.
	for _, of := range coordinators {
		_ = coordinated(ctx, client, of)
	}
	if err := until(ctx, func() error { return create(ctx, client, topics) }); err != nil {
		return err
	}
	if err := until(ctx, func() error { return whole(ctx, client, topics) }); err != nil {
		return err
	}
	for _, of := range coordinators {
		if err := until(ctx, func() error { return coordinated(ctx, client, of) }); err != nil {
			return fmt.Errorf("coordinator of %s: %w", of.what, err)
		}
	}
	return nil
}

// until retries until it succeeds, there is a permanent error, or ctx ends.
func until(ctx context.Context, try func() error) error {
	for {
		err := try()
		var final *finalError
		if err == nil || errors.As(err, &final) {
			return err
		}
		if stoppable.Sleep(ctx, retryInterval) != nil {
			return fmt.Errorf("%w: %w", ctx.Err(), err)
		}
	}
}

// finalError is a permanent error: retrying does not help.
type finalError struct{ error }

func create(ctx context.Context, client *kgo.Client, topics []Topic) error {
	request := kmsg.NewPtrCreateTopicsRequest()
	request.TimeoutMillis = 10_000
	for _, t := range topics {
		topic := kmsg.NewCreateTopicsRequestTopic()
		topic.Topic = t.Name
		topic.NumPartitions = t.Partitions
		topic.ReplicationFactor = t.Copies

		// With fewer in-sync replicas, writes with acks=all are rejected.
		config := kmsg.NewCreateTopicsRequestTopicConfig()
		config.Name = "min.insync.replicas"
		config.Value = new(strconv.Itoa(t.InSync))
		topic.Configs = append(topic.Configs, config)
		request.Topics = append(request.Topics, topic)
	}
	answer, err := request.RequestWith(ctx, client)
	if err != nil {
		return err
	}
	var again error
	for _, made := range answer.Topics {
		err := kerr.ErrorForCode(made.ErrorCode)
		if err == nil || errors.Is(err, kerr.TopicAlreadyExists) {
			continue
		}
		err = fmt.Errorf("topic %s: %w", made.Topic, err)
		if !kerr.IsRetriable(err) && !errors.Is(err, kerr.InvalidReplicationFactor) { // the brokers return this error while some of them are missing
			return &finalError{err}
		}
		again = err
	}
	return again
}

func whole(ctx context.Context, client *kgo.Client, topics []Topic) error {
	request := kmsg.NewPtrMetadataRequest()
	copies := map[string]int{}
	for _, t := range topics {
		copies[t.Name] = int(t.Copies)
		topic := kmsg.NewMetadataRequestTopic()
		topic.Topic = new(t.Name)
		request.Topics = append(request.Topics, topic)
	}
	answer, err := request.RequestWith(ctx, client)
	if err != nil {
		return err
	}
	if len(answer.Topics) != len(copies) {
		return fmt.Errorf("%d of %d topics exist", len(answer.Topics), len(copies))
	}
	for _, topic := range answer.Topics {
		if topic.Topic == nil || kerr.ErrorForCode(topic.ErrorCode) != nil {
			return errors.New("not all topics exist yet")
		}
		for _, p := range topic.Partitions {
			if has, wanted := len(p.Replicas), copies[*topic.Topic]; has > 0 && has < wanted {
				return &finalError{fmt.Errorf("topic %s exists already with %d of %d copies: "+
					"use --alter to add the others", *topic.Topic, has, wanted)}
			}
			if p.Leader < 0 || len(p.ISR) < copies[*topic.Topic] {
				return fmt.Errorf("topic %s: partition %d has %d of %d copies", *topic.Topic, p.Partition, len(p.ISR), copies[*topic.Topic])
			}
			if len(p.Replicas) > 0 && p.Leader != p.Replicas[0] {
				return fmt.Errorf("topic %s: the leader of partition %d is %d, not its first copy", *topic.Topic, p.Partition, p.Leader)
			}
		}
	}
	return nil
}

// coordinator is the type of a coordinator, as defined by the protocol.
type coordinator struct {
	what string
	kind int8
}

var coordinators = []coordinator{{"groups", 0}, {"transactions", 1}}

func coordinated(ctx context.Context, client *kgo.Client, of coordinator) error {
	request := kmsg.NewPtrFindCoordinatorRequest()
	request.CoordinatorType = of.kind
	request.CoordinatorKey, request.CoordinatorKeys = "any", []string{"any"}
	answer, err := request.RequestWith(ctx, client)
	if err != nil {
		return err
	}
	code := answer.ErrorCode
	for _, c := range answer.Coordinators {
		code = c.ErrorCode
	}
	return kerr.ErrorForCode(code)
}
