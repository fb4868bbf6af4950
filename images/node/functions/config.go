package functions

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/goccy/go-yaml"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Config is the content of functions.yaml, which lists the functions.
type Config struct {
	Functions map[string]Function `yaml:"functions"`
}

// Function describes how to run a function, and for which requests and events.
type Function struct {
	// Run is the function's command.
	Run []string `yaml:"run"`
	// Environment is added to the host's own environment.
	Environment map[string]string `yaml:"environment"`
	// Route is a path. The function handles requests for it and everything below it, in addition to those for
	// /call/NAME.
	Route string `yaml:"route"`
	// On are the types of events that the function receives.
	On []string `yaml:"on"`
	// Concurrency is the maximum number of processes. Default: 10.
	Concurrency int `yaml:"concurrency"`
	// Waiting is the maximum number of requests that wait for a process. Default: 100.
	Waiting *int `yaml:"waiting"`
	// Keep is the minimum number of processes. Default: 0.
	Keep int `yaml:"keep"`
	// Idle is how long an idle process is kept. Default: 10s.
	Idle time.Duration `yaml:"idle"`
	// Timeout limits the processing of a request; a process that takes longer is killed. Default: 5s.
	Timeout time.Duration `yaml:"timeout"`
	// Start limits how long a process may take to start. Default: 10s.
	Start time.Duration `yaml:"start"`
	// Retry configures retries of failed events.
	Retry Retry `yaml:"retry"`
}

// Retry sets the number of attempts for an event and the pauses between them. The first pause is First, and each
// further one is twice as long, up to Most. A random factor changes each pause by up to half.
type Retry struct {
	Attempts int           `yaml:"attempts"` // default: 5
	First    time.Duration `yaml:"first"`    // default: 200ms
	Most     time.Duration `yaml:"most"`     // default: 10s
}

var (
	names  = lazyre.New(`^[a-z][a-z0-9_-]{0,40}$`)
	routes = lazyre.New(`^(/[A-Za-z0-9._~-]+)+$`)
)

// ParseConfig parses functions.yaml. An unknown key is an error that includes its line number.
func ParseConfig(text []byte) (Config, error) {
	var c Config
	if err := yaml.UnmarshalWithOptions(text, &c, yaml.Strict()); err != nil {
		return Config{}, fmt.Errorf("functions: %w", err)
	}
	if len(c.Functions) == 0 {
		return Config{}, errors.New("functions: the configuration has no functions")
	}
	taken := map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(c.Functions)) {
		f := c.Functions[name].withDefaults()
		if err := f.check(name); err != nil {
			return Config{}, fmt.Errorf("function %s: %w", name, err)
		}
		if other := taken[f.Route]; other != "" && f.Route != "" {
			return Config{}, fmt.Errorf("function %s: the route %s already belongs to %s", name, f.Route, other)
		}
		taken[f.Route] = name
		c.Functions[name] = f
	}
	return c, nil
}

func (f Function) withDefaults() Function {
	number := func(n *int, value int) {
		if *n == 0 {
			*n = value
		}
	}
	span := func(d *time.Duration, value time.Duration) {
		if *d == 0 {
			*d = value
		}
	}
	number(&f.Concurrency, 10)
	number(&f.Retry.Attempts, 5)
	span(&f.Idle, 10*time.Second)
	span(&f.Timeout, 5*time.Second)
	span(&f.Start, 10*time.Second)
	span(&f.Retry.First, 200*time.Millisecond)
	span(&f.Retry.Most, max(10*time.Second, f.Retry.First))
	if f.Waiting == nil {
		waiting := 100
		f.Waiting = &waiting
	}
	return f
}

func (f Function) check(name string) error {
	switch {
	case !names.MatchString(name):
		return errors.New("a name consists of lowercase letters, digits, - and _")
	case len(f.Run) == 0:
		return errors.New("run: the command is missing")
	case f.Route != "" && (!routes.MatchString(f.Route) || slices.Contains(reserved, strings.Split(f.Route, "/")[1])):
		return fmt.Errorf("route %q: it must be a path such as /orders, and not one of the host's own", f.Route)
	case f.Concurrency < 1 || f.Concurrency > 1000:
		return fmt.Errorf("concurrency %d: it must be from 1 to 1000", f.Concurrency)
	case *f.Waiting < 0:
		return fmt.Errorf("waiting %d: it must not be negative", *f.Waiting)
	case f.Keep < 0 || f.Keep > f.Concurrency:
		return fmt.Errorf("keep %d: it must be from 0 to %d, the value of concurrency", f.Keep, f.Concurrency)
	case f.Idle < 0 || f.Timeout < 0 || f.Start < 0 || f.Retry.First < 0 || f.Retry.Most < f.Retry.First || f.Retry.Attempts < 1:
		return errors.New("times must not be negative, most must not be less than first, and attempts must be at least 1")
	}
	return nil
}

// backoff returns the pause after the given attempt, counted from 1; draw is a random number in [0, 1).
func (r Retry) backoff(attempt int, draw float64) time.Duration {
	wait := r.First
	for range attempt - 1 {
		if wait > r.Most/2 {
			wait = r.Most
			break
		}
		wait *= 2
	}
	return time.Duration((0.5 + draw) * float64(wait))
}
