package root

import (
	"errors"
	"fmt"
	"net"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/images/node/serving"
)

// Distribution determines which part of the index each leaf holds, and therefore which leaves a query needs.
type Distribution string

// The distributions.
const (
	// Documents: each leaf holds some of the documents with all their words. Every leaf receives the whole query.
	Documents Distribution = "documents"
	// Words: each leaf holds some of the words with all documents that contain them. Only the leaves that hold the
	// words of the query are needed, and the root intersects the lists.
	Words Distribution = "words"
)

// The values of Config.Partial.
const (
	PartialServe  = "serve"  // return the available results, and mark them as partial
	PartialRefuse = "refuse" // return an error instead of partial results
)

// Config configures a root: its leaves, and how it queries them.
type Config struct {
	// Leaves are the leaves' addresses, HOST:PORT. A single address represents all IP addresses of its host name:
	// leaves can come and go, and the corpus is then divided again. If there are several addresses, each is one leaf,
	// which remains part of the division while it is down.
	Leaves       []string     `yaml:"leaves"`
	Distribution Distribution `yaml:"distribution"`
	// Copies is the number of leaves that hold each part. Default: 1.
	Copies int `yaml:"copies"`
	// Divisions are the numbers of leaves that a query can select with ?leaves=5, in addition to all leaves.
	Divisions []int `yaml:"divisions"`
	// Deadline is the time limit for the leaves. Default: 1s.
	Deadline time.Duration `yaml:"deadline"`
	// Partial is serve or refuse: what to do with a query if not all leaves have responded in time. Default: serve.
	Partial string `yaml:"partial"`
	Hedge   Hedge  `yaml:"hedge"`
	// SuspendAfter is the number of consecutive failures after which a leaf is suspended until it has recovered. 0
	// means never.
	SuspendAfter int `yaml:"suspend_after"`
}

// Hedge sends the request to another leaf with a copy if the first one is slow. The first response wins, and the other
// request is cancelled.
type Hedge struct {
	// After is how long to wait for the first leaf. 0 means no hedging.
	After time.Duration `yaml:"after"`
	// Budget limits the additional requests, as a fraction of the regular ones. Default: 0.1.
	Budget float64 `yaml:"budget"`
}

const (
	maxTime   = time.Minute
	maxLeaves = 1000
)

// ReadConfig reads a Config from a YAML file. An unknown key is an error.
func ReadConfig(file string) (Config, error) {
	var c Config
	if err := serving.ReadConfig("the root's configuration", file, &c); err != nil {
		return c, err
	}
	c, err := c.withDefaults()
	if err != nil {
		return c, fmt.Errorf("the root's configuration %s: %w", file, err)
	}
	return c, nil
}

func fill[T comparable](field *T, value T) {
	var zero T
	if *field == zero {
		*field = value
	}
}

func (c Config) withDefaults() (Config, error) {
	fill(&c.Distribution, Documents)
	fill(&c.Copies, 1)
	fill(&c.Deadline, time.Second)
	fill(&c.Partial, PartialServe)
	fill(&c.Hedge.Budget, 0.1)
	if len(c.Leaves) == 0 || len(c.Leaves) > maxLeaves {
		return c, fmt.Errorf("leaves: give 1 to %d addresses, HOST:PORT", maxLeaves)
	}
	for _, address := range c.Leaves {
		if host, port, err := net.SplitHostPort(address); err != nil || host == "" || port == "" {
			return c, fmt.Errorf("leaves: %q is not HOST:PORT", address)
		}
	}
	for _, word := range []struct {
		key, value string
		known      []string
	}{
		{"distribution", string(c.Distribution), []string{string(Documents), string(Words)}},
		{"partial", c.Partial, []string{PartialServe, PartialRefuse}},
	} {
		if !slices.Contains(word.known, word.value) {
			return c, fmt.Errorf("%s: it must be one of %v, not %q", word.key, word.known, word.value)
		}
	}
	for key, d := range map[string]time.Duration{"deadline": c.Deadline, "hedge.after": c.Hedge.After} {
		if d < 0 || d > maxTime {
			return c, fmt.Errorf("%s: it must be from 0s to %s, not %s", key, maxTime, d)
		}
	}
	if c.Copies < 1 || c.SuspendAfter < 0 || c.Hedge.Budget < 0 || c.Hedge.Budget > 1 {
		return c, errors.New("copies must be at least 1, suspend_after at least 0, and hedge.budget from 0 to 1")
	}
	for _, n := range c.Divisions {
		if n < 1 || n > maxLeaves {
			return c, fmt.Errorf("divisions: each must be from 1 to %d leaves, not %d", maxLeaves, n)
		}
	}
	if len(c.Divisions) > 0 && c.Distribution != Documents {
		return c, errors.New("divisions: they are only available if the corpus is divided by document")
	}
	return c, nil
}
