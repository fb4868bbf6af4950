package component

import (
	"context"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// The values of Group.State.
const (
	GroupStable      = "stable"
	GroupRebalancing = "rebalancing"
	GroupEmpty       = "empty"
)

// groupStates translates the states of Kafka's classic group protocol. Groups in other states are left out.
var groupStates = map[string]string{
	"Stable":              GroupStable,
	"PreparingRebalance":  GroupRebalancing,
	"CompletingRebalance": GroupRebalancing,
	"Empty":               GroupEmpty,
}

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

// kafkaGroups describes the groups that have committed some of the offsets, if the broker responds in time.
func kafkaGroups(ctx context.Context, broker kmsg.Requestor, offsets []Offset) (groups []Group) {
	request := kmsg.NewPtrDescribeGroupsRequest()
	for _, o := range offsets {
		if o.Group != "" && !slices.Contains(request.Groups, o.Group) {
			request.Groups = append(request.Groups, o.Group)
		}
	}
	if len(request.Groups) == 0 {
		return nil
	}

	ctx, cancel := context.WithTimeout(ctx, extraTimeout)
	defer cancel()
	response, err := request.RequestWith(ctx, broker)
	if err != nil {
		return nil
	}

	for _, described := range response.Groups {
		group := Group{Name: described.Group, State: groupStates[described.State]}
		if group.State == GroupStable && described.ProtocolType == "consumer" {
			group.Members = kafkaMembers(described.Members)
		}
		if described.ErrorCode == 0 && group.State != "" {
			groups = append(groups, group)
		}
	}
	return groups
}

func kafkaMembers(described []kmsg.DescribeGroupsResponseGroupMember) (members []Member) {
	for _, d := range described {
		member := Member{ID: d.MemberID, Address: strings.TrimPrefix(d.ClientHost, "/")}

		var assignment kmsg.ConsumerMemberAssignment
		if assignment.ReadFrom(d.MemberAssignment) == nil {
			member.Partitions = map[string][]int32{}
			for _, topic := range assignment.Topics {
				member.Partitions[topic.Topic] = topic.Partitions
			}
		}
		members = append(members, member)
	}
	return members
}
