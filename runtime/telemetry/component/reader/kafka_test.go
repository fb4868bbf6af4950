package reader

import (
	"math/rand/v2"
	"net"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// fakeKafka starts a broker that describes a cluster of kafka-1 to kafka-3 as KRaft does, with a random broker as the
// controller. quorum is its response to DescribeQuorum; with nil, it never responds.
func fakeKafka(t *testing.T, quorum *kmsg.DescribeQuorumResponse) (address string) {
	cluster, err := kfake.NewCluster(kfake.NumBrokers(1))
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	cluster.Control(func(request kmsg.Request) (kmsg.Response, error, bool) {
		cluster.KeepControl()
		switch response := request.ResponseKind().(type) {
		case *kmsg.ApiVersionsResponse:
			response.ApiKeys = []kmsg.ApiVersionsResponseApiKey{
				{ApiKey: kmsg.Metadata.Int16(), MaxVersion: 12}, {ApiKey: kmsg.DescribeQuorum.Int16(), MaxVersion: 2},
			}
			return response, nil, true
		case *kmsg.MetadataResponse:
			response.ControllerID = 1 + rand.Int32N(3)
			for id, host := range map[int32]string{1: "kafka-1", 2: "kafka-2", 3: "kafka-3"} {
				response.Brokers = append(response.Brokers, kmsg.MetadataResponseBroker{NodeID: id, Host: host, Port: 9092})
			}
			response.Topics = []kmsg.MetadataResponseTopic{{Topic: new("orders"), TopicID: [16]byte{1, 2, 3},
				Partitions: []kmsg.MetadataResponseTopicPartition{
					{Leader: 2, Replicas: []int32{1, 2}, ISR: []int32{2}},
					{Partition: 1, Leader: -1, Replicas: []int32{1}},
				}}}
			return response, nil, true
		case *kmsg.ListGroupsResponse, *kmsg.ListOffsetsResponse:
			return response, nil, true
		case *kmsg.DescribeQuorumResponse:
			if quorum != nil {
				response.ErrorCode, response.Topics = quorum.ErrorCode, quorum.Topics
				return response, nil, true
			}
		}
		return nil, nil, true
	})
	return cluster.ListenAddrs()[0]
}

func quorumOf(leader int32, code int16) *kmsg.DescribeQuorumResponse {
	return &kmsg.DescribeQuorumResponse{Topics: []kmsg.DescribeQuorumResponseTopic{{
		Topic: "__cluster_metadata", Partitions: []kmsg.DescribeQuorumResponseTopicPartition{{LeaderID: leader, ErrorCode: code}},
	}}}
}

func readKafka(t *testing.T, address string, names ...string) component.Reading {
	r, err := kafka{}.Read(t.Context(), &net.Dialer{}, Target{Address: address, Names: names})
	require.NoError(t, err)
	return r
}

func TestKafkasControllerIsTheLeaderOfTheQuorum(t *testing.T) {
	address := fakeKafka(t, quorumOf(2, 0))
	for name, want := range map[string]string{"kafka-1": "broker", "kafka-2": "controller", "kafka-3": "broker"} {
		roles := map[string]bool{}
		for range 10 {
			roles[readKafka(t, address, name).Role] = true
		}
		delete(roles, "") // on a busy machine, the quorum may respond too late
		require.Equal(t, map[string]bool{want: true}, roles, name)
	}
}

func TestAKafkaBrokerHasFiguresButNoRoleIfTheQuorumCannotBeRead(t *testing.T) {
	for name, quorum := range map[string]*kmsg.DescribeQuorumResponse{
		"no response":       nil,
		"not allowed":       {ErrorCode: kerr.ClusterAuthorizationFailed.Code},
		"empty":             {},
		"no leader":         quorumOf(-1, 0),
		"a previous leader": quorumOf(2, kerr.NotLeaderForPartition.Code),
	} {
		r := readKafka(t, fakeKafka(t, quorum), "kafka-2")
		require.Empty(t, r.Role, name)
		require.Equal(t, map[string]string{"AQIDAAAAAAAAAAAAAAAAAA": "orders"}, r.Topics, name)
		require.Equal(t, map[string]float64{"brokers": 3, "topics": 1, "partitions": 2, "partitions_leaderless": 1,
			"partitions_under_replicated": 2, "partitions_led": 1}, r.Gauges, name)
	}
}

func TestAKafkaBrokerThatCannotBeIdentifiedHasNoRole(t *testing.T) {
	address := fakeKafka(t, quorumOf(2, 0))
	for _, names := range [][]string{nil, {"elsewhere"}, {"kafka-1", "kafka-2"}} {
		r := readKafka(t, address, names...)
		require.Empty(t, r.Role, names)
		require.NotContains(t, r.Gauges, "partitions_led", names)
	}
}

func TestAKafkaBrokerReportsEndsAndCommits(t *testing.T) {
	cluster, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, "orders"))
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	client, err := kgo.NewClient(kgo.SeedBrokers(cluster.ListenAddrs()...), kgo.DefaultProduceTopic("orders"),
		kgo.ConsumerGroup("billing"), kgo.ConsumeTopics("orders"), kgo.DisableAutoCommit())
	require.NoError(t, err)
	t.Cleanup(client.Close)
	for range 5 {
		require.NoError(t, client.ProduceSync(t.Context(), kgo.StringRecord("order")).FirstErr())
	}
	require.NoError(t, client.CommitRecords(t.Context(), client.PollRecords(t.Context(), 1).Records()...))
	client.Close() // the subscriber is gone

	var r component.Reading
	for try := 0; try < 10 && len(r.Offsets) < 2; try++ { // on a busy machine, the broker may respond too late
		r = readKafka(t, cluster.ListenAddrs()[0])
	}
	require.Len(t, r.Offsets, 2)
	id := r.Offsets[0].Topic
	require.Equal(t, "orders", r.Topics[id])
	require.ElementsMatch(t, []component.Offset{{Topic: id, At: 5}, {Topic: id, Group: "billing", At: 1}}, r.Offsets)
}

func TestAKafkaBrokerReportsWhoOwnsAPartition(t *testing.T) {
	cluster, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, "orders"))
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	client, err := kgo.NewClient(kgo.SeedBrokers(cluster.ListenAddrs()...), kgo.DefaultProduceTopic("orders"),
		kgo.ConsumerGroup("billing"), kgo.ConsumeTopics("orders"), kgo.DisableAutoCommit())
	require.NoError(t, err)
	t.Cleanup(client.Close)
	require.NoError(t, client.ProduceSync(t.Context(), kgo.StringRecord("order")).FirstErr())
	require.NoError(t, client.CommitRecords(t.Context(), client.PollRecords(t.Context(), 1).Records()...))

	groups := func() (found []component.Group) {
		for try := 0; try < 10 && len(found) == 0; try++ { // on a busy machine, the broker may respond too late
			found = readKafka(t, cluster.ListenAddrs()[0]).Groups
		}
		require.Len(t, found, 1)
		return found
	}
	group := groups()[0]
	require.Equal(t, component.GroupStable, group.State)
	require.Len(t, group.Members, 1)
	require.Equal(t, map[string][]int32{"orders": {0}}, group.Members[0].Partitions)

	client.Close()
	require.Equal(t, []component.Group{{Name: "billing", State: component.GroupEmpty}}, groups())
}
