package explore

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Finding is a weak point of the lab in plain words.
type Finding struct {
	Text string `json:"text"`
	// Level is the worst level that users notice, and Failed the largest share of failed requests.
	Level  Level   `json:"level"`
	Failed float64 `json:"failed"`
	// Trial is the trial that shows it.
	Trial Trial `json:"trial"`
	// Nodes are the nodes that the text names as the cause, and Logs their new log lines.
	Nodes []string  `json:"nodes,omitempty"`
	Logs  []LogLine `json:"logs,omitempty"`
	// PrivateLogs are as in Outcome.
	PrivateLogs []LogLine `json:"-"`
}

// Command returns the command that repeats the finding.
func (f Finding) Command(project string) string {
	args := []string{"ddsctl", "fault", "inject", f.Trial.Fault[0], project}
	for _, word := range f.Trial.Fault[1:] {
		if strings.ContainsAny(word, "<>*? ") {
			word = "'" + word + "'"
		}
		args = append(args, word)
	}
	return strings.Join(args, " ")
}

// findings describes the harmful outcomes, the worst first. What does not recover is worse than anything that does.
func findings(r Result) []Finding {
	var lasting, passing []Finding
	idle := ""
	for _, o := range r.Outcomes {
		f, weak := r.finding(o)
		f.Text += idle
		switch {
		case weak && (o.broken() || len(o.Violations) > 0):
			lasting = append(lasting, f)
		case weak:
			passing = append(passing, f)
		}
		if len(o.Idle) > 0 {
			idle = fmt.Sprintf(". Before this fault, %s did not get requests again after %s", joined(slices.Compact(slices.Sorted(slices.Values(o.Idle)))), o.Words())
		}
	}
	all := []Finding{}
	for _, some := range [][]Finding{lasting, passing} {
		slices.SortStableFunc(some, func(a, b Finding) int {
			return cmp.Or(cmp.Compare(slices.Index(levels, b.Level), slices.Index(levels, a.Level)), cmp.Compare(b.Failed, a.Failed))
		})
		all = append(all, some...)
	}
	return all
}

// finding describes an outcome. It returns false if that is not a weak point.
func (r Result) finding(o Outcome) (Finding, bool) {
	f := Finding{Trial: o.Trial, Level: o.Worst(), Nodes: o.blamed(), Logs: o.Logs, PrivateLogs: o.PrivateLogs}
	var parts []string
	for _, e := range o.Effects {
		if e.Level == Slow && f.Level != Slow {
			continue // the table shows it; what fails is more important
		}
		if text := effectWords(e, r.Baseline); text != "" {
			parts = append(parts, text)
			f.Failed = max(f.Failed, e.Failed)
		}
	}
	aftermath := o.aftermathWords()
	if aftermath == "" && (len(parts) == 0 || !r.together(o)) {
		return Finding{}, false
	}
	f.Text = capital(situation(o.Trial)) + ", "
	switch {
	case len(parts) == 0:
		f.Text += "users notice nothing"
	case o.killsOne() && len(o.Like) == 0 && !o.restricted && o.outages() && o.SlowLookup == "":
		f.Text = fmt.Sprintf("%s is a single point of failure: without it, %s", o.Name(), joined(parts))
	default:
		f.Text += joined(parts)
	}
	if causes := causeWords(o.Causes, false); len(causes) > 0 {
		f.Text += ": " + strings.Join(causes, "; ")
	}
	if r.outwaited(o) {
		f.Text += ". Clients wait until their own time limit, because a service between them and " + last(o.Target) + " waits even longer"
	}
	if o.SlowLookup != "" {
		const text = ". The name server does not answer within %v when %s looks up the dead node, " +
			"which may be the cause: the fault reset fails its calls without a lookup"
		f.Text += fmt.Sprintf(text, lookupTimeout, o.SlowLookup)
	}
	f.Text += aftermath
	if len(o.Like) > 0 {
		have := "have"
		if len(o.Like) == 1 {
			have = "has"
		}
		f.Text += fmt.Sprintf(". %s %s the same place in the system", joined(o.Like), have)
	}
	return f, true
}

// outages reports whether each workload either fails completely or does not fail at all. If a cluster loses a member, some of its clients find another one.
func (o Outcome) outages() bool {
	return o.Worst() == Outage && !slices.ContainsFunc(o.Effects, func(e Effect) bool { return e.Level == Errors })
}

// mostly is the share of failed requests above which a finding describes them all.
const mostly = 0.5

// outwaited reports whether clients give up before the service that they call does, because another node does not respond. Clients that call that node
// themselves have no choice.
func (r Result) outwaited(o Outcome) bool {
	if traits := fault.TraitsOf(o.kind().fault); !traits.Freezes && !traits.Cuts {
		return false
	}
	for _, e := range o.Effects {
		direct := slices.ContainsFunc(r.Healthy.Links, func(l telemetry.Link) bool {
			return l.To == last(o.Target) && slices.ContainsFunc(r.Healthy.Nodes, func(n telemetry.Node) bool { return n.Name == l.From && n.Kind == "client" })
		})
		if !direct && e.Failed > minFailed && e.TimedOut > mostly {
			return true
		}
	}
	return false
}

// last returns the node at the end of a link, or the node itself.
func last(target string) string { return target[strings.LastIndex(target, ">")+1:] }

// situation describes a fault as the situation of its target.
func situation(t Trial) string {
	name := t.Name()
	from, to, _ := strings.Cut(name, "->")
	if t.IsPair() {
		return "without " + name + " at the same time"
	}
	text := cmp.Or(t.kind().situation, "during "+t.Kind+" NAME")
	return strings.NewReplacer("NAME", name, "FROM", from, "TO", to).Replace(text)
}

func effectWords(e Effect, baseline []Figures) string {
	switch e.Level {
	case Outage, Errors:
		text := fmt.Sprintf("%s of the requests of %s fail", numfmt.Percent(e.Failed), e.Workload)
		const late = 3 // seconds; most faults are noticed at once
		if e.Felt != nil && *e.Felt >= late && e.Errors != "timeout" {
			text += fmt.Sprintf(" after %.0f s", *e.Felt)
		}
		if e.Errors != "" {
			text += " (" + e.Errors + ")"
		}
		return text
	case Slow:
		i := slices.IndexFunc(baseline, func(f Figures) bool { return f.Workload == e.Workload })
		if i < 0 {
			return ""
		}
		if base := baseline[i]; e.P50 > slowFactor*base.P50 && e.P50 > base.P50+slowSeconds {
			return fmt.Sprintf("half of the requests of %s take more than %s instead of %s", e.Workload, numfmt.Seconds(e.P50), numfmt.Seconds(base.P50))
		}
		return fmt.Sprintf("the slowest 1 %% of the requests of %s take more than %s instead of %s", e.Workload, numfmt.Seconds(e.P99), numfmt.Seconds(baseline[i].P99))
	case Unknown, None:
	}
	return ""
}

func joined(parts []string) string {
	if len(parts) < 2 {
		return strings.Join(parts, "")
	}
	return strings.Join(parts[:len(parts)-1], ", ") + " and " + parts[len(parts)-1]
}
