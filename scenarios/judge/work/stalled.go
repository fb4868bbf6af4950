package work

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Stall is a node to which no work has come.
type Stall struct {
	Node    string
	Callers []string // that should have brought it
}

func (s Stall) String() string {
	return fmt.Sprintf("%s has served no request of %s", s.Node, s.callers())
}

func (s Stall) callers() string { return strings.Join(s.Callers, " or ") }

// Involves reports whether a node is at either end of the missing work.
func (s Stall) Involves(node string) bool { return node == s.Node || slices.Contains(s.Callers, node) }

// Stalled reports whether a node or service has done no work during some Snapshots: the lab declares links to it, but
// neither it nor its peers have served a request on them. A count of zero in such a node shows nothing. A node that
// fetches its own work has no such links, and is never stalled.
func Stalled(snapshots []telemetry.Snapshot, name string) (Stall, bool) {
	stall := Stall{Node: name}
	packets := map[end]uint64{} // at first sight
	for _, s := range snapshots {
		nodes := nodesOf(s)
		at := slices.IndexFunc(s.Nodes, func(n telemetry.Node) bool { return n.Name == name || n.Service == name })
		if at < 0 {
			continue
		}
		for _, l := range s.Links {
			_, inside := nodes[l.From]
			if !inside || !l.Declared || poolOf(nodes[l.To]) != poolOf(s.Nodes[at]) {
				continue
			}
			link := end{l.From, l.To, l.Port}
			if _, known := packets[link]; !known {
				packets[link] = l.Forward.Packets
			}
			if served(l, packets[link]) {
				return Stall{}, false
			}
			if expectsWork(s, l) && !slices.Contains(stall.Callers, l.From) {
				stall.Callers = append(stall.Callers, l.From)
			}
		}
	}
	return stall, len(stall.Callers) > 0
}

// expectsWork reports whether a link is not just one for rare events: it has been in use, or its caller is at work.
// A caller that was recreated has lost the history of its links.
func expectsWork(s telemetry.Snapshot, l telemetry.Link) bool {
	return l.Observed || slices.ContainsFunc(s.Links, func(other telemetry.Link) bool {
		involved := other.From == l.From || other.To == l.From
		return involved && other.Declared && other.Requests != nil && other.Requests.Latest.Ended > 0
	})
}

// served reports whether a request on a link has succeeded. If its requests cannot be read, new packets stand for that.
func served(l telemetry.Link, packetsBefore uint64) bool {
	if l.Requests == nil {
		return l.Forward.Packets > packetsBefore
	}
	return l.Requests.Latest.Ended > l.Requests.Latest.Failed
}
