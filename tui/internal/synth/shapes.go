package synth

import "fmt"

// ShardedRedis is twemproxy in front of three shards.
func ShardedRedis() Shape {
	return Shape{Lab: "sharded-redis",
		Services: []Service{
			{Name: "client", Kind: "client", Role: "client", Replicas: 1},
			{Name: "twemproxy", Kind: "twemproxy", Role: "ambassador", Replicas: 1, Stats: map[string]float64{"client_connections": 16, "server_ejects": 0, "ops_per_second": 1}},
			{Name: "redis", Kind: "redis", Role: "shard", Replicas: 3, Stats: map[string]float64{"keys": 3400, "hit_rate": 0.92, "ops_per_second": 1,
				"connected_clients": 2, "evictions_per_second": 0, "used_memory_bytes": 1.9e6}},
		},
		Calls: []Call{{From: "client", To: "twemproxy", Port: 22121, Bytes: 260}, {From: "twemproxy", To: "redis", Port: 6379, Bytes: 260}},
		Workloads: []Workload{{Name: "kv", Client: "client", Entry: "twemproxy", Target: "redis://twemproxy:22121", Protocol: "redis",
			Rate: 500, Latency: 0.0009}},
	}
}

// ThreeTier has a load balancer, web servers, a cache and a database, and a link that is never used.
func ThreeTier() Shape {
	return Shape{Lab: "three-tier",
		Services: []Service{
			{Name: "client", Kind: "client", Role: "client", Replicas: 1},
			{Name: "lb", Kind: "haproxy", Role: "balancer", Replicas: 1, Stats: map[string]float64{"sessions": 24}},
			{Name: "web", Kind: "nginx", Role: "replica", Replicas: 3, Stats: map[string]float64{"active_connections": 12, "ops_per_second": 1}},
			{Name: "cache", Kind: "memcached", Role: "cache", Replicas: 1, Stats: map[string]float64{"hit_rate": 0.81, "keys": 12000, "evictions_per_second": 3}},
			{Name: "db", Kind: "mysql", Role: "database", Replicas: 1, Stats: map[string]float64{"queries_per_second": 120, "threads_connected": 9}},
			{Name: "backup", Kind: "", Replicas: 1},
		},
		Calls: []Call{{From: "client", To: "lb", Port: 80, Bytes: 2400}, {From: "lb", To: "web", Port: 8080, Bytes: 2300},
			{From: "web", To: "cache", Port: 11211, Bytes: 900}, {From: "web", To: "db", Port: 3306, Bytes: 700}, {From: "backup", To: "db", Port: 3306, Silent: true}},
		Workloads: []Workload{
			{Name: "browse", Client: "client", Entry: "lb", Target: "http://lb/", Protocol: "http", Rate: 900, Latency: 0.006},
			{Name: "checkout", Client: "client", Entry: "lb", Target: "http://lb/pay", Protocol: "http", Rate: 60, Latency: 0.031}},
	}
}

// Kafka is a cluster of brokers that replicate each other's data, with producers and consumers.
func Kafka() Shape {
	return Shape{Lab: "kafka-pubsub",
		Services: []Service{
			{Name: "client", Kind: "client", Role: "client", Replicas: 1},
			{Name: "broker", Kind: "kafka", Replicas: 3, Leader: true, Stats: map[string]float64{"under_replicated_partitions": 0, "messages_in_per_second": 700}},
			{Name: "consumer", Kind: "node", Role: "consumer", Replicas: 2, Stats: map[string]float64{"lag": 14}},
		},
		Calls: []Call{{From: "client", To: "broker", Port: 9092, Bytes: 900, publishes: "orders"}, {From: "broker", To: "broker", Port: 9093, Bytes: 900},
			{From: "consumer", To: "broker", Port: 9092, Bytes: 1200, subscribes: "orders"}},
		Workloads: []Workload{{Name: "produce", Client: "client", Entry: "broker", Target: "kafka://broker-1:9092/orders", Protocol: "kafka", Rate: 700, Latency: 0.004}},
	}
}

// Thirty has thirty nodes in four layers.
func Thirty() Shape {
	return Shape{Lab: "thirty",
		Services: []Service{
			{Name: "client", Kind: "client", Role: "client", Replicas: 1},
			{Name: "edge", Kind: "nginx", Role: "balancer", Replicas: 2},
			{Name: "api", Kind: "node", Role: "replica", Replicas: 9},
			{Name: "cache", Kind: "memcached", Role: "shard", Replicas: 6, Stats: map[string]float64{"hit_rate": 0.7, "keys": 800}},
			{Name: "db", Kind: "redis", Role: "shard", Replicas: 12, Stats: map[string]float64{"keys": 90000, "ops_per_second": 1}},
		},
		Calls: []Call{{From: "client", To: "edge", Port: 80}, {From: "edge", To: "api", Port: 8080},
			{From: "api", To: "cache", Port: 11211}, {From: "api", To: "db", Port: 6379, Ring: true, Fan: 4}},
		Workloads: []Workload{{Name: "api", Client: "client", Entry: "edge", Target: "http://edge/", Protocol: "http", Rate: 2000, Latency: 0.003}},
	}
}

// Hundred has a hundred nodes and four hundred links.
func Hundred() Shape {
	s := Tiers(100)
	s.Lab = "hundred"
	return s
}

