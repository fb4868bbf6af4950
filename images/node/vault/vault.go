// Package vault is a resource that only one client may use at a time, and that detects violations: it records who used
// it, when, and with which fencing token. With fencing, it rejects clients whose token is older than one it has seen.
//
//	v := vault.New(vault.Options{Fencing: true})
//	err := v.Serve(ctx, listener)
//
// README.md describes its API.
package vault

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// Options configures a Vault.
type Options struct {
	// Fencing rejects tokens that are older than the newest one seen.
	Fencing bool
	// Now returns the current time; nil means time.Now.
	Now func() time.Time
}

// Owner is a client that owned the lock, with the period in which the vault accepted its requests.
type Owner struct {
	Name  string    `json:"name"`
	Token int64     `json:"token"`
	First time.Time `json:"first"` // accepted uses
	Last  time.Time `json:"last"`
	Uses  int       `json:"uses"`
	Stale int       `json:"stale"` // accepted uses after a newer token had been seen
	// Gap is how long the vault was unused before this owner's first use, in milliseconds.
	Gap float64 `json:"gap_ms"`
}

// Summary contains the vault's statistics.
type Summary struct {
	Fencing bool `json:"fencing"`
	// Newest is the highest token seen.
	Newest  int64 `json:"newest_token"`
	Uses    int   `json:"uses"`
	Stale   int   `json:"stale"`   // accepted although the vault had seen a newer owner
	Refused int   `json:"refused"` // rejected for the same reason
	// Gap is how long the vault was unused at the last change of owners, in milliseconds.
	Gap float64 `json:"gap_ms"`
	// Owners are the last owners, oldest first.
	Owners []Owner `json:"owners"`
}

// keptOwners is the maximum number of owners that are stored.
const keptOwners = 500

// Vault is the resource.
type Vault struct {
	options  Options
	start    time.Time
	registry *prometheus.Registry

	mu      sync.Mutex
	summary Summary
	latest  map[string]use // by outcome
}

// use is one request of an owner.
type use struct {
	owner string
	at    time.Time
}

// New returns a Vault that has not been used yet.
func New(options Options) *Vault {
	if options.Now == nil {
		options.Now = time.Now
	}
	v := &Vault{options: options, start: options.Now(), registry: prometheus.NewRegistry(), summary: Summary{Fencing: options.Fencing}}
	v.latest = map[string]use{}
	v.registry.MustRegister((*collector)(v))
	return v
}

// StaleError means that a client used an older token than one seen before.
type StaleError struct{ Token, Newest int64 }

func (e *StaleError) Error() string {
	return fmt.Sprintf("token %d is stale: the vault has seen token %d", e.Token, e.Newest)
}

// Use lets an owner use the vault. With fencing, it returns a *StaleError
// if it has already seen a newer token.
func (v *Vault) Use(name string, token int64) error {
	now := v.options.Now()
	v.mu.Lock() // the check and the use must be one atomic step
	defer v.mu.Unlock()

	newest := v.summary.Newest
	if v.options.Fencing && token < newest {
		v.recordRefusal(name, now)
		return &StaleError{Token: token, Newest: newest}
	}

	v.summary.Newest = max(newest, token)
	v.recordUse(name, token, now)
	return nil
}

// recordRefusal counts a rejected use. The caller holds mu.
func (v *Vault) recordRefusal(name string, now time.Time) {
	v.summary.Refused++
	v.latest["refused"] = use{name, now}
}

// recordUse adds an accepted use to the history. The caller holds mu.
func (v *Vault) recordUse(name string, token int64, now time.Time) {
	s := &v.summary
	s.Uses++
	at := slices.IndexFunc(s.Owners, func(o Owner) bool { return o.Name == name && o.Token == token })
	if at < 0 {
		o := Owner{Name: name, Token: token, First: now, Last: now}
		if last := v.lastUse(); !last.IsZero() {
			o.Gap = float64(now.Sub(last).Microseconds()) / 1000
			s.Gap = o.Gap
		}
		s.Owners = append(s.Owners, o)
		if len(s.Owners) > keptOwners {
			s.Owners = slices.Delete(s.Owners, 0, 1)
		}
		at = len(s.Owners) - 1
	}

	o := &s.Owners[at]
	o.Last = now
	o.Uses++
	if token < s.Newest {
		o.Stale++
		s.Stale++
		v.latest["stale"] = use{name, now}
	} else {
		v.latest["current"] = use{name, now}
	}
}

