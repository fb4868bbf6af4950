package protocol

import (
	"context"
	"maps"
	"net"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// cluster knows which member of a Redis Cluster has which slot, for all connections to a target. Nothing but the mix is
// sent before the first MOVED, so a server that is not a cluster gets no other commands.
//
// From then on, one extra connection reads the topology at a fixed interval. A failed request cannot be the trigger:
// if a member is frozen, every connection soon waits for it, and nothing fails before the timeout.
type cluster struct {
	protocol *redis
	target   *member                // the address that the user gave
	home     atomic.Pointer[member] // a member that responds; it gets commands without a key or a known slot
	slots    [redisSlots]atomic.Pointer[member]
	known    atomic.Bool // there was a MOVED
	watched  atomic.Bool // watch is running

	mu      sync.Mutex // also held while a member is stored in slots or home, so that it is never one that has left
	members map[endpoint]*member
}

const (
	topologyInterval = 500 * time.Millisecond
	topologyTimeout  = time.Second // independent of the workload's timeout, which may be much longer than a failover
	// outagePause is the time before the next member is asked. It is short, because that one may be frozen.
	outagePause = 100 * time.Millisecond
	// leaveGrace is how long a member that has left may still respond to the requests in progress.
	leaveGrace = 200 * time.Millisecond
)

// endpoint is the address of a member.
type endpoint struct {
	host string
	port int
}

func (e endpoint) address() string { return net.JoinHostPort(e.host, strconv.Itoa(e.port)) }

// named returns the endpoint that the member at e means by host and port. An empty host is the member's own.
func (e endpoint) named(host string, port int) endpoint {
	if host == "" {
		host = e.host
	}
	return endpoint{strings.Trim(host, "[]"), port}
}

// member is a server of a cluster. One that leaves and returns is a new member.
type member struct {
	endpoint
	listed context.Context // ends when the member has left
	leave  context.CancelFunc
}

func (c *cluster) init(p *redis) {
	c.protocol, c.members = p, map[endpoint]*member{}
	c.target = c.member(endpoint{p.config.Target.Host, p.config.Target.Port})
	c.home.Store(c.target)
}

// member returns the member at an endpoint, and adds it if it is new. The caller holds mu.
func (c *cluster) member(at endpoint) *member {
	m := c.members[at]
	if m == nil {
		m = &member{endpoint: at}
		m.listed, m.leave = context.WithCancel(context.Background())
		c.members[at] = m
	}
	return m
}

// open connects to a member.
func (c *cluster) open(ctx context.Context, to endpoint, timeout time.Duration) (*redisConn, error) {
	config := c.protocol.config
	config.Target.Host, config.Target.Port, config.Timeout = to.host, to.port, timeout
	return c.protocol.open(ctx, config)
}

// redirected records a redirection and returns the member that it names. The first MOVED starts to watch the topology,
// until ctx ends.
func (c *cluster) redirected(ctx context.Context, from *member, moved *movedError) (*member, error) {
	host, digits, found := strings.CutLast(moved.address, ":") // Redis writes IPv6 addresses without brackets
	port, err := strconv.ParseUint(digits, 10, 16)
	if !found || err != nil {
		return nil, garbled("a redirection to %.60q", moved.address)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	to := c.member(from.named(host, int(port)))
	if !moved.once {
		c.slots[moved.slot].Store(to)
		c.known.Store(true)
		if !c.watched.Swap(true) {
			go c.watch(ctx)
		}
	}
	return to, nil
}

// watch reads the topology until ctx ends. It stays with one member as long as that reports a working cluster, and
// otherwise tries the members in turn.
func (c *cluster) watch(ctx context.Context) {
	defer c.watched.Store(false)
	for ctx.Err() == nil {
		round := time.Now()
		for _, at := range c.endpoints() {
			c.watchMember(ctx, at)
		}
		_ = stoppable.Sleep(ctx, topologyInterval-time.Since(round))
	}
}

// endpoints returns where the topology can be read. The target is always included, because its name may lead to a
// cluster whose members all have new addresses.
func (c *cluster) endpoints() []endpoint {
	c.mu.Lock()
	defer c.mu.Unlock()
	others := slices.DeleteFunc(slices.Collect(maps.Keys(c.members)), func(e endpoint) bool { return e == c.target.endpoint })
	return append([]endpoint{c.target.endpoint}, others...)
}

// watchMember reads the topology from one member, until it fails or reports that the cluster is down. Such a member may
// be cut off from a majority that works.
func (c *cluster) watchMember(ctx context.Context, at endpoint) {
	conn, err := c.open(ctx, at, topologyTimeout)
	if err != nil {
		return
	}
	defer func() { _ = conn.Close() }()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	for {
		up, ranges, err := conn.topology(at)
		if err != nil && Broken(err) {
			return
		}
		c.update(at, ranges) // also if the user may not run the commands: the member can still redirect
		if err == nil && !up {
			_ = stoppable.Sleep(ctx, outagePause)
			return
		}
		if stoppable.Sleep(ctx, topologyInterval) != nil {
			return
		}
	}
}

// update makes from the home. If it has reported slots, update stores them and removes the members that it does not
// list, which ends the requests that still wait for them.
func (c *cluster) update(from endpoint, ranges []slotRange) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.home.Store(c.member(from))
	if len(ranges) == 0 {
		return
	}
	listed := map[*member]bool{c.member(from): true}
	owners := make([]*member, redisSlots)
	for _, r := range ranges {
		for _, at := range r.servers {
			listed[c.member(at)] = true
		}
		primary := c.member(r.servers[0])
		for slot := r.first; slot <= r.last; slot++ {
			owners[slot] = primary
		}
	}
	for slot, owner := range owners {
		if c.slots[slot].Load() != owner { // a write would evict the slot from the caches of all processors
			c.slots[slot].Store(owner)
		}
	}
	for at, m := range c.members {
		if !listed[m] {
			delete(c.members, at)
			time.AfterFunc(leaveGrace, m.leave)
		}
	}
}
