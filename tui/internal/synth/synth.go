// Package synth generates Snapshots of imaginary labs for tests: different topologies with reproducible random load,
// whose nodes can be killed and whose links can be cut. Only the tests and sample recordings of the dashboard use it.
package synth

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Interval is the time between two Snapshots.
const Interval = 500 * time.Millisecond

// Shape describes a lab to generate.
type Shape struct {
	Lab       string
	Services  []Service
	Calls     []Call
	Workloads []Workload
}

// Service is a component with its replicas.
type Service struct {
	Name, Kind, Role string
	Replicas         int
	Stats            map[string]float64
	Job              bool // has completed
	// Limit is the CPU limit, in cores.
	Limit float64
	// Leader gives the first running replica the role "leader", and the others the role "follower".
	Leader bool
}

// Call means that each replica of From sends requests to the replicas of To.
type Call struct {
	From, To string
	Port     uint16
	Bytes    float64 // a request and its response
	Silent   bool    // declared, but never used
	// Surprise is set if the link is not declared, and First is the number of Snapshots before its first use.
	Surprise bool
	First    int
	Ring     bool // replica n only calls Fan replicas: n+1, n+2, ...
	Fan      int

	all                   bool    // each request goes to all replicas of To
	retries               int     // of a request that failed
	timeout               float64 // in seconds; 0 means none
	publishes, subscribes string  // topics
}

// Workload is traffic from a client to a service.
type Workload struct {
	Name, Client, Entry, Target, Protocol string
	Rate                                  float64
	Latency                               float64 // median in seconds
}

type linkKey struct {
	from, to string
	port     uint16
}

// Lab is a generated lab. It is not safe for concurrent use.
type Lab struct {
	shape  Shape
	rnd    *rand.Rand
	now    time.Time
	step   int
	nodes  []telemetry.Node
	calls  map[linkKey]Call
	order  []linkKey
	totals map[linkKey]telemetry.Link
	gone   map[string]bool
	// throttled contains the CPU limits that were changed while the lab ran.
	throttled map[string]float64
	faults    []telemetry.Fault
	events    []telemetry.Event
	rates     map[string]float64
	traffic   map[string]telemetry.Traffic
	nextID    int
	restarts  map[string]int // steps until it is ready again

	from     map[string][]linkKey // the links of each caller
	outcomes map[linkKey]outcome  // of the current step
	changed  int                  // the step of the last fault or healing
	tap      *telemetry.Tap
	chance   *rand.Rand // for Exchanges, so that a Tap changes nothing else
}

// New returns a lab with the given shape.
func New(shape Shape, seed uint64, start time.Time) *Lab {
	l := &Lab{shape: shape, rnd: rand.New(rand.NewPCG(seed, 1)), now: start, calls: map[linkKey]Call{}, totals: map[linkKey]telemetry.Link{},
		gone: map[string]bool{}, throttled: map[string]float64{}, rates: map[string]float64{}, traffic: map[string]telemetry.Traffic{}, restarts: map[string]int{}}
	for _, s := range shape.Services {
		for n := 1; n <= s.Replicas; n++ {
			l.nodes = append(l.nodes, telemetry.Node{Name: name(s, n), Service: s.Name, Number: n, ID: fmt.Sprintf("%012x", l.rnd.Uint64()>>16),
				Kind: s.Kind, Role: s.Role, Phase: engine.PhaseRunning, Health: telemetry.HealthReady,
				Address: fmt.Sprintf("10.10.0.%d", len(l.nodes)+2)})
		}
	}
	for _, c := range shape.Calls {
		from, to := l.names(c.From), l.names(c.To)
		for i, f := range from {
			for k, t := range to {
				if f == t || c.Ring && ((k-i)%len(to)+len(to))%len(to) >= c.Fan {
					continue
				}
				key := linkKey{f, t, c.Port}
				l.calls[key] = c
				l.order = append(l.order, key)
			}
		}
	}
	slices.SortFunc(l.nodes, func(a, b telemetry.Node) int { return cmpString(a.Name, b.Name) })
	slices.SortFunc(l.order, func(a, b linkKey) int {
		if c := cmpString(a.from, b.from); c != 0 {
			return c
		}
		return cmpString(a.to, b.to)
	})
	l.from, l.chance = map[string][]linkKey{}, rand.New(rand.NewPCG(seed, 2))
	for _, key := range l.order {
		l.from[key.from] = append(l.from[key.from], key)
	}
	for _, w := range shape.Workloads {
		l.rates[w.Name] = w.Rate
	}
	return l
}

