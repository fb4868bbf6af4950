package labs

// synonymsOf returns the other words that people use for some terms.
func synonymsOf(terms []string) (words []string) {
	for _, term := range terms {
		words = append(words, synonyms[term]...)
	}
	return words
}

// synonyms contains the usual other words for the terms in lab.yaml. A search finds them, but the index leaves them
// out. Another form of the same word, such as balancer for balancing, needs no entry.
var synonyms = map[string][]string{
	"alert":                  {"monitoring", "observability"},
	"autoscaling":            {"autoscaler", "horizontal scaling"},
	"canary release":         {"canary deployment"},
	"compare-and-swap":       {"CAS", "compare-and-set"},
	"dead-letter queue":      {"DLQ"},
	"distributed tracing":    {"observability"},
	"exporter":               {"observability"},
	"idempotence":            {"idempotent", "idempotency"},
	"idempotency key":        {"idempotent", "deduplication"},
	"load balancing":         {"reverse proxy"},
	"mutual exclusion":       {"mutex"},
	"optimistic concurrency": {"optimistic locking"},
	"publish/subscribe":      {"pub/sub", "message broker", "message queue"},
	"rate limiting":          {"throttling"},
	"rolling update":         {"rolling deployment"},
	"serverless function":    {"function as a service", "lambda"},
	"sharding":               {"partitioning"},
	"stampede":               {"cache stampede", "dogpile"},
	"TLS termination":        {"SSL termination", "SSL offloading", "TLS offloading"},
	"work queue":             {"job queue", "task queue", "competing consumers"},
}
