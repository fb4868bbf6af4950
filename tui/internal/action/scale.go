package action

import "github.com/ddsctl/ddsctl/tui/act"

// Scale changes the number of replicas of a service.
type Scale struct {
	Opaque

	Service  string
	Replicas int
}

// NewScale returns the change from one number of replicas to another.
func NewScale(l act.Lab, service string, from, to int) Scale {
	back := Scale{Opaque{Plain: Plain{Act: l.Scale(service, to, from)}}, service, from}
	return Scale{Opaque{Plain{Act: l.Scale(service, from, to)}, back}, service, to}
}
