package wire

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
)

// Kind is the effect of a fault on packets.
type Kind string

// The kinds of link faults.
const (
	Cut       Kind = "cut"        // drops every packet
	Delay     Kind = "delay"      // delays each packet and keeps the order
	Loss      Kind = "loss"       // drops each packet with Probability
	Rate      Kind = "rate"       // limits the bandwidth to Rate bits per second; packets that do not fit into the queue are dropped
	Reorder   Kind = "reorder"    // delays some packets by Delay, so that later ones overtake them
	Duplicate Kind = "duplicate"  // sends some packets twice
	Reset     Kind = "reset"      // turns responses from To to From on a TCP connection into resets
	Corrupt   Kind = "corrupt"    // changes one bit in some packets
	SlowClose Kind = "slow-close" // delays the end of TCP connections by Delay
)

// Kinds returns the kinds that affect packets, in the order in which the help lists them. Request is not among them.
func Kinds() []Kind {
	return []Kind{Cut, Delay, Loss, Rate, Reorder, Duplicate, Reset, Corrupt, SlowClose}
}

// Distribution is the distribution of jitter. Packets that follow each other within ten jitters share a random value,
// so that their order and the mean delay do not change.
type Distribution string

// The distributions of jitter.
const (
	Normal  Distribution = "normal"  // Jitter is the standard deviation; limited to ±3 standard deviations, and never negative in total
	Uniform Distribution = "uniform" // evenly between Delay-Jitter and Delay+Jitter
)

// DefaultReorderDelay is the default delay of a reordered packet.
const DefaultReorderDelay = 10 * time.Millisecond

// Limits of a fault's parameters.
const (
	MaxDelay = time.Minute
	MinRate  = 1_000           // bits per second
	MaxRate  = 100_000_000_000 // bits per second
)

// Fault describes a link fault. It has either From and To, or Sets.
type Fault struct {
	// ID is assigned by the helper if it is empty.
	ID   string `json:"id,omitempty"`
	Kind Kind   `json:"kind"`
	// From and To are nodes, groups, Host, Outside or Any. The fault affects packets from any of From to any of To, and
	// with Both also those in the other direction.
	From []string `json:"from,omitempty"`
	To   []string `json:"to,omitempty"`
	Both bool     `json:"both,omitempty"`
	// Sets are the groups of a partition, which are separated from each other in both directions. Nodes in no set can
	// reach all others.
	Sets [][]string `json:"sets,omitempty"`
	// Selection limits the fault to some of the packets on these links.
	Selection

	// Delay is the delay of each packet (delay), of the selected packets (reorder), or of the end of each connection
	// (slow-close).
	Delay        time.Duration `json:"delay_ns,omitempty"`
	Jitter       time.Duration `json:"jitter_ns,omitempty"`
	Distribution Distribution  `json:"distribution,omitempty"` // default: Normal
	// Probability is above 0 and at most 1. It applies to each packet independently, except for a loss with Burst.
	Probability float64 `json:"probability,omitempty"`
	// Burst is the mean number of packets that a loss drops in a row. At most 1 means that each packet is dropped
	// independently.
	Burst float64 `json:"burst,omitempty"`
	// Unnoticed makes a corruption invisible for the receiver's kernel: the checksums match, and the program gets the
	// wrong data. Otherwise the kernel drops the packet.
	Unnoticed bool  `json:"unnoticed,omitempty"`
	Rate      int64 `json:"rate,omitempty"` // bits per second of IP packets, for each link and direction separately
	// Request is set for the kind Request.
	Request *RequestFault `json:"request,omitempty"`
	// For is the duration of the fault, measured by the helper's clock. 0 means until it is healed.
	For time.Duration `json:"for_ns,omitempty"`
	// Backstop means that the fault is meant to be healed before For has passed. The helper only stores it.
	Backstop bool `json:"backstop,omitempty"`
}

