package reader

import (
	"context"
	"encoding/base64"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// maxOffsets limits the size of a Reading. A broker with more reports none, because a part would give a wrong lag.
const maxOffsets = 5000

func topicID(id [16]byte) string { return base64.RawURLEncoding.EncodeToString(id[:]) }

// kafkaOffsets returns the ends of the partitions that a broker leads, and the commits of the groups that it
// coordinates. It leaves out what the broker does not report in time.
func kafkaOffsets(ctx context.Context, broker kmsg.Requestor, m *kmsg.MetadataResponse, self int32) []component.Offset {
	ctx, cancel := context.WithTimeout(ctx, extraTimeout)
	defer cancel()
	ids := map[string]string{}
	request := kmsg.NewPtrListOffsetsRequest()
	for _, t := range m.Topics {
		if t.Topic == nil || t.IsInternal {
			continue
		}
		ids[*t.Topic] = topicID(t.TopicID)
		led := kmsg.ListOffsetsRequestTopic{Topic: *t.Topic}
		for _, p := range t.Partitions {
			if p.Leader == self {
				partition := kmsg.NewListOffsetsRequestTopicPartition()
				partition.Partition, partition.Timestamp = p.Partition, -1 // the end
				led.Partitions = append(led.Partitions, partition)
			}
		}
		if len(led.Partitions) > 0 {
			request.Topics = append(request.Topics, led)
		}
	}
	offsets := slices.Concat(kafkaCommits(ctx, broker, ids), kafkaEnds(ctx, broker, request, ids))
	if len(offsets) > maxOffsets {
		return nil
	}
	return offsets
}

// kafkaEnds returns the ends of the partitions in the request. ids contains the IDs of the topics by name.
func kafkaEnds(
	ctx context.Context, broker kmsg.Requestor, request *kmsg.ListOffsetsRequest, ids map[string]string,
) []component.Offset {
	response, err := request.RequestWith(ctx, broker)
	if err != nil {
		return nil
	}
	var ends []component.Offset
	for _, t := range response.Topics {
		for _, p := range t.Partitions {
			if p.ErrorCode == 0 && p.Offset >= 0 {
				ends = append(ends, component.Offset{Topic: ids[t.Topic], Partition: p.Partition, At: p.Offset})
			}
		}
	}
	return ends
}

// kafkaCommits returns the commits of the broker's groups. It needs Kafka 3.0, which can report several groups at once.
func kafkaCommits(ctx context.Context, broker kmsg.Requestor, ids map[string]string) []component.Offset {
	listed, err := kmsg.NewPtrListGroupsRequest().RequestWith(ctx, broker)
	if err != nil || len(listed.Groups) == 0 {
		return nil
	}
	request := kmsg.NewPtrOffsetFetchRequest()
	for _, g := range listed.Groups {
		group := kmsg.NewOffsetFetchRequestGroup() // all topics
		group.Group = g.Group
		request.Groups = append(request.Groups, group)
	}
	response, err := request.RequestWith(ctx, broker)
	if err != nil {
		return nil
	}
	var commits []component.Offset
	for _, g := range response.Groups {
		for _, t := range g.Topics {
			id, named := ids[t.Topic]
			if !named { // newer responses contain only the ID
				id = topicID(t.TopicID)
			}
			for _, p := range t.Partitions {
				if g.Group != "" && p.ErrorCode == 0 && p.Offset >= 0 {
					commit := component.Offset{Topic: id, Partition: p.Partition, Group: g.Group, At: p.Offset}
					commits = append(commits, commit)
				}
			}
		}
	}
	return commits
}
