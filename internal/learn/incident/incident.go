// Package incident poses a case: it starts a lab, hides a fault, a harmful change or a message in it,
// and lets a learner find the cause.
//
// Play chooses the case. A monitor injects its fault into the running lab, and confirms that users feel it. A session
// takes the learner's lines, from the screen or from other commands (Send), and ends with the debriefing.
package incident

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/internal/run/scenario"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/tui/act"
)

// Options select a case.
type Options struct {
	Ref   string      // a lab or a folder; "" means any lab of the catalogue or the class
	Level cases.Level // "" means any
	Seed  *uint64     // nil means a case that the learner has not seen
	Trust bool
	// Terminal is for the learner's commands that need it, such as editors.
	Terminal *console.Console
}

// Outcome is the end of a case.
type Outcome struct {
	Solved bool
	// Summary contains the points, and the commands that repeat the case and save its debriefing. It is "" if the learner
	// has left early.
	Summary string
	// Left is why the case has ended early, if the learner has not quit it.
	Left string
}

// Play poses a case, and returns when it has ended. If ws prints to a page of the dashboard, the lab is shown beside it.
func Play(ctx context.Context, ws *workspace.Workspace, o Options) (outcome Outcome, err error) {
	if err := ws.RequireContainerEngine("incident", "use Docker or Podman on this machine: --runtime docker"); err != nil {
		return outcome, err
	}
	p := &picker{Options: o, seed: 1000 + rand.Uint64N(9000)}
	if o.Seed != nil {
		p.seed = *o.Seed
	}
	if err := p.open(ctx, ws); err != nil {
		return outcome, err
	}
	if ws.Page != nil {
		ws.Page.OnCall()
	}

	err = ws.ForTest(ctx, p.request(), workspace.ListedCopy, func(ws *workspace.Workspace, r workspace.Request) error {
		outcome, err = p.play(ctx, ws, r)
		return err
	})
	return outcome, err
}

// play starts the lab, and poses one of the picker's cases in it.
func (p *picker) play(ctx context.Context, ws *workspace.Workspace, r workspace.Request) (outcome Outcome, err error) {
	lab := &runningLab{ws: ws}
	defer func() { err = errors.Join(err, lab.close(ctx)) }()
	var first cases.Case
	if p.curated != nil {
		first = p.curated[0]
	}
	m, err := lab.start(ctx, r, first)
	if errors.Is(err, errDeclined) {
		return Outcome{Left: err.Error()}, nil
	}
	if err != nil {
		return outcome, err
	}
	if p.machine.Wire, err = lab.capabilities(ctx); err != nil {
		return outcome, err
	}
	if err := lab.CheckMove(ctx); err != nil {
		return outcome, err
	}
	c, err := p.pose(ctx, m, lab.Slug)
	if err == nil {
		err = lab.CheckMove(ctx) // the fault may have made it call its old subnet
	}
	if err != nil {
		return outcome, err
	}
	s := newSession(m, c, p.command(c))
	s.environment = scenario.Environment(ctx, ws)
	s.handOver(lab.copied)
	sh, err := s.openShell(ws, p.Terminal)
	if err != nil {
		return outcome, err
	}
	defer func() { err = errors.Join(err, sh.Close()) }()
	socket, err := listen(ctx, ws, lab.Project)
	if err != nil {
		ws.Warn("other commands cannot answer this incident: " + err.Error())
	}
	return s.run(ctx, socket)
}

// MachineOf returns what the engine tells about its machine.
func MachineOf(ctx context.Context, ws *workspace.Workspace) (m cases.Machine, err error) {
	client, err := ws.Reach(ctx)
	if err == nil {
		m.Info, err = client.Info(ctx)
	}
	return m, err
}

// picker finds a case that runs on this machine, and that users feel.
type picker struct {
	Options
	seed    uint64
	machine cases.Machine
	curated []cases.Case // in the order in which to try them; nil if the lab has none
}

