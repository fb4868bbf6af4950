package track

import (
	"encoding/binary"
	"errors"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

const (
	get, ok                 = "GET / HTTP/1.1\r\nHost: b\r\n\r\n", "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"
	getSize, okSize, ackBit = uint32(len(get)), uint32(len(ok)), 0x10
)

// bench feeds a Tracker with packets between port 80 of one node and ports of another.
type bench struct {
	*Tracker
	at        time.Time
	exchanges []telemetry.Exchange
}

func newBench(protocols []protocol.Protocol) *bench {
	b := &bench{at: time.Unix(1e9, 0)}
	b.Tracker = New(Options{
		Protocols: protocols, Ended: func(e telemetry.Exchange) { b.exchanges = append(b.exchanges, e) },
		Names: func(client, server netip.AddrPort) (string, string, bool) {
			names := map[byte]string{2: "a", 3: "b"}
			return names[client.Addr().As16()[15]], names[server.Addr().As16()[15]], true
		},
	}, b.at)
	return b
}

func segment(port uint16, fromClient bool, flags byte, seq, ack uint32, data string) []byte {
	return segmentTo(80, port, fromClient, flags, seq, ack, data)
}

func segmentTo(service, port uint16, fromClient bool, flags byte, seq, ack uint32, data string) []byte {
	p := append([]byte{0: 0x45, 9: 6, 15: 2, 19: 3, 32: 5 << 4, 39: 0}, data...)
	from, to := port, service
	if !fromClient {
		from, to, p[15], p[19] = to, from, 3, 2
	}
	p[33] = flags
	binary.BigEndian.PutUint16(p[2:], uint16(len(p)))
	binary.BigEndian.PutUint32(p[20:], uint32(from)<<16|uint32(to))
	binary.BigEndian.PutUint64(p[24:], uint64(seq)<<32|uint64(ack))
	return p
}

func (b *bench) send(fromClient bool, seq, ack uint32, data string) {
	p := segment(40000, fromClient, ackBit, seq, ack, data)
	b.Packet(b.at, p, len(p))
}

func (b *bench) wait(d time.Duration) {
	for range d / Step {
		b.at = b.at.Add(Step)
		b.Tick(b.at)
	}
}

func TestDuplicatedAndReorderedSegmentsAreReadOnce(t *testing.T) {
	b := newBench(protocol.All())
	b.send(true, 0, 0, get+get)
	b.send(true, 0, 0, get+get)
	b.send(false, okSize, 2*getSize, ok)
	b.wait(Step)
	b.send(false, 0, 2*getSize, ok)
	b.send(false, 0, 2*getSize, ok)
	require.Len(t, b.exchanges, 2)
	require.Equal(t, Step, b.exchanges[1].Duration)
	require.EqualValues(t, 2, b.Links(b.at)[0].Counts.Sent)
}

func TestAResponseThatWasNotCapturedIsNoFailure(t *testing.T) {
	b := newBench(protocol.All())
	b.send(true, 0, 0, get)
	b.send(true, getSize, okSize, get)
	b.send(false, okSize, 2*getSize, ok)
	b.wait(2 * responseTimeout)
	require.Equal(t, map[string]uint64{"200": 1}, b.Links(b.at)[0].Statuses)
}

type broken struct{}

func (broken) Client([]byte) error { panic("a bug") }
func (broken) Server([]byte) error { return errors.New("not reached") }

func TestReadingResumesAfterAParserPanics(t *testing.T) {
	b := newBench(append(protocol.All(), protocol.Protocol{
		Starts: func([]byte) bool { return true }, New: func(protocol.Observer) protocol.Parser { return broken{} },
	}))
	b.send(true, 0, 0, "?")
	b.send(true, 1, 0, get)
	b.send(false, 0, 1+getSize, ok)
	require.Equal(t, map[string]uint64{"200": 1}, b.Links(b.at)[0].Statuses)
}

func TestHeavyLoadIsSampledAndEstimated(t *testing.T) {
	const perStep = 5000
	for _, connections := range []int{1, 200} {
		b := newBench(protocol.All())
		b.options.Ended = nil
		var sum linkreport.Report
		for i := range 30 * perStep {
			port, n := uint16(40000+i%connections), uint32(i/connections)
			b.Packet(b.at, segment(port, true, ackBit, n*getSize, n*okSize, get), 40+len(get))
			b.Packet(b.at, segment(port, false, ackBit, n*okSize, (n+1)*getSize, ok), 40+len(ok))
			if (i+1)%perStep == 0 {
				sum = sum.Then(linkreport.Report{Links: b.Links(b.at)})
				b.wait(Step)
			}
		}
		l := sum.Links[0]
		require.InEpsilon(t, 30*perStep, l.Counts.Ended, 0.02)
		require.InEpsilon(t, connections, l.Connections, 0.05)
		require.InDelta(t, 0.15, l.Sampled, 0.1)
		require.Zero(t, l.Counts.Failed)
	}
}

// FuzzPackets reads lines as packets: a byte each for the direction and port, the flags, two numbers and a pause.
func FuzzPackets(f *testing.F) {
	f.Add("\x01\x10\x00\x00\x00GET /\x1b[2J HTTP/1.1\r\n\r\n\xff\x00\x10\x00\x16\x01" + ok + "\xff\x01\x14\x16\x00\x40")
	f.Fuzz(func(t *testing.T, script string) {
		b := newBench(protocol.All())
		for line := range strings.SplitSeq(script, "\xff") {
			b.Packet(b.at, []byte(line), len(line))
			if len(line) >= 5 {
				p := segment(40000+uint16(line[0]>>6), line[0]&1 == 1, line[1], uint32(line[2]), uint32(line[3]), line[5:])
				b.Packet(b.at, p, len(p))
				b.wait(time.Duration(line[4]) * Step)
			}
		}
		waiting := 0
		for _, c := range b.connections {
			waiting += len(c.open)
		}
		require.Equal(t, waiting, b.open)
		require.False(t, b.panicked)
		for _, l := range b.Links(b.at) {
			require.LessOrEqual(t, l.Counts.Ended, l.Counts.Sent)
		}
		for _, e := range b.exchanges {
			require.False(t, slices.ContainsFunc([]rune(e.Operation+e.Status+e.Trace), func(r rune) bool { return !unicode.IsPrint(r) }))
		}
	})
}
