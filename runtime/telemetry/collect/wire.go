package collect

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/telemetry/probe"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// followWire maintains a connection to the wire helper and reconnects when it is lost, because the helper may have been
// killed or replaced by another `lab up`.
func (c *collector) followWire(ctx context.Context) {
	for ctx.Err() == nil {
		state, _ := c.latest.current()
		err := c.wire(ctx, state)
		c.latest.set(func() {
			l := c.latest
			l.counters, l.records, l.states, l.sample = nil, nil, nil, nil
		})
		if ctx.Err() != nil {
			return
		}
		c.latest.source(sourceWire, stateAbsent, wordsOf(err))
		c.awaitHelper(ctx, state, engine.HelperWire)
	}
}

func wordsOf(err error) string {
	switch {
	case err == nil:
		return "the connection ended"
	case errors.Is(err, control.ErrOtherVersion):
		return control.ErrOtherVersion.Error() + ": " + hint.Of(control.ErrOtherVersion)
	}
	return err.Error()
}

// connectWire returns a connection to the wire. Call release when it is no longer needed.
func (c *collector) connectWire(ctx context.Context, state engine.State) (_ *control.Client, release func(), _ error) {
	if c.options.Wire != nil {
		lent, err := c.options.Wire(ctx)
		return lent, func() {}, err
	}
	own, err := helper.DialIn(ctx, c.engine, state, c.options.About.Project, engine.HelperWire)
	return own, func() { _ = own.Close() }, err
}

// wire reads from the wire helper until the connection or the helper is lost.
func (c *collector) wire(ctx context.Context, state engine.State) error {
	container, err := helper.Find(state, engine.HelperWire)
	if err != nil {
		return err
	}
	connection, release, err := c.connectWire(ctx, state)
	if err != nil {
		return err
	}
	defer release()
	client := wire.NewClient(connection)
	// Send the nodes' addresses first, so that no link is counted under a wrong name.
	topology := helper.Topology(c.options.About.Project, state)
	if err := client.Configure(ctx, topology); err != nil {
		return err
	}
	capabilities, err := client.Capabilities(ctx)
	if err != nil {
		return err
	}
	if capabilities.Counters.Available() {
		c.latest.source(sourceWire, stateOK, capabilities.Counters.Mechanism)
	} else {
		c.latest.source(sourceWire, stateDegraded, "links are not measured: "+capabilities.Counters.Why)
	}
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error { return c.keepConfigured(ctx, client, topology, container.ID) })
	group.Go(func() error { return c.keepFaults(ctx, client) })
	group.Go(func() error { return c.keepSamples(ctx, connection) })
	group.Go(func() error {
		stream, done := c.latest.expectRequests("")
		defer done()
		c.keepRequests(ctx, "", stream, connection)
		return nil
	})
	if capabilities.Counters.Available() {
		group.Go(func() error { return c.keepCounters(ctx, client) })
	}
	return group.Wait()
}

// keepConfigured sends every change of the topology to the helper until another helper replaces it.
//
// It also sends the same topology again after a container has started. A quick restart can fall between two readings of
// the state, while another process has told the helper that the node has no address.
func (c *collector) keepConfigured(ctx context.Context, client *wire.Client, told wire.Topology, id string) error {
	toldStarts := 0
	for {
		starts := c.latest.startCount()
		state, changed := c.latest.current()
		container, err := helper.Find(state, engine.HelperWire)
		switch {
		case err != nil:
			return err
		case container.ID != id:
			return fmt.Errorf("replaced by another wire helper")
		}
		topology := helper.Topology(c.options.About.Project, state)
		if starts != toldStarts || !reflect.DeepEqual(topology, told) {
			if err := client.Configure(ctx, topology); err != nil {
				return err
			}
			told, toldStarts = topology, starts
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-changed:
		}
	}
}

func (c *collector) keepCounters(ctx context.Context, client *wire.Client) error {
	for counters, err := range client.Counters(ctx, c.options.Interval) {
		if err != nil {
			return err
		}
		c.latest.set(func() { c.latest.counters, c.latest.countersAt = &counters, time.Now() })
	}
	return errors.New("the stream of counters ended")
}

