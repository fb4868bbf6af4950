package reader

import (
	"context"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// groupStates translates the states of Kafka's classic group protocol. Groups in other states are left out.
var groupStates = map[string]string{
	"Stable":              component.GroupStable,
	"PreparingRebalance":  component.GroupRebalancing,
	"CompletingRebalance": component.GroupRebalancing,
	"Empty":               component.GroupEmpty,
}

// kafkaGroups describes the groups that have committed some of the offsets, if the broker responds in time.
func kafkaGroups(ctx context.Context, broker kmsg.Requestor, offsets []component.Offset) (groups []component.Group) {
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
		group := component.Group{Name: described.Group, State: groupStates[described.State]}
		if group.State == component.GroupStable && described.ProtocolType == "consumer" {
			group.Members = kafkaMembers(described.Members)
		}
		if described.ErrorCode == 0 && group.State != "" {
			groups = append(groups, group)
		}
	}
	return groups
}

func kafkaMembers(described []kmsg.DescribeGroupsResponseGroupMember) (members []component.Member) {
	for _, d := range described {
		member := component.Member{ID: d.MemberID, Address: strings.TrimPrefix(d.ClientHost, "/")}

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