func cmpString(a, b string) int {
	switch {
	case a < b:
		return -1
	case a > b:
		return 1
	}
	return 0
}

func name(s Service, n int) string {
	if s.Replicas == 1 {
		return s.Name
	}
	return fmt.Sprintf("%s-%d", s.Name, n)
}

func (l *Lab) names(service string) []string {
	if service == "host" {
		return []string{"host"}
	}
	var out []string
	for _, s := range l.shape.Services {
		if s.Name == service {
			for n := 1; n <= s.Replicas; n++ {
				out = append(out, name(s, n))
			}
		}
	}
	return out
}

// Kill kills a node and returns the ID of the fault.
func (l *Lab) Kill(node string) string {
	l.gone[node] = true
	l.event("error", "container", node, "exited with code 137")
	return l.fault("kill", node, "", node)
}

// Throttle gives a node a CPU limit.
func (l *Lab) Throttle(node string, cores float64) { l.throttled[node] = cores }

// Vanish removes a node completely.
func (l *Lab) Vanish(node string) {
	l.nodes = slices.DeleteFunc(l.nodes, func(n telemetry.Node) bool { return n.Name == node })
	l.gone[node] = true
	l.event("info", "container", node, "removed")
}

// Fault injects a fault into a link or node.
func (l *Lab) Fault(kind, target, detail string, nodes ...string) string {
	return l.fault(kind, target, detail, nodes...)
}

func (l *Lab) fault(kind, target, detail string, nodes ...string) string {
	l.nextID++
	l.changed = l.step
	f := telemetry.Fault{ID: fmt.Sprintf("f%d", l.nextID), Kind: kind, Target: target, Detail: detail, Nodes: nodes, Start: l.now, Verified: "yes"}
	if !fault.TraitsOf(kind).KeepsDown() {
		until := l.now.Add(time.Minute)
		f.Expires = &until
	}
	l.faults = append(l.faults, f)
	telemetry.Migrate(telemetry.Snapshot{Faults: l.faults}) // tests describe a fault by its Detail
	l.events = append(l.events, telemetry.Event{Time: l.now, Severity: "warning", Kind: "fault", Text: kind + " " + target + suffix(detail) + " begins", Fault: f.ID})
	return f.ID
}

func suffix(text string) string {
	if text == "" {
		return ""
	}
	return " " + text
}

// Heal heals a fault, or all faults if the ID is "".
func (l *Lab) Heal(id string) {
	l.changed = l.step
	l.faults = slices.DeleteFunc(l.faults, func(f telemetry.Fault) bool {
		if id != "" && f.ID != id {
			return false
		}
		if fault.TraitsOf(f.Kind).KeepsDown() {
			for _, n := range f.Nodes {
				delete(l.gone, n)
				l.restarts[n] = 4
				l.event("info", "container", n, "started")
			}
		}
		l.events = append(l.events, telemetry.Event{Time: l.now, Severity: "info", Kind: "fault", Text: f.Kind + " " + f.Target + " healed", Fault: f.ID})
		return true
	})
}

// SetRate changes the rate of a workload.
func (l *Lab) SetRate(workload string, rate float64) { l.rates[workload] = rate }

func (l *Lab) event(severity, kind, node, text string) {
	l.events = append(l.events, telemetry.Event{Time: l.now, Severity: severity, Kind: kind, Node: node, Text: text})
}

// Next returns the Snapshot half a second later.
func (l *Lab) Next() telemetry.Snapshot {
	l.now = l.now.Add(Interval)
	l.step++
	s := telemetry.Snapshot{Time: l.now, Window: Interval, Lab: l.shape.Lab, Project: l.shape.Lab,
		Faults: slices.Clone(l.faults), Events: l.events,
		Sources: []telemetry.Source{{Name: "engine", State: "ok"}, {Name: "wire", State: "ok"}, {Name: "cgroup", State: "ok"}}}
	l.events, l.outcomes, s.Exchanges = nil, map[linkKey]outcome{}, l.exchanges()
	for _, w := range l.shape.Workloads {
		s.Traffic = append(s.Traffic, l.load(w))
	}
	for _, key := range l.order {
		if c := l.calls[key]; !c.Surprise || l.step > c.First {
			s.Links = append(s.Links, l.link(key, s.Traffic))
		}
	}
	for _, n := range l.nodes {
		s.Nodes = append(s.Nodes, l.node(n, s.Links))
	}
	return s
}

