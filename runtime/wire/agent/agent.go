//go:build linux

// Package agent implements the wire helper: it manages the kernel's rules for one lab, counts its links, holds packets back, keeps the
// journal of faults, heals faults that have expired, and answers a wire.Client.
//
//	agent, err := agent.New(agent.Options{Folder: "/var/lib/ddsctl", Seed: seed})
//	go agent.Run(ctx)
//	err = control.Serve(ctx, listener, agent.Handlers())
//	err = agent.Close()
//
// The kernel removes everything that belongs to this process when it ends, however it ends. The next process applies the faults in the
// journal again.
package agent

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/capture"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/handover"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/proxy"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/takeover"
	"github.com/ddsctl/ddsctl/runtime/wire/journal"
	"github.com/ddsctl/ddsctl/runtime/wire/nft"
)

// Options configure an Agent.
type Options struct {
	Folder  string        // for the journal
	Seed    uint64        // for jitter and reordering
	Clock   journal.Clock // nil: SystemClock
	Log     *slog.Logger  // nil: no log
	Machine string        // its name in a cluster; "" on a container engine
}

// Agent is the wire of one lab. Its methods are safe for concurrent use.
type Agent struct {
	options Options
	clock   journal.Clock
	log     *slog.Logger
	journal *journal.Journal
	found   nft.Found
	reader  *capture.Reader
	changed chan struct{} // signals Run that another fault may expire next

	canProxy func() error  // probes the kernel at the first call
	stale    chan struct{} // signals Run that the proxy needs other rules

	mu        sync.Mutex // guards the fields below
	topology  *wire.Topology
	directory directory
	table     *nft.Table
	holder    holder           // nil if no fault needs it
	proxy     *takeover.Proxy  // nil if neither a fault nor a connection needs it
	keeper    *handover.Keeper // of the chains of labs that end while packets wait here; may be nil
	faults    []*standing      // oldest first
	effects   map[wire.Pair]wire.Effect
	since     time.Time // when counting started
	tallies   map[string]*tally
	owners    owners
	listeners listeners
	saved     []byte // the content of topologyFile, if this process has written it
	closed    bool
}

// standing is an active fault on links.
type standing struct {
	record wire.Record
	pairs  []wire.Pair
	before reading                   // taken when the fault was applied, or when the effects on its pairs last changed
	stood  map[wire.Pair]wire.Effect // the effects on its pairs at that time
	rule   *proxy.Rule               // of a fault on requests, once it has been applied
}

// Files in the folder.
const (
	journalFile  = journal.File
	topologyFile = journal.TopologyFile
)

// New reads the journal and probes the kernel. It applies the faults in the journal if the nodes' last known addresses
// are still valid. Configure does so in any case.
func New(options Options) (*Agent, error) {
	a := &Agent{options: options, clock: options.Clock, log: options.Log, changed: make(chan struct{}, 1), tallies: map[string]*tally{}, owners: owners{}}
	if a.clock == nil {
		a.clock = SystemClock{}
	}
	if a.log == nil {
		a.log = slog.New(slog.DiscardHandler)
	}
	a.reader = capture.NewReader(a.log)
	a.listeners = listeners{}
	var err error
	a.journal, err = journal.Open(filepath.Join(options.Folder, journalFile), a.clock)
	if errors.Is(err, journal.ErrDamaged) {
		a.log.Warn("the faults of the last run are lost", "why", err)
	} else if err != nil {
		return nil, err
	}
	a.found = probe(options.Machine)
	found := a.found
	a.canProxy = sync.OnceValue(func() error { return checkProxy(found) })
	a.stale = make(chan struct{}, 1)
	for _, r := range a.journal.Records() {
		if r.Link != nil && !r.Overdue {
			r.Link.ID = r.ID
			a.faults = append(a.faults, &standing{record: r})
		}
	}
	if err := a.forget(); err != nil {
		return nil, err
	}
	if t, ok := a.remembered(); ok {
		if err := a.configure(t); err != nil {
			a.log.Warn("the wire waits for a new list of nodes", "why", err)
		}
	}
	return a, nil
}

