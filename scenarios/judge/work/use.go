package work

import (
	"maps"
	"slices"
	"time"
)

// moment is the time within which calls count as one occasion, as the calls of one batch do.
const moment = time.Second

// Phases divides the Snapshots of a trial. Calls count as before the fault from Healthy to Fault, and as after the
// fault from Recovered on.
type Phases struct{ Healthy, Fault, Recovered time.Time }

// Use is which calls the services of a lab have made before a fault, and which ones again after it. The zero value is
// that of a lab without any.
type Use struct {
	Phases

	end      time.Time
	calls    map[Call]*history
	links    map[Call]*traits
	services map[string]*service
	// isPartial is true if some requests are missing from the Snapshots, so that a rare one may be among them.
	isPartial bool
}

// history is when a call was made. After the fault, only calls that have succeeded count.
type history struct{ before, after occasions }

// occasions are some calls.
type occasions struct {
	times []time.Time // at least a moment apart
	count int
}

func (o *occasions) add(at time.Time) {
	o.count++
	if len(o.times) == 0 || at.Sub(o.times[len(o.times)-1]) >= moment {
		o.times = append(o.times, at)
	}
}

// longestGap returns the longest time between two occasions.
func (o *occasions) longestGap() (gap time.Duration) {
	for i := 1; i < len(o.times); i++ {
		gap = max(gap, o.times[i].Sub(o.times[i-1]))
	}
	return gap
}

// isPeriodic reports whether there are at least three occasions, at equal intervals. A burst of calls is not.
func (o *occasions) isPeriodic() bool {
	longest := o.longestGap()
	for i := 1; i < len(o.times); i++ {
		if longest-o.times[i].Sub(o.times[i-1]) > moment {
			return false
		}
	}
	return len(o.times) >= 3 && longest > 2*moment
}

// traits is what is known about a link besides its calls.
type traits struct {
	kind       string   // of the component that it leads to
	targets    []string // the services behind Call.To
	isDeclared bool
	wasOpened  bool // it has carried packets before the fault, perhaps only while the lab started
	isExcused  bool // by the role of one of its ends
	isOpaque   bool // its requests cannot be read
	unnamed    history
}

// service is what a service has done in the whole trial.
type service struct{ isExercised, isOptional, hasCompleted bool }

func (u Use) of(c Call) *history {
	if h := u.calls[c]; h != nil {
		return h
	}
	return &history{}
}

func (u Use) traitsOf(c Call) *traits {
	if t := u.links[c.Link()]; t != nil {
		return t
	}
	return &traits{}
}

// Calls returns the calls that were seen at any time, and the links that were opened before the fault, in order.
func (u Use) Calls() []Call {
	all := slices.Collect(maps.Keys(u.calls))
	for link, t := range u.links {
		if t.wasOpened && u.calls[link] == nil {
			all = append(all, link)
		}
	}

	slices.SortFunc(all, Call.Compare)
	return all
}

func (u Use) hasCompleted(name string) bool { return u.has(name) && u.services[name].hasCompleted }

func (u Use) has(name string) bool { return u.services[name] != nil }

// MadeBefore reports whether a call was made before the fault, even if it failed.
func (u Use) MadeBefore(c Call) bool {
	return u.of(c).before.count > 0 || (c.IsLink() && u.traitsOf(c).wasOpened)
}

// MadeAgain reports whether a call has succeeded after the fault. On a link that cannot be read, the first data may
// only be the handshake of a new connection, so a link that was used repeatedly needs more.
func (u Use) MadeAgain(c Call) bool {
	h := u.of(c)
	if u.traitsOf(c).isOpaque && len(h.before.times) > 1 {
		return len(h.after.times) > 1
	}
	return h.after.count > 0
}

// Unread reports whether the calls on a link could not all be told apart after the fault.
func (u Use) Unread(link Call) bool {
	t := u.traitsOf(link)
	return u.MadeAgain(link) && (u.isPartial || t.isOpaque || t.unnamed.after.count > 0)
}

// Exercised reports whether a service has answered a call, has got an answer to one, or has completed its job.
func (u Use) Exercised(name string) bool {
	return u.has(name) && u.services[name].isExercised
}

// Optional reports whether lab.yaml declares that the lab may do without a service.
func (u Use) Optional(name string) bool {
	return u.has(name) && u.services[name].isOptional
}

// Waited returns for how long the lab has been watched since it recovered.
func (u Use) Waited() time.Duration { return u.end.Sub(u.Recovered) }
