package egress

import (
	"cmp"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
)

// advice tells the user how to allow a host.
const advice = "to allow a host, add it to allow_hosts in lab.yaml, or give the command --allow-host HOST[:PORT]"

// Refusal counts the attempts of one service to reach one destination outside its copy.
type Refusal struct {
	From     string `json:"from"`           // a service, or client for the traffic client
	Host     string `json:"host"`           // its name if the service's settings reveal it, or else its address
	Port     uint16 `json:"port,omitempty"` // 0 if the protocol has none
	Protocol string `json:"protocol"`       // tcp, udp, icmp, or the number of another
	Count    uint64 `json:"count"`          // of connections for TCP, and otherwise of packets

	// OldSubnet is the subnet of the destination if the copy has left that subnet, or else "".
	OldSubnet string `json:"-"`
}

// String returns a line such as "web -> mail.example.org:587 (tcp), 12 times".
func (r Refusal) String() string {
	to := r.Host
	if r.Port != 0 {
		to = net.JoinHostPort(r.Host, strconv.Itoa(int(r.Port)))
	}

	times := fmt.Sprintf("%d times", r.Count)
	if r.Count == 1 {
		times = "once"
	}
	return fmt.Sprintf("%s -> %s (%s), %s", r.From, to, r.Protocol, times)
}

func (r Refusal) key() Refusal {
	r.Count = 0
	return r
}

// Refusals are the refused connections of one or more copies.
type Refusals []Refusal

// Sum adds up the counts of the same service and destination, and sorts the result by these.
func Sum(lists ...Refusals) Refusals {
	counts := map[Refusal]uint64{}
	for _, r := range slices.Concat(lists...) {
		counts[r.key()] += r.Count
	}

	var sum Refusals
	for r, count := range counts {
		r.Count = count
		sum = append(sum, r)
	}
	slices.SortFunc(sum, func(a, b Refusal) int {
		return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.Host, b.Host), cmp.Compare(a.Port, b.Port),
			cmp.Compare(a.Protocol, b.Protocol))
	})
	return sum
}

// Since returns what has been added since an earlier reading of the same copy.
func (all Refusals) Since(earlier Refusals) (added Refusals) {
	before := map[Refusal]uint64{}
	for _, r := range earlier {
		before[r.key()] = r.Count
	}

	for _, r := range all {
		if r.Count > before[r.key()] {
			r.Count -= before[r.key()]
			added = append(added, r)
		}
	}
	return added
}

// String returns a heading, a line for each refusal and advice, or "" if there are none.
func (all Refusals) String() string {
	if len(all) == 0 {
		return ""
	}

	lines := []string{"a private copy cannot reach the outside, so these connections were refused:"}
	for _, r := range all {
		lines = append(lines, "  "+r.String())
	}
	return strings.Join(append(lines, advice), "\n")
}
