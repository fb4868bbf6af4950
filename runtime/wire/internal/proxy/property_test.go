package proxy_test

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/proxy"
)

var seeds = flag.Int("seeds", 300, "the number of conversations of each protocol in the property tests")

// errorBody is the message of the injected errors.
const errorBody = "no"

// hangTime is how long an end waits for its next byte.
const hangTime = 5 * time.Minute

// everyFault returns a fault for each action that a protocol has.
func everyFault(protocol, operation string) []wire.RequestFault {
	all := []wire.RequestFault{
		{Action: wire.ActionError, Body: errorBody}, {Action: wire.ActionLoseResponse}, {Action: wire.ActionDuplicate},
		{Action: wire.ActionHoldRequest}, {Action: wire.ActionHoldResponse}, {Action: wire.ActionPieces},
	}
	for _, f := range all[3:] {
		f.Drop = true
		all = append(all, f)
	}
	for i := range all {
		all[i].Operation = operation
	}
	return slices.DeleteFunc(all, func(f wire.RequestFault) bool { return f.Check(protocol) != nil })
}

// forEachSeed plays conversations until one fails. Each fault must have hits, on new and on open connections.
func forEachSeed(t *testing.T, count int, protocol string, faults []wire.RequestFault, play conversation) {
	hits := map[string]int{}
	for seed := 0; seed < count && !t.Failed(); seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ctx, cancel := context.WithCancel(t.Context())
				n := &network{ctx: ctx, protocol: protocol, chance: newChance(uint64(seed))}
				first := seed / 3 % len(faults)
				n.faults = slices.Concat(faults[first:], faults[:first])
				n.used = map[*proxy.Rule]wire.RequestFault{}
				joins := seed%3 > 0
				play(t, n, joins)
				cancel()
				n.running.Wait()
				for rule, f := range n.used {
					hits[fmt.Sprint(f, joins)] += rule.Hits().Count
				}
			})
		})
	}
	if filtered := len(hits) < len(faults); t.Failed() || filtered {
		return
	}
	for _, f := range faults {
		assert.Positive(t, hits[fmt.Sprint(f, false)], "hits of %+v", f)
		assert.Positive(t, hits[fmt.Sprint(f, true)], "hits of %+v on open connections", f)
	}
}

// conversation plays one seed. If joins is true, the proxy enters in the middle.
type conversation func(t *testing.T, n *network, joins bool)

// TestWhatNoFaultSelectsArrivesUnchanged plays random conversations with pipelining, large messages and any
// segmentation. The proxy enters them at any byte, and faults come and go.
func TestWhatNoFaultSelectsArrivesUnchanged(t *testing.T) {
	for name, d := range dialects {
		t.Run(name, func(t *testing.T) {
			forEachSeed(t, *seeds, d.protocol, everyFault(d.protocol, d.operation), d.play)
		})
	}
}

// exchange is a request and its response.
type exchange struct {
	request, response string
	work              time.Duration // of the server
	selected          bool
	// faulty are the other responses that the client may get if the request is selected.
	faulty []string
	// replaced is the request that the server may get instead or first, with its response.
	replaced [2]string
}

// script is what a client and a server say to each other.
type script struct {
	dialect
	exchanges []exchange
	opening   int // the number of exchanges that are not pipelined
	depth     int // of the pipeline
	handled   int // the number of exchanges up to the last one that the server has got
}

func (d dialect) play(t *testing.T, n *network, joins bool) {
	c := n.fork()
	s := &script{dialect: d, depth: pick(c, 1, 1, 2, 5)}
	// HTTP has no probe, so only a reader of packets knows about its open requests. Nor does anything else tell the
	// last segment of a body from a selected request.
	watched, lookalike := d.protocol == "http" || !joins || c.oneIn(3), d.other
	if watched {
		lookalike = pick(c, d.other, d.selected)
	}
	opening, next := d.begin(c, lookalike)
	s.exchanges, s.opening = opening, len(opening)
	selectsSome := !c.oneIn(4)
	for i := range 4 + c.IntN(12) {
		e := next(i, selectsSome && c.oneIn(3))
		e.work += pick(c, 0, 0, time.Millisecond, 100*time.Millisecond, 1500*time.Millisecond)
		s.exchanges = append(s.exchanges, e)
	}
	after := 0
	if joins {
		at := c.IntN(len(s.exchanges) / 2)
		after = 1 + c.IntN(1+len(s.exchanges[at].request))
		for _, e := range s.exchanges[:max(at, s.opening)] {
			after += len(e.request)
		}
	}
	n.cutAt, n.accept = cmp.Or(d.cutAt, lookalike), func(end pipeEnd) { s.serve(t, end) }
	if watched {
		n.open = s.isOpen
	}
	n.disturb()
	p := n.dial(after)
	complete := s.call(t, n, p.client)
	p.client.Close()
	<-p.done
	if t.Failed() {
		t.Logf("the client has sent %s\nthe server has got %s\nthe server has sent %s\nthe client has got %s",
			p.near.in, p.far.out, p.far.in, p.near.out)
	}
	if !t.Failed() && !slices.ContainsFunc(s.exchanges, func(e exchange) bool { return e.selected }) {
		assert.True(t, complete)
		assert.True(t, p.proxy == nil || !p.proxy.Altered(), "the connection can be handed back")
		s.checkDelays(t, p, joins)
	}
}

