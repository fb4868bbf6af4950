package track

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// silent is a parser that finds nothing, so that a test can report in its place.
type silent struct{}

func (silent) Client([]byte) error { return nil }
func (silent) Server([]byte) error { return nil }

// observed returns a bench with one connection, and the Observer of its parser.
func observed() (*bench, protocol.Observer) {
	var observer protocol.Observer
	b := newBench([]protocol.Protocol{{
		Name: "test", Starts: func([]byte) bool { return true },
		New: func(o protocol.Observer) protocol.Parser { observer = o; return silent{} },
	}})
	b.send(true, 0, 0, "?")
	return b, observer
}

func (b *bench) link() linkreport.Link { return b.Links(b.at)[0] }

func TestOnlyRequestsThatDoNotBlockTimeOut(t *testing.T) {
	b, o := observed()
	o.Request(1, protocol.Request{Operation: "GET"})
	o.Request(2, protocol.Request{Operation: "BLPOP", Blocking: true})
	b.wait(responseTimeout - time.Second)
	require.Equal(t, 2, b.link().Waiting)
	b.wait(2 * time.Second)
	l := b.link()
	timedOut := linkreport.Operation{Ended: 1, Failed: 1}
	timedOut.Time(responseTimeout)
	require.Equal(t, map[string]linkreport.Operation{"GET": timedOut}, l.Operations)
	require.Equal(t, map[string]uint64{telemetry.StatusUnanswered: 1}, l.Statuses)
	require.Equal(t, 1, l.Waiting)
	require.Zero(t, l.LongestWait)
}

func TestAnUnansweredRequestIsReportedForTheTimeAtWhichItWasSent(t *testing.T) {
	b, o := observed()
	sent := due.One(sinceEpoch(b.at))
	o.Request(1, protocol.Request{Operation: "GET"})
	b.wait(responseTimeout - time.Second)
	l := b.link()
	require.Equal(t, []due.Group{sent}, l.Open)
	require.Empty(t, l.Ended)
	b.wait(2 * time.Second)
	l = b.link()
	sent.Error = "failed"
	require.Equal(t, []due.Group{sent}, l.Ended)
	require.Empty(t, l.Open)
}

func TestAnAttemptToConnectTimesOutOnce(t *testing.T) {
	const synBit = 0x02
	b, syn := newBench(protocol.All()), segment(40000, true, synBit, 0, 0, "")
	b.Packet(b.at, syn, len(syn))
	b.wait(connectTimeout - time.Second)
	require.Equal(t, 1, b.link().Waiting)
	for range 2 {
		b.Packet(b.at, syn, len(syn))
		b.wait(2 * connectTimeout)
	}
	require.Equal(t, map[string]uint64{telemetry.StatusUnanswered: 1}, b.link().Statuses)
}

func TestAClientThatHasClosedItsSideWaitsForAWhile(t *testing.T) {
	const finBit = 0x01
	b, last := newBench(protocol.All()), segment(40000, true, ackBit|finBit, 0, 0, get)
	b.Packet(b.at, last, len(last))
	b.wait(halfCloseTimeout - time.Second)
	require.Equal(t, 1, b.link().Waiting)
	b.wait(2 * time.Second)
	require.EqualValues(t, 1, b.link().Counts.Unanswered)
}

func TestAnIdleConnectionIsForgotten(t *testing.T) {
	b, _ := observed()
	b.wait(idleTimeout - time.Second)
	require.Equal(t, 1, b.link().Connections)
	b.wait(2 * time.Second)
	require.Empty(t, b.Links(b.at))
}

func TestAnAuxiliaryRequestCountsOnlyIfItFails(t *testing.T) {
	b, o := observed()
	for id := range uint64(3) {
		o.Request(id, protocol.Request{Operation: "PREPARE", Auxiliary: true})
	}
	o.Response(0, protocol.Response{Status: "ok"})
	l := b.link()
	require.Zero(t, l.Counts.Sent+l.Counts.Ended)
	require.Equal(t, 2, l.Waiting)

	o.Response(1, protocol.Response{Status: "42601", Failed: true})
	b.wait(2 * responseTimeout)
	l = b.link()
	require.EqualValues(t, 2, l.Counts.Sent)
	require.Equal(t, map[string]uint64{"42601": 1, telemetry.StatusUnanswered: 1}, l.Statuses)
}

func TestWordsThatVaryOnALinkBecomeAPlaceholder(t *testing.T) {
	b, o := observed()
	for i := range 20 {
		o.Request(0, protocol.Request{Operation: "GET /words/" + strings.Repeat("z", i+1)})
		o.Response(0, protocol.Response{Status: "200"})
	}
	require.Equal(t, "GET /words/z", b.exchanges[0].Operation)
	require.Equal(t, "GET /words/{id}", b.exchanges[19].Operation)
	require.Contains(t, b.link().Operations, "GET /words/{id}")
}

func TestLagIsWhatASubscriberHasNotProcessed(t *testing.T) {
	b, o := observed()
	topic := func() linkreport.Topic { return b.link().Topics["orders"] }
	offset := func(n int64) *int64 { return &n }
	o.Messages(protocol.Messages{Topic: "orders", Fetched: offset(90)})
	require.Equal(t, linkreport.Topic{Subscribes: true}, topic(), "the end is unknown")

	o.Messages(protocol.Messages{Topic: "orders", Count: 5, End: offset(100)})
	o.Messages(protocol.Messages{Topic: "orders", Partition: 1, Fetched: offset(7), End: offset(10)})
	require.Equal(t, linkreport.Topic{Subscribes: true, Received: 5, Lag: offset(13)}, topic())

	o.Messages(protocol.Messages{Topic: "orders", Committed: offset(80)})
	require.Equal(t, offset(23), topic().Lag, "a commit takes precedence")

	o.Messages(protocol.Messages{Topic: "orders", Publishes: true, Count: 10, End: offset(110)})
	o.Messages(protocol.Messages{Topic: "orders", End: offset(100)})
	require.Equal(t, offset(33), topic().Lag, "a delayed response does not move the end back")
}

func TestABodyWithoutALengthLastsUntilTheServerCloses(t *testing.T) {
	const finBit, begun = 0x01, "HTTP/1.0 200 OK\r\n\r\nsome"
	serverCloses := segment(40000, false, ackBit|finBit, uint32(len(begun)), getSize, "more")
	clientCloses := segment(40000, true, ackBit|finBit, getSize, uint32(len(begun)), "")
	exchange := func(wait time.Duration, last []byte) telemetry.Exchange {
		b := newBench(protocol.All())
		b.send(true, 0, 0, get)
		b.send(false, 0, getSize, begun)
		b.wait(wait)
		b.Packet(b.at, last, len(last))
		require.Len(t, b.exchanges, 1)
		require.Equal(t, "200", b.exchanges[0].Status)
		require.False(t, b.exchanges[0].Failed)
		return b.exchanges[0]
	}
	whole := exchange(time.Second, serverCloses)
	require.Equal(t, time.Second, whole.Duration)
	require.False(t, whole.Blocking)
	require.True(t, exchange(time.Second, clientCloses).Blocking, "a body that the client leaves has no latency")
	require.True(t, exchange(2*responseTimeout, serverCloses).Blocking, "nor has a stream")
}
