package simulate

import (
	"cmp"
	"fmt"
	"maps"
	"net/netip"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/simulate/internal/queueing"
	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
)

// node is a simulated node with its name in the lab.
type node struct {
	name, service string
	number        int
}

// world contains the lab's nodes and the simulated network.
type world struct {
	*queueing.Network
	lab     *labs.Lab
	model   *model.Model
	nodes   []node
	clients int            // index of the first workload: all nodes from here on are the node called client
	byName  map[string]int // without clients
	groups  map[string][]int
	names   wire.Topology // nodes by name
	sources []*source
	key     []byte // key of the request that is being placed
}

// newWorld creates the nodes of a model, and a client for each workload.
func newWorld(lab *labs.Lab, m *model.Model, workloads []workload.Spec, seed uint64) (*world, error) {
	w := &world{lab: lab, model: m, byName: map[string]int{}, groups: map[string][]int{},
		names: wire.Topology{Project: lab.Slug, Groups: map[string][]string{}}}
	names := slices.Sorted(maps.Keys(m.Services))
	var services []queueing.Service
	var of []int // service index of each node
	for i, name := range names {
		count := max(1, m.Services[name].Nodes)
		for number := range count {
			n := node{name: name, service: name, number: number + 1}
			if count > 1 {
				n.name = fmt.Sprintf("%s-%d", name, n.number)
			}
			w.byName[n.name] = len(w.nodes)
			w.groups[name] = append(w.groups[name], len(w.nodes))
			w.names.Groups[name] = append(w.names.Groups[name], n.name)
			w.nodes, of = append(w.nodes, n), append(of, i)
		}
	}
	for _, name := range names {
		service, err := w.service(m.Services[name])
		if err != nil {
			return nil, fmt.Errorf("service %s: %w", name, err)
		}
		services = append(services, service)
	}
	w.clients = len(w.nodes)
	for i, spec := range workloads {
		s, asks, err := w.source(i, spec.WithDefaults(), seed)
		if err != nil {
			return nil, fmt.Errorf("workload %s: %w", spec.Name, err)
		}
		w.sources = append(w.sources, s)
		of, services = append(of, len(services)), append(services, asks)
		w.nodes = append(w.nodes, node{name: format.ClientName, service: format.ClientName, number: 1})
	}
	w.nameNodes()
	w.Network = queueing.New(services, of, seed)
	w.Done = w.done
	return w, nil
}

// service converts a service of the model for the network.
func (w *world) service(s model.Service) (queueing.Service, error) {
	service := queueing.Service{Work: workOf(s.Work), Workers: s.Workers, Blocking: s.Blocking, Queue: s.Queue, MinRemaining: s.MinRemaining.Std(), Start: s.Start.Std()}
	for _, c := range s.Calls {
		call := queueing.Call{Copies: c.Copies, Enough: c.Enough, Hedge: c.Hedge.Std(), Timeout: c.Timeout.Std(), Deadline: c.Deadline, Connections: c.Connections, Wait: c.Wait.Std(),
			Shared: c.Shared, Connect: c.Connect.Std(), Retries: c.Retries, Checked: c.Checked.Std(), Eject: c.Eject, Ejected: c.Ejected.Std(), Peers: c.Peers,
			Attempts: c.Attempts, Backoff: c.Backoff.Std(), Budget: c.Budget, Optional: c.Optional}
		if c.Path != "" {
			call.Needed = func(request queueing.Request) bool { return w.sources[request.Source].path == c.Path }
		}
		for _, to := range c.To {
			call.To = append(call.To, w.groups[to]...)
		}
		switch c.Choose {
		case model.Random:
			call.Choose = queueing.Random
		case model.All:
			call.Choose = queueing.All
		case model.Key:
			call.Choose = queueing.ByKey
			servers := make([]model.RingServer, len(call.To))
			for i, n := range call.To {
				servers[i] = model.RingServer{Name: w.nodes[n].name, Weight: 1}
			}
			r, err := model.NewRing(cmp.Or(c.Hash, "murmur"), servers)
			if err != nil {
				return service, err
			}
			call.Place = func(request queueing.Request, ejected []bool) int {
				w.key = w.sources[request.Source].keys.Append(w.key[:0], request.Key)
				return r.PlaceWithout(w.key, ejected)
			}
		}
		service.Calls = append(service.Calls, call)
	}
	return service, nil
}

func workOf(work model.Work) queueing.Distribution {
	switch work.Distribution {
	case model.Exponential:
		return queueing.Exponential(work.Mean)
	case model.Quantiles:
		points := make(queueing.Quantiles, len(work.Quantiles))
		for i, q := range work.Quantiles {
			points[i] = queueing.Point{Share: q.Share, Time: q.Time.Std()}
		}
		return points
	}
	return queueing.Constant(work.Mean)
}

// nameNodes registers the names under which the wire of a running lab finds nodes.
func (w *world) nameNodes() {
	w.names.Nodes = map[string][]netip.Addr{format.ClientName: nil}
	for name := range w.byName {
		w.names.Nodes[name] = nil
	}
}

// chosen returns the nodes for a list of names: nodes, services, client, or *.
func (w *world) chosen(names []string) ([]int, error) {
	expanded, err := w.names.Expand(names)
	if err != nil {
		return nil, err
	}
	var nodes []int
	for _, name := range expanded {
		if i, ok := w.byName[name]; ok {
			nodes = append(nodes, i)
		} else if name == format.ClientName {
			for i := w.clients; i < len(w.nodes); i++ {
				nodes = append(nodes, i)
			}
		}
	}
	return nodes, nil
}

// targets returns the nodes that a workload calls, with the index of the address of each.
func (w *world) targets(spec workload.Spec) (nodes, addresses []int, err error) {
	for i, address := range spec.Target {
		service, ok := w.model.Service(address)
		if !ok {
			return nil, nil, hint.Wrap(fmt.Errorf("its target %s is not a service of the model", address), "the services are %v", slices.Sorted(maps.Keys(w.model.Services)))
		}
		for _, n := range w.groups[service] {
			nodes, addresses = append(nodes, n), append(addresses, i)
		}
	}
	return nodes, addresses, nil
}
