package action

import (
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/act"
)

// Scale changes the number of replicas of a service.
type Scale struct {
	Opaque

	Service  string
	Replicas int
}

// NewScale returns the change from one number of replicas to another.
func NewScale(l act.Lab, service string, from, to int) Scale {
	back := Scale{Opaque{Act: l.Scale(service, to, from)}, service, from}
	return Scale{Opaque{Plain{Act: l.Scale(service, from, to)}, back}, service, to}
}

// Observable returns true.
func (Scale) Observable() bool { return true }

// InEffect reports whether the service has the number of replicas.
func (c Scale) InEffect(s telemetry.Snapshot) State {
	if len(s.Nodes) == 0 {
		return Unknown
	}
	return stateOf(Replicas(s, c.Service) == c.Replicas)
}

// Replicas returns the number of nodes that a service has, running or not.
func Replicas(s telemetry.Snapshot, service string) (count int) {
	for _, n := range s.Nodes {
		if n.Service == service {
			count++
		}
	}
	return count
}
