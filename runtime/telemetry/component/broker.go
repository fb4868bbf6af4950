package component

// Offset is a position in a partition of a broker's topic.
type Offset struct {
	Topic     string // a key of Reading.Topics
	Partition int32
	// Group is the group of subscribers that has committed the position, or "" for the end of the partition.
	Group string `json:",omitempty"`
	At    int64
}

// The values of Group.State.
const (
	GroupStable      = "stable"
	GroupRebalancing = "rebalancing"
	GroupEmpty       = "empty"
)

// Group is a consumer group. Only a stable one has Members.
type Group struct {
	Name    string
	State   string
	Members []Member `json:",omitempty"`
}

// Member is a consumer in a Group.
type Member struct {
	ID         string             // changes when the consumer has left the group and joins it again
	Address    string             // its IP address, as the broker sees it
	Partitions map[string][]int32 // by the name of their topic
}
