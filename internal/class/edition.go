package class

import "slices"

// This file knows which exercises were added to released labs of the catalogue, so that an update of ddsctl does not
// change the total of an assignment that names a whole lab. An assignment is migrated when it is loaded, so no other
// code knows editions.

// additions lists them. Once an edition is released, further exercises need a higher number.
var additions = []struct {
	edition         int
	labs, exercises []string
}{
	{1, []string{
		"implement-circuit-breaker", "implement-config-sidecar", "implement-etcd-locks", "implement-faas-2fa",
		"implement-join-barrier", "implement-prometheus-adapter", "implement-replicated-service",
		"implement-retry-storm", "implement-sharded-doc-search", "implement-sharding-proxy", "implement-signup-flow",
		"implement-video-thumbnailer",
	}, []string{"every-call", "at-once"}},
	{1, []string{"incident-caching-layer"}, []string{"case-91"}},
	{1, []string{"incident-circuit-breaker"}, []string{"case-83"}},
	{1, []string{"incident-deadlines"}, []string{"case-89", "case-90"}},
	{1, []string{"incident-replicated-service"}, []string{"case-95"}},
	{1, []string{"incident-ten-percent-experiment"}, []string{"case-92"}},
	{2, []string{"design-job", "design-pipeline", "design-search", "design-shop"}, []string{"change"}},
	{2, []string{"etcd-locks"}, []string{"ever-two"}},
	{2, []string{"join-barrier"}, []string{"catch-up"}},
	{2, []string{"reduce-histogram"}, []string{"sharper"}},
	{2, []string{"sharded-memcache"}, []string{"eject"}},
	{2, []string{"event-patterns"}, []string{"who-waits"}},
	{2, []string{"queue-autoscaling"}, []string{"after-the-rush"}},
	{3, []string{"faas-decorator"}, []string{"data-in-memory", "background-work", "sustained-load"}},
	{3, []string{"sharding-proxy"}, []string{"key-too-specific"}},
	{3, []string{"etcd-locks"}, []string{"need-an-election"}},
	{4, []string{"sharded-memcache"}, []string{"invalidate"}},
	{4, []string{"kafka-pubsub"}, []string{"when-to-commit"}},
	{5, []string{"etcd-locks"}, []string{"release-it"}},
	{5, []string{"video-thumbnailer"}, []string{"hung-job"}},
	{5, []string{"join-barrier"}, []string{"retry"}},
}

// Migrated returns a loaded assignment in today's edition: what its whole labs have got since then is left out.
func (a Assignment) Migrated() Assignment {
	stored := a.Edition
	a.LeftOut = slices.Clone(a.LeftOut)
	for _, added := range additions {
		for _, lab := range added.labs {
			if added.edition <= stored || !slices.Contains(a.Exercises, lab) {
				continue
			}

			a.Edition = max(a.Edition, added.edition)
			for _, id := range added.exercises {
				if name := lab + "/" + id; !slices.Contains(a.Exercises, name) {
					a.LeftOut = append(a.LeftOut, name)
				}
			}
		}
	}
	return a
}

// Replacing returns a new or changed assignment as it is stored. Its whole labs have all of today's exercises, unless
// only the rules of old change. old is the zero value for a new assignment.
func (a Assignment) Replacing(old Assignment) Assignment {
	a.Edition = 0
	a.Edition = a.Migrated().Edition
	a.LeftOut = nil
	if slices.Equal(old.Exercises, a.Exercises) {
		a.LeftOut = old.LeftOut
	}
	return a
}
