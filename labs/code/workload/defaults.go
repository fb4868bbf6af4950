package workload

import "time"

// Default returns a complete workload for a Redis on this machine, as a starting point.
func Default() Spec {
	return Spec{Target: Targets{"redis://127.0.0.1:6379"}}.WithDefaults()
}

const defaultConnections = 16

// ConnectionLimit returns the maximum number of connections to each target.
func (s Spec) ConnectionLimit() int { return max(s.Connections, s.MaxConnections) }

// FollowDemand returns the Spec with a single connection to start from, unless it is a closed loop or has a number of
// connections.
func (s Spec) FollowDemand() Spec {
	if s.Loop != LoopClosed {
		fill(&s.Connections, 1)
	}
	return s
}

// defaultLimit returns how far the connections of an open loop may grow if max_connections is not set.
func (s Spec) defaultLimit(protocol Protocol) int {
	limit := 1000
	if protocol == MySQL || protocol == Postgres || protocol == Kafka {
		limit = 64 // their servers allow few connections: 100 for PostgreSQL, 151 for MySQL
	}
	return max(s.Connections, min(limit, maxWorkers/max(s.Streams*len(s.Target), 1)))
}

// WithDefaults returns the Spec with defaults for all missing values. It does not change existing values, and is
// idempotent. The result does not share slices or maps with s.
func (s Spec) WithDefaults() Spec {
	protocol := Protocol("")
	if len(s.Target) > 0 {
		s.Target = append(Targets(nil), s.Target...)
		if target, err := ParseTarget(s.Target[0]); err == nil {
			protocol = target.Protocol
		}
	}
	if s.Name == "" {
		s.Name = string(protocol)
	}
	if s.Loop == "" {
		s.Loop = LoopOpen
	}
	if s.Loop == LoopOpen {
		s.Arrival = s.Arrival.WithDefaults()
	}
	if s.Connections == 0 && s.MaxConnections > 0 {
		s.Connections = 1
	}
	fill(&s.Connections, defaultConnections)
	fill(&s.Streams, 1)
	if s.Loop == LoopOpen {
		fill(&s.MaxConnections, s.defaultLimit(protocol))
	}
	fill(&s.MaxInFlight, 10_000)
	fill(&s.Timeout, Duration(2*time.Second))
	fill(&s.Seed, 1)
	s.Keys = s.Keys.WithDefaults()
	s.Values = s.Values.WithDefaults()
	if len(s.Steps) > 0 {
		s.Steps = mixWithDefaults(s.Steps, protocol)
	}
	if len(s.Steps) == 0 || len(s.Mix) > 0 {
		s.Mix = mixWithDefaults(s.Mix, protocol)
	}
	s.Setup = append([]string(nil), s.Setup...)
	return s
}

// WithDefaults returns the Arrival with defaults for missing values.
func (a Arrival) WithDefaults() Arrival {
	fill(&a.Process, ProcessConstant)
	switch a.Process {
	case ProcessConstant, ProcessPoisson:
		fill(&a.Rate, 100)
	case ProcessTrace:
		if len(a.Rates) > 0 {
			fill(&a.Interval, Duration(time.Second))
		}
	}
	a.Steps = append([]Step(nil), a.Steps...)
	a.At = append([]Duration(nil), a.At...)
	a.Rates = append([]float64(nil), a.Rates...)
	return a
}

// WithDefaults returns the Keys with defaults for missing values.
func (k Keys) WithDefaults() Keys {
	fill(&k.Distribution, KeysUniform)
	fill(&k.Count, 10_000)
	fill(&k.Prefix, "key:")
	switch k.Distribution {
	case KeysZipfian:
		fill(&k.S, 0.99)
	case KeysHotset:
		fill(&k.HotFraction, 0.1)
		fill(&k.HotShare, 0.9)
	}
	return k
}

// WithDefaults returns the Values with defaults for missing values.
func (v Values) WithDefaults() Values {
	fill(&v.Distribution, SizeConstant)
	fill(&v.Size, 100)
	if v.Distribution == SizeExponential {
		fill(&v.MaxSize, 10*v.Size)
	}
	fill(&v.MaxSize, v.Size)
	return v
}

func mixWithDefaults(mix []Operation, protocol Protocol) []Operation {
	if len(mix) == 0 {
		mix = defaultMix(protocol)
	}
	filled := append([]Operation(nil), mix...)
	for i := range filled {
		op := &filled[i]
		if only := Operations(protocol); op.Operation == "" && len(only) == 1 {
			op.Operation = only[0]
		}
		fill(&op.Weight, 1)
		switch op.Operation {
		case Request:
			method := "GET"
			if op.Body != "" {
				method = "POST"
			}
			fill(&op.Method, method)
		case Produce:
			fill(&op.Acks, "all")
		}
	}
	return filled
}

func fill[T comparable](field *T, value T) {
	var zero T
	if *field == zero {
		*field = value
	}
}
