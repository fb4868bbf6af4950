//go:build linux

package nft

import (
	"encoding/binary"
	"fmt"
	"net/netip"
	"slices"

	"github.com/google/nftables"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Key identifies a counter in a links set or a passed set. In a passed set, only the addresses are filled in.
type Key struct {
	wire.Pair
	Port     uint16
	Protocol byte
	Class    Class
}

// Count is the value of a counter.
type Count struct{ Packets, Bytes uint64 }

// Read returns the counters of a set. It returns none if the lab has no network of that family.
func (t *Table) Read(set string) (map[Key]Count, error) {
	t.mu.Lock()
	at := slices.IndexFunc(t.now.Sets, func(s Set) bool { return s.Name == set })
	if at < 0 || t.closed {
		t.mu.Unlock()
		return nil, nil
	}
	asked := &nftables.Set{Table: t.layers[t.now.Sets[at].Layer], Name: set}
	t.mu.Unlock()
	t.reading.Lock()
	defer t.reading.Unlock()
	elements, err := t.reader.GetSetElements(asked)
	if err != nil {
		return nil, fmt.Errorf("read the counters of %s: %w", set, err)
	}
	counts := make(map[Key]Count, len(elements))
	for _, element := range elements {
		key, ok := parseKey(element.Key)
		if !ok || element.Counter == nil {
			continue
		}
		counts[key] = Count{Packets: element.Counter.Packets, Bytes: element.Counter.Bytes}
	}
	return counts, nil
}

// parseKey decodes a key: two addresses and, in links sets, three more registers.
func parseKey(raw []byte) (Key, bool) {
	var size int
	switch len(raw) {
	case 8, 20:
		size = 4
	case 32, 44:
		size = 16
	default:
		return Key{}, false
	}
	from, _ := netip.AddrFromSlice(raw[:size])
	to, _ := netip.AddrFromSlice(raw[size : 2*size])
	key := Key{From: from, To: to}
	if rest := raw[2*size:]; len(rest) > 0 {
		key.Port = binary.BigEndian.Uint16(rest)
		key.Protocol = rest[4]
		key.Class = Class(binary.NativeEndian.Uint32(rest[8:]))
	}
	return key, true
}