// Validate checks everything except names, which depend on the topology.
func (f Fault) Validate() error {
	if err := f.validateTarget(); err != nil {
		return err
	}
	if f.For < 0 {
		return fmt.Errorf("%s: invalid duration %v", f.Kind, f.For)
	}
	for name, d := range map[string]time.Duration{"delay": f.Delay, "jitter": f.Jitter} {
		if d < 0 || d > MaxDelay {
			return fmt.Errorf("%s: %s %v is not between 0 and %v", f.Kind, name, d, MaxDelay)
		}
	}
	switch f.Distribution {
	case "", Normal, Uniform:
	default:
		return fmt.Errorf("%s: distribution %q must be normal or uniform", f.Kind, f.Distribution)
	}
	if err := f.Selection.validate(f.Kind); err != nil {
		return err
	}
	return f.validateKind()
}

func (f Fault) validateTarget() error {
	if len(f.Sets) > 0 {
		if len(f.From)+len(f.To) > 0 {
			return fmt.Errorf("%s: use either sets or from/to", f.Kind)
		}
		if len(f.Sets) < 2 {
			return fmt.Errorf("%s: a partition needs two sets", f.Kind)
		}
		for _, set := range f.Sets {
			if len(set) == 0 {
				return fmt.Errorf("%s: a set of the partition is empty", f.Kind)
			}
		}
		return nil
	}
	if len(f.From) == 0 || len(f.To) == 0 {
		return hint.Wrap(fmt.Errorf("%s: no target", f.Kind), "name a node, a link a->b or a partition a,b|c,d")
	}
	return nil
}

func (f Fault) validateKind() error {
	switch f.Kind {
	case Cut, Reset:
	case Request:
		return f.validateRequest()
	case Delay:
		if f.Delay == 0 && f.Jitter == 0 {
			return fmt.Errorf("delay: the delay is missing")
		}
	case Rate:
		if f.Rate < MinRate || f.Rate > MaxRate {
			return fmt.Errorf("rate: %d bit/s is not between %d and %d", f.Rate, int64(MinRate), int64(MaxRate))
		}
	case SlowClose:
		if f.Delay == 0 {
			return fmt.Errorf("slow-close: the delay is missing")
		}
	case Loss, Reorder, Duplicate, Corrupt:
		if !(f.Probability > 0 && f.Probability <= 1) {
			return fmt.Errorf("%s: probability %v is not above 0 and at most 1", f.Kind, f.Probability)
		}
		return f.validateBurst()
	default:
		return hint.Wrap(fmt.Errorf("unknown link fault %q", f.Kind), "the link faults are %v", Kinds())
	}
	return nil
}

// validateBurst checks that the bursts are long enough for the probability: between two bursts at least one packet passes.
func (f Fault) validateBurst() error {
	if f.Burst == 0 || f.Probability == 1 {
		return nil
	}
	if least := f.Probability / (1 - f.Probability); !(f.Burst >= 1 && f.Burst >= least && f.Burst <= maxBurst) {
		return fmt.Errorf("%s: with a probability of %s, the mean length of a burst must be between %.3g and %d packets, not %v",
			f.Kind, percent(f.Probability), max(1, least), maxBurst, f.Burst)
	}
	return nil
}

// maxBurst is the maximum of Fault.Burst.
const maxBurst = 1_000_000

// Target returns the fault's target in the form that ParseTarget accepts.
func (f Fault) Target() string {
	if len(f.Sets) > 0 {
		sets := make([]string, len(f.Sets))
		for i, set := range f.Sets {
			sets[i] = strings.Join(set, ",")
		}
		return strings.Join(sets, "|")
	}
	from, to := strings.Join(f.From, ","), strings.Join(f.To, ",")
	switch {
	case f.Both && to == Any:
		return from
	case f.Both:
		return from + "<->" + to
	default:
		return from + "->" + to
	}
}

