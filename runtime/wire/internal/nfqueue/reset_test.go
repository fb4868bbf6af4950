//go:build linux

package nfqueue

import (
	"encoding/binary"
	"testing"

	"github.com/stretchr/testify/require"
)

// segment returns a TCP packet between two ports, with an option in the IP header and one in the TCP header.
func segment(v6 bool, from, to uint16, flags byte) []byte {
	big := binary.BigEndian
	packet := make([]byte, 24)
	packet[0], packet[9] = 4<<4|6, 6
	copy(packet[12:], []byte{10, 0, 0, 1, 10, 0, 0, 2})
	if v6 {
		packet = make([]byte, 40)
		packet[0], packet[6], packet[8], packet[39] = 6<<4, 6, 0xfd, 9
	}
	packet = big.AppendUint16(packet, from)
	packet = big.AppendUint16(packet, to)
	packet = big.AppendUint32(packet, 1_000_000)
	packet = big.AppendUint32(packet, 2_000_000)
	return append(packet, 6<<4, flags, 1, 0, 0xbe, 0xef, 0, 0, 1, 1, 1, 1)
}

func TestAnAnswerBecomesTheEndOfItsConnection(t *testing.T) {
	const synAck = 0x12
	for _, v6 := range []bool{false, true} {
		packet := asReset(segment(v6, 6379, 40000, synAck), make([]byte, 0, maxResetSize))
		network := packet[:len(packet)-tcpHeader]
		tcp := packet[len(network):]
		addresses := network[8:]
		if !v6 {
			require.Len(t, network, 20)
			require.EqualValues(t, 40, binary.BigEndian.Uint16(network[2:]))
			require.EqualValues(t, 0xffff, sum(0, network), "the header's checksum")
			addresses = network[12:]
		}
		require.EqualValues(t, 0xffff, sum(sum(6+tcpHeader, addresses), tcp), "the packet's checksum")
		require.Equal(t, segment(v6, 6379, 40000, synAck)[len(segment(v6, 0, 0, 0))-24:][:12], tcp[:12], "ports and places in the streams")
		require.EqualValues(t, 0x14, tcp[13], "RST and ACK")
	}
}

func TestWhatIsNoAnswerPasses(t *testing.T) {
	into := make([]byte, 0, maxResetSize)
	udp := segment(false, 53, 40000, 0)
	udp[9] = 17
	for name, packet := range map[string][]byte{
		"a request": segment(false, 40000, 6379, 0x18), "a reset": segment(false, 6379, 40000, 0x14), "UDP": udp,
		"a part": segment(true, 6379, 40000, 0x10)[:50], "nothing": nil,
	} {
		require.Nil(t, asReset(packet, into), name)
	}
}

func TestAServerCanFindOutThatAConnectionWasRefused(t *testing.T) {
	var r resets
	require.NotNil(t, r.replace(segment(false, 6379, 40000, flagSyn|flagAck)))
	require.NotNil(t, r.replace(segment(false, 6379, 40002, flagSyn|flagAck)), "another connection")
	require.Nil(t, r.replace(segment(false, 6379, 40000, flagSyn|flagAck)), "the repetition")
	for range 2 {
		require.NotNil(t, r.replace(segment(false, 6379, 40000, flagAck)), "nothing else gets through")
	}
}
