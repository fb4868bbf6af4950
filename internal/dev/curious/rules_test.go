package curious

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/dev/replay"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// showWithin is how long after its command a try must be on the screen.
const showWithin = 3 * time.Second

// frame is one screen of the dashboard, and the data behind it.
type frame struct {
	telemetry.Snapshot
	text    string
	picture string   // the topology, without the notices on its frame
	alarmed []string // the nodes in it whose symbol is red or yellow
	strains map[string]topology.Strain
	last    bool                 // of its try
	seen    []telemetry.Snapshot // up to this one
	next    telemetry.Snapshot   // this one again at the end of a run
	views   []format.View
	// The same moment at 80x24, without and with a selected node, and with it on a screen that has all views.
	small, selected, wide string
	highlighted           bool // the selection is visible at 80x24
}

var (
	nodeTitle  = regexp.MustCompile(`[!◐▲✗‖■◌] ([a-z][a-z0-9-]*)`)
	linkFault  = regexp.MustCompile(`↯|[✗╍] ?(cut|partition|isolate)`)
	unmeasured = regexp.MustCompile(`not measured|no data`)
	idleLink   = regexp.MustCompile(`\b(idle|silent)\b`)
	emptyView  = regexp.MustCompile(`\bnone\b`)
)

func (f *frame) read(canvas *cell.Canvas) {
	const top = 3 // the header, the tabs and the panel's title
	f.text = canvas.Encode(&cell.Palette{Plain: true})
	lines := strings.Split(f.text, "\n")
	bottom := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "╰") })
	for y := top; y < bottom; y++ {
		f.picture += lines[y] + "\n"
		for _, at := range nodeTitle.FindAllStringSubmatchIndex(lines[y], -1) {
			if ink := canvas.At(cell.Width(lines[y][:at[0]]), y).Style.FG; ink == cell.Bad || ink == cell.Warn {
				f.alarmed = append(f.alarmed, lines[y][at[2]:at[3]])
			}
		}
	}
}

// hasAnswered reports whether a node has sent responses with a status.
func (f *frame) hasAnswered(node, status string) bool {
	return slices.ContainsFunc(f.Links, func(l telemetry.Link) bool {
		return l.To == node && l.Requests != nil && l.Requests.Statuses[status] > 0
	})
}

// among reports whether a node, or its service, has one of the names.
func among(node string, names []string) bool {
	service := strings.TrimSuffix(strings.TrimRight(node, "0123456789"), "-")
	return slices.Contains(names, node) || slices.Contains(names, service)
}

func (t try) touches(node string) bool { return among(node, t.Broken) || among(node, t.Altered) }

func unwell(n telemetry.Node) bool {
	return n.Health != telemetry.HealthReady && n.Health != telemetry.HealthUnknown &&
		n.Health != telemetry.HealthCompleted
}

func harmed(s telemetry.Snapshot) bool {
	return slices.ContainsFunc(s.Traffic, func(t telemetry.Traffic) bool { return t.ErrorRate() > 0 })
}

// harmedByTry is like harmed, but leaves out the errors that a lab always has.
func harmedByTry(s telemetry.Snapshot) bool {
	return slices.ContainsFunc(s.Traffic, func(t telemetry.Traffic) bool {
		return t.ErrorRate() > 0 && !replay.TeachesErrors(s.Lab, t.Workload)
	})
}

// isOut reports whether the engine says that a node is out of action. A readiness probe that fails is not enough.
func isOut(n telemetry.Node) bool {
	return unwell(n) && (n.Health != telemetry.HealthFailing || n.Phase != engine.PhaseRunning)
}

// hasOwnTrouble reports whether a node has trouble without any try, because its lab is about that.
func hasOwnTrouble(lab, node string) bool {
	return slices.ContainsFunc(replay.TaughtMarks[lab], func(m string) bool { return strings.HasPrefix(m, node+" ") })
}

