package kubernetes

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/kube"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Links breaks the links of a project's containers with policies. It stores the project's journal of faults in a
// ConfigMap.
type Links struct {
	client  *Client
	project string
}

// Links returns the Links of a project.
func (c *Client) Links(project string) fault.Links {
	return &Links{client: c, project: project}
}

// journal is the name of the ConfigMap that contains a record for each fault, by ID.
const journal = "ddsctl-faults"

// Put adds a record, or replaces the one with the same ID, and returns the stored record.
func (l *Links) Put(ctx context.Context, r wire.Record) (wire.Record, error) {
	if r.ID == "" {
		r.ID = r.Kind + "-" + newKey()
	}
	if r.Start.IsZero() {
		r.Start = time.Now()
	}
	if r.For > 0 && r.Expires == nil {
		expires := r.Start.Add(r.For)
		r.Expires = &expires
	}
	r.Overdue = false
	return r, l.write(ctx, map[string]any{r.ID: encode(r)})
}

// write changes records. nil removes a record.
func (l *Links) write(ctx context.Context, records map[string]any) error {
	namespace := l.client.namespaceOf(l.project)
	path := core(namespace, "configmaps", journal)
	err := l.client.patch(ctx, mergePatch, path, map[string]any{"data": records}, nil)
	if errors.Is(err, engine.ErrNotFound) {
		maps.DeleteFunc(records, func(_ string, text any) bool { return text == nil })
		m := meta(l.project, journal, nil)
		err = l.client.apply(ctx, path, map[string]any{"apiVersion": "v1", "kind": "ConfigMap", "metadata": m, "data": records})
	}
	if err != nil {
		return fmt.Errorf("write the journal of faults of %s: %w", l.project, err)
	}
	return nil
}

// Delete removes a record. It returns nil if the record does not exist.
func (l *Links) Delete(ctx context.Context, id string) error {
	return l.write(ctx, map[string]any{id: nil})
}

// Records returns the journal, oldest record first.
func (l *Links) Records(ctx context.Context) ([]wire.Record, error) {
	namespace := l.client.namespaceOf(l.project)
	var config kube.ConfigMap
	err := l.client.call(ctx, http.MethodGet, core(namespace, "configmaps", journal), nil, nil, &config)
	if ignoreAbsent(err) != nil {
		return nil, fmt.Errorf("read the journal of faults of %s: %w", l.project, err)
	}
	records := make([]wire.Record, 0, len(config.Data))
	for id, text := range config.Data {
		var r wire.Record
		if err := json.Unmarshal([]byte(text), &r); err != nil {
			return nil, fmt.Errorf("fault %s in the journal of %s: %w", id, l.project, err)
		}
		r.Overdue = r.Expires != nil && !r.Expires.After(time.Now())
		records = append(records, r)
	}
	slices.SortFunc(records, func(a, b wire.Record) int { return a.Start.Compare(b.Start) })
	return records, nil
}

// Inject cuts links. Policies support no other link faults.
func (l *Links) Inject(ctx context.Context, f wire.Fault) (wire.State, error) {
	if err := f.Validate(); err != nil {
		return wire.State{}, err
	}
	if f.Kind != wire.Cut {
		return wire.State{}, hint.Wrap(fmt.Errorf("%s: without a wire, links can only be cut", f.Kind),
			"use cut, isolate or partition, or start the wire with `ddsctl lab up`, if the cluster allows it")
	}
	if !f.Selection.IsZero() {
		return wire.State{}, hint.Wrap(fmt.Errorf("%s: without a wire, a fault cannot be limited to some packets of a link", f.Kind),
			"leave out --network, --port, --connections, --first and --after, or run the lab on a container engine")
	}
	state, err := l.client.State(ctx, l.project)
	if err != nil {
		return wire.State{}, err
	}
	nodes, err := whole(topology(l.project, state), f)
	if err != nil {
		return wire.State{}, err
	}
	record, err := l.Put(ctx, wire.Record{ID: f.ID, Kind: string(f.Kind), Target: f.Target(), Nodes: nodes, For: f.For, Link: &f})
	if err != nil {
		return wire.State{}, err
	}
	if err := l.Renew(ctx); err != nil {
		cleanup, cancel := context.WithTimeout(context.WithoutCancel(ctx), stopTimeout)
		defer cancel()
		_, undone := l.Heal(cleanup, record.ID)
		return wire.State{}, errors.Join(err, undone)
	}
	return stateOf(record), nil
}

