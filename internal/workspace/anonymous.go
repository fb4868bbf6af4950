package workspace

import (
	"fmt"
	"maps"
	"path"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// anonymousNotes tells which new containers of a plan get an old anonymous volume, and which no longer find one.
func anonymousNotes(project *types.Project, before engine.State, p plan.Plan) []string {
	var kept, lost []string
	idle := idleStandIns(before, p)
	for _, step := range p.Steps {
		if step.Kind != plan.CreateContainer || step.Container.Labels[engine.LabelHelper] != "" {
			continue
		}

		node := engine.ReplicaName(step.Service, step.Number)
		var fresh []string
		for _, m := range anonymousMounts(*step.Container) {
			if createsVolume(p, m.Source) {
				fresh = append(fresh, m.Target)
				continue
			}
			kept = append(kept, fmt.Sprintf("%s gets the old data at %s from the anonymous volume %s",
				node, m.Target, m.Source))
		}

		for _, v := range idle {
			if target := formerPath(project, before, step, fresh, v); target != "" {
				lost = append(lost, lostNote(node, target, v, step.Container.Labels[engine.LabelSource]))
			}
		}
	}

	if len(kept) > 0 {
		kept = append(kept, "to start all anonymous volumes afresh, add --renew-anon-volumes to `lab up`")
	}

	return append(lost, kept...)
}

// anonymousMounts returns the mounts of a container for which its Compose file names no volume, but the plan does.
func anonymousMounts(spec engine.ContainerSpec) []engine.Mount {
	return slices.DeleteFunc(slices.Clone(spec.Mounts), func(m engine.Mount) bool {
		isNamed := func(v types.ServiceVolumeConfig) bool {
			return path.Clean(v.Target) == path.Clean(m.Target) && v.Source != ""
		}
		return m.Kind != engine.MountVolume || m.Source == "" || slices.ContainsFunc(spec.Service.Volumes, isNamed)
	})
}

func createsVolume(p plan.Plan, name string) bool {
	creates := func(s plan.Step) bool { return s.Kind == plan.CreateVolume && s.Object == name }
	return slices.ContainsFunc(p.Steps, creates)
}

// idleStandIns returns the stand-ins for anonymous volumes that no container mounts after a plan.
func idleStandIns(before engine.State, p plan.Plan) []engine.Volume {
	var mounted []string
	removed := map[string]bool{}
	for _, step := range p.Steps {
		switch step.Kind {
		case plan.RemoveContainer:
			removed[step.ID] = true
		case plan.CreateContainer:
			for _, m := range step.Container.Mounts {
				mounted = append(mounted, m.Source)
			}
		}
	}
	for _, c := range before.Containers {
		if !removed[c.ID] {
			mounted = slices.AppendSeq(mounted, maps.Values(c.Volumes))
		}
	}

	return slices.DeleteFunc(slices.Clone(before.Volumes), func(v engine.Volume) bool {
		_, isStandIn := userdata.StandInOf(v)
		return !isStandIn || slices.Contains(mounted, v.Name)
	})
}

// formerPath returns the path at which a new container lacks the data of an idle volume, or "". fresh contains the
// paths of its new anonymous volumes.
func formerPath(project *types.Project, before engine.State, step plan.Step, fresh []string, v engine.Volume) string {
	for _, c := range before.Containers {
		if c.Service != step.Service || c.Number != step.Number {
			continue
		}
		for target, name := range c.Volumes {
			if name == v.Name {
				return target
			}
		}
		return ""
	}

	s, _ := userdata.StandInOf(v)
	_, declared := project.Services[s.Service]
	if s.Number != step.Number || (declared && s.Service != step.Service) { // an undeclared one may have been renamed
		return ""
	}
	if i := slices.IndexFunc(fresh, func(target string) bool { return userdata.BaseOf(target) == s.Base }); i >= 0 {
		return path.Clean(fresh[i])
	}

	return ""
}

func lostNote(node, target string, v engine.Volume, source string) string {
	note := fmt.Sprintf("%s starts without the old data at %s, which stays in the volume %s", node, target, v.Name)
	if folder := userdata.FolderOf(v.Labels[engine.LabelSource]); folder != userdata.FolderOf(source) {
		note += "; that belongs to the folder " + folder
	}

	return note
}
