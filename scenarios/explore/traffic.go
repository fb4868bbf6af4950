package explore

import (
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// This file derives from the files of a lab what an exploration needs, and what its saved scenarios need.

// ErrNoTraffic is an explore.ErrUnfit for a lab that has no users.
var ErrNoTraffic = fmt.Errorf("%w: it has no traffic", ErrUnfit)

// DeclaredTraffic returns the workloads that start with a lab, or ErrNoTraffic.
func DeclaredTraffic(definition *labs.Lab) ([]workload.Spec, error) {
	specs := slices.DeleteFunc(definition.Workloads(), func(s workload.Spec) bool { return s.Manual })
	if len(specs) == 0 && len(definition.Workloads()) > 0 {
		return nil, hint.Wrap(ErrNoTraffic, "remove `manual: true` from the workloads that tests should send; "+
			"in your own project, they start by themselves only in a private copy")
	}
	if len(specs) == 0 {
		return nil, hint.Wrap(ErrNoTraffic,
			"add `workloads` to its lab.yaml; or start it, and run `ddsctl traffic start %s --target %s`",
			definition.Project.Name, Entrance(definition))
	}
	return specs, nil
}

// Entrance returns the URL of a service with a published port, or a placeholder. definition may be nil.
func Entrance(definition *labs.Lab) string {
	if definition != nil {
		for _, l := range definition.Links() {
			if l.From == wire.Host && l.Port != 0 {
				return fmt.Sprintf("http://%s:%d/", l.To, l.Port)
			}
		}
	}
	return "http://SERVICE:PORT/"
}

// AsIfUsed returns a Snapshot in which the declared links count as used.
func AsIfUsed(s telemetry.Snapshot) telemetry.Snapshot {
	s.Links = slices.Clone(s.Links)
	for i, l := range s.Links {
		s.Links[i].Observed = l.Observed || l.Declared
	}
	return s
}