func stateOf(r wire.Record) wire.State {
	f := *r.Link
	f.ID = r.ID
	return wire.State{Fault: f, Start: r.Start, Expires: r.Expires, Verified: wire.Unknown, Nodes: r.Nodes,
		Figure: "forbidden by policies; it is unknown whether the cluster's network enforces them"}
}

// Heal undoes link faults and returns them. It skips those that are not active (any more).
func (l *Links) Heal(ctx context.Context, ids ...string) ([]wire.State, error) {
	records, err := l.Records(ctx)
	if err != nil {
		return nil, err
	}
	var healed []wire.State
	gone := map[string]any{}
	for _, r := range records {
		if r.Link != nil && slices.Contains(ids, r.ID) {
			healed, gone[r.ID] = append(healed, stateOf(r)), nil
		}
	}
	if len(gone) == 0 {
		return nil, nil
	}
	// Change the policies first, then the record, so that after a failure the journal still contains what has to be
	// undone.
	if err := l.enforce(ctx, slices.DeleteFunc(records, func(r wire.Record) bool { _, healed := gone[r.ID]; return healed })); err != nil {
		return nil, err
	}
	return healed, l.write(ctx, gone)
}

// List returns the active link faults, oldest first.
func (l *Links) List(ctx context.Context) ([]wire.State, error) {
	records, err := l.Records(ctx)
	var states []wire.State
	for _, r := range records {
		if r.Link != nil {
			states = append(states, stateOf(r))
		}
	}
	return states, err
}

// Renew updates the policies to match the journal and the current containers.
func (l *Links) Renew(ctx context.Context) error {
	records, err := l.Records(ctx)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(records, func(r wire.Record) bool { return r.Link != nil }) {
		return nil
	}
	return l.enforce(ctx, records)
}

// enforce creates a policy for each container with a cut link, and removes policies that are no longer needed. Each
// container always has one policy or the other, so no link opens in between.
func (l *Links) enforce(ctx context.Context, records []wire.Record) error {
	namespace := l.client.namespaceOf(l.project)
	list, err := l.client.pods(ctx, namespace, managed(""))
	if err != nil {
		return err
	}
	wanted := cutPolicies(l.project, namespace, list.Items, records)
	for name, policy := range wanted {
		if err := l.client.apply(ctx, policies(namespace, policy.Name), policy); err != nil {
			return fmt.Errorf("cut links of %s: %w", name, err)
		}
	}
	for _, pod := range list.Items {
		mark := any(nil)
		if _, cut := wanted[pod.Name]; cut {
			mark = yes
		}
		change := map[string]any{"metadata": map[string]any{"labels": map[string]any{labelCut: mark}}}
		path := core(namespace, "pods", pod.Name)
		if err := ignoreAbsent(l.client.patch(ctx, mergePatch, path, change, nil)); err != nil {
			return fmt.Errorf("cut links of %s: %w", pod.Name, err)
		}
	}
	var there struct {
		Items []kube.NetworkPolicy `json:"items"`
	}
	cuts := managed("," + labelCut + "=" + yes)
	if err := l.client.call(ctx, http.MethodGet, policies(namespace), cuts, nil, &there); err != nil {
		return err
	}
	for _, policy := range there.Items {
		if _, cut := wanted[policy.Labels[labelPod]]; cut {
			continue
		}
		path := policies(namespace, policy.Name)
		if err := ignoreAbsent(l.client.call(ctx, http.MethodDelete, path, nil, nil, nil)); err != nil {
			return fmt.Errorf("heal links of %s: %w", policy.Labels[labelPod], err)
		}
	}
	return nil
}

// topology contains a project's nodes and services by name.
func topology(project string, state engine.State) wire.Topology {
	t := wire.Topology{Project: project, Nodes: map[string][]netip.Addr{}, Groups: map[string][]string{}}
	names := engine.NodeNames(state.Containers)
	for _, c := range state.Containers {
		t.Nodes[names[c.ID]] = nil
		t.Groups[c.Service] = append(t.Groups[c.Service], names[c.ID])
	}
	return t
}

// pair is a link in one direction.
type pair struct{ from, to string }

