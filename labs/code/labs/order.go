package labs

import (
	"cmp"
	"path"
	"slices"
	"strings"
)

// This file relates the labs of the catalogue to the book: their order, and the headings that lead to them.

// BookOrder lists the labs of each chapter as the book comes to their subjects. A lab that the book does not have
// follows the ones that it builds on.
var BookOrder = strings.Fields(`
	https-sidecar config-sidecar topz git-paas
	sharded-redis service-broker ten-percent-experiment circuit-breaker
	prometheus-adapter log-normalizer mysql-health
	replicated-service session-tracking caching-layer rate-limiting ssl-termination
	sharded-memcache sharding-proxy replicated-shards hot-shard
	doc-search sharded-doc-search leaf-count
	faas-decorator faas-2fa faas-signup
	etcd-cluster etcd-locks etcd-leases concurrent-updates
	video-thumbnailer queue-autoscaling multi-worker
	event-patterns signup-flow kafka-pubsub
	join-barrier reduce-count reduce-sum reduce-histogram image-pipeline
	alerting tracing
	model-serving retrieval
	retry-storm thundering-herd version-skew optional-dependency deadlines
`)

// CompareFolders orders the folders of labs by their chapters, and then by Order.
func CompareFolders(a, b string) int {
	return cmp.Or(
		cmp.Compare(path.Dir(a), path.Dir(b)),
		cmp.Compare(slices.Index(BookOrder, path.Base(a)), slices.Index(BookOrder, path.Base(b))),
		cmp.Compare(a, b))
}
