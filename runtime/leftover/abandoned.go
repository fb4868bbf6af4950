package leftover

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// abandoned returns the reason why the objects that ddsctl created for a project are no longer used, or "" if they may
// still be in use. interrupted means that the last process that changed the project was killed.
//
// A lab whose nodes were all stopped by a fault is still in use: its wire is running and can heal the fault. If only
// volumes are left, they contain the user's data, which is never removed. A user's own project with volumes is not
// abandoned as long as it has nodes, even stopped ones.
func (p Place) abandoned(s engine.State, interrupted bool) string {
	if userdata.HasOwnNodes(s) && len(userdata.Volumes(s)) > 0 {
		return ""
	}

	var nodes, helpers, runningNodes, runningHelpers int
	for _, c := range s.Containers {
		if len(p.Labs) == 0 && p.now().Sub(c.Created) < youngLab {
			return ""
		}
		count, running := &nodes, &runningNodes
		if c.Helper() != "" {
			count, running = &helpers, &runningHelpers
		}
		*count++
		if c.Running() {
			*running++
		}
	}
	isData := func(v engine.Volume) bool { return !userdata.IsInternal(v) }
	switch {
	case runningNodes > 0:
		return ""
	case nodes > 0 && runningHelpers == 0:
		return fmt.Sprintf("no container of the lab is running: %s", plural.Count(nodes+helpers, "container"))
	case nodes > 0 && interrupted:
		return "starting the lab was interrupted, and none of its nodes is running"
	case nodes > 0:
		return ""
	case helpers > 0:
		return "the project that ddsctl's helpers were attached to is gone"
	case len(s.Networks) > 0:
		return "the lab has no containers any more"
	case len(removable(s).Volumes) > 0 && interrupted:
		return "removing the lab was interrupted"
	case len(s.Volumes) > 0 && !slices.ContainsFunc(s.Volumes, isData):
		return "the lab whose faults it records is gone"
	}
	return ""
}

// removable returns the objects that ddsctl created for a project, without the volumes that hold a user's data.
func removable(s engine.State) engine.State {
	own, data := plan.Own(s), userdata.Volumes(s)
	own.Volumes = slices.DeleteFunc(own.Volumes, func(v engine.Volume) bool {
		return slices.ContainsFunc(data, func(d userdata.Volume) bool { return d.Name == v.Name })
	})

	return own
}

func removeFiles(paths []string) error {
	var failed error
	for _, path := range paths {
		if err := os.Remove(path); err != nil && !errors.Is(err, fs.ErrNotExist) {
			failed = errors.Join(failed, err)
		}
	}
	return failed
}
