//go:build linux

package takeover

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"maps"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/net/http2"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/nfqueue"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/proxy"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/track"
)

// Table diverts the packets of connections to this machine's sockets. *nft.Table implements it.
type Table interface {
	Divert(a, b netip.AddrPort, on bool) error
}

// Reader knows what the packets have shown so far. *capture.Reader implements it.
type Reader interface {
	Recall(client, server netip.AddrPort) track.Recalled
	UsualType(server netip.AddrPort, operation string) string
}

// Options configure a Proxy.
type Options struct {
	Queues []uint16 // the numbers of the kernel's queues to choose from
	Table  Table
	Marks  *track.Marks // gets the hits
	Reader Reader
	// Changed is called when Pairs has changed without a call of Set. It must not block.
	Changed func()
	Log     *slog.Logger
}

// Link is a caller and a server with faults on their requests.
type Link struct {
	Caller string
	Faults []Fault // oldest first
}

// Fault is a rule for the requests to some ports, or to all.
type Fault struct {
	Rule  *proxy.Rule
	Ports []uint16
}

// Proxy takes over the connections of some links. Its methods are safe for concurrent use.
type Proxy struct {
	table   Table
	marks   *track.Marks
	reader  Reader
	log     *slog.Logger
	gate    *nfqueue.Gate
	stop    context.CancelFunc
	running sync.WaitGroup
	dialing sync.Map // the addresses of the proxy's own connections

	mu          sync.Mutex // guards the fields below
	links       map[wire.Pair]Link
	watched     map[wire.Pair]time.Time // since when each link has had a fault
	pairs       map[wire.Pair]bool      // the last result of Pairs
	connections map[ends]*connection
	senders     senders
	warned      bool
}

// Open opens a kernel queue. Rules must send it the packets of the Pairs.
func Open(o Options) (*Proxy, error) {
	p := &Proxy{
		table: o.Table, marks: o.Marks, reader: o.Reader, log: o.Log,
		connections: map[ends]*connection{}, senders: senders{},
	}
	var err error
	if p.gate, err = nfqueue.OpenGate(o.Queues, p.look); err != nil {
		return nil, err
	}
	ctx, stop := context.WithCancel(context.Background())
	p.stop = stop
	p.running.Go(func() {
		for stoppable.Sleep(ctx, tidyInterval) == nil {
			if p.tidy(linger) {
				o.Changed()
			}
		}
	})
	return p, nil
}

// Queue returns the number of the kernel queue.
func (p *Proxy) Queue() uint16 { return p.gate.Number() }

// Set replaces the links.
func (p *Proxy) Set(links map[wire.Pair]Link) {
	p.mu.Lock()
	defer p.mu.Unlock()
	watched := map[wire.Pair]time.Time{}
	for pair := range links {
		watched[pair] = cmp.Or(p.watched[pair], time.Now())
	}
	p.links, p.watched = links, watched
	for _, c := range p.connections {
		c.setRules(p.rulesFor(c.ends))
	}
}

func (p *Proxy) rulesFor(call ends) []*proxy.Rule {
	var rules []*proxy.Rule
	for _, f := range p.links[call.pair()].Faults {
		if len(f.Ports) == 0 || slices.Contains(f.Ports, call.to.Port()) {
			rules = append(rules, f.Rule)
		}
	}
	return rules
}

// Pairs returns the pairs of an nft.Diversion. If there are none, the Proxy can be closed.
func (p *Proxy) Pairs() map[wire.Pair]bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.pairs = p.needed()
	maps.DeleteFunc(p.senders, func(e ends, _ *sender) bool {
		return !p.pairs[e.pair()] && !p.pairs[e.pair().Reverse()]
	})
	return p.pairs
}

func (p *Proxy) needed() map[wire.Pair]bool {
	pairs := map[wire.Pair]bool{}
	for _, c := range p.connections {
		pairs[c.pair()] = pairs[c.pair()] || !c.proxy.Altered() // handing it back needs the queue
	}
	for pair := range p.links {
		pairs[pair] = true
	}
	return pairs
}

