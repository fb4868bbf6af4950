package topics

import (
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"
)

func TestAReassignedPartitionKeepsItsLeader(t *testing.T) {
	brokers := []int32{1, 2, 3}
	partitions := []kmsg.MetadataResponseTopicPartition{
		{Partition: 0, Replicas: []int32{3}},
		{Partition: 1, Replicas: []int32{1}},
		{Partition: 2, Replicas: []int32{2, 1}},
		{Partition: 3, Replicas: []int32{2, 3, 1}},
	}

	moves, err := movesOf(partitions, 2, brokers)
	require.NoError(t, err)
	require.Equal(t, []move{
		{Partition: 0, Replicas: []int32{3, 1}},
		{Partition: 1, Replicas: []int32{1, 2}},
		{Partition: 3, Replicas: []int32{2, 3}},
	}, moves)

	_, err = movesOf(partitions, 4, brokers)
	require.EqualError(t, err, "3 of 4 brokers are available")
}
