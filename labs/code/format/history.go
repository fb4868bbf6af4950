package format

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// History is a record of the operations that clients perform on the lab, with their results. It is checked after the
// recording. It has exactly one of target and command.
type History struct {
	// Model is the kind of object that the system claims to provide: register, lock, queue, counter or set.
	Model string `json:"model" yaml:"model" jsonschema:"required,enum=register,enum=lock,enum=queue,enum=counter,enum=set"`
	// Target are the addresses for the recording. The lab's traffic client acts as several clients, which are
	// distributed over the addresses. Schemes: redis, etcd, and http for registers and counters.
	Target workload.Targets `json:"target,omitempty" yaml:"target,omitempty" names:"address,strict"`
	// Command is a command that prints a history from a node of the lab, with one event per line.
	Command *Command `json:"command,omitempty" yaml:"command,omitempty"`
	// Clients is the number of clients. Default: 5.
	Clients int `json:"clients,omitempty" yaml:"clients,omitempty" jsonschema:"minimum=1,maximum=100"`
	// Keys is the number of registers, locks, queues, counters or sets that the clients share. Default: 3.
	Keys int `json:"keys,omitempty" yaml:"keys,omitempty" jsonschema:"minimum=1,maximum=1000"`
	// Rate is the number of operations per second of all clients together. Default: 50.
	Rate float64 `json:"rate,omitempty" yaml:"rate,omitempty" jsonschema:"minimum=0.1,maximum=1000"`
	// Duration is the length of the recording. Default: 10s.
	Duration workload.Duration `json:"duration,omitempty" yaml:"duration,omitempty"`
	// Timeout is the maximum time for one operation. Without a response by then, its outcome is unknown. Default: 1s.
	Timeout workload.Duration `json:"timeout,omitempty" yaml:"timeout,omitempty"`
	// TTL is how long a lock is held without a renewal. Default: 3s.
	TTL workload.Duration `json:"ttl,omitempty" yaml:"ttl,omitempty"`
	// Hold is how long a client holds a lock before releasing it. Default: 100ms.
	Hold workload.Duration `json:"hold,omitempty" yaml:"hold,omitempty"`
	// Serializable lets each etcd member answer reads from its own data.
	Serializable bool `json:"serializable,omitempty" yaml:"serializable,omitempty"`
	// Unguarded adds to counters with a read followed by a write, without protection against concurrent changes.
	Unguarded bool `json:"unguarded,omitempty" yaml:"unguarded,omitempty"`
	// During are steps that are carried out during the recording, in order.
	During []Step `json:"during,omitempty" yaml:"during,omitempty"`
	// Verdict is the expected result of the check: holds, fails (there is a violation) or any. Default: holds.
	Verdict string `json:"verdict,omitempty" yaml:"verdict,omitempty" jsonschema:"enum=holds,enum=fails,enum=any"`
	// Counts are the expected ranges for counts of the check, such as lost: {max: 0}. A missing count is 0.
	Counts map[string]Range `json:"counts,omitempty" yaml:"counts,omitempty"`
}

// The expected results of a history.
const (
	VerdictHolds = "holds"
	VerdictFails = "fails"
	VerdictAny   = "any"
)

// Defaults that the limits of a recorded history depend on.
const (
	historyRate     = 50
	historyDuration = 10 * time.Second
	maxOperations   = 3000 // keeps the evidence small and the search for a valid order short
)

// Recorded reports whether the lab's traffic client records the history. Otherwise, a node does.
func (h History) Recorded() bool { return h.Command == nil }

// For returns Duration or its default.
func (h History) For() time.Duration {
	if h.Duration == 0 {
		return historyDuration
	}
	return h.Duration.Std()
}

func (c *check) history(at string, h History) {
	c.oneOf(at, "a history", map[string]bool{"target": h.Target != nil, "command": h.Command != nil})
	if h.Command != nil {
		c.command(strict.Join(at, "command"), *h.Command)
		if h.Command.Match != "" || h.Command.Number != nil {
			c.add(strict.Join(at, "command"), "a command that prints a history cannot have match or number")
		}
		said := map[string]bool{"clients": h.Clients != 0, "keys": h.Keys != 0, "rate": h.Rate != 0, "duration": h.Duration != 0, "timeout": h.Timeout != 0,
			"ttl": h.TTL != 0, "hold": h.Hold != 0, "serializable": h.Serializable, "unguarded": h.Unguarded, "during": h.During != nil}
		for _, key := range slices.Sorted(maps.Keys(said)) {
			if said[key] {
				c.add(strict.Join(at, key), "%s is only for a history that is recorded from a target, not for one that a node prints", key)
			}
		}
	}
	for i, text := range h.Target {
		if why := notRecorded(text, h.Model); why != "" {
			path := strict.Join(at, "target")
			if len(h.Target) > 1 {
				path += fmt.Sprintf("[%d]", i)
			}
			c.add(path, "target %s", why)
		}
	}
	c.duration(strict.Join(at, "duration"), h.Duration, time.Second, 2*time.Minute)
	c.duration(strict.Join(at, "timeout"), h.Timeout, 10*time.Millisecond, time.Minute)
	c.duration(strict.Join(at, "ttl"), h.TTL, time.Second, 10*time.Minute)
	c.duration(strict.Join(at, "hold"), h.Hold, time.Millisecond, time.Minute)
	rate := h.Rate
	if rate == 0 {
		rate = historyRate
	}
	if n := rate * h.For().Seconds(); h.Recorded() && n > maxOperations {
		c.add(strict.Join(at, "rate"), "%s/s for %s are %.0f operations; the maximum is %d", strict.Plain(rate), h.For(), n, maxOperations)
	}
	c.steps(strict.Join(at, "during"), h.During)
	waits := time.Duration(0)
	for i, s := range h.During {
		waits += s.Wait.Std()
		if s.Until != "" {
			c.add(fmt.Sprintf("%s[%d].until", strict.Join(at, "during"), i), "a recording cannot wait for a condition: put it into the steps before the recording")
		}
	}
	if waits > h.For() {
		c.add(strict.Join(at, "during"), "the steps take %s, but the recording takes only %s", waits, h.For())
	}
	for _, name := range slices.Sorted(maps.Keys(h.Counts)) {
		r := h.Counts[name]
		if r.Min == nil && r.Max == nil || r.Min != nil && r.Max != nil && *r.Min > *r.Max {
			c.add(strict.Join(at, "counts."+name), "add min, max or both")
		}
	}
}

// notRecorded returns why a history cannot be recorded from a target, or "" if it can.
func notRecorded(text, model string) string {
	target, err := workload.ParseTarget(text)
	switch {
	case err != nil:
		return err.Error()
	case target.Protocol == workload.Redis, target.Protocol == workload.Etcd:
		return ""
	case target.Protocol == workload.HTTP && !target.TLS && slices.Contains([]string{"register", "counter"}, model):
		return ""
	case target.Protocol == workload.HTTP && !target.TLS:
		return fmt.Sprintf("is an HTTP address, which supports registers and counters, but not a %s", model)
	}
	return fmt.Sprintf("%q: use redis, etcd or http to record a history", text)
}

// countName checks the name of a measured count.
func (c *check) countName(at, name string) {
	if name == "" || strings.ContainsAny(name, "{}=<>") {
		c.add(at, "count must be the name of a count from the history's check, such as lost or silence_ms")
	}
}
