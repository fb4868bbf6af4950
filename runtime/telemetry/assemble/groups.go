package assemble

import (
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// The owners of a partition that are not nodes.
const (
	noOwner      = "nobody"
	unknownOwner = "unknown" // no broker has described the group
	foreignOwner = "other"   // a client at an address that no node is known to have had
)

// groups contains Kafka's consumer groups by name.
type groups map[string]component.Group

// groupsOf returns the groups that the brokers coordinate.
func groupsOf(brokers []telemetry.Node, readings map[string]Reading) groups {
	all := groups{}
	for _, broker := range brokers {
		for _, g := range readings[broker.ID].Groups {
			if isPlainName(g.Name) && len(all) < maxFigures {
				all[g.Name] = g
			}
		}
	}
	return all
}

// states returns the series group_state.
func (all groups) states() (series []telemetry.Series) {
	for _, name := range slices.Sorted(maps.Keys(all)) {
		labels := map[string]string{"group": name, "state": all[name].State}
		series = append(series, telemetry.Series{Name: "group_state", Labels: labels, Value: 1})
	}
	return series
}

// partitionStatus returns the series partition_status: the lag of a partition, with its owner and committed offset.
func (a *Assembler) partitionStatus(all groups, commit component.Offset, lag telemetry.Series) telemetry.Series {
	labels := maps.Clone(lag.Labels)
	labels["owner"] = a.ownerOf(all, commit)
	labels["committed"] = strconv.FormatInt(commit.At, 10)
	return telemetry.Series{Name: "partition_status", Labels: labels, Value: lag.Value}
}

func (a *Assembler) ownerOf(all groups, commit component.Offset) string {
	group, described := all[commit.Group]
	if !described {
		return unknownOwner
	}
	for _, member := range group.Members {
		if slices.Contains(member.Partitions[a.topics[commit.Topic]], commit.Partition) {
			return a.nodeOf(member)
		}
	}
	return noOwner
}

// learnAddresses remembers which node has the addresses of a container.
func (a *Assembler) learnAddresses(c engine.Container, node string) {
	if c.NetworkOf != "" {
		return
	}
	for _, address := range c.Addresses {
		a.holders[address] = node
	}
}

// nodeOf returns the node that has a member's address, or had it last: a dead member keeps its partitions for a while.
func (a *Assembler) nodeOf(member component.Member) string {
	address, err := netip.ParseAddr(member.Address)
	if node := a.holders[address]; err == nil && node != "" {
		return node
	}
	return foreignOwner
}

// rebalanceEvents reports the groups that have become stable with other members. A group's first members are no change.
func (a *Assembler) rebalanceEvents(all groups, s *telemetry.Snapshot) (events []telemetry.Event) {
	if len(a.members) > maxTopics {
		clear(a.members)
	}

	for _, name := range slices.Sorted(maps.Keys(all)) {
		var ids []string
		for _, member := range all[name].Members {
			ids = append(ids, member.ID)
		}
		if len(ids) == 0 {
			continue
		}
		slices.Sort(ids)

		if before := a.members[name]; before != nil && !slices.Equal(before, ids) {
			text := fmt.Sprintf("group %s has rebalanced its partitions: %s", name, a.shares(all[name]))
			events = append(events, telemetry.Event{Time: s.Time, Severity: info, Kind: kindRole, Text: text})
		}
		a.members[name] = ids
	}
	return events
}

// shares describes how many partitions each member has.
func (a *Assembler) shares(group component.Group) string {
	var shares []string
	for _, member := range group.Members {
		count := 0
		for _, partitions := range member.Partitions {
			count += len(partitions)
		}
		shares = append(shares, fmt.Sprintf("%s has %d", a.nodeOf(member), count))
	}
	slices.Sort(shares)
	return strings.Join(shares, ", ")
}