// ParseTarget parses the target of a fault: "a->b" for one direction, "a<->b" for both, "a,b|c,d" for a partition, "a"
// for all links of a node. Each name can be a comma-separated list, and also a service, host, outside or *.
func ParseTarget(text string) (Fault, error) {
	bad := func(why string) (Fault, error) {
		return Fault{}, hint.Wrap(fmt.Errorf("target %q: %s", text, why), "write a->b, a<->b, a,b|c,d or a")
	}
	if strings.Contains(text, "|") {
		var f Fault
		for part := range strings.SplitSeq(text, "|") {
			set, ok := parseNames(part)
			if !ok {
				return bad("an empty name")
			}
			f.Sets = append(f.Sets, set)
		}
		return f, nil
	}
	arrow, both := "->", false
	if strings.Contains(text, "<->") {
		arrow, both = "<->", true
	}
	left, right, isLink := strings.Cut(text, arrow)
	if !isLink {
		right, both = Any, true
	}
	from, ok := parseNames(left)
	to, also := parseNames(right)
	switch {
	case !isLink && strings.ContainsAny(left, "<>"):
		return bad("a link needs an arrow, -> or <->")
	case !ok || !also:
		return bad("an empty name")
	}
	return Fault{From: from, To: to, Both: both}, nil
}

func parseNames(text string) (names []string, ok bool) {
	for name := range strings.SplitSeq(text, ",") {
		name = strings.TrimSpace(name)
		if name == "" || strings.ContainsAny(name, "<>|") {
			return nil, false
		}
		names = append(names, name)
	}
	return names, true
}

// Partition returns a fault that cuts all links between sets of nodes.
func Partition(sets ...[]string) Fault { return Fault{Kind: Cut, Sets: sets} }

// Isolate returns a fault that cuts all links of nodes.
func Isolate(nodes ...string) Fault {
	return Fault{Kind: Cut, From: nodes, To: []string{Any}, Both: true}
}

// Detail describes the strength of the fault briefly, such as "100ms ±10ms" or "10 %, port 6379", or returns "" if there
// is nothing to say.
func (f Fault) Detail() string {
	words := f.Selection.words()
	if strength := f.strength(); strength != "" {
		words = slices.Insert(words, 0, strength)
	}
	return strings.Join(words, ", ")
}

// Brief returns the mean of a delay with jitter, for a label that has no room for Detail. It is "" for other faults.
func (f Fault) Brief() string {
	if f.Kind != Delay || f.Jitter <= 0 {
		return ""
	}
	return f.Delay.String()
}

func (f Fault) strength() string {
	switch f.Kind {
	case Delay:
		text := f.Delay.String()
		if f.Jitter > 0 {
			text += " ±" + f.Jitter.String()
			if f.Distribution == Uniform {
				text += " uniform"
			}
		}
		return text
	case Loss:
		if f.Burst > 1 {
			return fmt.Sprintf("%s in bursts of %.3g", percent(f.Probability), f.Burst)
		}
		return percent(f.Probability)
	case Duplicate:
		return percent(f.Probability)
	case Corrupt:
		if f.Unnoticed {
			return percent(f.Probability) + " unnoticed"
		}
		return percent(f.Probability)
	case Request:
		return f.requestStrength()
	case SlowClose:
		return f.Delay.String()
	case Reorder:
		return percent(f.Probability) + " by " + f.reorderDelay().String()
	case Rate:
		return FormatRate(f.Rate)
	default:
		return ""
	}
}

func (f Fault) reorderDelay() time.Duration {
	if f.Delay > 0 {
		return f.Delay
	}
	return DefaultReorderDelay
}

func percent(p float64) string { return strconv.FormatFloat(p*100, 'g', 4, 64) + " %" }

// FormatRate formats a rate in bits per second with a unit: 10 Mbit/s.
func FormatRate(bits int64) string {
	value, unit := float64(bits), "bit/s"
	for _, next := range []string{"kbit/s", "Mbit/s", "Gbit/s"} {
		if value < 1000 {
			break
		}
		value, unit = value/1000, next
	}
	return strconv.FormatFloat(value, 'g', 4, 64) + " " + unit
}
