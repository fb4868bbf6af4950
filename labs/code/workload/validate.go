package workload

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/redact"
)

// Problem is one problem of a Spec.
type Problem struct {
	Field string `json:"field"` // path of the field, such as mix[1].weight
	Text  string `json:"text"`
}

// Problems contains all problems of a Spec. It is the error type of Validate.
type Problems []Problem

// Error lists the problems, one per line.
func (p Problems) Error() string {
	var b strings.Builder
	for i, problem := range p {
		if i > 0 {
			b.WriteByte('\n')
		}
		fmt.Fprintf(&b, "%s: %s", problem.Field, problem.Text)
	}
	return b.String()
}

// Limits that prevent a mistake from overloading the machine.
const (
	maxRate        = 1_000_000
	maxConnections = 10_000
	maxStreams     = 1_000
	maxWorkers     = 50_000
	maxInFlight    = 1_000_000
	maxKeys        = 1 << 40
	maxValue       = 64 << 20
	maxTrace       = 1_000_000
)

// Validate checks the Spec with its defaults. The error is Problems, which contains every problem with the path of its
// field.
func (s Spec) Validate() error {
	c := &check{}
	s = s.WithDefaults()
	protocol := c.targets(s.Target)
	c.oneOf("loop", string(s.Loop), string(LoopOpen), string(LoopClosed))
	if s.Loop == LoopOpen {
		c.arrival("arrival", s.Arrival)
	} else if !s.Arrival.empty() {
		c.add("arrival", "a closed loop has no arrival process: leave it out, or use loop: open")
	}
	c.between("connections", float64(s.Connections), 1, maxConnections)
	isFixedPool := s.Loop == LoopOpen && s.MaxConnections == s.Connections // whose size has just been checked
	if s.MaxConnections != 0 && !isFixedPool {
		c.between("max_connections", float64(s.MaxConnections), float64(min(max(s.Connections, 1), maxConnections)), maxConnections)
		if s.Loop == LoopClosed {
			c.add("max_connections", "a closed loop always uses the same number of connections: use connections instead")
		}
	}
	c.between("streams", float64(s.Streams), 1, maxStreams)
	if s.Streams > 1 && protocol != "" && protocol != HTTP2 && protocol != Etcd && protocol != Redis {
		c.add("streams", fmt.Sprintf("requests cannot share a connection over %s", protocol))
	}
	if workers := s.ConnectionLimit() * s.Streams * max(1, len(s.Target)); s.ConnectionLimit() <= maxConnections && s.Streams <= maxStreams && workers > maxWorkers {
		c.add("connections", fmt.Sprintf("connections × streams × targets is %d, but must be at most %d", workers, maxWorkers))
	}
	c.between("requests_per_connection", float64(s.RequestsPerConnection), 0, math.MaxInt32)
	c.between("max_in_flight", float64(s.MaxInFlight), 1, maxInFlight)
	c.between("requests", float64(s.Requests), 0, 1e15)
	if (s.TLS.CertFile == "") != (s.TLS.KeyFile == "") {
		c.add("tls.cert_file", "a client certificate needs both cert_file and key_file")
	}
	c.duration("timeout", s.Timeout, Duration(time.Millisecond), Duration(10*time.Minute))
	c.duration("duration", s.Duration, 0, Duration(30*24*time.Hour))
	c.keys("keys", s.Keys)
	c.values("values", s.Values)
	c.requests(s, protocol)
	if len(s.Setup) > 0 && protocol != "" && !slices.Contains(Operations(protocol), Statement) {
		c.add("setup", fmt.Sprintf("only mysql and postgres support statements, not %s", protocol))
	}
	c.between("follow_redirects", float64(s.FollowRedirects), 0, 20)
	if s.AnsweredBy != "" && protocol != "" && protocol != HTTP && protocol != HTTP2 {
		c.add("answered_by", fmt.Sprintf("is an HTTP header, but the target uses %s", protocol))
	}
	if s.Keys.Preload && protocol != "" && !slices.Contains(Operations(protocol), Write) {
		c.add("keys.preload", fmt.Sprintf("keys cannot be written over %s", protocol))
	}
	return c.err()
}

// Validate checks the Change for a running workload s. The error is Problems.
func (c Change) Validate(s Spec) error {
	check := &check{}
	s = s.WithDefaults()
	protocol := Protocol("")
	if target, err := ParseTarget(first(s.Target)); err == nil {
		protocol = target.Protocol
	}
	if c.Empty() {
		check.add("change", "does not contain a change")
	}
	if s.Loop == LoopClosed && (c.Rate != nil || c.Arrival != nil) {
		check.add("rate", "a closed loop has no rate: it sends requests as fast as responses arrive")
	}
	if c.Rate != nil && c.Arrival != nil {
		check.add("rate", "use either the rate or the whole arrival process, not both")
	}
	if c.Rate != nil {
		check.between("rate", *c.Rate, 0, maxRate)
	}
	if c.Arrival != nil {
		check.arrival("arrival", c.Arrival.WithDefaults())
	}
	if c.Mix != nil {
		mix := mixWithDefaults(c.WithMix(s).Mix, protocol)
		check.mix("mix", mix, protocol, s.Target, scopeOf(s))
		check.rows(s, "mix", mix)
	}
	if c.Keys != nil {
		check.keys("keys", c.Keys.WithDefaults())
	}
	if c.Values != nil {
		check.values("values", c.Values.WithDefaults())
	}
	return check.err()
}

type check struct{ problems Problems }

func (c *check) err() error {
	if len(c.problems) == 0 {
		return nil
	}
	return c.problems
}

func (c *check) add(field, text string) {
	c.problems = append(c.problems, Problem{Field: field, Text: text})
}

func (c *check) between(field string, value, low, high float64) {
	if !(value >= low && value <= high) {
		c.add(field, fmt.Sprintf("is %s, but must be from %s to %s", number(value), number(low), number(high)))
	}
}

func (c *check) duration(field string, value, low, high Duration) {
	if value < low || value > high {
		c.add(field, fmt.Sprintf("is %s, but must be from %s to %s", value, low, high))
	}
}

func (c *check) oneOf(field, value string, allowed ...string) bool {
	if slices.Contains(allowed, value) {
		return true
	}
	c.add(field, fmt.Sprintf("is %q, but must be one of %s", value, strings.Join(allowed, ", ")))
	return false
}

func (c *check) targets(targets Targets) Protocol {
	if len(targets) == 0 {
		c.add("target", "is missing: add the address for the requests, such as redis://127.0.0.1:6379")
		return ""
	}
	var protocol Protocol
	for i, text := range targets {
		field := "target"
		if len(targets) > 1 {
			field = fmt.Sprintf("target[%d]", i)
		}
		target, err := ParseTarget(text)
		switch {
		case err != nil:
			c.add(field, redact.Rewrite(err.Error(), masked))
		case protocol == "":
			protocol = target.Protocol
		case target.Protocol != protocol:
			c.add(field, fmt.Sprintf("uses %s, but the earlier targets use %s: put it into a separate workload", target.Protocol, protocol))
		}
	}
	return protocol
}

func number(value float64) string { return strconv.FormatFloat(value, 'f', -1, 64) }

func first(targets Targets) string {
	if len(targets) == 0 {
		return ""
	}
	return targets[0]
}