// pairs returns the links that a cut affects.
func pairs(t wire.Topology, f wire.Fault) ([]pair, error) {
	sides := [][2][]string{{f.From, f.To}}
	if f.Both {
		sides = append(sides, [2][]string{f.To, f.From})
	}
	if len(f.Sets) > 0 {
		sides = nil
		for i, a := range f.Sets {
			for j, b := range f.Sets {
				if i != j {
					sides = append(sides, [2][]string{a, b})
				}
			}
		}
	}
	var all []pair
	for _, side := range sides {
		from, err := t.Expand(side[0])
		if err != nil {
			return nil, err
		}
		to, err := t.Expand(side[1])
		if err != nil {
			return nil, err
		}
		for _, a := range from {
			for _, b := range to {
				if a != b {
					all = append(all, pair{a, b})
				}
			}
		}
	}
	return all, nil
}

// outside reports whether a name does not refer to a node.
func outside(name string) bool { return name == wire.Host || name == wire.Outside }

// whole returns the nodes that a cut affects. It returns an error if the cut only separates a node from what is outside
// the lab.
func whole(t wire.Topology, f wire.Fault) ([]string, error) {
	links, err := pairs(t, f)
	if err != nil {
		return nil, err
	}
	touched := map[string]bool{}
	for _, link := range links {
		if (outside(link.from) || outside(link.to)) && !slices.Contains(f.To, wire.Any) && !slices.Contains(f.From, wire.Any) {
			return nil, hint.Wrap(fmt.Errorf("cut %s: a cluster cannot cut only the connections between a node and the outside", f.Target()), "isolate the node, or cut its links to other nodes of the lab")
		}
		for _, name := range []string{link.from, link.to} {
			if !outside(name) {
				touched[name] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(touched)), nil
}

// cutPolicies returns the policies for containers with cut links, by Pod name. It is pure.
func cutPolicies(project, namespace string, list []kube.Pod, records []wire.Record) map[string]kube.NetworkPolicy {
	var state engine.State
	for _, pod := range list {
		state.Containers = append(state.Containers, containerOf(namespace, pod))
	}
	t := topology(project, state)
	names := engine.NodeNames(state.Containers)
	pods := map[string]string{} // by node
	for i, c := range state.Containers {
		pods[names[c.ID]] = list[i].Name
	}
	refused := map[string]map[string]bool{} // the blocked sources, by node
	silent := map[string]bool{}             // nodes that cannot reach anything outside the lab either
	for _, r := range records {
		if r.Link == nil {
			continue
		}
		links, err := pairs(t, *r.Link)
		if err != nil {
			continue // the node was removed by scaling and has no links
		}
		for _, link := range links {
			switch {
			case outside(link.from):
			case outside(link.to):
				silent[link.from] = true
			default:
				if refused[link.to] == nil {
					refused[link.to] = map[string]bool{}
				}
				refused[link.to][pods[link.from]] = true
			}
		}
	}
	for node := range silent {
		if refused[node] == nil {
			refused[node] = map[string]bool{}
		}
	}
	all := map[string]kube.NetworkPolicy{}
	for i, c := range state.Containers {
		node := names[c.ID]
		if from := refused[node]; from != nil {
			all[list[i].Name] = cutPolicy(project, list[i], slices.Sorted(maps.Keys(from)), silent[node])
		}
	}
	return all
}

// cutPolicy allows members of the same networks to connect to a Pod, except for the blocked ones. If the Pod is silent,
// it may not open connections either.
func cutPolicy(project string, pod kube.Pod, refused []string, silent bool) kube.NetworkPolicy {
	m := meta(project, "cut-"+pod.Name, nil)
	m.Labels[labelPod], m.Labels[labelCut] = pod.Name, yes
	policy := kube.NetworkPolicy{APIVersion: "networking.k8s.io/v1", Kind: "NetworkPolicy", ObjectMeta: m,
		Spec: kube.NetworkPolicySpec{PodSelector: kube.LabelSelector{MatchLabels: map[string]string{labelPod: pod.Name}}, PolicyTypes: []string{kube.PolicyTypeIngress}}}
	if silent {
		policy.Spec.PolicyTypes = append(policy.Spec.PolicyTypes, kube.PolicyTypeEgress)
	}
	for _, label := range slices.Sorted(maps.Keys(pod.Labels)) {
		if !strings.HasPrefix(label, inNetwork) {
			continue
		}
		peer := kube.LabelSelector{MatchLabels: map[string]string{label: yes}}
		if len(refused) > 0 {
			peer.MatchExpressions = []kube.LabelRequirement{{Key: labelPod, Operator: kube.OperatorNotIn, Values: refused}}
		}
		policy.Spec.Ingress = append(policy.Spec.Ingress, kube.NetworkPolicyIngressRule{From: []kube.NetworkPolicyPeer{{PodSelector: &peer}}})
	}
	return policy
}