// Tiers has a client and five layers with the given total number of nodes (at least ten). Each node sends requests to
// some nodes of the next layer.
func Tiers(nodes int) Shape {
	s := Shape{Lab: "tiers", Services: []Service{{Name: "client", Kind: "client", Role: "client", Replicas: 1}}}
	before, left := "client", nodes-1
	shares := []int{9, 18, 24, 24, 24} // out of a hundred
	for tier, share := range shares {
		name := fmt.Sprintf("tier%d", tier+1)
		replicas := max((share*nodes+50)/100, 1)
		if tier == len(shares)-1 {
			replicas = max(left, 1)
		}
		left -= replicas
		s.Services = append(s.Services, Service{Name: name, Kind: "node", Role: "replica", Replicas: replicas})
		fan := 5
		if tier == 0 {
			fan = replicas
		}
		if tier == 3 || tier == 4 {
			fan = 6
		}
		s.Calls = append(s.Calls, Call{From: before, To: name, Port: 8080, Ring: true, Fan: fan})
		before = name
	}
	s.Workloads = []Workload{{Name: "all", Client: "client", Entry: "tier1", Target: "http://tier1/", Protocol: "http", Rate: 3000, Latency: 0.02}}
	return s
}

// SignupFlow has Kafka brokers that are services of their own and all talk to each other, with producers, consumers, a
// job that has completed, and ddsctl's own probes from the host.
func SignupFlow() Shape {
	s := Shape{Lab: "signup-flow", Services: []Service{{Name: "client", Kind: "client", Role: "client", Replicas: 1}, {Name: "topics", Kind: "kafka-topics", Replicas: 1, Job: true}},
		Workloads: []Workload{{Name: "people", Client: "client", Entry: "accounts", Target: "http://accounts:8080/choices", Protocol: "http", Rate: 10, Latency: 0.03}}}
	brokers := []string{"kafka-1", "kafka-2", "kafka-3"}
	topics := map[string]string{"mailer": "sign-ups", "profiles": "choices"}
	for i, broker := range brokers {
		s.Services = append(s.Services, Service{Name: broker, Kind: "kafka", Role: "broker", Replicas: 1})
		s.Calls = append(s.Calls, Call{From: broker, To: brokers[(i+1)%3], Port: 9092}, Call{From: broker, To: brokers[(i+2)%3], Port: 9093, Surprise: true, First: 20})
	}
	for _, service := range []Service{{Name: "sign-ups", Kind: "producer", Role: "publisher", Replicas: 1}, {Name: "choices", Kind: "producer", Role: "publisher", Replicas: 1},
		{Name: "mailer", Kind: "consumer", Role: "subscriber", Replicas: 1}, {Name: "profiles", Kind: "consumer", Role: "subscriber", Replicas: 2},
		{Name: "mail", Kind: "ledger", Role: "mail", Replicas: 1}, {Name: "accounts", Kind: "ledger", Role: "accounts", Replicas: 1}} {
		s.Services = append(s.Services, service)
		s.Calls = append(s.Calls, Call{From: "host", To: service.Name, Port: 8080, Surprise: service.Kind == "consumer", Silent: service.Kind == "producer", First: 10})
		if service.Kind != "ledger" {
			for _, broker := range brokers {
				c := Call{From: service.Name, To: broker, Port: 9092}
				if c.subscribes = topics[service.Name]; c.subscribes == "" {
					c.publishes = service.Name
				}
				s.Calls = append(s.Calls, c)
			}
		}
	}
	s.Calls = append(s.Calls, Call{From: "mailer", To: "mail", Port: 8080}, Call{From: "profiles", To: "accounts", Port: 8080}, Call{From: "client", To: "accounts", Port: 8080})
	return s
}

// Leaves has a root that sends each request to all of its leaves.
func Leaves(count int) Shape {
	return Shape{Lab: "leaf-count",
		Services: []Service{{Name: "client", Kind: "client", Role: "client", Replicas: 1}, {Name: "root", Kind: "node", Role: "root", Replicas: 1},
			{Name: "leaf", Kind: "node", Role: "leaf", Replicas: count}},
		Calls:     []Call{{From: "client", To: "root", Port: 8080}, {From: "root", To: "leaf", Port: 8080, all: true}},
		Workloads: []Workload{{Name: "q", Client: "client", Entry: "root", Target: "http://root:8080/", Protocol: "http", Rate: 40, Latency: 0.024}}}
}

// RetryStorm is a chain of services that each try a call three times. A delay of more than 20 ms on stock->database, or
// a dead database, turns one request of the client into 27.
func RetryStorm() Shape {
	s := Shape{Lab: "retry-storm", Services: []Service{{Name: "client", Kind: "client", Role: "client", Replicas: 1}},
		Calls: []Call{{From: "client", To: "gateway", Port: 8080, timeout: 2},
			{From: "gateway", To: "shop", Port: 8080, retries: 2}, {From: "shop", To: "stock", Port: 8080, retries: 2},
			{From: "stock", To: "database", Port: 8080, retries: 2, timeout: 0.02}},
		Workloads: []Workload{{Name: "users", Client: "client", Entry: "gateway", Target: "http://gateway:8080/", Protocol: "http", Rate: 8, Latency: 0.008}}}
	for _, name := range []string{"gateway", "shop", "stock", "database"} {
		s.Services = append(s.Services, Service{Name: name, Kind: "node", Replicas: 1})
	}
	return s
}

// LongNames has four nodes whose long names differ only at the end.
func LongNames() Shape {
	s := Shape{Lab: "payments", Services: []Service{{Name: "client", Kind: "client", Role: "client", Replicas: 1}},
		Workloads: []Workload{{Name: "pay", Client: "client", Target: "http://payments-authorization-gateway-eu-west/", Protocol: "http", Rate: 80, Latency: 0.02}}}
	for _, region := range []string{"eu-west", "us-east"} {
		name := "payments-authorization-gateway-" + region
		s.Services = append(s.Services, Service{Name: name, Kind: "node", Replicas: 2})
		s.Calls = append(s.Calls, Call{From: "client", To: name, Port: 8080})
	}
	return s
}
