package track

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

const (
	clientHello = "\x16\x03\x01\x00\x05\x01\x00\x00\x01x"
	replyTime   = 3 * time.Millisecond
)

// record returns encrypted data of TLS.
func record(size byte) string {
	return "\x17\x03\x03\x00" + string([]byte{size}) + strings.Repeat("\x8f", int(size))
}

var closeNotify = record(19)

// ask sends a request that gets its reply.
func (c *talk) ask(size byte) {
	c.client(record(size))
	c.pass(replyTime)
	c.server(record(90))
}

// answering returns a TLS connection whose server has answered for a while.
func answering() *talk {
	c := newTalk()
	for range 2 * minReplies {
		c.pass(minReplyGap)
		c.ask(50)
	}
	return c
}

func TestSilenceOnAnUnreadLinkIsNoFailureAndNoLatency(t *testing.T) {
	for name, round := range map[string]func(*talk){
		"syslog": func(c *talk) {
			c.client("<14>disk is full\n")
			c.pass(time.Second)
		},
		"a NATS publisher": func(c *talk) {
			c.server("PING\r\n")
			c.client("PONG\r\n")
			for range 8 {
				c.pass(300 * time.Millisecond)
				c.client("PUB parcel.booked 2\r\n{}\r\n")
			}
			c.client("PING\r\n")
			c.server("PONG\r\n")
		},
		"a NATS subscriber": func(c *talk) {
			c.client("PING\r\n")
			c.pass(Step)
			c.server("MSG parcel.booked 1 2\r\n{}\r\nPONG\r\n")
			c.pass(20 * time.Second)
		},
		"an idle WebSocket": func(c *talk) {
			c.server("\x89\x00")
			c.client("\x8a\x80abcd")
			c.pass(20 * time.Second)
		},
		"a PostgreSQL standby": func(c *talk) {
			c.client("d\x00\x00\x00\x26r" + strings.Repeat("\x01", 33))
			c.pass(9 * time.Second)
			c.server("d\x00\x00\x00\x16k" + strings.Repeat("\x01", 17))
			c.pass(time.Second)
		},
		"a consumer that acknowledges": func(c *talk) {
			c.server("\x01\x00\x01\x00\x00\x00\x04\x00\x3c\x00\x3c\xce")
			c.pass(replyTime)
			c.client("\x01\x00\x01\x00\x00\x00\x04\x00\x3c\x00\x50\xce")
			c.pass(minReplyGap)
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newTalk()
			for range 3 * minReplies {
				round(c)
			}
			c.pass(2 * responseTimeout)
			c.close(byClient, fin)
			l := c.total()
			require.Empty(t, c.exchanges)
			require.Zero(t, l.Counts.Sent)
			require.Zero(t, c.longestWait)
			require.True(t, l.Uncounted)
			require.Equal(t, telemetry.ProtocolUnknown, l.Protocol)
		})
	}
}

// MySQL closes a prepared statement without a reply. The message that resets one has the same size, and gets one.
func TestAMessageWithoutAReplyIsNotTimedWithTheNextOne(t *testing.T) {
	c := newTalk()
	for range 2 * minReplies {
		c.pass(2 * time.Second)
		c.ask(60)
		c.ask(26)
		c.ask(40)
		c.client(record(26))
	}
	c.pass(2 * responseTimeout)
	require.Equal(t, telemetry.ProtocolTLS, c.total().Protocol)
	require.Zero(t, c.longestWait)
	require.NotEmpty(t, c.exchanges)
	for _, e := range c.exchanges {
		require.Equal(t, replyTime, e.Duration)
		require.False(t, e.Failed)
	}
}

func TestALinkThatStopsAnsweringWaitsButDoesNotFail(t *testing.T) {
	for name, pause := range map[string]time.Duration{"after a pause": Step, "in the middle of a burst": 0} {
		t.Run(name, func(t *testing.T) {
			c := answering()
			c.pass(pause)
			c.client(record(50))
			c.pass(5 * time.Second)
			require.Equal(t, 1, c.total().Waiting)
			require.InDelta(t, 5, c.total().LongestWait, 0.01)
			c.pass(responseTimeout)
			c.close(byClient, fin)
			require.Zero(t, c.total().Waiting)
			require.Zero(t, c.total().Counts.Failed)
		})
	}
}

