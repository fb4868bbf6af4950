package plan

import (
	"cmp"
	"fmt"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// decision is what happens to a network. Docker allows several networks with the same name, so more than one may have
// to be removed.
type decision struct {
	change Change
	remove []engine.Network
	reason string
}

func (m *maker) decideNetworks() error {
	m.networks = map[string]decision{}
	existing := map[string][]engine.Network{}
	for _, n := range m.actual.Networks {
		existing[n.Name] = append(existing[n.Name], n)
	}
	keep := map[string]bool{}
	for _, n := range m.desired.Networks {
		keep[n.Name] = true
		if n.External || !m.needs(engine.KindNetwork, n.Name) {
			continue
		}
		d := decision{change: Unchanged}
		switch found := existing[n.Name]; {
		case len(found) == 0:
			d.change = Created
		case len(found) > 1:
			d = decision{Recreated, found, "there are several with that name"}
		case found[0].Labels[engine.LabelConfigHash] != n.Hash:
			d = decision{Recreated, found, "its configuration changed"}
		}
		if d.change == Recreated {
			if err := m.mayRecreate(n.Name); err != nil {
				return err
			}
		}
		m.networks[n.Name] = d
	}
	if m.options.KeepOrphans || m.options.Beside || len(m.options.Services) > 0 {
		return nil
	}
	for name, found := range existing {
		if !keep[name] {
			m.networks[name] = decision{Removed, found, "it is no longer used"}
		}
	}
	return nil
}

// needs reports whether a selected service uses the network or volume.
func (m *maker) needs(kind, name string) bool {
	for service := range m.selected {
		if uses(m.services[service], kind, name) {
			return true
		}
	}
	return false
}

func uses(s *Service, kind, name string) bool {
	if kind == engine.KindNetwork {
		for _, a := range s.template.Networks {
			if a.Network == name {
				return true
			}
		}
		return false
	}
	for _, mount := range s.template.Mounts {
		if mount.Kind == engine.MountVolume && mount.Source == name {
			return true
		}
	}
	return false
}

// mayRecreate returns an error if a network would have to be recreated while containers that are not part of the plan
// use it.
func (m *maker) mayRecreate(network string) error {
	for _, c := range m.actual.Containers {
		_, attached := c.Addresses[network]
		s := m.services[c.Service]
		if s != nil {
			attached = attached || uses(s, engine.KindNetwork, network)
		}
		untouched := s == nil && (m.options.KeepOrphans || len(m.options.Services) > 0) || s != nil && !m.selected[s.Name]
		if attached && untouched {
			return hint.Wrap(fmt.Errorf("network %q has to be recreated, but container %q uses it and is not part of this command", network, c.Name),
				"run the command for all services: leave out their names")
		}
	}
	return nil
}

func (m *maker) decideVolumes() error {
	existing := map[string]engine.Volume{}
	for _, v := range m.actual.Volumes {
		existing[v.Name] = v
	}
	for i := range m.desired.Volumes {
		v := &m.desired.Volumes[i]
		if v.External || !m.needs(engine.KindVolume, v.Name) {
			continue
		}
		found, ok := existing[v.Name]
		switch {
		case !ok:
			m.volumes = append(m.volumes, v)
		case !ours(found.Labels):
			m.plan.outcome(engine.KindVolume, v.Name, "", Unchanged, "made by Docker Compose")
			m.plan.Warnings = append(m.plan.Warnings, fmt.Sprintf("the volume %s of Docker Compose is used with its contents; `ddsctl lab down` keeps it", v.Name))
		case cmp.Or(found.Labels[labelVolumeHash], found.Labels[engine.LabelConfigHash]) != v.Hash:
			return hint.Wrap(fmt.Errorf("volume %q has another configuration now; recreating it would delete its contents", v.Name),
				"give the volume another name, or run %s", m.deletion(v.Name))
		default:
			m.plan.outcome(engine.KindVolume, v.Name, "", Unchanged, "")
		}
	}
	return nil
}

// deletion returns commands that delete a volume, and says so.
func (m *maker) deletion(volume string) string {
	down := "ddsctl lab down " + m.desired.Project
	if m.desired.Pods || userdata.Disposable(m.actual) {
		return fmt.Sprintf("`%s --volumes`, which deletes the data in all its volumes", down)
	}

	return fmt.Sprintf("`%s --keep-volumes` and `docker volume rm %s`, which deletes its data", down, volume)
}
