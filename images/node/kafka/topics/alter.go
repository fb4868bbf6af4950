package topics

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Alter is like Make, but also gives existing topics their Copies and InSync. They keep their records, their leaders
// and their number of partitions, and stay in use meanwhile.
func Alter(ctx context.Context, client *kgo.Client, topics []Topic) error {
	if err := until(ctx, func() error { return reassign(ctx, client, topics) }); err != nil {
		return err
	}
	if err := Make(ctx, client, topics); err != nil {
		return err
	}

	// This comes last, because writes would be rejected until the new copies are in sync.
	return until(ctx, func() error { return setInSync(ctx, client, topics) })
}

// reassign asks the brokers to add or remove copies, as kafka-reassign-partitions does. It returns an error until each
// existing partition has the right number.
func reassign(ctx context.Context, client *kgo.Client, topics []Topic) error {
	metadata, err := kmsg.NewPtrMetadataRequest().RequestWith(ctx, client)
	if err != nil {
		return err
	}
	var brokers []int32
	for _, b := range metadata.Brokers {
		brokers = append(brokers, b.NodeID)
	}

	request := kmsg.NewPtrAlterPartitionAssignmentsRequest()
	for _, existing := range metadata.Topics {
		at := slices.IndexFunc(topics, func(t Topic) bool { return existing.Topic != nil && t.Name == *existing.Topic })
		if at < 0 {
			continue
		}
		moves, err := movesOf(existing.Partitions, int(topics[at].Copies), brokers)
		if err != nil {
			return err
		}
		if len(moves) > 0 {
			request.Topics = append(request.Topics,
				kmsg.AlterPartitionAssignmentsRequestTopic{Topic: topics[at].Name, Partitions: moves})
		}
	}
	if len(request.Topics) == 0 {
		return nil
	}

	response, err := request.RequestWith(ctx, client)
	if err != nil {
		return err
	}
	problems := []error{errors.New("the partitions are not reassigned yet"), kerr.ErrorForCode(response.ErrorCode)}
	for _, topic := range response.Topics {
		for _, p := range topic.Partitions {
			problems = append(problems, kerr.ErrorForCode(p.ErrorCode))
		}
	}
	return errors.Join(problems...)
}

type move = kmsg.AlterPartitionAssignmentsRequestTopicPartition

// movesOf returns the new replicas of the partitions that have too few or too many. Each one keeps its first replicas.
func movesOf(partitions []kmsg.MetadataResponseTopicPartition, copies int, brokers []int32) ([]move, error) {
	var moves []move
	for _, p := range partitions {
		if len(p.Replicas) == copies {
			continue
		}

		replicas := slices.Clone(p.Replicas)
		for i := range brokers {
			if broker := brokers[(i+int(p.Partition))%len(brokers)]; !slices.Contains(replicas, broker) {
				replicas = append(replicas, broker)
			}
		}
		if len(replicas) < copies {
			return nil, fmt.Errorf("%d of %d brokers are available", len(replicas), copies)
		}
		moves = append(moves, move{Partition: p.Partition, Replicas: replicas[:copies]})
	}
	return moves, nil
}

func setInSync(ctx context.Context, client *kgo.Client, topics []Topic) error {
	request := kmsg.NewPtrIncrementalAlterConfigsRequest()
	for _, t := range topics {
		request.Resources = append(request.Resources, kmsg.IncrementalAlterConfigsRequestResource{
			ResourceType: kmsg.ConfigResourceTypeTopic,
			ResourceName: t.Name,
			Configs: []kmsg.IncrementalAlterConfigsRequestResourceConfig{
				{Name: "min.insync.replicas", Value: new(strconv.Itoa(t.InSync))}, // the default operation sets it
			},
		})
	}

	response, err := request.RequestWith(ctx, client)
	if err != nil {
		return err
	}
	for _, resource := range response.Resources {
		if err := kerr.ErrorForCode(resource.ErrorCode); err != nil {
			return fmt.Errorf("set min.insync.replicas of topic %s: %w", resource.ResourceName, err)
		}
	}
	return nil
}