// untaught returns the marks of the nodes that have no trouble of their own.
func untaught(lab string, strains map[string]topology.Strain) map[string]topology.Strain {
	strains = maps.Clone(strains)
	maps.DeleteFunc(strains, func(node string, _ topology.Strain) bool { return hasOwnTrouble(lab, node) })
	return strains
}

// hasPile reports whether many items still wait in a queue. The backlog of a flood outlasts it.
func (f *frame) hasPile(node string) bool {
	return slices.ContainsFunc(f.Nodes, func(n telemetry.Node) bool {
		return n.Name == node && n.Stats["workqueue_waiting"] >= 10
	})
}

// keepsFailing reports whether a node has answered a tenth of its requests with errors for some seconds.
func (f *frame) keepsFailing(node string) bool {
	fails := func(l telemetry.Link) bool {
		r := l.Requests
		return l.To == node && r != nil && r.ErrorRate != nil && *r.ErrorRate >= 0.1 && r.Unanswered == 0
	}
	return !slices.ContainsFunc(f.since(showWithin), func(s telemetry.Snapshot) bool {
		return !slices.ContainsFunc(s.Links, fails)
	})
}

// rules has a function for each rule, which reports whether a frame keeps it.
var rules = map[string]func(t try, f frame) bool{
	"the broken thing is marked": func(t try, f frame) bool {
		if t.Refused || f.Time.Before(t.Done.Add(showWithin)) || f.Time.After(t.Healing) {
			return true
		}
		for _, name := range t.Broken {
			if !slices.ContainsFunc(f.alarmed, func(node string) bool { return among(node, []string{name}) }) {
				return false
			}
		}
		if t.Wire {
			return unmeasured.MatchString(f.picture) && !idleLink.MatchString(f.picture) &&
				!emptyView.MatchString(f.text)
		}
		return !t.Link || linkFault.MatchString(f.picture)
	},
	"no healthy node is named as the cause": func(t try, f frame) bool {
		return !slices.ContainsFunc(f.Nodes, func(n telemetry.Node) bool {
			overwhelmed := t.Flood && f.hasAnswered(n.Name, "503")
			return f.strains[n.Name].Cause && !t.touches(n.Name) && !hasOwnTrouble(f.Lab, n.Name) && !overwhelmed
		})
	},
	"no node carries the fault of another": func(t try, f frame) bool {
		return !slices.ContainsFunc(f.Nodes, func(n telemetry.Node) bool {
			_, strained := f.strains[n.Name]
			if strings.Contains(f.picture, "▲ "+n.Name+" ") { // it is drawn as failed
				strained = f.strains[n.Name].Cause
			}
			return slices.Contains(f.alarmed, n.Name) && !strained && !t.touches(n.Name) && !isOut(n)
		})
	},
	"a node's own trouble keeps its mark": func(t try, f frame) bool {
		return !slices.ContainsFunc(f.Nodes, func(n telemetry.Node) bool {
			troubled := hasOwnTrouble(f.Lab, n.Name) && !t.touches(n.Name) && f.keepsFailing(n.Name)
			return troubled && !slices.Contains(f.alarmed, n.Name)
		})
	},
	"selecting a node hides nothing":                        hidesNothing,
	"no view is better than what the client measured":       viewsAgreeWithClient,
	"the header is no better than what the client measured": headerAgreesWithClient,
	"what was wrong before is right":                        keepsKnownCase,
	`"no effect" never stands beside harm`: func(_ try, f frame) bool {
		return !harmed(f.Snapshot) || !strings.Contains(f.text, "no effect")
	},
	"after healing, every mark goes away": func(t try, f frame) bool {
		marked := slices.AppendSeq(slices.Clone(f.alarmed), maps.Keys(f.strains))
		marked = slices.DeleteFunc(marked, func(node string) bool {
			return hasOwnTrouble(f.Lab, node) || f.hasPile(node)
		})
		calm := len(marked) == 0 && !linkFault.MatchString(f.picture) && !unmeasured.MatchString(f.picture)
		return calm || !f.last || !t.Recovered
	},
}
