package telemetry

import (
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/lib/redact"
)

// Filtered returns the Snapshot without secrets in the texts that come from the lab's programs and requests. It does
// not change s, which may share memory with later Snapshots.
func (s Snapshot) Filtered(secrets *redact.Filter) Snapshot {
	hide := secrets.Values

	s.Events = edited(s.Events, func(e *Event) { e.Text = hide(e.Text) })
	s.Sources = edited(s.Sources, func(source *Source) { source.Text = secrets.Text(source.Text) })
	s.Faults = edited(s.Faults, func(f *Fault) { f.Detail, f.Refused = hide(f.Detail), hide(f.Refused) })
	s.Exchanges = edited(s.Exchanges, func(e *Exchange) {
		e.Operation, e.Name, e.Target = hide(e.Operation), hide(e.Name), hide(e.Target)
	})

	s.Nodes = edited(s.Nodes, func(n *Node) {
		n.Series = edited(n.Series, func(series *Series) {
			series.Labels = maps.Clone(series.Labels)
			for name, value := range series.Labels {
				series.Labels[name] = hide(value)
			}
		})
	})

	s.Links = edited(s.Links, func(l *Link) {
		if l.Requests != nil {
			r := *l.Requests
			r.Operations = edited(r.Operations, func(o *Operation) { o.Name = hide(o.Name) })
			r.Topics = edited(r.Topics, func(t *Topic) { t.Name = hide(t.Name) })
			l.Requests = &r
		}
	})

	hideTarget := func(t *TargetTraffic) { t.Target = hide(t.Target) }
	s.Traffic = edited(s.Traffic, func(t *Traffic) {
		t.Target, t.Targets = hide(t.Target), edited(t.Targets, hideTarget)
		if t.Steady != nil {
			steady := *t.Steady
			steady.Targets = edited(steady.Targets, hideTarget)
			t.Steady = &steady
		}
	})
	return s
}

// edited returns a copy of a list in which each item has been edited.
func edited[T any](list []T, edit func(*T)) []T {
	list = slices.Clone(list)
	for i := range list {
		edit(&list[i])
	}
	return list
}
