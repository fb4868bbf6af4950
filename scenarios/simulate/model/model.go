// Package model describes a lab's services to a simulation: how many nodes they have, how long their work takes, and
// which services they call. It also places keys on servers as twemproxy does. The model is a file that people can read
// and change:
//
//	m, err := model.Of(lab)                                   // from the lab's files, with assumptions for the rest
//	m, err := model.Decode("mine.model.yaml", text)
//	err = m.Encode(w)
//
// Each time in it has a source: it was measured, declared by a configuration, or assumed.
package model

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"

	"go.yaml.in/yaml/v4"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// Version is the version of the format that this package reads.
const Version = 1

// Ending is the suffix of model files: the model for shard-loss.yaml is shard-loss.model.yaml.
const Ending = ".model.yaml"

// Model is the contents of a model file.
type Model struct {
	// Version is the version of this format: 1.
	Version int `json:"version" yaml:"version" jsonschema:"required,enum=1"`
	// Lab is the lab that the model describes.
	Lab string `json:"lab" yaml:"lab" jsonschema:"required"`
	// Variant is the variant of the lab that the model describes, or "" for the lab without one. Other variants get the
	// model's changes. Default: the first one that is simulated.
	Variant *string `json:"variant,omitempty" yaml:"variant,omitempty"`
	// Measured records when and where times were measured. It is "" if none were.
	Measured string `json:"measured,omitempty" yaml:"measured,omitempty"`
	// Services are the lab's services by name.
	Services map[string]Service `json:"services" yaml:"services" jsonschema:"required"`
}

// Service describes one service.
type Service struct {
	// Nodes is the number of nodes. Default: as many as the lab has.
	Nodes int `json:"nodes,omitempty" yaml:"nodes,omitempty" jsonschema:"minimum=1,maximum=100000"`
	// Work is how long a node works on one request before it calls other services.
	Work Work `json:"work" yaml:"work"`
	// Workers is how many requests a node works on at a time. Other requests wait. Default: no limit.
	Workers int `json:"workers,omitempty" yaml:"workers,omitempty" jsonschema:"minimum=0"`
	// Blocking means that a worker also waits for the calls that its request needs.
	Blocking bool `json:"blocking,omitempty" yaml:"blocking,omitempty"`
	// Queue is how many requests may wait. Further ones get an error immediately. Default: no limit.
	Queue int `json:"queue,omitempty" yaml:"queue,omitempty" jsonschema:"minimum=0"`
	// MinRemaining rejects a request when its turn comes, if its caller waits for less than this time and has told so.
	MinRemaining workload.Duration `json:"min_remaining,omitempty" yaml:"min_remaining,omitempty"`
	// Start is how long a node returns errors after it starts.
	Start workload.Duration `json:"start,omitempty" yaml:"start,omitempty"`
	// Calls are the calls to other services for each request, one after another.
	Calls []Call `json:"calls,omitempty" yaml:"calls,omitempty"`
	// Lacks names what the real service does that this model leaves out. If requests reach such a service, the
	// expectations and figures of a simulation are unknown.
	Lacks string `json:"lacks,omitempty" yaml:"lacks,omitempty"`
}

// The sources of a time.
const (
	Measured = "measured" // measured on the running lab
	Declared = "declared" // declared by the service's configuration
	Assumed  = "assumed"  // assumed by ddsctl without a measurement
)

// The distributions of a time.
const (
	Constant    = "constant"
	Exponential = "exponential"
	Quantiles   = "quantiles"
)

// Work is a time with its source.
type Work struct {
	// Source is measured, declared or assumed.
	Source string `json:"source" yaml:"source" jsonschema:"required,enum=measured,enum=declared,enum=assumed"`
	// Distribution is constant, exponential (both with Mean) or quantiles. Default: constant.
	Distribution string `json:"distribution,omitempty" yaml:"distribution,omitempty" jsonschema:"enum=constant,enum=exponential,enum=quantiles"`
	// Mean is the average time.
	Mean workload.Duration `json:"mean,omitempty" yaml:"mean,omitempty"`
	// Quantiles are points of the distribution, in ascending order.
	Quantiles []Quantile `json:"quantiles,omitempty" yaml:"quantiles,omitempty"`
}

