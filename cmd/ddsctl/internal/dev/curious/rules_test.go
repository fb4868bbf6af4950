package curious

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// showWithin is how long after its command a try must be on the screen.
const showWithin = 3 * time.Second

// frame is one screen of the dashboard, and the data behind it.
type frame struct {
	telemetry.Snapshot
	text    string
	picture string   // the topology, without the line of faults below it
	alarmed []string // the nodes in it whose symbol is red or yellow
	strains map[string]topology.Strain
	last    bool // of its try
}

var (
	nodeTitle  = regexp.MustCompile(`[●○◐▲✗‖■◌] ([a-z][a-z0-9-]*)`)
	linkFault  = regexp.MustCompile(`↯|✗ (cut|partition|isolate|\d+(/|\||,|->)\d)`)
	unmeasured = regexp.MustCompile(`not measured|no data`)
	idleLink   = regexp.MustCompile(`\b(idle|silent)\b`)
	emptyView  = regexp.MustCompile(`\bnone\b`)
)

func (f *frame) read(canvas *cell.Canvas) {
	const top = 3 // the header, the tabs and the panel's title
	f.text = canvas.Encode(&cell.Palette{Plain: true})
	lines := strings.Split(f.text, "\n")
	bottom := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "╰") }) - 1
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
			return f.strains[n.Name].Cause && !t.touches(n.Name) && !unwell(n) && !overwhelmed
		})
	},
	"no node carries the fault of another": func(t try, f frame) bool {
		return !slices.ContainsFunc(f.Nodes, func(n telemetry.Node) bool {
			_, strained := f.strains[n.Name]
			return slices.Contains(f.alarmed, n.Name) && !strained && !t.touches(n.Name) && !unwell(n)
		})
	},
	`"no effect" never stands beside harm`: func(_ try, f frame) bool {
		return !harmed(f.Snapshot) || !strings.Contains(f.text, "no effect")
	},
	"after healing, every mark goes away": func(t try, f frame) bool {
		calm := len(f.strains) == 0 && len(f.alarmed) == 0 && !linkFault.MatchString(f.picture) &&
			!unmeasured.MatchString(f.picture)
		return calm || !f.last || !t.Recovered
	},
}
