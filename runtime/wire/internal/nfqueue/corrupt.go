//go:build linux

package nfqueue

import (
	"encoding/binary"
	"math/rand/v2"
	"slices"

	"golang.org/x/sys/unix"
)

// corrupted returns a copy of the packet in which one bit of the transported data is different. It returns nil if the
// packet transports nothing, or if the kernel has not sent all of it yet. With unnoticed, the checksum matches the new
// data, so that the receiving program gets it.
func corrupted(a arrival, t transport, unnoticed bool, random *rand.Rand) []byte {
	if t.data <= 0 || t.data >= len(a.header) || len(a.header) < int(a.bytes) {
		return nil
	}
	packet := slices.Clone(a.header)
	at := t.data + random.IntN(len(packet)-t.data)
	word := t.start + (at-t.start)&^1 // checksums cover words of two bytes
	before := wordAt(packet, word)
	packet[at] ^= 1 << random.IntN(8)
	if !unnoticed {
		return packet
	}
	offset, known := map[byte]int{unix.IPPROTO_TCP: 16, unix.IPPROTO_UDP: 6}[t.protocol]
	if !known {
		return packet
	}
	sum := packet[t.start+offset:]
	old := binary.BigEndian.Uint16(sum)
	if old == 0 && t.protocol == unix.IPPROTO_UDP { // the sender has not computed one
		return packet
	}
	// RFC 1624: the new checksum follows from the old one and the words that differ.
	total := uint32(^old) + uint32(^before) + uint32(wordAt(packet, word))
	for total > 0xffff {
		total = total>>16 + total&0xffff
	}
	binary.BigEndian.PutUint16(sum, ^uint16(total))
	return packet
}

// wordAt returns the two bytes at an offset. A missing last byte counts as 0.
func wordAt(packet []byte, at int) uint16 {
	word := uint16(packet[at]) << 8
	if at+1 < len(packet) {
		word |= uint16(packet[at+1])
	}
	return word
}
