package proxy

import (
	"cmp"
	"context"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Rule is a fault on requests, with its counts over all connections. Its methods are safe for concurrent use.
type Rule struct {
	fault     wire.RequestFault
	delay     time.Duration
	share     float64
	operation *reqkind.Pattern // nil selects all
	byName    bool             // the operation has several words, so it can be a name such as "SELECT orders"
	oneServer bool             // the target names one server, whose requests show which operations are possible
	active    context.Context
	heal      context.CancelFunc

	mu       sync.Mutex
	random   *rand.Rand
	matched  int  // requests with the operation
	possible bool // there was a request in a protocol that allows the action
	unread   string
	foreign  map[string]string // by protocol: why the operation cannot occur in it, or ""
	hits     wire.Hits
}

// NewRule returns the rule for a valid fault of the kind wire.Request.
func NewRule(f wire.Fault, seed uint64) *Rule {
	r := &Rule{fault: *f.Request, delay: f.Delay, share: f.Probability, random: rand.New(rand.NewPCG(seed, seed))}
	r.active, r.heal = context.WithCancel(context.Background())
	r.oneServer = len(f.To) == 1 && f.To[0] != wire.Any && !wire.IsPattern(f.To[0])
	if r.fault.Operation != "" {
		r.operation = reqkind.CompilePattern(r.fault.Operation)
		r.byName = strings.Contains(r.fault.Operation, " ")
	}
	return r
}

// Heal ends the rule, and its holds.
func (r *Rule) Heal() { r.heal() }

// Hits returns what the rule has done.
func (r *Rule) Hits() wire.Hits {
	r.mu.Lock()
	defer r.mu.Unlock()
	hits := r.hits
	switch {
	case hits.Count > 0:
		hits.Refused = ""
	case hits.Refused == "" && !r.possible:
		hits.Refused = r.unread
	}
	return hits
}

const compressed = "the link is compressed, so its requests cannot be read: turn compression off in the MySQL " +
	"client, or use reset, delay or cut"

// Unreadable notes that a connection on the rule's links has a protocol that Speaks does not accept. port is that of
// its server.
func (r *Rule) Unreadable(protocol string, port uint16) {
	switch err := r.fault.Check(protocol); {
	case protocol == Compressed:
		r.PassedOver(compressed)
	case protocol == reqkind.TLS:
		r.PassedOver(err.Error() + ", or " + reqkind.TurnOffTLS(port))
	case err != nil:
		r.PassedOver(err.Error())
	}
}

// PassedOver notes a reason that holds unless the rule's links also have requests that it could affect.
func (r *Rule) PassedOver(reason string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.unread = reason
}

// Refuse notes why requests go past the rule. Hits reports that until the first hit.
func (r *Rule) Refuse(reason string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.hits.Refused = reason
}

// request is what a rule needs to know about a request.
type request struct {
	protocol  string
	operation string
	detailed  string // in Redis: the operation with its first argument
	name      string // as in telemetry.Exchange
	query     string // of an HTTP request, with its question mark
	accepts   string // the media type that an HTTP request prefers, or ""
	offset    uint32
	// refuses returns the reason why an action is impossible for this request, or "". It may be nil.
	refuses func(action string) string
	// concerns selects the rules that see the request now, if the others see it with its response. It may be nil.
	concerns func(*Rule) bool
	// idle is true if the request has shown that breaking it would have no effect.
	idle bool
	// setsUp is true if the request prepares a connection, instead of asking for work.
	setsUp bool
	// unnamed is the reason why the operation is unknown, or "".
	unnamed string
}

// refuseAction returns a request.refuses that refuses one action.
func refuseAction(refused, reason string) func(string) string {
	return func(action string) string {
		if action == refused {
			return reason
		}
		return ""
	}
}

// onResponse reports whether the rule's action can still be carried out when the response has begun.
func (r *Rule) onResponse() bool {
	a := r.fault.Action
	return a == wire.ActionLoseResponse || a == wire.ActionHoldResponse || a == wire.ActionPieces
}

// changesBytes reports whether the rule's action does more than to delay a message.
func (r *Rule) changesBytes() bool {
	a := r.fault.Action
	return r.fault.Drop || a == wire.ActionError || a == wire.ActionDuplicate || a == wire.ActionLoseResponse
}

// selects counts a request, and reports whether the rule is to affect it.
func (r *Rule) selects(q request) bool {
	matches := r.matches(q)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.hits.Seen++
	if !matches {
		foreign := r.whyForeign(q.protocol)
		if why := cmp.Or(foreign, q.unnamed); why != "" {
			r.unread = why
		} else {
			r.possible = true
		}
		return false
	}
	if err := r.fault.Check(q.protocol); err != nil {
		r.hits.Refused = err.Error()
		return false
	}
	r.possible = true
	if q.idle {
		return false
	}
	r.matched++
	f := r.fault
	if f.Nth > 0 && r.matched != f.Nth || f.First > 0 && r.matched > f.First {
		return false
	}
	if r.share > 0 && r.random.Float64() >= r.share {
		return false
	}
	if q.refuses != nil {
		if why := q.refuses(f.Action); why != "" {
			r.refuseLocked(why)
			return false
		}
	}
	return true
}

// refuseLocked records why a selected request was not affected. It does not use up --first.
func (r *Rule) refuseLocked(reason string) {
	r.hits.Refused = reason
	r.restoreFirst()
}

// restoreFirst lets another request take the place of a selected one among the first. The caller holds the mutex.
func (r *Rule) restoreFirst() {
	if r.fault.First > 0 {
		r.matched = min(r.matched, r.fault.First) - 1
	}
}

// hit is a request that a rule has selected. A nil hit has no action.
type hit struct {
	*Rule
	connection *Connection
	offset     uint32
	settled    atomic.Bool // it was counted, or the rule knows why not
}

// choose shows a request to all rules, and returns the hit of the oldest one that selects it, or nil.
func (c *Connection) choose(q request) *hit {
	var chosen *hit
	for _, r := range c.Rules() {
		if r.active.Err() != nil || q.concerns != nil && !q.concerns(r) {
			continue
		}
		if r.selects(q) {
			chosen = chosen.or(&hit{Rule: r, connection: c, offset: q.offset})
		}
	}
	return chosen
}

// or returns h, or the other hit if h is nil. A request has only one hit, so the other one is given back.
func (h *hit) or(other *hit) *hit {
	if h == nil {
		return other
	}
	other.miss("another fault has hit the request")
	return h
}

// miss gives back a hit that has come to nothing, so that it does not use up its rule. A rule that asks for this very
// request reports the reason instead.
func (h *hit) miss(reason string) {
	if h == nil || h.settled.Swap(true) {
		return
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	h.restoreFirst()
	if h.fault.Nth > 0 {
		h.hits.Refused = reason
	}
}

// postpone gives back the hit of a request that the server has told the client to send again. The next request takes
// its place, also for --nth.
func (h *hit) postpone(reason string) {
	h.refuse(reason)
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.fault.Nth > 0 {
		h.matched = h.fault.Nth - 1
	}
}

// action returns what is to be done with the request: "" for nothing, also if the fault has been healed meanwhile.
func (h *hit) action() string {
	if h == nil || h.active.Err() != nil {
		return ""
	}
	return h.fault.Action
}

// count records that the action is carried out. Call it before the client can notice.
func (h *hit) count() { h.record(0) }

func (h *hit) record(held int) {
	h.settled.Store(true)
	h.connection.Mark(h.offset, h.fault.Action)
	h.mu.Lock()
	defer h.mu.Unlock()
	h.hits.Count++
	h.hits.Held += held
	h.hits.Caller = h.connection.Caller
}

// refuse records why the action could not be carried out.
func (h *hit) refuse(reason string) {
	h.settled.Store(true)
	h.mu.Lock()
	defer h.mu.Unlock()
	h.refuseLocked(reason)
}

// countDuplicate counts a duplicate, unless its first delivery was cut off. Then it may have had only one effect. It
// still uses up the rule, because the server gets the request twice.
func (h *hit) countDuplicate(firstEnded bool) {
	if firstEnded {
		h.count()
		return
	}
	h.settled.Store(true)
	h.Refuse("the first response to the duplicate did not end, so the server may not have done the work twice")
}

// undelivered takes back the hit of a held request that has not reached the server.
func (h *hit) undelivered(why string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.hits.Count--
	h.hits.Refused = "the held request was not delivered: " + why
}

const serverClosed = "the server has closed the connection"

// hold counts the hit and waits for the end of its hold. It returns errBroken if what was held is to be dropped.
func (h *hit) hold(ctx context.Context) error {
	h.record(1)
	defer func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.hits.Held--
	}()
	if err := h.wait(ctx, h.delay); err != nil {
		return err
	}
	if h.fault.Drop {
		return errBroken
	}
	return nil
}

// wait returns after a time, or when the fault is healed. 0 means no limit.
func (h *hit) wait(ctx context.Context, limit time.Duration) error {
	var over <-chan time.Time
	if limit > 0 {
		over = time.After(limit)
	}
	select {
	case <-over:
	case <-h.active.Done():
	case <-ctx.Done():
	}
	return ctx.Err()
}