// look decides about a packet of a connection that is not diverted.
func (p *Proxy) look(packet []byte, size int, pass func()) {
	s, ok := decode(packet, size)
	if !ok {
		pass()
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	c := cmp.Or(p.connections[s.ends], p.connections[s.reversed()])
	if c != nil && c.returned && c.unused.IsZero() { // the next fault has come
		c.close()
		delete(p.connections, c.ends)
		c = nil
	}
	if c == nil {
		p.consider(s)
	} else if c.leaving != nil && len(c.leaving) < cap(c.leaving) {
		c.leaving <- waiting{fromClient: s.ends == c.ends, ack: s.Ack, pass: pass}
		return
	}
	pass()
}

const (
	// maxConnections limits the proxy's memory. Further connections are left alone.
	maxConnections = 4096
	// maxTurns is how often a caller may send data in no known protocol before its connection counts as unreadable.
	maxTurns = 3
)

// consider takes over the segment's connection if it begins a request on a link with a fault, or answers a poll.
func (p *Proxy) consider(s *segment) {
	call, protocol := s.ends, ""
	first := p.senders.isFirst(s)
	switch {
	case s.length == 0 || s.SYN || s.RST:
	case p.senders.mayCall(s):
		protocol = p.recognize(s, first)
	case first:
		call, protocol = s.reversed(), proxy.Greeting(s.Payload)
	case p.answersPoll(s):
		call, protocol = s.reversed(), "redis"
	}
	rules := p.rulesFor(call)
	switch {
	case protocol == "" || len(rules) == 0:
	case !proxy.Speaks(protocol):
		for _, r := range rules {
			r.Unreadable(protocol, call.to.Port())
		}
	case first && int(s.length) == len(s.Payload) && proxy.Skip(s.Payload, rules):
		// Many connections have only one request, and taking them over would cost more than all the rest.
		p.senders[s.ends].single, p.senders[s.ends].http1 = true, true
	case p.senders.mayBeBody(s, protocol):
		p.senders[s.ends].single = false
	case !first && p.followsOpenRequest(s, protocol):
		for _, r := range rules {
			r.PassedOver(proxy.EarlierOpen)
		}
	case len(p.connections) >= maxConnections:
		refuse(rules, fmt.Errorf("it has %d already", maxConnections))
	case p.senders.inStep(s):
		opens := first || bytes.HasPrefix(s.Payload, []byte(http2.ClientPreface))
		idle := protocol == "http" && p.senders.hadOneExchange(s)
		err := p.takeOver(s, call, protocol, !opens && !idle)
		if err == nil {
			return
		}
		refuse(rules, err)
		if !p.warned {
			p.warned = true
			p.log.Warn("a connection goes past a fault on requests", "why", err)
		}
	}
	p.senders.passed(s)
}

// followsOpenRequest reports whether a caller's segment is known to come before the response to an earlier request. It
// may then be a part of that request, whatever it looks like.
func (p *Proxy) followsOpenRequest(s *segment, protocol string) bool {
	r := p.reader.Recall(s.from, s.to)
	if r.Multiplexed && protocol == "http2" {
		return false
	}
	return r.Open && r.ServerNext == s.Ack && !after(r.OldestEnd, s.Seq)
}

// followsBoundary reports whether a caller's segment was seen to come after data of the server, or after silence.
func (p *Proxy) followsBoundary(s *segment) bool {
	return p.senders[s.reversed()] != nil || time.Since(p.watched[s.pair()]) >= protocol.IdleTime
}

// refuse tells the rules why a connection goes past them.
func refuse(rules []*proxy.Rule, why error) {
	for _, r := range rules {
		r.Refuse("the wire cannot take over a connection: " + strings.ReplaceAll(why.Error(), "\n", "; "))
	}
}

// answersPoll reports whether a server's segment begins the reply to a Redis command that has waited for data since
// before the fault. A worker of a queue spends nearly all its time in one.
func (p *Proxy) answersPoll(s *segment) bool {
	if p.senders[s.ends] != nil || len(p.rulesFor(s.reversed())) == 0 {
		return false
	}
	r := p.reader.Recall(s.to, s.from)
	return r.Protocol == "redis" && protocol.IsRedisPoll(r.Waiting) && r.ServerNext == s.Seq && r.ClientNext == s.Ack
}

// recognize returns the protocol of a caller's data, or "" if it is too early to say.
func (p *Proxy) recognize(s *segment, first bool) string {
	if track.IsTLS(s.Payload) {
		return telemetry.ProtocolTLS
	}
	protocol := proxy.Recognize(s.Payload)
	const asksForEncryption = 8 // the size of PostgreSQL's question; the next packet shows the answer
	if protocol == "postgresql" && s.length == asksForEncryption {
		return ""
	}
	own := p.senders[s.ends]
	keepsTalking := own != nil && own.turns >= maxTurns && !p.senders.continues(s)
	if protocol == "" && (first || keepsTalking && !isFrame(s)) {
		return telemetry.ProtocolUnknown
	}
	return protocol
}

// isFrame reports whether a segment may begin with a frame of HTTP/2, such as a ping between two requests.
func isFrame(s *segment) bool {
	h, err := http2.ReadFrameHeader(bytes.NewReader(s.Payload))
	return err == nil && h.Type <= http2.FrameContinuation && h.Length < s.length
}

const (
	tidyInterval = 100 * time.Millisecond
	// linger is how long a connection stays in the proxy after its last fault, because another one often follows.
	linger = time.Second
)

// tidy hands back the connections that have had no fault for some time. It reports whether Pairs has changed.
func (p *Proxy) tidy(after time.Duration) bool {
	var all sync.WaitGroup
	p.mu.Lock()
	for _, c := range p.connections {
		switch {
		case c.unused.IsZero() || time.Since(c.unused) < after:
		case c.proxy.Altered():
			p.running.Go(c.proxy.Retire)
		case p.pairs[c.pair()]:
			all.Go(func() { p.handBack(c) })
		}
	}
	p.mu.Unlock()
	all.Wait()
	p.mu.Lock()
	defer p.mu.Unlock()
	return !maps.Equal(p.pairs, p.needed())
}

// Close closes the queue. Call it when there are no Pairs, after the rules were removed.
func (p *Proxy) Close() error {
	p.stop()
	p.running.Wait()
	return p.gate.Close()
}
