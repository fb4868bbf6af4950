package workspace

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/live"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
	"github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

// Many components only start in a healthy lab: twemproxy exits if a shard has no DNS name, and a readiness probe often
// passes through the broken link. Nothing declares which do, so faults are always healed and then injected again.

// injectAgain injects healed faults with their IDs, for the time that they had left when the change began.
func (c *change) injectAgain(ctx context.Context, handle *live.Lab, healed []wire.Record) error {
	var carried []wire.Record
	for _, r := range healed {
		if r.Expires != nil {
			r.For = min(r.For, max(r.Expires.Sub(c.began), time.Second)) // the engine's clock may differ
		}

		inject := c.injectOnNodes
		if r.Link != nil {
			inject = c.injectOnLinks
		}
		if err := inject(ctx, handle, r); err != nil {
			c.warn("the fault %s has ended, because it cannot be injected again: %v", describe([]wire.Record{r}), err)
			continue
		}
		carried = append(carried, r)
	}

	c.note("healed to switch, then injected again", carried)
	if !slices.ContainsFunc(carried, func(r wire.Record) bool { return r.Link != nil }) {
		return nil
	}

	return c.ws.leaveKeeper(c.lab.Name)
}

func (c *change) injectOnLinks(ctx context.Context, handle *live.Lab, r wire.Record) error {
	var links fault.Wire
	links, err := handle.Wire(ctx)
	if linked, ok := c.ws.client.(fault.Linked); ok && errors.Is(err, helper.ErrAbsent) {
		links = linked.Links(c.lab.Name)
	} else if err != nil {
		return err
	}

	again := *r.Link
	again.ID = r.ID
	again.For = r.For
	_, err = links.Inject(ctx, again)

	return err
}

func (c *change) injectOnNodes(ctx context.Context, handle *live.Lab, r wire.Record) error {
	spec := fault.Spec{ID: r.ID, Kind: r.Kind, For: r.For}
	if err := json.Unmarshal(r.Undo, &spec); err != nil { // for its parameters
		return err
	}

	now, err := handle.State(ctx)
	if err != nil {
		return err
	}
	spec.Targets = successors(r.Nodes, c.lab.State.Containers, now.Containers)
	if len(spec.Targets) == 0 {
		return errors.New("the lab no longer has that node")
	}

	_, err = handle.Inject(ctx, spec)
	return err
}

// successors returns the current names of some earlier nodes. If web has got replicas, it is web-1 and not all of them.
func successors(nodes []string, before, now []engine.Container) (names []string) {
	oldNames := engine.NodeNames(before)
	newNames := engine.NodeNames(now)
	for _, c := range now {
		isPredecessor := func(old engine.Container) bool {
			return old.Service == c.Service && old.Number == c.Number && slices.Contains(nodes, oldNames[old.ID])
		}
		if slices.ContainsFunc(before, isPredecessor) {
			names = append(names, newNames[c.ID])
		}
	}

	return names
}

// trafficBefore is the traffic of a lab before a change.
type trafficBefore struct {
	clientID  string
	workloads []client.Status
}

// saveTraffic reads the traffic that is to be carried over, if a plan replaces the client. Most plans do not, and a
// connection to the client starts a process.
func (c *change) saveTraffic(ctx context.Context, p plan.Plan) {
	replacesClient := slices.ContainsFunc(p.Steps, func(s plan.Step) bool {
		return s.Service == helper.ClientService && s.Kind != plan.WaitReady
	})
	if !c.carry || !replacesClient || c.traffic != nil {
		return
	}

	ctx, cancel := context.WithTimeout(ctx, journalTimeout)
	defer cancel()
	c.traffic = c.ws.readTraffic(ctx, c.lab)
}

// readTraffic returns nil if the lab has no traffic client that answers.
func (ws *Workspace) readTraffic(ctx context.Context, l Lab) *trafficBefore {
	connection, err := helper.DialIn(ctx, ws.client, l.State, l.Name, engine.HelperClient)
	if err != nil {
		return nil
	}
	defer connection.Close()

	workloads, err := client.Dial(connection).Show(ctx, false)
	if err != nil {
		return nil
	}

	container, _ := helper.Find(l.State, engine.HelperClient) // it has just answered
	return &trafficBefore{clientID: container.ID, workloads: workloads}
}

// carryTraffic repeats the user's changes to the traffic if the client was replaced. That only happens if the new files
// have other workloads or networks.
func (c *change) carryTraffic(ctx context.Context) error {
	state, err := c.ws.client.State(ctx, c.lab.Name)
	if now, _ := helper.Find(state, engine.HelperClient); err != nil || now.ID == c.traffic.clientID {
		return err
	}

	connection, err := helper.DialIn(ctx, c.ws.client, state, c.lab.Name, engine.HelperClient)
	if err != nil {
		return err
	}
	defer connection.Close()

	declared := c.lab.Opened.Workloads()
	for _, was := range c.traffic.workloads {
		isSame := func(spec workload.Spec) bool { return spec.WithDefaults().Name == was.Workload.Name }
		if was.Own && !was.Workload.Manual && c.lab.Asked().holdsTraffic(c.lab.Opened) {
			continue // the user has asked for the earlier workloads, not for those of the new files
		}
		if !was.Own || slices.ContainsFunc(declared, isSame) {
			err = errors.Join(err, carryWorkload(ctx, client.Dial(connection), was))
		}
	}

	return err
}

// carryWorkload starts, stops or pauses a workload as it was. It keeps a rate that differs from the declared one.
func carryWorkload(ctx context.Context, to *client.Client, was client.Status) (err error) {
	name := was.Workload.Name
	active := isActive(was)
	switch {
	case active && !was.Own:
		_, err = to.Start(ctx, was.Workload)
	case active && was.Workload.Manual:
		_, err = to.StartOwn(ctx, name)
	case was.State == traffic.Ended && was.Own && !was.Workload.Manual:
		_, err = to.Stop(ctx, name)
	}
	if err != nil || !active {
		return err
	}

	var edit workload.Change
	if was.State == traffic.Paused {
		edit.Pause = new(true)
	}
	if was.ArrivalChanged {
		edit.Arrival = &was.Workload.Arrival
	}
	if !edit.Empty() {
		_, err = to.Set(ctx, name, edit)
	}

	return err
}