// forget removes link faults that are not active from the journal.
func (a *Agent) forget() error {
	var gone []string
	for _, r := range a.journal.Records() {
		if r.Link != nil && a.find(r.ID) == nil {
			gone = append(gone, r.ID)
		}
	}
	return a.journal.Delete(gone...)
}

// remembered returns the topology of the last process, unless the machine has restarted or a node has stopped since:
// its address may belong to another node by now.
func (a *Agent) remembered() (wire.Topology, bool) {
	raw, err := os.ReadFile(filepath.Join(a.options.Folder, topologyFile))
	if err != nil {
		if !errors.Is(err, fs.ErrNotExist) {
			a.log.Warn("read the topology", "why", err)
		}
		return wire.Topology{}, false
	}
	var was memory
	if err := json.Unmarshal(raw, &was); err != nil || was.Boot != a.clock.Boot() {
		return wire.Topology{}, false
	}

	return was.Topology, slices.Equal(was.Ports, bridgePorts(was.Topology))
}

type memory struct {
	Boot     string        `json:"boot"`
	Topology wire.Topology `json:"topology"`
	Ports    []string      `json:"ports"` // of the bridges
}

// Configure sets the lab's nodes and networks.
func (a *Agent) Configure(_ context.Context, t wire.Topology) (struct{}, error) {
	if err := t.Validate(); err != nil {
		return struct{}{}, err
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if err := a.configure(t); err != nil {
		return struct{}{}, err
	}
	a.reader.SetScope(a.scope())
	raw, err := json.Marshal(memory{Boot: a.clock.Boot(), Topology: t, Ports: bridgePorts(t)})
	if err == nil && !bytes.Equal(raw, a.saved) { // every command sends the topology, and writing waits for the disk
		err = atomicfile.Put(filepath.Join(a.options.Folder, topologyFile), 0o600, raw)
	}
	if err != nil {
		return struct{}{}, fmt.Errorf("save the topology: %w", err)
	}
	a.saved = raw
	return struct{}{}, nil
}

func (a *Agent) configure(t wire.Topology) error {
	if a.closed {
		return errors.New("the wire is shutting down")
	}
	if a.table != nil && a.topology.Project != t.Project {
		return fmt.Errorf("this wire belongs to project %q, not to %q", a.topology.Project, t.Project)
	}
	if a.found.Err() != nil { // the helper is still useful: it measures the nodes, and keeps the journal of faults on them
		t = withMachine(withBridges(t), a.options.Machine)
		a.topology, a.directory = &t, newDirectory(t)
		return nil
	}
	if a.table == nil {
		table, err := a.found.Open(t.Project)
		if err != nil {
			return err
		}
		a.table, a.since = table, a.clock.Now()
	} else if err := a.count(); err != nil { // with the old names
		return err
	}
	t = withMachine(withBridges(t), a.options.Machine)
	before, directory := a.topology, a.directory
	a.topology, a.directory = &t, newDirectory(t)
	if a.options.Machine != "" {
		a.directory.remember(directory, t)
	}
	if err := a.apply(a.faults); err != nil {
		if before != nil {
			a.topology, a.directory = before, directory
		} else {
			a.topology = nil
			err = errors.Join(err, a.table.Close())
			a.table = nil
		}
		return err
	}
	a.moved(directory)
	if before != nil && before.Revision != t.Revision {
		a.forgetLinks()
	}
	return nil
}

// apply changes the kernel to these faults. If it returns an error, the previous ones are active.
func (a *Agent) apply(faults []*standing) error {
	now := make([]wire.Fault, len(faults))
	for i, s := range faults {
		now[i] = *s.record.Link
	}
	effects := wire.Effects(*a.topology, now)
	maps.DeleteFunc(effects, func(pair wire.Pair, _ wire.Effect) bool { return a.servedRemotely(pair) })
	waiting := false
	for _, effect := range effects {
		waiting = waiting || effect.Queued()
	}
	if waiting && a.holder == nil {
		if err := a.openHolder(); err != nil {
			return err
		}
	}
	diversion, err := a.setProxy(faults)
	if err != nil {
		return err
	}
	// The holder first: it releases packets that no longer have to wait, and drops those of links that are cut now.
	if err := a.setHolder(effects); err != nil {
		return err
	}
	if err := a.table.Apply(a.rules(effects, diversion)); err != nil {
		err = errors.Join(err, a.setHolder(a.effects))
		if a.holder != nil && !anyQueued(a.effects) {
			err = errors.Join(err, a.closeHolder())
		}
		return err
	}
	a.effects = effects
	hadQueue := a.hasQueue()
	if a.holder != nil && !waiting {
		err = a.closeHolder()
	}
	err = errors.Join(err, a.closeIdleProxy(diversion))
	if hadQueue && !a.hasQueue() { // now the empty chains can go
		err = errors.Join(err, a.table.Apply(a.rules(effects, diversion)))
	}
	return errors.Join(err, a.mark(faults))
}

// rules returns the rules for the effects. When a chain leaves a hook, the kernel drops the packets in all of its queues, so chains at
// hooks stay as long as this wire or that of another lab has a queue.
func (a *Agent) rules(effects map[wire.Pair]wire.Effect, diversion nft.Diversion) nft.Ruleset {
	var queue uint16
	if a.holder != nil {
		queue = a.holder.number()
	}
	rules := a.found.Build(a.topology.Networks, effects, queue)
	if len(diversion.Pairs) > 0 {
		rules = a.found.Diverting(rules, diversion)
	}
	if a.hasQueue() || handover.Needed() {
		return rules.Keeping(a.table.Ruleset())
	}
	return rules
}

func anyQueued(effects map[wire.Pair]wire.Effect) bool {
	for _, effect := range effects {
		if effect.Queued() {
			return true
		}
	}
	return false
}

// mark takes a new reading for each fault that is new or whose pairs have other effects now.
func (a *Agent) mark(faults []*standing) error {
	var now reading
	for _, s := range faults {
		pairs := wire.Pairs(*a.topology, *s.record.Link)
		same := s.before != nil && len(pairs) == len(s.pairs)
		for i := 0; same && i < len(pairs); i++ {
			same = pairs[i] == s.pairs[i]
		}
		if same && !s.touched(a.effects) {
			continue
		}
		if now == nil {
			var err error
			if now, err = a.read(); err != nil {
				return err
			}
		}
		s.pairs, s.before, s.stood = pairs, now, effectsOf(pairs, a.effects)
	}
	return nil
}

func effectsOf(pairs []wire.Pair, effects map[wire.Pair]wire.Effect) map[wire.Pair]wire.Effect {
	some := make(map[wire.Pair]wire.Effect, len(pairs))
	for _, pair := range pairs {
		some[pair] = effects[pair]
	}
	return some
}

// touched reports whether the effects on the fault's pairs differ from those at its last reading.
func (s *standing) touched(effects map[wire.Pair]wire.Effect) bool {
	for pair, effect := range s.stood {
		if !effect.Equal(effects[pair]) {
			return true
		}
	}
	return false
}

// Close removes everything from the kernel. The journal stays.
func (a *Agent) Close() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.closed {
		return nil
	}
	a.closed = true
	var err error
	if a.proxy != nil {
		release(a.faults)
		a.proxy.Leave()
	}
	if a.hasQueue() {
		err = a.apply(nil) // releases the packets that it holds
	}
	if a.holder != nil {
		err = errors.Join(err, a.closeHolder())
	}
	if a.table != nil {
		err = errors.Join(err, a.table.Retire())
	}
	return err
}
