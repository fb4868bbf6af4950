package class

import "slices"

// This file knows which exercises were added to released labs of the catalogue, so that an update of ddsctl does not
// change the total of an assignment that names a whole lab.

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
}

// EditionOf returns the edition that has added an exercise to its lab, or 0 if the lab has always had it.
func EditionOf(lab, exercise string) int {
	for _, added := range additions {
		if slices.Contains(added.labs, lab) && slices.Contains(added.exercises, exercise) {
			return added.edition
		}
	}
	return 0
}

// LatestEdition returns the last edition that has changed one of some labs, or 0.
func LatestEdition(labs []string) (latest int) {
	for _, added := range additions {
		if slices.ContainsFunc(labs, func(lab string) bool { return slices.Contains(added.labs, lab) }) {
			latest = max(latest, added.edition)
		}
	}
	return latest
}
