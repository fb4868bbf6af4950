package workspace

// In a user's own project, a workload's requests would change real data and reach real providers. So the traffic client
// gets each workload as a manual one, and only `ddsctl traffic start` starts it.

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
	"github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

// HasRealData reports whether requests to a running lab reach a user's own data. They do not in a disposable lab or a
// private copy.
func (l Lab) HasRealData() bool { return l.sandbox == "" && l.copyIn == "" && !l.Disposable() }

// holdsTraffic reports whether a lab's workloads wait for `ddsctl traffic start` if it is opened with these options.
func (o Source) holdsTraffic(lab *labs.Lab) bool { return o.Sandbox == "" && !lab.Disposable() }

// heldWorkloads returns the workloads that would start with the lab if it were not a user's own project.
func (o Source) heldWorkloads(lab *labs.Lab) []workload.Spec {
	if !o.holdsTraffic(lab) {
		return nil
	}
	return slices.DeleteFunc(lab.Workloads(), func(w workload.Spec) bool { return w.Manual })
}

// AsManual returns workloads that do not start with their traffic client.
func AsManual(specs []workload.Spec) []workload.Spec {
	specs = slices.Clone(specs)
	for i := range specs {
		specs[i].Manual = true
	}
	return specs
}

// SaySending says what workloads send to a user's own project.
func SaySending(con *console.Console, project string, specs ...workload.Spec) {
	if len(specs) > 0 {
		con.Say("note: these requests go to %s itself, and can change its data:\n%s", project, listed(specs))
	}
}

func listed(specs []workload.Spec) string {
	var lines []string
	for _, w := range specs {
		w = w.WithDefaults()
		lines = append(lines, "  "+w.Name+": "+w.Describe())
	}
	return strings.Join(lines, "\n")
}

// SayHeldTraffic says which workloads have not started with a user's own project, and how to start them.
func (e *Ensured) SayHeldTraffic(ctx context.Context) {
	source := e.Lab.Asked()
	held := source.heldWorkloads(e.Files)
	if len(held) == 0 || source.NoTraffic || !e.Lab.HasHelper(engine.HelperClient) {
		return
	}
	if !e.started && e.ws.hasTraffic(ctx, e.Lab) {
		return
	}

	e.ws.Say("note: %s is your own project, so its workloads do not start by themselves. "+
		"`ddsctl traffic start %[1]s` sends:\n%s", e.Lab.Name, listed(held))
}

// checkNeeds returns an error if a request needs something that a user's own project does not do unasked.
func (ws *Workspace) checkNeeds(ctx context.Context, r Request, l Lab, files *labs.Lab) error {
	if r.NeedsDisposable && r.Source.holdsTraffic(files) {
		return hint.Wrap(fmt.Errorf("%s is not disposable, but its checks change and delete its data", l.Name),
			"if they may, add `disposable: true` to its lab.yaml")
	}

	held := r.Source.heldWorkloads(files)
	if !r.NeedsTraffic || len(held) == 0 || l.Asked().NoTraffic || ws.hasTraffic(ctx, l) {
		return nil
	}

	start := "`ddsctl traffic start " + l.Name + "`"
	if l.Condition != Running {
		start = "`ddsctl lab up " + quote.Path(files.Source) + "` and " + start
	}
	return hint.Wrap(
		fmt.Errorf("%s is your own project, so its workloads do not start by themselves:\n%s", l.Name, listed(held)),
		"to send these requests to its real data, run %s first; "+
			"if ddsctl may change and delete that data, add `disposable: true` to its lab.yaml", start)
}

// hasTraffic reports whether any workload of a lab is active.
func (ws *Workspace) hasTraffic(ctx context.Context, l Lab) bool {
	now := ws.readTraffic(ctx, l)
	return now != nil && slices.ContainsFunc(now.workloads, isActive)
}

func isActive(s client.Status) bool {
	return slices.Contains([]traffic.State{traffic.Preparing, traffic.Running, traffic.Paused}, s.State)
}