// Quantile is one point of a measured distribution.
type Quantile struct {
	// Share is the fraction of requests, 0 to 1.
	Share float64 `json:"share" yaml:"share" jsonschema:"minimum=0,maximum=1"`
	// Time is the maximum time that this fraction of requests takes.
	Time workload.Duration `json:"time" yaml:"time"`
}

// The ways to choose a node.
const (
	Turn   = "turn"
	Random = "random"
	Key    = "key"
	All    = "all"
)

// Call is a call to other services.
type Call struct {
	// To lists the services to call.
	To []string `json:"to" yaml:"to,flow" jsonschema:"required"`
	// Path makes the call only for requests with this path. Default: for all requests.
	Path string `json:"path,omitempty" yaml:"path,omitempty"`
	// Choose is turn (the next node with a free connection), random, key (the node that owns the key), or all. Default:
	// turn.
	Choose string `json:"choose,omitempty" yaml:"choose,omitempty" jsonschema:"enum=turn,enum=random,enum=key,enum=all"`
	// Hash is the hash function that places keys on the ring of nodes: murmur, fnv1a_64, fnv1a_32, crc32a or md5.
	// Default: murmur.
	Hash string `json:"hash,omitempty" yaml:"hash,omitempty"`
	// Copies is how many nodes are called at the same time, such as the replicas of a key. Default: 1.
	Copies int `json:"copies,omitempty" yaml:"copies,omitempty" jsonschema:"minimum=0"`
	// Enough is the number of responses to wait for. Default: all.
	Enough int `json:"enough,omitempty" yaml:"enough,omitempty" jsonschema:"minimum=0"`
	// Hedge is how long to wait for a response before calling one more node.
	Hedge workload.Duration `json:"hedge,omitempty" yaml:"hedge,omitempty"`
	// Timeout is the maximum time to wait for a response. Default: no timeout.
	Timeout workload.Duration `json:"timeout,omitempty" yaml:"timeout,omitempty"`
	// Deadline tells the called node when the caller leaves, which may be earlier than its timeout because of a deadline of
	// its own.
	Deadline bool `json:"deadline,omitempty" yaml:"deadline,omitempty"`
	// Connections limits the concurrent requests to each node. Default: no limit.
	Connections int `json:"connections,omitempty" yaml:"connections,omitempty" jsonschema:"minimum=0"`
	// Wait is the maximum time that a request waits for a free connection. Default: no limit.
	Wait workload.Duration `json:"wait,omitempty" yaml:"wait,omitempty"`
	// Shared sends all requests to a node over one connection. If a response is late, the connection is closed with all
	// requests on it.
	Shared bool `json:"shared,omitempty" yaml:"shared,omitempty"`
	// Connect is how long it takes to notice that a node is gone. Default: no time.
	Connect workload.Duration `json:"connect,omitempty" yaml:"connect,omitempty"`
	// Retries is how many other nodes are tried after a node was gone.
	Retries int `json:"retries,omitempty" yaml:"retries,omitempty" jsonschema:"minimum=0,maximum=100"`
	// Checked is how long health checks take to exclude a failed node, and to include it again. Default: nodes are
	// never excluded.
	Checked workload.Duration `json:"checked,omitempty" yaml:"checked,omitempty"`
	// Eject is the number of consecutive failures after which a node is not called any more, for the time in ejected. On a
	// ring of keys, it has no keys during that time. Default: never.
	Eject   int               `json:"eject,omitempty" yaml:"eject,omitempty" jsonschema:"minimum=0"`
	Ejected workload.Duration `json:"ejected,omitempty" yaml:"ejected,omitempty"`
	// Peers means that the called nodes make no calls for this one, such as members of a cluster that agree on a write.
	Peers bool `json:"peers,omitempty" yaml:"peers,omitempty"`
	// Attempts is how often the call is made at most, after any failure. Default: 1.
	Attempts int `json:"attempts,omitempty" yaml:"attempts,omitempty" jsonschema:"minimum=0,maximum=100"`
	// Backoff is the maximum random time before the second attempt. It doubles with each further one.
	Backoff workload.Duration `json:"backoff,omitempty" yaml:"backoff,omitempty"`
	// Budget limits further attempts to a fraction of the requests. Default: no limit.
	Budget float64 `json:"budget,omitempty" yaml:"budget,omitempty" jsonschema:"minimum=0"`
	// Optional means that a request also succeeds if the call fails.
	Optional bool `json:"optional,omitempty" yaml:"optional,omitempty"`
}