func TestALateReplyIsTimedOnlyIfTheServerNeverSpeaksUnasked(t *testing.T) {
	for _, pushes := range []bool{false, true} {
		c := answering()
		if pushes {
			c.pass(2 * time.Second)
			c.server(record(30))
		}
		c.pass(Step)
		c.client(record(50))
		c.pass(4 * time.Second)
		c.server(record(90))
		require.Equal(t, !pushes, c.exchanges[len(c.exchanges)-1].Duration == 4*time.Second)
	}
}

// The drivers of MongoDB monitor their server in this way.
func TestALongPollBesideAnsweredRequestsDoesNotWait(t *testing.T) {
	c := answering()
	monitor := c.another()
	c.pass(Step)
	monitor.client(record(70))
	for range 50 {
		c.pass(minReplyGap)
		c.ask(50)
	}
	monitor.server(record(90))
	require.Zero(t, c.longestWait)
	require.Len(t, c.total().Counts.Histogram, 1)
}

func TestATLSHandshakeMustBeAnswered(t *testing.T) {
	c := newTalk()
	c.open()
	c.client("\x00\x00\x00\x08\x04\xd2\x16\x2f") // PostgreSQL switches to TLS
	c.server("S")
	c.client(clientHello)
	c.server(record(90))
	c.client(closeNotify)
	c.close(byServer, reset)
	require.Equal(t, telemetry.ProtocolTLS, c.total().Protocol)
	require.Empty(t, c.exchanges)

	frozen := c.another()
	frozen.client(clientHello)
	c.pass(2 * time.Second)
	require.InDelta(t, 2, c.total().LongestWait, 0.01)
	frozen.close(byClient, fin)
	require.Equal(t, map[string]uint64{telemetry.StatusUnanswered: 1}, c.total().Statuses)
}

func TestAResetIsAFailureIfItRejectsData(t *testing.T) {
	for pause, failed := range map[time.Duration]uint64{0: 1, time.Minute: 0} {
		c := newTalk()
		c.client("<14>disk is full\n")
		c.pass(pause)
		c.close(byServer, reset)
		require.Equal(t, failed, c.total().Counts.Failed)
	}
}

func TestDataThatIsNotAcknowledgedIsAFailure(t *testing.T) {
	const line = "<14>disk is full\n"
	c := newTalk()
	c.client(line)
	repeatAfter := func(pauses ...time.Duration) uint64 {
		for _, steps := range pauses {
			c.pass(steps * Step)
			c.sent -= uint32(len(line))
			c.client(line)
		}
		return c.total().Statuses[statusUnacknowledged]
	}
	require.Zero(t, repeatAfter(2, 4), "a few lost packets")
	c.pass(time.Minute)
	c.client(line)
	require.EqualValues(t, 1, repeatAfter(2, 4, 8, 16))
	require.EqualValues(t, 1, c.total().Counts.Failed)
}

func TestAnAmbiguousCommandCountsOnceItIsAnswered(t *testing.T) {
	c := newTalk()
	c.client("PING\r\n")
	require.Equal(t, telemetry.ProtocolUnknown, c.total().Protocol)
	c.server("+PONG\r\n")
	require.Equal(t, "redis", c.total().Protocol)
	require.EqualValues(t, 1, c.total().Counts.Sent)

	frozen := c.another()
	frozen.client("PING\r\n")
	c.pass(responseTimeout + time.Second)
	require.EqualValues(t, 1, c.total().Counts.Failed)
}

func TestAnExchangeThatTwoProtocolsShareNamesNeither(t *testing.T) {
	beanstalkd := newTalk()
	beanstalkd.client("stats\r\n")
	beanstalkd.server("OK 12\r\n---\npid: 17\n\r\n")
	beanstalkd.client("delete 12\r\n")
	beanstalkd.server("DELETED\r\n")
	require.Equal(t, telemetry.ProtocolUnknown, beanstalkd.total().Protocol)

	memcached := newTalk()
	memcached.client("get 12\r\n")
	memcached.server("END\r\n")
	other := memcached.another()
	other.client("delete 12\r\n")
	other.server("DELETED\r\n")
	require.Equal(t, "memcached", memcached.total().Protocol)
	require.EqualValues(t, 2, memcached.total().Counts.Sent)
}
