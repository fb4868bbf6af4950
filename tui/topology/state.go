package topology

import (
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Mark shows a state as a symbol, a colour and a word. Each is sufficient on its own.
type Mark struct {
	Symbol rune
	Ink    cell.Ink
	Word   string
}

// Of returns the mark for the state of a node.
func Of(n telemetry.Node) Mark {
	switch {
	case n.Phase == engine.PhasePaused:
		return Mark{'‖', cell.Warn, "paused"}
	case n.Phase == engine.PhaseRestarting:
		return Mark{'◐', cell.Warn, "restarting"}
	case n.Health == telemetry.HealthCompleted:
		return Mark{'■', cell.Dim, "completed"}
	case n.Phase == engine.PhaseExited && n.ExitCode != nil && *n.ExitCode == 0:
		return Mark{'■', cell.Warn, "exited"}
	case n.Phase == engine.PhaseExited || n.Phase == engine.PhaseDead || n.Health == telemetry.HealthDown:
		return Mark{'✗', cell.Bad, "down"}
	}
	switch n.Health {
	case telemetry.HealthMissing, telemetry.HealthOffline:
		return Mark{'✗', cell.Bad, string(n.Health)}
	case telemetry.HealthReady:
		return Mark{'●', cell.Good, "ready"}
	case telemetry.HealthStarting:
		return Mark{'◐', cell.Warn, "starting"}
	case telemetry.HealthFailing:
		return Mark{'▲', cell.Bad, "failing"}
	}
	return Mark{'○', cell.Info, "running"}
}

var ghost = Mark{'◌', cell.Faint, "gone"}

func (n *node) mark() Mark {
	switch {
	case !n.present:
		return ghost
	case n.outsider:
		return Mark{'▪', cell.Dim, "outside"}
	}
	return Of(n.Node)
}

// symbol returns the symbol of a node in the picture. One that causes trouble looks like one that is failing,
// and one that is only strained or has a fault gets an exclamation mark.
func (n *node) symbol() rune {
	if n.isCause() {
		return '▲'
	}
	if n.severity > 0 && !n.out() && n.mark().Ink != cell.Bad {
		return '!'
	}
	return n.mark().Symbol
}

// flagged reports whether the picture shows the symbol of a node. One that runs says nothing about what users get.
func (n *node) flagged() bool { return n.severity > 0 || !n.present }

// RoleSymbol returns the symbol of a role, or 0 if it has none.
func RoleSymbol(role string) rune {
	switch role {
	case "leader", "controller", "primary", "master":
		return '★'
	case "owner":
		return '◆'
	case "shard", "replica", "follower":
		return '◇'
	}
	return 0
}

// FaultMark is the symbol for faults in texts and on links.
const FaultMark = '↯'

// FaultSymbol returns the symbol for a kind of fault.
func FaultSymbol(kind string) rune {
	switch traits := fault.TraitsOf(kind); {
	case traits.Cuts, traits.KeepsDown():
		return '✗'
	case traits.Freezes:
		return '‖'
	}
	return FaultMark
}
