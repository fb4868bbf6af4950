package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// keepsAddress reports whether the Pod of a service must outlive its container. That is so if other containers are in the
// Pod, or if other services may look up its address only once: they wait until it is healthy, or restart with it.
func (m *maker) keepsAddress(s *Service) bool {
	relies := func(d Dependency) bool {
		return d.Service == s.Name && (d.Restart || d.Condition == types.ServiceConditionHealthy)
	}
	uses := func(other Service) bool { return !other.Helper && slices.ContainsFunc(other.DependsOn, relies) }
	return m.desired.Pods && !s.OneShot && (m.provides(s.Name) || slices.ContainsFunc(m.desired.Services, uses))
}

// checkPods returns an error if services that share namespaces cannot form a Pod.
func (m *maker) checkPods() error {
	var pairs []string
	namespace := ""
	for _, s := range m.desired.Services {
		for _, share := range s.Shares {
			if m.desired.Pods && (s.OneShot || m.services[share.Service].OneShot) {
				pairs, namespace = append(pairs, fmt.Sprintf("%q and %q", s.Name, share.Service)), share.Namespace
			}
		}
	}
	if pairs == nil {
		return nil
	}
	return hint.Wrap(fmt.Errorf("services %s would share a Pod, which restarts every container that ends, but one of them must end", strings.Join(slices.Compact(pairs), ", and ")),
		"let them connect by name instead of sharing the %s namespace, or run the lab on a container engine", namespace)
}

// renewPods marks the providers of namespaces that containers join or leave, because the containers of a Pod are fixed.
// It reports whether it marked a new one.
func (m *maker) renewPods() bool {
	if !m.desired.Pods {
		return false
	}
	before := len(m.renewed)
	leaves := func(c engine.Container) {
		for _, id := range providersOf(c) {
			m.renewed[id] = true
		}
	}
	for _, s := range m.surplus {
		leaves(s.container)
	}
	for _, actions := range m.actions {
		for _, a := range actions {
			if !a.creates() {
				continue
			}
			if a.existing != nil {
				leaves(*a.existing)
			}
			for _, share := range a.service.Shares {
				if provider := m.actions[share.Service][0].existing; provider != nil {
					m.renewed[provider.ID] = true
				}
			}
		}
	}
	return len(m.renewed) > before
}

// completePods starts the providers of namespaces only after all containers have joined their Pods.
func (b *builder) completePods() {
	if !b.desired.Pods {
		return
	}
	for provider, start := range b.begins {
		if !b.provides(provider.service.Name) {
			continue
		}
		for member, create := range b.creates {
			if len(member.service.Shares) > 0 {
				b.plan.Steps[start].After = append(b.plan.Steps[start].After, create)
			}
		}
	}
}
