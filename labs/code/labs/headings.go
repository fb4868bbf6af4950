package labs

import "slices"

// OtherNames returns the headings and terms that a search finds a lab by, besides those in its lab.yaml.
func OtherNames(slug string) []string {
	return slices.Concat(otherHeadings[slug], mentionedTerms[slug])
}

// otherHeadings contains the headings of the book's first edition that a lab is the nearest to, besides its section.
var otherHeadings = map[string][]string{
	"https-sidecar": {"The Sidecar Pattern"},
	"topz": {
		"Modular Application Containers", "Designing Sidecars for Modularity and Reusability",
		"Parameterized Containers", "Define Each Container's API", "Documenting Your Containers",
	},
	"sharded-redis":          {"Using an Ambassador to Shard a Service"},
	"ten-percent-experiment": {"Using an Ambassador to Do Experimentation or Request Splitting"},
	"prometheus-adapter":     {"Monitoring"},
	"log-normalizer":         {"Logging"},
	"mysql-health":           {"Adding a Health Monitor"},
	"replicated-service": {
		"Replicated Load-Balanced Services", "Stateless Services", "Readiness Probes for Load Balancing",
	},
	"caching-layer": {
		"Application-Layer Replicated Services", "Introducing a Caching Layer", "Deploying Your Cache",
	},
	"rate-limiting":   {"Expanding the Caching Layer"},
	"ssl-termination": {"SSL Termination"},
	"sharded-memcache": {
		"Sharded Services", "Sharded Caching", "Why You Might Need a Sharded Cache",
		"The Role of the Cache in System Performance",
	},
	"sharding-proxy": {
		"An Examination of Sharding Functions", "Selecting a Key", "Consistent Hashing Functions",
	},
	"replicated-shards": {"Replicated, Sharded Caches"},
	"doc-search":        {"Scatter/Gather with Root Distribution"},
	"sharded-doc-search": {
		"Scatter/Gather with Leaf Sharding", "Scaling Scatter/Gather for Reliability and Scale",
	},
	"faas-decorator": {
		"Functions and Event-Driven Processing", "Determining When FaaS Makes Sense", "The Benefits of FaaS",
		"The Challenges of FaaS", "The Need for Background Processing", "The Need to Hold Data in Memory",
		"The Costs of Sustained Request-Based Processing", "Patterns for FaaS",
		"The Decorator Pattern: Request or Response Transformation",
	},
	"faas-2fa":     {"Handling Events"},
	"faas-signup":  {"Event-Based Pipelines"},
	"etcd-cluster": {"Ownership Election", "The Basics of Master Election"},
	"etcd-locks":   {"Determining If You Even Need Master Election", "Implementing Locks"},
	"etcd-leases":  {"The Basics of Master Election", "Implementing Ownership"},
	"video-thumbnailer": {
		"Work Queue Systems", "A Generic Work Queue System", "The Source Container Interface",
		"The Worker Container Interface", "The Shared Work Queue Infrastructure",
	},
	"event-patterns": {"Event-Driven Batch Processing", "Copier", "Filter", "Splitter", "Sharder", "Merger"},
	"kafka-pubsub":   {"Publisher/Subscriber Infrastructure"},
	"join-barrier":   {"Coordinated Batch Processing"},
	"reduce-count":   {"Reduce"},
}

// mentionedTerms are those that a lab's guide explains, although its lesson does not teach them by that name. A search
// finds them, but the index leaves them out.
var mentionedTerms = map[string][]string{
	"prometheus-adapter": {"hit ratio"},
	"event-patterns":     {"backpressure", "exactly-once delivery"},
	"reduce-count":       {"shuffle"},
}
