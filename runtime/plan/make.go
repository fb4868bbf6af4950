package plan

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Options configure Make. The zero value brings everything to the desired state.
type Options struct {
	// ForceRecreate also recreates containers whose configuration did not change.
	ForceRecreate bool
	// Services limits the plan to these services and their dependencies. Empty means all services.
	Services []string
	// NoDeps leaves out the dependencies of Services.
	NoDeps bool
	// KeepOrphans keeps containers whose service is no longer in the project.
	KeepOrphans bool
	// Beside means that ddsctl did not create the project and only adds its own containers to it. The plan then
	// considers only objects that ddsctl created.
	Beside bool
	// Claims contains the owners of the names that the plan needs, as far as they were queried.
	Claims []engine.Claim
	// Outdated has the reasons why containers need a restart, by ID, such as a change to a file that they mount.
	Outdated map[string]string
}

// LabelShares is the label of containers that use another container's namespaces. Its value is a comma-separated list
// of NAMESPACE=ID. If the provider has another ID now, the namespace no longer exists.
const LabelShares = "ddsctl.shares"

// SharesLabel returns the value of LabelShares for a container, given the IDs of the providers by service.
func SharesLabel(shares []Share, ids map[string]string) string {
	words := make([]string, len(shares))
	for i, s := range shares {
		words[i] = s.Namespace + "=" + ids[s.Service]
	}
	return strings.Join(words, ",")
}

// Make returns the steps from the actual to the desired state. If an object that ddsctl did not create is in the way,
// it returns an error that wraps engine.ErrForeign and no steps.
func Make(desired Desired, actual engine.State, options Options) (Plan, error) {
	if options.Beside {
		actual = Own(actual)
		// These are left from a lab that Docker Compose has taken over, and are part of the project now.
		actual.Containers = slices.DeleteFunc(actual.Containers, func(c engine.Container) bool {
			return c.Helper() == "" && !slices.ContainsFunc(desired.Services, func(s Service) bool {
				return s.Name == c.Service
			})
		})
	}
	if err := checkForeign(desired, actual, options); err != nil {
		return Plan{}, err
	}
	m := &maker{desired: desired, actual: actual, options: options, renewed: map[string]bool{}}
	if err := m.selectServices(); err != nil {
		return Plan{}, err
	}
	if err := m.checkPods(); err != nil {
		return Plan{}, err
	}
	for _, s := range desired.Services {
		if err := CheckReplicas(s.template.Service, s.Scale, desired.Pods); err != nil && m.selected[s.Name] {
			return Plan{}, err
		}
	}
	m.matchContainers()
	if err := m.decideNetworks(); err != nil {
		return Plan{}, err
	}
	m.decideContainers()
	for m.renewPods() {
		m.decideContainers()
	}
	if err := m.decideVolumes(); err != nil {
		return Plan{}, err
	}
	m.keepAnonymousVolumes()
	return m.build()
}

// action is what happens to one container.
type action struct {
	service  *Service
	number   int
	spec     engine.ContainerSpec
	existing *engine.Container
	change   Change
	reason   string
}

func (a *action) creates() bool { return a.change == Created || a.change == Recreated }
func (a *action) starts() bool {
	return a.creates() || a.change == Started || a.change == Restarted
}

type maker struct {
	desired Desired
	actual  engine.State
	options Options

	services map[string]*Service
	order    []string // services, with providers and dependencies first
	selected map[string]bool
	actions  map[string][]*action // by service, by number
	surplus  []surplus
	renewed  map[string]bool     // by ID: providers whose Pods get other containers
	networks map[string]decision // by name
	volumes  []*Volume           // to create
	plan     Plan
}

// surplus is a container that has to be removed.
type surplus struct {
	container engine.Container
	reason    string
}

func (m *maker) selectServices() error {
	m.services = map[string]*Service{}
	for i := range m.desired.Services {
		m.services[m.desired.Services[i].Name] = &m.desired.Services[i]
	}
	seen := map[string]bool{}
	var visit func(name string)
	visit = func(name string) {
		if seen[name] {
			return
		}
		seen[name] = true
		for _, d := range m.services[name].DependsOn {
			visit(d.Service)
		}
		m.order = append(m.order, name)
	}
	for _, s := range m.desired.Services {
		visit(s.Name)
	}
	m.selected = map[string]bool{}
	if len(m.options.Services) == 0 {
		m.selected = seen
		return nil
	}
	var choose func(name string)
	choose = func(name string) {
		if m.selected[name] {
			return
		}
		m.selected[name] = true
		if m.options.NoDeps {
			return
		}
		for _, d := range m.services[name].DependsOn {
			choose(d.Service)
		}
	}
	for _, name := range m.options.Services {
		if m.services[name] == nil {
			return hint.Wrap(fmt.Errorf("no service %q in the project", name),
				"the project has these services: %s", strings.Join(slices.Sorted(maps.Keys(m.services)), ", "))
		}
		choose(name)
	}
	return nil
}

