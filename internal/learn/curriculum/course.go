// Package curriculum declares the course: the order of the labs, what each builds on, and the final project. It also
// derives what a lab demands of a learner. Lessons, the map and the syllabus all follow it.
package curriculum

import (
	"cmp"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

const (
	// FirstLab is the lab with which every path begins.
	FirstLab = "sharded-redis"
	// FinalProject is the brief of `ddsctl design` with which every path ends.
	FinalProject = "shop"
)

type unit struct {
	lab      string
	buildsOn []string
}

func lab(slug string, buildsOn ...string) unit { return unit{slug, buildsOn} }

// course lists all labs in the order in which they are taught. Each is followed by the labs that it builds on: those
// that teach an idea which it uses, but only recalls. A paragraph is a week of the syllabus.
var course = []unit{
	lab(FirstLab),
	lab("https-sidecar"),
	lab("config-sidecar", "https-sidecar"),
	lab("topz", "https-sidecar"),
	lab("git-paas", "config-sidecar"),

	lab("circuit-breaker", "sharded-redis"),
	lab("mysql-health", "https-sidecar"),
	lab("service-broker", "sharded-redis"),
	lab("ten-percent-experiment", "sharded-redis"),
	lab("prometheus-adapter", "https-sidecar"),
	lab("log-normalizer", "https-sidecar"),

	lab("replicated-service"),
	lab("caching-layer", "replicated-service"),
	lab("rate-limiting", "caching-layer"),
	lab("session-tracking", "replicated-service", "sharded-redis"),
	lab("ssl-termination", "https-sidecar", "caching-layer", "session-tracking"),

	lab("sharding-proxy", "sharded-redis"),
	lab("replicated-shards", "sharded-redis", "replicated-service"),
	lab("hot-shard", "sharded-redis", "replicated-service"),
	lab("sharded-memcache", "sharded-redis", "caching-layer"),

	lab("doc-search", "replicated-service"),
	lab("sharded-doc-search", "doc-search", "sharded-redis"),
	lab("leaf-count", "sharded-doc-search"),
	lab("model-serving", "replicated-service"),
	lab("retrieval", "sharded-doc-search"),

	lab("faas-2fa"),
	lab("faas-signup", "faas-2fa"),
	lab("faas-decorator"),

	lab("etcd-cluster", "replicated-service"),
	lab("etcd-locks"), // its etcd is a single server, so it needs no consensus

	lab("etcd-leases", "etcd-locks"),
	lab("concurrent-updates", "etcd-locks"),

	lab("video-thumbnailer", "faas-2fa", "etcd-locks"),
	lab("queue-autoscaling", "video-thumbnailer"),
	lab("kafka-pubsub", "faas-2fa", "etcd-cluster"),
	lab("multi-worker", "video-thumbnailer"),
	lab("event-patterns", "kafka-pubsub"),
	lab("signup-flow", "event-patterns", "faas-signup"),

	lab("reduce-count", "etcd-locks"),
	lab("reduce-sum", "reduce-count"),
	lab("join-barrier", "doc-search", "reduce-count"),
	lab("reduce-histogram", "reduce-sum"),
	lab("image-pipeline", "multi-worker", "event-patterns", "join-barrier", "reduce-count"),

	lab("retry-storm", "replicated-service"),
	lab("deadlines", "retry-storm"),
	lab("thundering-herd", "retry-storm"),
	lab("optional-dependency", "circuit-breaker"),

	lab("alerting", "mysql-health"),
	lab("tracing", "leaf-count"),
	lab("version-skew", "replicated-shards"),
}

// position returns the place of a lab in the course. Other labs, such as those of a class, share the one after its end.
func position(slug string) int {
	if at := slices.IndexFunc(course, func(u unit) bool { return u.lab == slug }); at >= 0 {
		return at
	}
	return len(course)
}

// Sorted returns labs in the order of the course.
func Sorted(entries []labs.Entry) []labs.Entry {
	return slices.SortedStableFunc(slices.Values(entries), func(a, b labs.Entry) int {
		return cmp.Compare(position(a.Slug), position(b.Slug))
	})
}

// BuildsOn returns the labs that a learner should take before a lab.
func BuildsOn(slug string) []string {
	if at := position(slug); at < len(course) {
		return slices.Clone(course[at].buildsOn)
	}
	return nil
}

// Stage is how far a learner has come in a lesson.
type Stage int

// The stages of a lesson. It has Ended once the learner has reached its last step, even if a task is left for later.
const (
	New Stage = iota
	Begun
	Ended
)

// Next returns the lab with which a learner continues: the earliest one that they have begun, or else the earliest new
// one. It returns "" if all have ended. The result depends only on the stages, so every screen names the same lab.
func Next(stages map[string]Stage) string {
	var open []string
	for slug, stage := range stages {
		if stage != Ended {
			open = append(open, slug)
		}
	}
	if len(open) == 0 {
		return ""
	}

	return slices.MinFunc(open, func(a, b string) int {
		return cmp.Or(cmp.Compare(stages[b], stages[a]), cmp.Compare(position(a), position(b)), cmp.Compare(a, b))
	})
}
