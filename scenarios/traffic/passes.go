package traffic

import (
	"context"
	"encoding/hex"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/traffic/protocol"
)

// named provides the values of the placeholders in workload.Spec.Names.
type named struct {
	names []string
	rows  [][]string
	taken atomic.Uint64 // rows so far
}

// newNamed returns nil if the workload uses only the placeholders for keys and values.
func newNamed(spec workload.Spec) (*named, error) {
	uuid := func(text string) bool { return strings.Contains(text, "{uuid}") }
	used := spec.CSV != "" || len(spec.Steps) > 0 || slices.ContainsFunc(spec.Target, uuid)
	for _, op := range spec.Mix {
		used = used || uuid(op.Path) || uuid(op.Body) || uuid(op.Statement) || slices.ContainsFunc(op.Command, uuid)
		used = used || uuid(op.ExpectBody)
		for _, value := range op.Headers {
			used = used || uuid(value)
		}
	}
	if !used {
		return nil, nil // most workloads have none
	}
	_, rows, err := spec.Inputs.Table()
	return &named{names: spec.Names(), rows: rows}, err
}

// draw sets a new UUID and the next row, and empties the captured values. It reuses the memory of values.
func (n *named) draw(values [][]byte) [][]byte {
	if len(values) != len(n.names) {
		values = make([][]byte, len(n.names))
	}
	for i := range values {
		values[i] = values[i][:0]
	}
	values[0] = appendUUID(values[0])
	if len(n.rows) > 0 {
		for i, cell := range n.rows[(n.taken.Add(1)-1)%uint64(len(n.rows))] {
			values[1+i] = append(values[1+i], cell...)
		}
	}
	return values
}

// appendUUID appends a UUID of version 4. It does not depend on the seed, because a second run against the same database
// needs new ones.
func appendUUID(b []byte) []byte {
	var id [16]byte
	high, low := rand.Uint64(), rand.Uint64()
	for i := range 8 {
		id[i], id[8+i] = byte(high>>(8*i)), byte(low>>(8*i))
	}
	id[6], id[8] = id[6]&0x0f|0x40, id[8]&0x3f|0x80
	for i := range id {
		if i == 4 || i == 6 || i == 8 || i == 10 {
			b = append(b, '-')
		}
		b = hex.AppendEncode(b, id[i:i+1])
	}
	return b
}

// pass is one user on the way through the steps of a workload. Its placeholders keep their values until it ends.
type pass struct {
	step    int // index of the next step
	request protocol.Request
	// addresses are the paths for the captured values that steps follow, by their names.
	addresses map[string]string
	jar       protocol.CookieJar
}

// passes are those of a target that wait for their next request to become due. A due request continues the oldest one,
// and starts a new pass only if none is waiting. The rate therefore counts requests, however many steps there are.
type passes struct {
	mu      sync.Mutex
	waiting []*pass
}

func (q *passes) take() *pass {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.waiting) == 0 {
		return nil
	}
	p := q.waiting[0]
	q.waiting = q.waiting[1:]
	return p
}

func (q *passes) put(p *pass) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.waiting = append(q.waiting, p)
}

// nextStep draws the next step of a pass into r, and returns its index.
func (d *drawer) nextStep(r *protocol.Request) int {
	if d.pass = d.passes.take(); d.pass == nil {
		number := d.keys.Next()
		d.pass = &pass{request: protocol.Request{Number: number, Key: d.keys.Append(nil, number), Value: d.values.Next(), Named: d.plan.named.draw(nil)}}
	}
	*r = d.pass.request
	r.Op, r.Keep = d.ops[d.pass.step], len(d.plan.captures[d.pass.step]) > 0
	if rest, follows := strings.CutPrefix(d.plan.spec.Steps[d.pass.step].Path, "{"); follows {
		name, _, _ := strings.Cut(rest, "}")
		r.Address = d.pass.addresses[name]
	}
	return d.pass.step
}

// withCookies returns the context for the request that was drawn last.
func (d *drawer) withCookies(ctx context.Context) context.Context {
	if d.pass == nil {
		return ctx
	}
	return protocol.WithCookies(ctx, &d.pass.jar)
}

// stepped captures the values of a step that has succeeded, and lets its pass wait for the next step.
func (d *drawer) stepped(response *protocol.Response) error {
	p := d.pass
	if err := capture(d.plan.captures[p.step], response, p); err != nil {
		return err
	}
	p.step++
	if p.step < len(d.ops) {
		d.passes.put(p)
	}
	return nil
}