func (l *Lab) link(key linkKey, traffic []telemetry.Traffic) telemetry.Link {
	c := l.calls[key]
	link := l.totals[key]
	link.From, link.To, link.Port, link.Protocol, link.Declared = key.from, key.to, key.port, "tcp", !c.Surprise
	link.Faults = nil
	cut := false
	for _, f := range l.faults {
		if f.Target == key.from+"->"+key.to || f.Target == key.to+"->"+key.from {
			link.Faults = append(link.Faults, f.ID)
			cut = cut || fault.TraitsOf(f.Kind).Cuts
		}
	}
	rate := 0.0
	if !c.Silent && !l.gone[key.from] {
		total := 0.0
		for _, t := range traffic {
			total += t.Asked
		}
		rate = total / float64(max(len(l.names(c.From)), 1)) / float64(max(fan(c, len(l.names(c.To))), 1))
		if c.From == c.To {
			rate *= 0.2
		}
	}
	if key.from != "host" {
		link.Requests = l.requests(key, rate, link.Requests)
	}
	if l.gone[key.to] {
		rate = 0
	} else if rate > 0 {
		rate *= l.amplified(key) * l.wobble(0.08)
	}
	if cut {
		link.Forward.Dropped += uint64(rate / 2)
		rate = 0
	}
	bytes := max(c.Bytes, 200)
	grow := func(f telemetry.LinkFlow, share float64) telemetry.LinkFlow {
		f.PacketsPerSecond, f.BytesPerSecond = math.Round(rate*2), math.Round(rate*bytes*share)
		f.Packets += uint64(f.PacketsPerSecond * Interval.Seconds())
		f.Bytes += uint64(f.BytesPerSecond * Interval.Seconds())
		return f
	}
	link.Forward, link.Backward = grow(link.Forward, 0.3), grow(link.Backward, 0.7)
	link.Observed = link.Observed || rate > 0
	l.totals[key] = link
	return link
}

func fan(c Call, all int) int {
	switch {
	case c.Ring:
		return c.Fan
	case c.all:
		return 1
	}
	return all
}

func (l *Lab) wobble(by float64) float64 { return 1 + (l.rnd.Float64()*2-1)*by }

func (l *Lab) node(n telemetry.Node, links []telemetry.Link) telemetry.Node {
	service := l.service(n.Service)
	if service.Leader {
		n.Role = "follower"
		for _, other := range l.nodes {
			if other.Service == n.Service && !l.gone[other.Name] {
				if other.Name == n.Name {
					n.Role = "leader"
				}
				break
			}
		}
	}
	if service.Job {
		n.Phase, n.Health, n.ExitCode = engine.PhaseExited, telemetry.HealthCompleted, new(0)
		return n
	}
	if l.gone[n.Name] {
		n.Phase, n.Health, n.ExitCode = engine.PhaseExited, telemetry.HealthDown, new(137)
		return n
	}
	if left := l.restarts[n.Name]; left > 0 {
		l.restarts[n.Name] = left - 1
		n.Health = telemetry.HealthStarting
	}
	received, sent, requests := 0.0, 0.0, 0.0
	for _, k := range links {
		if k.To == n.Name {
			received, sent = received+k.Forward.BytesPerSecond, sent+k.Backward.BytesPerSecond
			requests += k.Forward.PacketsPerSecond / 2
		}
		if k.From == n.Name {
			sent, received = sent+k.Forward.BytesPerSecond, received+k.Backward.BytesPerSecond
		}
	}
	n.Received, n.Sent = new(received), new(sent)
	n.CPU = new(math.Round((0.01+requests/9000)*l.wobble(0.2)*1000) / 1000)
	if service.Limit > 0 {
		n.CPULimit = new(service.Limit)
		n.CPU = new(min(*n.CPU, service.Limit))
	}
	if v, ok := l.throttled[n.Name]; ok {
		n.CPULimit, n.CPU = new(v), new(min(*n.CPU, v))
	}
	n.Memory = new(int64((12e6 + float64(n.Number)*1.5e6 + float64(l.step)*2e3)))
	n.MemoryLimit = new(int64(128 << 20))
	if len(service.Stats) > 0 {
		n.Stats = maps.Clone(service.Stats)
		if _, ok := n.Stats["ops_per_second"]; ok {
			n.Stats["ops_per_second"] = math.Round(requests)
		}
		if v, ok := n.Stats["keys"]; ok {
			n.Stats["keys"] = math.Round(v * (1 - math.Exp(-float64(l.step)/20)))
		}
	}
	return n
}

func (l *Lab) service(name string) Service {
	for _, s := range l.shape.Services {
		if s.Name == name {
			return s
		}
	}
	return Service{}
}