// keepFaults reads the faults at every interval, and whenever they may have changed.
func (c *collector) keepFaults(ctx context.Context, client *wire.Client) error {
	ticker := time.NewTicker(c.options.Interval)
	defer ticker.Stop()
	var shown map[string]engine.Phase
	for {
		state, changed := c.latest.current()
		records, err := client.Records(ctx)
		if err != nil {
			return err
		}
		states := []wire.State{}
		if len(records) > 0 { // every fault has a record, and List reads all counters
			if states, err = client.List(ctx); err != nil {
				return err
			}
		}
		if records == nil {
			records = []wire.Record{} // known not to exist
		}
		c.latest.set(func() { c.latest.records, c.latest.states = records, states })
		if now := phasesAndFaults(state, records); !maps.Equal(now, shown) {
			shown = now
			notify(c.latest.news)
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
		case <-changed:
		case <-c.latest.wireUsed:
		}
	}
}

// phasesAndFaults returns the IDs of all containers with their phases, and those of the faults with none.
func phasesAndFaults(state engine.State, records []wire.Record) map[string]engine.Phase {
	all := map[string]engine.Phase{}
	for _, container := range state.Containers {
		all[container.ID] = container.Phase
	}
	for _, record := range records {
		all[record.ID] = ""
	}
	return all
}

// keepSamples reads the nodes through the helper, and starts over when the nodes change.
func (c *collector) keepSamples(ctx context.Context, connection probe.Streamer) error {
	for ctx.Err() == nil {
		state, changed := c.latest.current()
		ask := c.ask(state)
		watching, stop := context.WithCancel(ctx)
		done := make(chan struct{})
		go func() {
			defer close(done)
			defer stop()
			for {
				select {
				case <-watching.Done():
					return
				case <-changed:
				}
				var now engine.State
				if now, changed = c.latest.current(); !reflect.DeepEqual(c.ask(now), ask) {
					return
				}
			}
		}()
		begin := time.Now()
		var lost error
		for sample, err := range probe.Watch(watching, connection, ask) {
			if err != nil {
				lost = err
				break
			}
			c.latest.set(func() {
				sample.Nodes = carried(sample.Nodes, c.latest.sample, time.Since(begin))
				c.latest.sample, c.latest.sampleAt = &sample, time.Now()
			})
			notify(c.latest.sampled)
		}
		replaced := watching.Err() != nil
		stop()
		<-done
		switch {
		case replaced:
		case lost != nil:
			return lost
		default:
			return errors.New("the stream of samples ended")
		}
	}
	return ctx.Err()
}

// carryFor is how long the last data of a stream remains valid after a new stream has started, because its first
// responses take a while.
const carryFor = 3 * time.Second

// carried adds the previous data of nodes that a new stream has not queried yet.
func carried(nodes map[string]probe.Result, before *probe.Sample, age time.Duration) map[string]probe.Result {
	if before == nil || age > carryFor {
		return nodes
	}
	for id, result := range nodes {
		was := before.Nodes[id]
		if result.Ready == nil {
			result.Ready, result.NotReady = was.Ready, was.NotReady
		}
		if result.Reading == nil && result.ReadError == "" {
			result.Reading, result.ReadError = was.Reading, was.ReadError
		}
		nodes[id] = result
	}
	return nodes
}

// ask returns what the helper should read: all running nodes.
func (c *collector) ask(state engine.State) probe.Ask {
	ask := probe.Ask{Interval: c.options.Interval, Nodes: []probe.Node{}}
	for _, container := range helper.Nodes(state) {
		if container.Phase != engine.PhaseRunning && container.Phase != engine.PhasePaused {
			continue
		}
		node := probe.Node{ID: container.ID, Machine: container.Machine, RuntimeID: container.RuntimeID, Address: helper.AddressOf(state, container)}
		if container.Phase == engine.PhaseRunning { // a paused node does not respond
			if component, ok := c.options.Components[container.Service]; ok {
				node.Component, node.Names = &component, []string{container.Service, container.Name}
			}
			for _, p := range c.options.Probes[container.Service] {
				if p.Kind == ready.TCP || p.Kind == ready.HTTP {
					node.Probes = append(node.Probes, p)
				}
			}
		}
		ask.Nodes = append(ask.Nodes, node)
	}
	return ask
}
