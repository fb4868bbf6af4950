package workspace

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// change keeps a lab's fault list true while its nodes are started or replaced. A lab that was not running loses all
// its faults. A running one loses those whose nodes are revived, unless they are carried over.
type change struct {
	ws    *Workspace
	lab   Lab // its state before the change, with the new files
	carry bool
	began time.Time
	// afresh ends all faults of a running lab, because nobody could see or heal them while its wire was gone.
	afresh bool

	journaled bool          // the journal may have entries
	faults    []wire.Record // the visible ones before the change
	traffic   *trafficBefore

	notes, warnings []string
}

// journalTimeout limits the work on the journal before and after a change.
const journalTimeout = time.Minute

// beginChange prepares a lab for a change. It never fails, because the change may be what repairs the wire. Call finish
// afterwards. files may be nil.
func (ws *Workspace) beginChange(ctx context.Context, l Lab, files *labs.Lab, carry bool) *change {
	ctx, cancel := context.WithTimeout(ctx, journalTimeout)
	defer cancel()

	l.Opened = files
	c := &change{ws: ws, lab: l, carry: carry && l.Condition == Running, began: time.Now()}
	if l.Attached() || !l.State.Ours() { // the change will be refused, or there is nothing yet
		return c
	}
	if l.Condition == Stopped {
		c.sayResuming()
		c.startWire(ctx)
	}

	if l.Exists() && ws.mayHaveFaults(ctx, l) {
		c.journaled = true
		if err := c.clearTheWay(ctx); err != nil && c.carry {
			c.warn("cannot heal the faults for the change: %v", err)
		}
	} else if !l.HasHelper(engine.HelperWire) { // a journal outlasts its wire
		c.journaled = slices.ContainsFunc(l.State.Volumes, isJournal)
	}

	return c
}

func (c *change) sayResuming() {
	text := c.lab.Name + " was stopped: resuming it"
	if files := c.lab.Opened; files != nil {
		if files.Source != labs.SourceCatalogue {
			text += " from " + files.Source
		}
		if files.Variant != "" {
			text += " with the variant " + files.Variant
		}
	}

	c.ws.Say("%s", text)
}

// startWire starts the wire ahead of the nodes, because it has the journal.
func (c *change) startWire(ctx context.Context) {
	if found, _ := helper.Find(c.lab.State, engine.HelperWire); found.Phase == engine.PhaseExited {
		_ = c.ws.client.StartContainer(ctx, found.ID) // the change tries again, and reports the error
	}
}

// clearTheWay reads the faults. If they end or are carried over, it heals those that could keep a node from starting.
func (c *change) clearTheWay(ctx context.Context) error {
	handle, err := c.ws.OpenFaults(ctx, c.lab)
	if err != nil {
		return err
	}
	defer handle.Close()

	records, err := handle.Injector().Records(ctx)
	c.faults = visible(records)
	switch {
	case err != nil:
		return err
	case c.carry:
		records = c.faults
	case c.lab.Condition == Running:
		return nil
	}

	var ids []string
	for _, r := range records {
		if !fault.TraitsOf(r.Kind).KeepsDown() { // the change starts those nodes, in the order of their dependencies
			ids = append(ids, r.ID)
		}
	}

	return handle.Heal(ctx, ids...)
}

// finish brings the journal up to date, even if the change has failed or ctx has ended, and prints the notes.
func (c *change) finish(ctx context.Context, failure error) {
	if !c.journaled && c.traffic == nil {
		return
	}
	if ctx.Err() != nil && !c.carry {
		return // the next command ends the faults of the nodes that have started
	}

	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), journalTimeout)
	defer cancel()

	if c.journaled {
		if err := c.settleFaults(ctx, failure); err != nil && len(c.faults) > 0 {
			c.warn("cannot update the faults (%s): %v", describe(c.faults), err)
		}
	}
	if c.traffic != nil {
		if err := c.carryTraffic(ctx); err != nil {
			c.warn("the changes to the traffic were not carried over: %v", err)
		}
	}

	for _, note := range c.notes {
		c.ws.Say("note: %s", note)
	}
}

func (c *change) settleFaults(ctx context.Context, failure error) error {
	handle, err := c.ws.OpenFaults(ctx, c.lab) // this ends the faults of revived nodes
	if err != nil {
		return err
	}
	defer handle.Close()

	active, err := handle.Injector().Records(ctx)
	if err != nil {
		return err
	}
	ended := slices.DeleteFunc(slices.Clone(c.faults), func(r wire.Record) bool {
		return slices.ContainsFunc(active, func(other wire.Record) bool { return other.ID == r.ID })
	})

	switch {
	case c.carry:
		return c.injectAgain(ctx, handle, ended)
	case c.lab.Condition != Running, c.afresh:
		if err := handle.HealAll(ctx); err != nil {
			return err
		}
		c.note("the lab starts without its earlier faults", append(ended, visible(active)...))
	case failure != nil:
		c.note("active faults can keep a node from starting (`ddsctl fault heal "+c.lab.Name+" --all` heals them)",
			visible(active))
	default:
		c.note("these faults have ended", ended)
	}

	return nil
}

// note adds a note about some faults, if there are any.
func (c *change) note(text string, faults []wire.Record) {
	if len(faults) > 0 {
		c.notes = append(c.notes, text+": "+describe(faults))
	}
}

func (c *change) warn(format string, args ...any) {
	c.warnings = append(c.warnings, fmt.Sprintf(format, args...))
}

// visible leaves out the hidden faults of an incident, and restarts, which are over as soon as they are listed.
func visible(records []wire.Record) []wire.Record {
	return slices.DeleteFunc(slices.Clone(records), func(r wire.Record) bool {
		return fault.IsHidden(r.ID) || fault.TraitsOf(r.Kind).Instant
	})
}

// describe names faults as `fault list` does.
func describe(records []wire.Record) string {
	var links []wire.State
	for _, r := range records {
		if r.Link != nil {
			links = append(links, wire.State{Fault: *r.Link, Start: r.Start})
		}
	}

	var words []string
	for _, f := range fault.Standings(records, links) {
		words = append(words, f.Kind+" "+f.Target)
	}

	return strings.Join(words, ", ")
}
