package explore

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"charm.land/lipgloss/v2"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/explore"
)

// maxListedPairs is how many pairs the table of a plan lists.
const maxListedPairs = 100

func tellTrials(con *console.Console, trials []explore.Trial, fit int, length string) error {
	rows, pairs := [][]string{}, 0
	for i, t := range trials {
		fits := "yes"
		if i >= fit {
			fits = "no"
		}
		if t.IsPair() {
			pairs++
		}
		if !t.IsPair() || pairs <= maxListedPairs {
			rows = append(rows, []string{t.Kind, t.Target, strings.Join(t.Like, " "), fits})
		}
	}

	if con.Format == output.Table {
		defer con.Say("%s fit into the budget, and take %s", plural.Count(fit, "fault"), length)
		if hidden := pairs - maxListedPairs; hidden > 0 {
			defer con.Say("the table omits %s; -o json lists all", plural.Count(hidden, "pair"))
		}
	}
	return con.Print(trials, []string{"KIND", "TARGET", "ALSO STANDS FOR", "IN THE BUDGET"}, rows)
}

// expectedLength describes how long the trials take. The usual time assumes quick recoveries, and that half of the
// faults are repeated. In a fragile lab, each is tried twice and uses its whole time to recover, until the budget ends.
func expectedLength(o explore.Options, trials int, usual time.Duration) string {
	each := cmp.Or(o.Hold, explore.DefaultHold) + cmp.Or(o.Recovery, explore.DefaultRecovery)
	if !o.Once {
		each *= 2
	}
	fragile := cmp.Or(o.Rest, explore.DefaultRest) + time.Duration(trials)*each
	if o.Budget > 0 {
		fragile = min(fragile, o.Budget+each) // a trial that has begun is finished
	}
	text := fmt.Sprintf("about %v", usual.Round(time.Second))
	if fragile > usual {
		text += fmt.Sprintf(", or %v if the lab recovers slowly", fragile.Round(time.Second))
	}
	return text
}

func showTrial(p *output.Progress, e explore.Event) {
	if e.Index < 0 {
		p.Update("", "without faults", output.Working, "measuring")
		return
	}
	if e.Index == 0 && e.Outcome == nil {
		p.Update("", "without faults", output.Done, "measured")
	}
	label := e.Trial.Words()
	switch {
	case e.Outcome == nil:
		p.Update(label, label, output.Working, fmt.Sprintf("%d of %d", e.Index+1, e.Total))
	case e.Outcome.Error != "":
		p.Update(label, label, output.Skipped, e.Outcome.Error)
	default:
		var cells []string
		for _, effect := range e.Outcome.Effects {
			cells = append(cells, effect.Workload+" "+effect.Cell())
		}
		p.Update(label, label, output.Done, strings.Join(cells, "  "))
	}
}

// tellExplored prints the weak points and the matrix of faults and workloads.
func tellExplored(con *console.Console, r explore.Result) error {
	colors := levelColors()
	header, healthy := []string{"FAULT"}, []string{"none"}
	for _, f := range r.Baseline {
		header = append(header, strings.ToUpper(f.Workload))
		healthy = append(healthy, fmt.Sprintf("%s  p99 %s", numfmt.Percent(f.Failed), numfmt.Seconds(f.P99)))
	}
	header = append(header, "RECOVERY")
	rows := [][]string{append(healthy, "")}
	for _, o := range r.Outcomes {
		row := []string{o.Words()}
		for i := range r.Baseline {
			if i < len(o.Effects) {
				row = append(row, con.Paint(o.Effects[i].Cell(), colors[o.Effects[i].Level]))
			} else {
				row = append(row, o.Error)
			}
		}
		recovery := ""
		if o.Recovered != nil {
			recovery = numfmt.Seconds(o.Recovery)
			if !*o.Recovered {
				recovery = con.Paint("not within "+recovery, colors[explore.Errors])
			}
		}
		rows = append(rows, append(row, recovery))
	}
	if err := con.Print(r, header, rows); err != nil {
		return err
	}
	con.Tell("\nPercentages are failed requests, and p99 is shown if requests are only slower.")
	switch {
	case len(r.Outcomes) == 0:
		con.Tell("No fault was tried. `--dry-run` lists the faults that --only, --skip and --budget leave.")
	case len(r.Findings) == 0 && hasMeasuredFault(r):
		con.Tell("No weak point was found in what could be measured.")
	}
	tellFindings(con, r.Project, r.Findings)
	return nil
}