func (s *script) isOpen(sent, received int) bool {
	for _, e := range s.exchanges {
		if sent > 0 {
			sent, received = sent-len(e.request), received-len(e.response)
		}
	}
	return received < 0
}

// reader finds known messages in what an end receives.
type reader struct {
	pipeEnd
	data bytes.Buffer
	own  map[string]string // the responses to segments that may also come in the middle of a batch
}

var errUnexpected = errors.New("unexpected bytes")

// next returns the index of the message that comes next. Empty ones never do.
func (r *reader) next(messages ...string) (int, error) {
	for {
		data, possible := r.data.Bytes(), r.data.Len() == 0
		for i, m := range messages {
			if m != "" && len(m) <= len(data) && m == string(data[:len(m)]) {
				r.data.Next(len(m))
				return i, nil
			}
			n := min(len(data), 200)
			possible = possible || len(m) > len(data) && m[:n] == string(data[:n])
		}
		if !possible {
			return 0, fmt.Errorf("%w: %.200q", errUnexpected, data)
		}
		r.SetReadDeadline(time.Now().Add(hangTime))
		segment, err := r.in.segment()
		if err != nil {
			return 0, err
		}
		if response, isOwn := r.own[string(segment)]; isOwn {
			io.CopyN(io.Discard, r, int64(len(segment)))
			if !bytes.Contains(data, []byte(pgFailing)) { // after which the server skips all up to a Sync
				io.WriteString(r, response)
			}
		} else {
			io.CopyN(&r.data, r, int64(len(segment)))
		}
	}
}

// serve expects each request once and in order. Only a selected one may be missing, replaced or repeated.
func (s *script) serve(t *testing.T, end pipeEnd) {
	defer end.Close()
	if s.exchanges[0].request == "" {
		io.WriteString(end, s.exchanges[0].response)
		s.handled = 1
	}
	for in := (&reader{pipeEnd: end, own: s.inBatch}); ; {
		first := s.handled
		if first > 0 && s.exchanges[first-1].selected {
			first--
		}
		var requests, responses []string
		for _, e := range s.exchanges[first:] {
			requests, responses = append(requests, e.request), append(responses, e.response)
			if !e.selected {
				break
			}
		}
		scripted := len(requests)
		for _, e := range s.exchanges[first : first+scripted] {
			requests, responses = append(requests, e.replaced[0]), append(responses, e.replaced[1])
		}
		for request, response := range s.own {
			requests, responses = append(requests, request), append(responses, response)
		}
		i, err := in.next(requests...)
		if err != nil {
			assert.NotErrorIs(t, err, errUnexpected, "the server, after %d requests", s.handled)
			return
		}
		if i < scripted {
			s.handled = first + i + 1
			time.Sleep(s.exchanges[first+i].work)
		}
		io.WriteString(end, responses[i])
	}
}

// call sends the requests, and expects each response in its place. It reports whether it has got all. The connection
// may end only at a selected request.
func (s *script) call(t *testing.T, n *network, end pipeEnd) bool {
	answered, c := make(chan struct{}, len(s.exchanges)), n.fork()
	defer close(answered)
	n.running.Go(func() {
		open := 0
		for i, e := range s.exchanges {
			for ; open >= s.depth || open > 0 && i <= s.opening; open-- {
				<-answered
			}
			time.Sleep(c.pause())
			io.WriteString(end, e.request)
			open++
		}
	})
	in, closes := &reader{pipeEnd: end}, false
	for i, e := range s.exchanges {
		allowed := []string{e.response}
		if e.selected {
			allowed = append(allowed, e.faulty...)
		}
		got, err := in.next(allowed...)
		if errors.Is(err, io.EOF) && (e.selected || closes) {
			return false
		}
		if errors.Is(err, os.ErrDeadlineExceeded) {
			err = errors.New("it hangs")
		}
		if !assert.NoError(t, err, "the response to request %d, %.60q", i, e.request) {
			return false
		}
		closes = strings.Contains(allowed[got], "Connection: close")
		answered <- struct{}{}
	}
	return true
}

// checkDelays tests that nothing has waited in the proxy, except for the beginning of a request that is still arriving.
func (s *script) checkDelays(t *testing.T, p *path, joins bool) {
	const decisionTimeout = 200 * time.Millisecond
	ends, offset := map[int]bool{}, 0
	for _, e := range s.exchanges {
		offset += len(e.request)
		ends[offset] = true
	}
	check := func(what string, in, out *stream, immediate func(end int) bool) {
		require.True(t, bytes.Equal(in.data, out.data), "the %s are the same at both ends", what)
		for i, a := range in.arrivals {
			delay := out.arrivals[out.arrivalOf(a.end-1)].at.Sub(a.at)
			if immediate(a.end) {
				assert.Zero(t, delay, "of the %s up to byte %d", what, a.end)
			} else if i+1 == len(in.arrivals) || in.arrivals[i+1].at.Sub(a.at) >= longPause {
				assert.LessOrEqual(t, delay, decisionTimeout, "of the %s up to byte %d", what, a.end)
			}
		}
	}
	check("requests", p.near.in, p.far.out, func(end int) bool { return ends[end] && !joins })
	// In PostgreSQL, only its response names a statement that was prepared before the proxy entered.
	check("responses", p.far.in, p.near.out, func(int) bool { return !joins || s.protocol != "postgresql" })
}