// matchContainers assigns an existing container to each desired one and returns the existing containers that are left
// over.
func (m *maker) matchContainers() {
	m.actions = map[string][]*action{}
	for i := range m.desired.Services {
		s := &m.desired.Services[i]
		for number := 1; number <= s.Scale; number++ {
			spec := s.Container(number)
			spec.KeepsAddress = m.keepsAddress(s)
			m.actions[s.Name] = append(m.actions[s.Name], &action{service: s, number: number, spec: spec})
		}
	}
	containers := slices.Clone(m.actual.Containers)
	engine.Sort(containers)
	for i := range containers {
		c := &containers[i]
		s := m.services[c.Service]
		switch {
		case s == nil:
			if !m.options.KeepOrphans && len(m.options.Services) == 0 {
				m.surplus = append(m.surplus, surplus{*c, "its service was removed"})
			}
		case c.Number < 1 || c.Number > s.Scale:
			if m.selected[s.Name] {
				m.surplus = append(m.surplus, surplus{*c, "scaled down"})
			}
		default:
			a := m.actions[s.Name][c.Number-1]
			if a.existing == nil {
				a.existing = c
				continue
			}
			keep, drop := a.existing, c
			if c.ConfigHash == s.Hash && keep.ConfigHash != s.Hash {
				keep, drop = c, keep
			}
			a.existing = keep
			m.surplus = append(m.surplus, surplus{*drop, "it exists twice"})
		}
	}
	// Remove the highest numbers first.
	slices.SortStableFunc(m.surplus, func(a, b surplus) int {
		if a.container.Service != b.container.Service {
			return strings.Compare(a.container.Service, b.container.Service)
		}
		return b.container.Number - a.container.Number
	})
}

func (m *maker) decideContainers() {
	for _, name := range m.order {
		for _, a := range m.actions[name] {
			a.change, a.reason = m.decide(a)
		}
	}
}

func (m *maker) decide(a *action) (Change, string) {
	s, c := a.service, a.existing
	if reason := m.providerMoves(s); reason != "" && c != nil {
		return Recreated, reason // whether requested or not
	}
	if c != nil && m.renewed[c.ID] {
		return Recreated, "the containers of its Pod changed"
	}
	if !m.selected[s.Name] {
		return Unchanged, ""
	}
	if c == nil {
		return Created, ""
	}
	switch {
	case c.ConfigHash != s.Hash:
		return Recreated, "its configuration changed"
	case c.Name != a.spec.Name:
		return Recreated, "its name is " + c.Name
	case c.Phase == engine.PhaseCreated:
		// An interrupted `up` created it but did not start it: files and networks may be missing.
		return Recreated, "it was never started"
	case c.Phase == engine.PhaseDead || c.Phase == engine.PhaseRemoving:
		return Recreated, "it is " + string(c.Phase)
	case m.options.ForceRecreate:
		return Recreated, "requested"
	case m.networkMoves(a):
		return Recreated, "its network changed"
	case a.disconnected():
		return Recreated, "it was disconnected from its networks"
	case c.Labels[LabelShares] != m.wantedShares(s):
		return Recreated, "the container whose namespace it shares was replaced"
	}
	if m.isOutdated(a) {
		return Restarted, m.options.Outdated[c.ID]
	}
	switch c.Phase {
	case engine.PhasePaused:
		return Resumed, "it was paused"
	case engine.PhaseExited:
		if s.OneShot && c.ExitCode == 0 {
			return Unchanged, ""
		}
		return Started, fmt.Sprintf("it had exited with code %d", c.ExitCode)
	}
	for _, d := range s.DependsOn {
		if d.Restart && slices.ContainsFunc(m.actions[d.Service], (*action).creates) {
			return Restarted, d.Service + " was recreated"
		}
		if d.Restart && slices.ContainsFunc(m.actions[d.Service], m.isOutdated) {
			return Restarted, d.Service + " was restarted"
		}
	}
	return Unchanged, ""
}

// isOutdated reports whether the plan restarts a container because of Options.Outdated.
func (m *maker) isOutdated(a *action) bool {
	c := a.existing
	return c != nil && runs(*c) && m.selected[a.service.Name] && m.options.Outdated[c.ID] != ""
}

// providerMoves returns the reason why the namespaces or volumes that s shares will be new ones, or "" if they stay.
func (m *maker) providerMoves(s *Service) string {
	for _, share := range s.Shares {
		if provider := m.actions[share.Service][0]; provider.creates() || provider.starts() && !m.desired.Pods {
			return fmt.Sprintf("it shares the %s namespace of %s, which is %s", share.Namespace, share.Service, provider.change)
		}
	}
	for _, name := range s.volumesOf {
		if m.actions[name][0].creates() {
			return "it mounts the volumes of " + name + ", which is " + string(m.actions[name][0].change)
		}
	}
	return ""
}

// wantedShares returns the label for the current providers. It is only called if they stay.
func (m *maker) wantedShares(s *Service) string {
	ids := map[string]string{}
	for _, share := range s.Shares {
		if c := m.actions[share.Service][0].existing; c != nil {
			ids[share.Service] = c.ID
		}
	}
	return SharesLabel(s.Shares, ids)
}

// disconnected reports whether a running container has lost all its networks.
func (a *action) disconnected() bool {
	c := a.existing
	return c.Phase == engine.PhaseRunning && len(a.spec.Networks) > 0 && len(c.Addresses) == 0
}

func (m *maker) networkMoves(a *action) bool {
	for _, attachment := range a.spec.Networks {
		if d := m.networks[attachment.Network]; d.change == Created || d.change == Recreated {
			return true
		}
	}
	for network := range a.existing.Addresses {
		if d := m.networks[network]; d.change == Recreated || d.change == Removed {
			return true
		}
	}
	return false
}
