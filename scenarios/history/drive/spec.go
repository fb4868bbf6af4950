// Package drive describes a history to record, and asks a lab's traffic client to record it. Package clients does the
// work in that helper.
package drive

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/scenarios/history"
)

// Spec describes the history to record.
type Spec struct {
	// Name distinguishes the histories of one run. Default: the model.
	Name string `json:"name,omitempty" yaml:"name,omitempty"`
	// Model is the kind of object that the system claims to provide: register, lock, queue, counter or set.
	Model history.Model `json:"model" yaml:"model" jsonschema:"required,enum=register,enum=lock,enum=queue,enum=counter,enum=set"` //nolint:lll // a tag has one line
	// Targets are the URLs over which the clients are distributed. Schemes: redis, etcd, and http for registers and
	// counters.
	Targets workload.Targets `json:"target" yaml:"target" jsonschema:"required"`
	// Clients is the number of clients. Default: 5.
	Clients int `json:"clients,omitempty" yaml:"clients,omitempty" jsonschema:"minimum=1,maximum=100"`
	// Keys is the number of registers, locks, queues, counters or sets that the clients share. Default: 3. Short
	// histories of many keys are checked faster than long histories of few keys.
	Keys int `json:"keys,omitempty" yaml:"keys,omitempty" jsonschema:"minimum=1,maximum=10000"`
	// Prefix is the part of each key before its number. In a scenario, the time of the run is added to it. Default:
	// "history:NAME:".
	Prefix string `json:"prefix,omitempty" yaml:"prefix,omitempty"`
	// Rate is the number of operations per second of all clients together. Default: 50.
	Rate float64 `json:"rate,omitempty" yaml:"rate,omitempty" jsonschema:"minimum=0.1,maximum=10000"`
	// Timeout limits one operation. Without a response by then, its outcome is unknown. Default: 1s.
	Timeout workload.Duration `json:"timeout,omitempty" yaml:"timeout,omitempty"`
	// TTL is how long a lock is held without a renewal, on systems that support it. Default: 3s.
	TTL workload.Duration `json:"ttl,omitempty" yaml:"ttl,omitempty"`
	// Hold is how long a client holds a lock before releasing it. Default: 100ms.
	Hold workload.Duration `json:"hold,omitempty" yaml:"hold,omitempty"`
	// Serializable lets each etcd member answer reads from its own data, without asking the other members.
	Serializable bool `json:"serializable,omitempty" yaml:"serializable,omitempty"`
	// Unguarded adds to counters of redis and etcd with a read followed by a write, without protection against
	// concurrent changes.
	Unguarded bool `json:"unguarded,omitempty" yaml:"unguarded,omitempty"`
	// Duration is the length of the recording. 0 records until the run ends.
	Duration workload.Duration `json:"duration,omitempty" yaml:"duration,omitempty"`
	// Seed determines the operations and their order. Default: 1.
	Seed uint64 `json:"seed,omitempty" yaml:"seed,omitempty"`
}

// WithDefaults returns the Spec with defaults for missing values.
func (s Spec) WithDefaults() Spec {
	def := func(to *workload.Duration, d time.Duration) {
		if *to == 0 {
			*to = workload.Duration(d)
		}
	}
	if s.Name == "" {
		s.Name = string(s.Model)
	}
	if s.Clients == 0 {
		s.Clients = 5
	}
	if s.Keys == 0 {
		s.Keys = 3
	}
	if s.Prefix == "" {
		s.Prefix = "history:" + s.Name + ":"
	}
	if s.Rate == 0 {
		s.Rate = 50
	}
	if s.Seed == 0 {
		s.Seed = 1
	}
	def(&s.Timeout, time.Second)
	def(&s.TTL, 3*time.Second)
	def(&s.Hold, 100*time.Millisecond)
	return s
}

// Validate returns an error if the Spec is invalid.
func (s Spec) Validate() error {
	if !slices.Contains(history.Models(), s.Model) {
		return fmt.Errorf("history: unknown model %q: use one of %v", s.Model, history.Models())
	}
	if len(s.Targets) == 0 {
		return errors.New("history: no target")
	}
	for _, text := range s.Targets {
		target, err := workload.ParseTarget(text)
		if err != nil {
			return fmt.Errorf("history: target %w", err)
		}
		switch {
		case target.Protocol == workload.HTTP && !target.TLS:
			if s.Model != history.Register && s.Model != history.Counter {
				return fmt.Errorf("history: HTTP supports registers and counters, not a %s", s.Model)
			}
		case target.Protocol != workload.Redis && target.Protocol != workload.Etcd:
			return hint.Wrap(fmt.Errorf("history: cannot record a history over %s", target.Protocol),
				"use redis://HOST:PORT, etcd://HOST:PORT or http://HOST:PORT/PATH/")
		}
	}
	if s.Clients < 0 || s.Keys < 0 || s.Rate < 0 {
		return errors.New("history: clients, keys and rate must be above 0")
	}
	return nil
}

// MethodRecord is the method of a lab's traffic client that records a history. Its argument is a Spec, and it streams
// the events.
const MethodRecord = "history.record"

// Streamer is the part of control.Client that Record uses.
type Streamer interface {
	Stream(ctx context.Context, method string, args any) iter.Seq2[json.RawMessage, error]
}

// Record records a history through a lab's traffic client, and writes it to w.
func Record(ctx context.Context, client Streamer, spec Spec, w io.Writer) error {
	for line, err := range client.Stream(ctx, MethodRecord, spec) {
		if err != nil {
			return err
		}
		if _, err := w.Write(append(line, '\n')); err != nil {
			return fmt.Errorf("write the history: %w", err)
		}
	}
	return nil
}
