package lab

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestTheUsualWordsForAPatternFindItsLab(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	for want, queries := range map[string][]string{
		"alerting":           {"monitoring", "observability"},
		"caching-layer":      {"cache", "cached", "cache stampede"},
		"circuit-breaker":    {"circuit breaking"},
		"concurrent-updates": {"CAS", "optimistic locking"},
		"doc-search":         {"hedging", "request hedging", "scatter-gather"},
		"etcd-locks":         {"mutex", "distributed locking", "fencing"},
		"faas-2fa":           {"idempotent", "deduplication"},
		"faas-decorator":     {"serverless", "function as a service"},
		"kafka-pubsub":       {"pub/sub", "pubsub", "message queue", "message broker"},
		"queue-autoscaling":  {"autoscaler", "auto-scaling"},
		"rate-limiting":      {"rate limiter", "throttling"},
		"replicated-service": {"load balancer", "load balance", "reverse proxy"},
		"retry-storm":        {"retries", "retrying"},
		"sharding-proxy":     {"partitioning", "consistent hash"},
		"ssl-termination":    {"SSL offloading"},
		"video-thumbnailer":  {"job queue", "task queue", "DLQ"},
	} {
		for _, query := range queries {
			found := slugsMatching(t, catalogue, query)
			assert.Contains(t, found, want, query)
			assert.Less(t, len(found), len(catalogue)/3, query)
		}
	}
	assert.Empty(t, slugsMatching(t, catalogue, "saga"), "no lab teaches it")
}

func slugsMatching(t *testing.T, catalogue []labs.Entry, query string) (slugs []string) {
	found, err := matching(catalogue, query)
	require.NoError(t, err)

	for _, lab := range found {
		slugs = append(slugs, lab.Slug)
	}
	return slugs
}

func TestTheNameOfEachPatternFindsTheLabsThatItsEntryLists(t *testing.T) {
	page, err := os.ReadFile("../../../docs/patterns.md")
	require.NoError(t, err)
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	entries := regexp.MustCompile(`\n### (.+)(?s:.*?)\*\*Labs?:\*\* (.+)`).FindAllStringSubmatch(string(page), -1)
	require.Len(t, entries, strings.Count(string(page), "\n### "))
	for _, entry := range entries {
		var listed []string
		for _, link := range regexp.MustCompile(`\[([\w-]+)\]`).FindAllStringSubmatch(entry[2], -1) {
			listed = append(listed, link[1])
		}
		require.NotEmpty(t, listed, entry[1])

		name, _, _ := strings.Cut(entry[1], ":")
		for _, query := range []string{entry[1], strings.ToLower(name)} {
			slugs := slugsMatching(t, catalogue, query)
			assert.Subset(t, slugs, listed, query)
			assert.Less(t, len(slugs), len(catalogue)/2, query)
		}
	}
}