func (v *Vault) lastUse() (last time.Time) {
	for _, o := range v.summary.Owners {
		if o.Last.After(last) {
			last = o.Last
		}
	}
	return last
}

// Summary returns the current statistics.
func (v *Vault) Summary() Summary {
	s, _ := v.seen()
	return s
}

// seen is the recorded history, with its start.
func (v *Vault) seen() (Summary, time.Time) {
	v.mu.Lock()
	defer v.mu.Unlock()
	s := v.summary
	s.Owners = append([]Owner{}, s.Owners...)
	return s, v.start
}

// Reset clears the history except for the newest token, so that old owners are still recognized.
func (v *Vault) Reset() {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.start = v.options.Now()
	v.summary = Summary{Fencing: v.options.Fencing, Newest: v.summary.Newest}
}

// event is a line of a history in ddsctl's format.
type event struct {
	Type     string        `json:"type"`
	Client   int           `json:"client"`
	Function string        `json:"f"`
	Key      string        `json:"key"`
	Token    int64         `json:"token,omitempty"`
	Time     time.Duration `json:"time_ns"`
	Node     string        `json:"node,omitempty"`
}

// WriteHistory writes the accepted uses as the history of a lock, one event per line. An owner acquires the lock with
// its first use, and releases it with its last. If the periods of two owners overlap, the vault accepted both at the
// same time.
func (v *Vault) WriteHistory(w io.Writer) error {
	s, start := v.seen()
	var events []event
	clients := map[string]int{}
	for _, o := range s.Owners {
		client, known := clients[o.Name]
		if !known {
			client = len(clients)
			clients[o.Name] = client
		}
		add := func(function string, at time.Time, token int64) {
			for _, kind := range []string{"invoke", "ok"} {
				events = append(events, event{Type: kind, Client: client, Function: function, Key: "vault", Token: token, Time: at.Sub(start), Node: o.Name})
			}
		}
		add("acquire", o.First, o.Token)
		add("release", o.Last, 0)
	}
	slices.SortStableFunc(events, func(a, b event) int { return int(a.Time - b.Time) })
	to := json.NewEncoder(w)
	for _, e := range events {
		if err := to.Encode(e); err != nil {
			return err
		}
	}
	return nil
}

// collector exports the statistics to Prometheus.
type collector Vault

var (
	uses    = prometheus.NewDesc("vault_uses_total", "Accepted uses.", nil, nil)
	stale   = prometheus.NewDesc("vault_stale", "Uses accepted although the vault had seen a newer owner.", nil, nil)
	refused = prometheus.NewDesc("vault_refused", "Uses rejected because the vault had seen a newer owner.", nil, nil)
	newest  = prometheus.NewDesc("vault_token", "Highest token seen.", nil, nil)
	gap     = prometheus.NewDesc("vault_gap_ms", "How long the vault was unused at the last change of owners.", nil, nil)

	// A lab's statistics only have the rate of a counter.
	accepted = prometheus.NewDesc("vault_accepted", "Accepted uses, including the stale ones.", nil, nil)

	lastUse = prometheus.NewDesc("vault_last_use_seconds",
		"Age of the last use with each outcome: current, stale or refused.", []string{"outcome", "owner"}, nil)
)

// Describe implements prometheus.Collector.
func (c *collector) Describe(to chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{uses, accepted, stale, refused, newest, gap, lastUse} {
		to <- d
	}
}

// Collect implements prometheus.Collector.
func (c *collector) Collect(to chan<- prometheus.Metric) {
	s := (*Vault)(c).Summary()
	to <- prometheus.MustNewConstMetric(uses, prometheus.CounterValue, float64(s.Uses))
	for d, value := range map[*prometheus.Desc]float64{
		accepted: float64(s.Uses), stale: float64(s.Stale), refused: float64(s.Refused), newest: float64(s.Newest),
		gap: s.Gap,
	} {
		to <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, value)
	}
	now := c.options.Now()
	c.mu.Lock()
	latest := maps.Clone(c.latest)
	c.mu.Unlock()
	for outcome, u := range latest {
		age, owner := max(now.Sub(u.at), 0).Seconds(), strings.ToValidUTF8(u.owner, "?")
		to <- prometheus.MustNewConstMetric(lastUse, prometheus.GaugeValue, age, outcome, owner)
	}
}