// open reads the cases, and decides on the lab.
func (p *picker) open(ctx context.Context, ws *workspace.Workspace) error {
	all, err := p.read(ctx, ws)
	if err != nil {
		return err
	}
	if p.machine, err = MachineOf(ctx, ws); err != nil || all == nil {
		return err
	}
	if p.curated = cases.Order(all, p.Level, p.seed); len(p.curated) == 0 {
		return hint.Wrap(fmt.Errorf("%s has no %s incident", p.Ref, p.Level),
			"`ddsctl incident list` shows the levels of all incidents")
	}
	if p.Seed != nil { // another case would not be the one that others get
		p.curated = p.curated[:1]
	}
	if p.curated, err = p.runnable(p.unseenFirst(p.curated)); err != nil {
		return err
	}
	first := p.curated[0]
	p.curated = slices.DeleteFunc(p.curated, func(c cases.Case) bool { return c.Lab != first.Lab })
	if p.Ref == "" {
		p.Ref = first.Lab
	}
	return nil
}

func (p *picker) read(ctx context.Context, ws *workspace.Workspace) ([]cases.Case, error) {
	if p.Ref == "" {
		return cases.Offered()
	}
	lab, err := p.source("").Read(ctx, p.Ref)
	if err == nil {
		return cases.Of(lab)
	}
	if _, missing := ws.Lookup(ctx, p.Ref); missing == nil && !workspace.LooksLikePath(p.Ref) {
		return nil, nil // the name of a running project
	}
	return nil, err
}

func (p *picker) source(variant string) (source workspace.Source) {
	source.Trust, source.Variant = p.Trust, variant
	return source
}

// unseenFirst moves the cases whose answers the learner knows to the end.
func (p *picker) unseenFirst(all []cases.Case) []cases.Case {
	var unseen, seen []cases.Case
	for _, c := range all {
		done, _ := score.For(c.Progress(), c.LabVersion).Load() // the session reports progress that cannot be read
		if state := done.Of(c.Exercise().ID); state.Passed != nil || state.Revealed != nil {
			seen = append(seen, c)
		} else {
			unseen = append(unseen, c)
		}
	}
	return append(unseen, seen...)
}

func (p *picker) runnable(all []cases.Case) ([]cases.Case, error) {
	if all = slices.DeleteFunc(all, func(c cases.Case) bool { return !p.machine.Runs(c) }); len(all) == 0 {
		return nil, hint.Wrap(errors.New("this machine cannot run that incident"),
			"choose another seed, level or lab; `ddsctl doctor` shows what its engine lacks")
	}
	return all, nil
}

// maxTries limits the faults that are tried, because each takes up to half a minute.
const maxTries = 8

// request returns the request for the lab. Generated cases are about a lab as it is running.
func (p *picker) request() workspace.Request {
	if p.curated == nil {
		return workspace.Request{Ref: p.Ref, Source: p.source(""), IfRunning: workspace.Reuse}
	}
	return workspace.Request{Ref: p.Ref, Source: p.source(p.curated[0].Variant), IfRunning: workspace.Adapt}
}

// pose injects one fault after another into the lab with a slug, until users feel one.
func (p *picker) pose(ctx context.Context, m *monitor, slug string) (c cases.Case, err error) {
	candidates := p.curated
	if candidates == nil {
		if err := m.rest(ctx); err != nil {
			return c, err
		}
		if candidates = cases.Order(cases.Generate(slug, p.seed, m.healthy), p.Level, p.seed); len(candidates) == 0 {
			tooSmall := fmt.Errorf("the users' requests reach too few nodes of %s for such an incident", p.Ref)
			return c, hint.Wrap(tooSmall, "choose an easier level")
		}
	}
	if candidates, err = p.runnable(candidates); err != nil {
		return c, err
	}
	for _, c := range candidates[:min(len(candidates), maxTries)] {
		if !c.Generated && c.Seed != p.curated[0].Seed && !p.curated[0].SharesLab(c) {
			continue
		}
		if felt, err := m.try(ctx, c); felt || err != nil {
			return c, err
		}
	}
	return c, hint.Wrap(errors.New("the users did not feel a fault, so there is no incident"),
		"try another seed or level; `ddsctl explore %s` shows which faults they feel", quote.Path(p.Ref))
}

// command returns the command that poses the same case again.
func (p *picker) command(c cases.Case) string {
	words := []string{"incident", p.Ref, "--seed", fmt.Sprint(c.Seed)}
	if c.Generated && p.Level != "" {
		words = append(words, "--level", string(p.Level))
	}
	if p.Trust {
		words = append(words, "--trust")
	}
	return act.Command(words)
}
