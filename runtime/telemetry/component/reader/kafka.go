package reader

import (
	"context"
	"fmt"
	"net"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// kafka asks one broker for the cluster's metadata: the brokers, the partitions that this broker leads, and those that
// lack replicas. The broker's role comes from the quorum of the controllers.
type kafka struct{}

func (kafka) DefaultPort() uint16 { return 9092 }

func (kafka) Read(ctx context.Context, dial Dialer, target Target) (component.Reading, error) {
	// Only this broker is queried: whatever address it advertises, the connection goes to target.
	toTarget := func(ctx context.Context, network, _ string) (net.Conn, error) {
		return dial.DialContext(ctx, network, target.Address)
	}
	client, err := kgo.NewClient(kgo.SeedBrokers(target.Address), kgo.Dialer(toTarget), kgo.RequestRetries(0),
		kgo.WithContext(ctx), kgo.RequestTimeoutOverhead(time.Second))
	if err != nil {
		return component.Reading{}, fmt.Errorf("kafka: %w", err)
	}
	defer client.Close()
	request := kmsg.NewPtrMetadataRequest() // all topics
	response, err := request.RequestWith(ctx, client)
	if err != nil {
		return component.Reading{}, fmt.Errorf("kafka: %w", err)
	}
	host, _, err := net.SplitHostPort(target.Address)
	if err != nil {
		return component.Reading{}, fmt.Errorf("kafka: %w", err)
	}
	self := brokerID(response, append([]string{host}, target.Names...))
	reading := kafkaReading(response, self)
	if self < 0 {
		return reading, nil
	}
	if leader := quorumLeader(ctx, client.SeedBrokers()[0]); leader == self {
		reading.Role = "controller"
	} else if leader >= 0 {
		reading.Role = "broker"
	}
	reading.Offsets = kafkaOffsets(ctx, client.SeedBrokers()[0], response, self)
	reading.Groups = kafkaGroups(ctx, client.SeedBrokers()[0], reading.Offsets)
	return reading, nil
}

// brokerID returns the ID of the only broker that advertises one of the hosts, or -1.
func brokerID(m *kmsg.MetadataResponse, hosts []string) int32 {
	matching := slices.DeleteFunc(slices.Clone(m.Brokers), func(b kmsg.MetadataResponseBroker) bool {
		return !slices.Contains(hosts, b.Host)
	})
	if len(matching) != 1 {
		return -1
	}
	return matching[0].NodeID
}

// extraTimeout limits the requests besides that for the metadata. It is short, because a broker holds some of them back
// while there is no active controller, and the other figures matter most at that time.
const extraTimeout = 500 * time.Millisecond

// quorumLeader returns the ID of the active controller, or -1 if it is unknown. The ControllerID in the metadata is of no
// use: with KRaft, it is a broker that is chosen at random for each response.
func quorumLeader(ctx context.Context, broker kmsg.Requestor) int32 {
	ctx, cancel := context.WithTimeout(ctx, extraTimeout)
	defer cancel()
	request := kmsg.NewPtrDescribeQuorumRequest()
	request.Topics = []kmsg.DescribeQuorumRequestTopic{
		{Topic: "__cluster_metadata", Partitions: []kmsg.DescribeQuorumRequestTopicPartition{{Partition: 0}}},
	}
	response, err := request.RequestWith(ctx, broker)
	if err != nil || response.ErrorCode != 0 || len(response.Topics) != 1 {
		return -1
	}
	partitions := response.Topics[0].Partitions
	if len(partitions) != 1 || partitions[0].ErrorCode != 0 {
		return -1
	}
	return partitions[0].LeaderID
}

// kafkaReading returns the figures in the metadata. Those about the broker with the ID self are left out if self is -1.
func kafkaReading(m *kmsg.MetadataResponse, self int32) component.Reading {
	r := component.Reading{Gauges: map[string]float64{"brokers": float64(len(m.Brokers))}, Topics: map[string]string{}}
	var partitions, leaderless, underReplicated, leads float64
	for _, t := range m.Topics {
		if t.Topic != nil && t.TopicID != [16]byte{} {
			r.Topics[topicID(t.TopicID)] = *t.Topic
		}
		for _, p := range t.Partitions {
			partitions++
			if p.Leader < 0 {
				leaderless++
			}
			if len(p.ISR) < len(p.Replicas) {
				underReplicated++
			}
			if self >= 0 && p.Leader == self {
				leads++
			}
		}
	}
	r.Gauges["topics"] = float64(len(m.Topics))
	r.Gauges["partitions"] = partitions
	r.Gauges["partitions_leaderless"] = leaderless
	r.Gauges["partitions_under_replicated"] = underReplicated
	if self >= 0 {
		r.Gauges["partitions_led"] = leads
	}
	return r
}
