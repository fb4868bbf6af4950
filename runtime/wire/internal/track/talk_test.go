package track

import (
	"time"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// talk is a connection whose test need not count sequence numbers. It adds up the reports of its bench.
type talk struct {
	*bench
	service, port  uint16
	sent, received uint32
	sum            linkreport.Report
	longestWait    float64 // in any report
}

// newTalk returns a connection that was open before reading began.
func newTalk() *talk { return &talk{bench: newBench(protocol.All()), service: 80, port: 40000} }

// another returns a new connection of the same link.
func (c *talk) another() *talk {
	other := &talk{bench: c.bench, service: c.service, port: c.port + 1}
	other.open()
	return other
}

func (c *talk) open() {
	const synBit = 0x02
	c.packet(true, synBit, "")
	c.sent++
	c.packet(false, synBit|ackBit, "")
	c.received++
}

func (c *talk) packet(fromClient bool, flags byte, data string) {
	own, other := &c.received, c.sent
	if fromClient {
		own, other = &c.sent, c.received
	}
	p := segmentTo(c.service, c.port, fromClient, flags, *own, other, data)
	*own += uint32(len(data))
	c.Packet(c.at, p, len(p))
}

func (c *talk) client(data string) { c.packet(true, ackBit, data) }
func (c *talk) server(data string) { c.packet(false, ackBit, data) }

// The ends of a connection, and how they close it.
const (
	byClient, byServer = true, false
	fin, reset         = ackBit | 0x01, ackBit | 0x04
)

func (c *talk) close(fromClient bool, flags byte) { c.packet(fromClient, flags, "") }

// pass lets time pass, with a report at every step.
func (c *talk) pass(d time.Duration) {
	c.at = c.at.Add(d % Step)
	for range d / Step {
		c.wait(Step)
		c.total()
	}
}

// total returns everything that has been reported about the link, and its present state.
func (c *talk) total() linkreport.Link {
	c.sum = c.sum.Then(linkreport.Report{Links: c.Links(c.at)})
	if len(c.sum.Links) == 0 {
		return linkreport.Link{}
	}
	c.longestWait = max(c.longestWait, c.sum.Links[0].LongestWait)
	return c.sum.Links[0]
}
