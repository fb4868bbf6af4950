package explore

import (
	"cmp"
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Setup is what a saved test needs to repeat an exploration.
type Setup struct {
	// Lab is the lab as scenarios name it.
	Lab, Variant string
	// Workloads are the traffic. Their secrets become environment variables. If there are none, the test uses the lab's own.
	Workloads []workload.Spec
	// Options are those of Run.
	Options Options
}

// Test is a scenario file that repeats a trial.
type Test struct {
	Name, Text string
	// Fails is true if the lab does not pass the test yet, because it has not recovered, or an invariant did not hold.
	Fails bool
}

// Test returns a scenario that repeats a trial. It expects that users notice no more of the fault than they did, that the
// lab recovers, and that its invariants hold. Test returns false if the trial has shown nothing.
func (r Result) Test(o Outcome, s Setup) (Test, bool) {
	if !o.measured() {
		return Test{}, false
	}
	options := s.Options.withDefaults()
	t := Test{Name: ScenarioName(o.Words()), Fails: o.broken() || len(o.Violations) > 0}
	var b strings.Builder
	if t.Fails {
		b.WriteString("# Made by ddsctl explore. The system did not recover completely then, so this test fails until that is fixed.\n")
	} else {
		b.WriteString("# Made by ddsctl explore. The expectations hold for the system as it was then.\n")
	}
	b.WriteString(ScenarioHead(capital(situation(o.Trial)), s.Lab, s.Variant, s.Workloads))

	within := time.Duration(math.Ceil(2*o.Recovery)+5) * time.Second
	if o.broken() {
		within = options.Recovery
	}
	expectations, length := r.expectations(o, within), within
	commands := ""
	for _, i := range options.Invariants {
		patience := cmp.Or(i.Within.Std(), options.Recovery)
		if i.Command != nil {
			commands += CommandStep(i, patience)
			continue
		}
		expectations, length = append(expectations, fmt.Sprintf("%s after heal within %v", i.Expect, within+patience)), max(length, within+patience)
	}
	const stays = 3 * time.Second // how long the lab must stay healthy
	if strings.Contains("\n"+commands, "\n      - ") {
		commands = "    steps:\n" + commands
	}
	fmt.Fprintf(&b, "phases:\n  - name: healthy\n    for: 8s\n%s  - name: fault\n    for: %v\n", commands, options.Hold)
	fmt.Fprintf(&b, "    steps:\n      - {name: break, inject: %s}\n", ScenarioList(o.Fault))
	fmt.Fprintf(&b, "  - name: recovery\n    for: %v\n    steps:\n      - {name: heal, heal: break}\n"+
		"  - name: recovered\n    for: %v\n", length, stays)
	b.WriteString(commands + "expect:\n")
	for _, text := range expectations {
		if _, err := expect.Compile(text); err == nil {
			fmt.Fprintf(&b, "  - %q\n", text)
		}
	}
	t.Text = b.String()
	return t, true
}

// expectations returns what a test expects of the workloads and the nodes. within is the time for the recovery.
func (r Result) expectations(o Outcome, within time.Duration) []string {
	var all []string
	add := func(format string, args ...any) { all = append(all, fmt.Sprintf(format, args...)) }
	for i, e := range o.Effects {
		healthy := ceiling(r.Baseline[i].Failed)
		add("errors{workload=%s} < %d%% during healthy", e.Workload, healthy)
		if worst := ceiling(r.highest(o, i) + e.scatter(r.hold())); worst < 100 && e.Level != Unknown {
			add("errors{workload=%s} < %d%% during fault", e.Workload, worst)
		}
		add("errors{workload=%s} < %d%% after heal within %v", e.Workload, healthy, within)
	}
	for _, n := range r.Healthy.Nodes {
		if isTarget(n) {
			add("nodes_down{node=%s} < 1 after heal within %v", n.Name, within)
		}
	}
	for _, d := range o.Damage {
		switch d.Kind {
		case Unhealthy:
			add("nodes_ready{node=%s} > 0 after heal within %v", d.Node, within)
		case Silent:
			add("link_packets{from=%s,to=%s} > 0/s during recovered", d.Node, d.Peer)
		case Exited, Restarted:
		}
	}
	return all
}

// highest returns the largest share of failed requests of a workload. If a role was tried, the node may have another one
// the next time, so it also considers the outcomes of the other roles.
func (r Result) highest(tried Outcome, workload int) float64 {
	highest := tried.Effects[workload].High
	for _, o := range r.Outcomes {
		if tried.Role != "" && o.Role != "" && o.Kind == tried.Kind && workload < len(o.Effects) {
			highest = max(highest, o.Effects[workload].High)
		}
	}
	return highest
}

// ceiling returns an upper limit in percent that a share does not exceed by chance.
func ceiling(share float64) int { return min(100, int(math.Ceil(share*130))+3) }

func capital(text string) string { return strings.ToUpper(text[:1]) + text[1:] }

// scatter returns how far the share of failed requests may be off, because only those of some seconds were counted.
func (f Figures) scatter(seconds float64) float64 {
	const deviations = 2.5
	if f.Requests == 0 {
		return 0
	}
	return deviations * math.Sqrt(max(0, f.Failed*(1-f.Failed))/(f.Requests*seconds))
}