// Decode reads a model file. name is the prefix of error messages. The error lists all problems: diag.Problems.
func Decode(name string, data []byte) (*Model, error) {
	m := &Model{}
	places, err := strict.Decode(name, data, m, "a model")
	if err != nil {
		return nil, err
	}
	var problems diag.Problems
	m.check(func(path, format string, args ...any) {
		problems = append(problems, places.Problem(path, format, args...))
	})
	return m, problems.Err()
}

// Validate checks a model that was not read from a file.
func (m *Model) Validate() error {
	var all []error
	m.check(func(path, format string, args ...any) {
		all = append(all, fmt.Errorf("%s: "+format, append([]any{path}, args...)...))
	})
	return errors.Join(all...)
}

func (m *Model) check(wrong func(path, format string, args ...any)) {
	called := callers{}
	for name, s := range m.Services {
		called.add(name, s.Calls)
	}

	for _, name := range slices.Sorted(maps.Keys(m.Services)) {
		s, at := m.Services[name], "services."+name
		switch w := s.Work; {
		case w.Distribution == Quantiles && len(w.Quantiles) < 2:
			wrong(at+".work", "a distribution needs at least two quantiles")
		case w.Mean < 0:
			wrong(at+".work", "a time must not be negative")
		case !ascend(w.Quantiles):
			wrong(at+".work.quantiles", "shares and times must increase from one quantile to the next")
		}
		upstream := called.upstream(name)
		for i, c := range s.Calls {
			call := fmt.Sprintf("%s.calls[%d]", at, i)
			for _, to := range c.To {
				if _, ok := m.Services[to]; !ok {
					wrong(call+".to", "there is no service %q in the model; use one of %v", to, slices.Sorted(maps.Keys(m.Services)))
				} else if !c.Peers && upstream[to] {
					wrong(call+".to", "%s calls %s in turn, so no request would ever end", to, name)
				}
			}
			if len(c.To) == 0 {
				wrong(call+".to", "a call needs a service to call")
			}
			if c.Hash != "" && !slices.Contains(RingHashes(), c.Hash) {
				wrong(call+".hash", "unknown hash %q: use one of %v", c.Hash, RingHashes())
			}
			if (c.Eject > 0) != (c.Ejected > 0) || c.Eject > 0 && c.Choose != Key && c.Choose != Turn && c.Choose != "" {
				wrong(call+".eject", "use eject and ejected together, and only with choose: key or turn")
			}
			if c.Shared && c.Connections > 0 {
				wrong(call+".shared", "a shared connection has no limit: leave out shared or connections")
			}
		}
	}
}

func ascend(all []Quantile) bool {
	for i := 1; i < len(all); i++ {
		if all[i].Share <= all[i-1].Share || all[i].Time < all[i-1].Time {
			return false
		}
	}
	return true
}

// head is the comment at the top of a model file.
const head = `# What ddsctl's simulation knows about the lab. Change what you like: docs/simulation.md explains each key.
# The source of a time is measured (on the running lab), declared (by a configuration) or assumed.
`

// Encode writes the model in the format of a model file.
func (m *Model) Encode(w io.Writer) error {
	var out bytes.Buffer
	out.WriteString(head)
	encoder := yaml.NewEncoder(&out)
	encoder.SetIndent(2)
	if err := errors.Join(encoder.Encode(m), encoder.Close()); err != nil {
		return fmt.Errorf("write the model of %s: %w", m.Lab, err)
	}
	_, err := w.Write(out.Bytes())
	return err
}

// Assumptions returns the sorted names of the services whose times were neither measured nor declared.
func (m *Model) Assumptions() []string {
	var names []string
	for name, s := range m.Services {
		if s.Work.Source == Assumed {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// assumed contains the default times of components, from the caller's point of view: a small request on an idle
// machine.
var assumed = map[string]time.Duration{
	"redis": 100 * time.Microsecond, "memcached": 100 * time.Microsecond,
	"twemproxy": 100 * time.Microsecond, "haproxy": 200 * time.Microsecond, "nginx": 200 * time.Microsecond, "varnish": 200 * time.Microsecond,
}

// assumedOther is the default time of all other components.
const assumedOther = 2 * time.Millisecond