func hasMeasuredFault(r explore.Result) bool {
	return slices.ContainsFunc(r.Outcomes, func(o explore.Outcome) bool { return o.Error == "" })
}

// requireMeasuredFault returns an error if an exploration has tried faults, but could measure none of them.
func requireMeasuredFault(r explore.Result) error {
	if len(r.Outcomes) == 0 || hasMeasuredFault(r) {
		return nil
	}
	return hint.Wrap(fmt.Errorf("no fault could be measured: %s", r.Outcomes[0].Error),
		"remove that cause, and explore again")
}

func levelColors() map[explore.Level]lipgloss.Style {
	return map[explore.Level]lipgloss.Style{explore.Outage: lipgloss.NewStyle().Foreground(lipgloss.Red).Bold(true), explore.Errors: lipgloss.NewStyle().Foreground(lipgloss.Red),
		explore.Slow: lipgloss.NewStyle().Foreground(lipgloss.Yellow), explore.None: lipgloss.NewStyle().Foreground(lipgloss.Green), explore.Unknown: lipgloss.NewStyle().Faint(true)}
}

func tellFindings(con *console.Console, project string, findings []explore.Finding) {
	colors := levelColors()
	for i, f := range findings {
		con.Tell("\n%2d. %s", i+1, con.Paint(f.Text, colors[f.Level]))
		con.Tell("    %s", f.Command(project))
		lines := f.Logs
		if _, isTerminal := console.Terminal(con.Stdout); isTerminal {
			lines = append(lines, f.PrivateLogs...)
		}
		for _, line := range lines {
			con.Tell("    %s", con.Paint(line.Node+" | "+line.Text, colors[explore.Unknown]))
		}
	}
}

// tellRefused prints the refused connections below a table, or else beside a format for programs.
func tellRefused(con *console.Console, o Options, refused egress.Refusals) {
	switch {
	case len(refused) == 0:
	case o.JUnit || con.Format != output.Table:
		con.Say("\n%s", refused)
	default:
		con.Tell("\n%s", refused)
	}
}

// tellLimits prints why a result is unreliable or incomplete. restart is the flag --restart.
func tellLimits(con *console.Console, r explore.Result, restart bool) {
	if r.Strain != "" {
		con.Say("\n%s", r.Strain)
	}
	if warning := telemetry.ClientLimitWarning(r.ClientLimit); warning != "" {
		con.Say("\n%s", warning)
	}
	if r.Stopped != "" {
		con.Say("\nended early: %s", r.Stopped)
	}
	if len(r.Unused) > 0 {
		con.Say("not tried, because they carry nothing: %s", strings.Join(r.Unused, ", "))
	}
	if len(r.Unchecked) > 0 {
		con.Say("recovery not checked, because they are used too seldom: %s", strings.Join(r.Unchecked, ", "))
	}
	untried := "not tried: " + plural.Count(len(r.Untried), "fault")
	switch {
	case len(r.Untried) == 0:
	case r.Stopped == "":
		con.Say("%s; a larger --budget tries more", untried)
	case r.Stopped == "interrupted" || len(r.Outcomes) == 0:
		con.Say("%s", untried)
	case !restart:
		con.Say("%s; with --restart, the exploration continues after such a fault", untried)
	default:
		con.Say("%s; --skip '%s' leaves out the last fault", untried, r.Outcomes[len(r.Outcomes)-1].Target)
	}
}

// warnOfUnion explains an --only with a kind and a target, which is easily taken for a single fault.
func warnOfUnion(con *console.Console, only, kinds []string) {
	isKind := func(pattern string) bool { return slices.Contains(kinds, pattern) }
	isTarget := func(pattern string) bool { return !isKind(pattern) && !strings.Contains(pattern, " ") }
	if k, t := slices.IndexFunc(only, isKind), slices.IndexFunc(only, isTarget); k >= 0 && t >= 0 {
		const text = "--only selects every %[1]s and every fault of %[2]s; for one fault, use --only '%[1]s %[2]s'"
		con.Warn(fmt.Sprintf(text, only[k], only[t]))
	}
}
