package plan

import (
	"path"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/extension"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// keepAnonymousVolumes chooses the anonymous volumes of the new containers in a user's own project.
//
// A container inherits those of its predecessor, as with Docker Compose. Otherwise it gets volumes that are named after
// it, so the next plan finds them even if this one fails between removing a container and creating its successor.
// A renewal gives it further ones and, like Docker Compose, deletes none.
func (m *maker) keepAnonymousVolumes() {
	for _, name := range m.order {
		for _, a := range m.actions[name] {
			if a.creates() && a.service.keepsData {
				m.mountAnonymousVolumes(a)
			}
		}
	}
}

func (m *maker) mountAnonymousVolumes(a *action) {
	var before engine.Container
	if a.existing != nil && !userdata.DisposableContainer(*a.existing) {
		before = *a.existing
	}
	anonymous := userdata.AnonymousData(before)
	borrows := len(a.spec.VolumesFrom) > 0

	var mounts []engine.Mount
	var inherited []string
	for i, mount := range slices.Concat(a.spec.Mounts, imageMounts(a.spec)) {
		if mount.Kind != engine.MountVolume || mount.Source != "" {
			mounts = append(mounts, mount)
			continue
		}

		own, previous := m.volumeAt(a, mount.Target), before.Volumes[path.Clean(mount.Target)]
		keeps := previous != "" && !a.service.renews
		switch ofImage := i >= len(a.spec.Mounts); {
		case keeps && slices.Contains(anonymous, previous):
			mount.Source = previous
			inherited = append(inherited, previous)
		case ofImage && borrows && !m.isStandInOf(a, previous):
			continue // a mount would hide the volume that volumes_from may provide at this path
		case keeps:
			mount.Source = previous
		default:
			mount.Source = own.Name
			m.addVolume(own)
		}
		mounts = append(mounts, mount)
	}

	a.spec.Mounts = mounts
	userdata.RecordAnonymous(a.spec.Labels, inherited, borrows)

	isVolume := func(mount engine.Mount) bool { return mount.Kind == engine.MountVolume && !mount.ReadOnly }
	if a.spec.Labels[labelGrace] == "" && slices.ContainsFunc(mounts, isVolume) {
		a.spec.Labels[labelGrace] = graceVolumes
	}
}

// imageMounts returns a mount for each volume of a container's image, unless something else is mounted there.
func imageMounts(spec engine.ContainerSpec) []engine.Mount {
	var mounts []engine.Mount
	for _, target := range extension.ImageVolumes(spec.Service) {
		target = path.Join("/", target)
		isThere := func(m engine.Mount) bool { return path.Clean(m.Target) == target }
		if !slices.ContainsFunc(spec.Mounts, isThere) && !slices.ContainsFunc(mounts, isThere) {
			mounts = append(mounts, engine.Mount{Kind: engine.MountVolume, Target: target})
		}
	}

	return mounts
}

// isStandInOf reports whether a volume was named after the container.
func (m *maker) isStandInOf(a *action, name string) bool {
	return slices.ContainsFunc(m.actual.Volumes, func(v engine.Volume) bool {
		_, ok := userdata.StandInOf(v)
		return ok && v.Name == name && strings.HasPrefix(v.Key, engine.ReplicaName(a.service.Name, a.number)+"_")
	})
}

// volumeAt returns the volume for an anonymous mount of the container, such as shop_db-1_data_1f3a9c. A project
// with the same name in another folder gets another one.
func (m *maker) volumeAt(a *action, target string) *Volume {
	target = path.Clean(target)
	place := mustHash([]string{userdata.FolderOf(a.spec.Labels[engine.LabelSource]), target})
	standIn := userdata.StandIn{Service: a.service.Name, Number: a.number}
	standIn.Base, standIn.Place = userdata.BaseOf(target), place[:6]

	for _, v := range m.actual.Volumes {
		found, ok := userdata.StandInOf(v)
		same := standIn
		same.Renewals = found.Renewals
		if !ok || same.Key() != v.Key {
			continue
		}
		if a.service.renews {
			found.Renewals++
		}
		standIn.Renewals = max(standIn.Renewals, found.Renewals)
	}

	key := standIn.Key()
	v := &Volume{Key: key}
	v.Name = a.spec.Project + "_" + key
	v.Config.Driver = a.spec.Service.VolumeDriver
	v.Labels = map[string]string{engine.LabelVolume: key}
	for _, label := range []string{engine.LabelProject, engine.LabelVersion, engine.LabelLab, engine.LabelSource} {
		if value, ok := a.spec.Labels[label]; ok {
			v.Labels[label] = value
		}
	}

	return v
}

// addVolume plans to create a volume, unless it exists.
func (m *maker) addVolume(v *Volume) {
	if !slices.ContainsFunc(m.actual.Volumes, func(existing engine.Volume) bool { return existing.Name == v.Name }) {
		m.volumes = append(m.volumes, v)
	}
}

// settleDeletes names a volume that several containers share in only one step, and in none if one of them stays.
func (p *Plan) settleDeletes(actual engine.State) {
	settled := map[string]bool{}
	for _, c := range actual.Containers {
		if !slices.ContainsFunc(p.Steps, func(s Step) bool { return s.Kind == RemoveContainer && s.ID == c.ID }) {
			for _, name := range userdata.Anonymous(c) {
				settled[shortName(name)] = true
			}
		}
	}
	for _, step := range p.Steps {
		if step.Kind == RemoveVolume {
			settled[step.Object] = true
		}
	}

	for i := range p.Steps {
		step := &p.Steps[i]
		step.Deletes = slices.DeleteFunc(step.Deletes, func(name string) bool { return settled[name] })
		for _, name := range step.Deletes {
			settled[name] = true
		}
	}
}

// shortName abbreviates a name that the engine has generated for a volume.
func shortName(name string) string { return name[:min(len(name), 12)] }
