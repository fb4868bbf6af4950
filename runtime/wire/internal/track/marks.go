package track

import (
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
)

// The limits of Marks. Older marks are forgotten: nothing asks for them while no packets are read.
const (
	maxMarkedConnections = 4096
	maxMarks             = 1024 // of one connection
)

// Marks are the requests that faults have hit, by their places in their connections. The zero value is ready for use,
// and the methods are safe for concurrent use.
type Marks struct {
	used           atomic.Bool
	mu             sync.Mutex
	recent, former map[[2]netip.AddrPort][]mark
}

type mark struct {
	sequence uint32
	action   string
}

// Add notes the action of a fault for the request whose first byte has this sequence number.
func (m *Marks) Add(client, server netip.AddrPort, sequence uint32, action string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.used.Store(true)
	if m.recent == nil || len(m.recent) >= maxMarkedConnections {
		m.recent, m.former = map[[2]netip.AddrPort][]mark{}, m.recent
	}
	key := [2]netip.AddrPort{client, server}
	marks := m.recent[key]
	m.recent[key] = append(marks[max(0, len(marks)+1-maxMarks):], mark{sequence, action})
}

// take removes and returns the action for a request that begins at or after the sequence number from, and before to. It
// returns "" if there is none.
func (m *Marks) take(client, server netip.AddrPort, from, to uint32) string {
	if m == nil || !m.used.Load() {
		return ""
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	key := [2]netip.AddrPort{client, server}
	for _, all := range []map[[2]netip.AddrPort][]mark{m.recent, m.former} {
		if i := slices.IndexFunc(all[key], func(k mark) bool { return k.sequence-from < to-from }); i >= 0 {
			action := all[key][i].action
			all[key] = slices.Delete(all[key], i, i+1)
			return action
		}
	}
	return ""
}
