package design

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/labs/code/compose"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// session checks the versions of one design.
type session struct {
	brief     *Brief
	files     workbench.Files
	site      site
	con       *console.Console
	page      lessonport.WorkbenchScreen // nil for scrolling text
	silent    bool                       // it prints no results
	forAuthor bool                       // no learner is at work, so nothing is stored
	// suspect is the only wrong service of an example, or "". It saves the faults that hit only other services.
	suspect string

	references []column
	rounds     *workbench.Stages

	// These belong to the latest version.
	design   design
	source   []exercise.SourceFile
	progress progress
}

func newSession(ctx context.Context, con *console.Console, b *Brief, f workbench.Files, on site) (*session, error) {
	references, err := b.references(ctx)
	rounds := workbench.NewStages(b.sheet, b.Rounds())
	return &session{brief: b, files: f, site: on, con: con, references: references, rounds: rounds}, err
}

// start reads and starts the design. If that fails through the design's own fault, it returns the broken objective.
func (s *session) start(ctx context.Context) (broken []Objective, err error) {
	s.doing("starting")
	s.source = s.files.Source()
	invalid := func(text, why string) []Objective {
		return []Objective{{Text: text, Verdict: expect.Fails, Detail: why}}
	}
	if s.design, err = s.brief.read(ctx, compose.Input{Dir: s.files.Absolute, Shown: s.files.Dir}); err != nil {
		s.design = design{}
		return invalid("the design is valid", err.Error()), ctx.Err()
	}
	if count := len(s.design.nodes()); count > maxNodes {
		return append(invalid(fmt.Sprintf("at most %d nodes", maxNodes), strconv.Itoa(count)), s.withinBudget()), nil
	}
	err = s.site.start(ctx, s.design)
	if e, ok := errors.AsType[*ready.ExitError](err); ok && s.design.has(e.Service) {
		log := strings.Join(e.Log, "\n")
		return invalid("all nodes start", e.Service+" has exited:\n"+log+s.design.replicaAdvice(log)), nil
	}
	if e, ok := errors.AsType[*ready.TimeoutError](err); ok && s.design.has(e.Service) {
		broken = invalid("all nodes start", e.Service+" is not ready: ddsctl waited for "+e.Waiting)
		if s.site.starved(ctx) {
			broken[0].Verdict = expect.Unknown
			broken[0].Detail += "; but " + hostload.Mark
		}
		return broken, ctx.Err()
	}
	return nil, err
}

// once starts the design, and runs the round with a number. For 0, it runs the rounds with the original requirements,
// until one does not pass.
func (s *session) once(ctx context.Context, only int) (Result, error) {
	s.rounds.MoveTo(max(only-1, 0))
	defer s.doing("")
	s.rounds.Outdate()
	broken, err := s.start(ctx)
	if err != nil {
		return Result{}, err
	}
	result := Result{Lab: s.brief.Slug, Passed: true, Cost: s.design.cost()}
	for at, round := range s.brief.Rounds() {
		if only != at+1 && (only != 0 || s.brief.isChange(at)) {
			continue
		}
		r := Round{ID: round.ID, Title: round.Title, Verdict: expect.Unknown, Objectives: []Objective{}}
		if result.Passed {
			s.rounds.MoveTo(at)
			if err := s.play(ctx, &r, broken); err != nil {
				return result, fmt.Errorf("round %d: %w", at+1, err)
			}
			s.rounds.SetVerdict(r.Verdict)
			result.Passed = r.Verdict == expect.Holds
		}
		result.Rounds = append(result.Rounds, r)
	}
	return result, nil
}

// play fills in the result of the current round.
func (s *session) play(ctx context.Context, r *Round, broken []Objective) error {
	if !s.forAuthor {
		if err := s.brief.sheet.KeepSource(s.rounds.Current(), s.source); err != nil {
			return err
		}
	}

	s.sayRound()
	r.Verdict = expect.Holds
	add := func(o Objective) {
		r.Objectives = append(r.Objectives, o)
		r.Verdict = check.Worse(r.Verdict, o.Verdict)
		s.sayObjective(o)
	}
	for _, o := range broken {
		add(o)
	}
	if len(broken) > 0 {
		s.progress = progress{}
		s.sayAdvice(*r)
		return nil
	}
	begin := time.Now()
	evidence, err := s.round(ctx, s.rounds.Current(), add)
	if err != nil {
		return err
	}
	add(s.withinBudget())
	r.Seconds = float64(time.Since(begin).Milliseconds()) / 1000
	s.sayAdvice(*r)
	if r.Verdict != expect.Holds || s.forAuthor {
		return nil
	}
	return s.record(ctx, evidence)
}

// earnsPoints reports whether a pass of the current round counts. The same version must have passed all earlier rounds,
// so that a learner cannot meet each requirement with another design. Only a changed requirement asks for another one.
func (s *session) earnsPoints() (bool, error) {
	at := s.rounds.Index()
	if s.brief.isChange(at) {
		return s.brief.sheet.Passed(s.brief.Rounds()[at-1])
	}
	return !slices.ContainsFunc(s.rounds.Rows[:at], func(row lessonport.Stage) bool { return row.Stale }), nil
}

// record stores the first pass of the current round; a failure is no attempt.
func (s *session) record(ctx context.Context, evidence exercise.Evidence) error {
	if earns, err := s.earnsPoints(); !earns || err != nil {
		return err
	}
	sheet, round := s.brief.sheet, s.rounds.Current()
	if stored, err := sheet.PassedWhole(round); stored || err != nil {
		return err
	}
	evidence.Source = s.source
	if _, err := sheet.Record(round, evidence, sheet.Grade(round, evidence)); err != nil {
		return err
	}
	sheet.Submit(ctx, s.con, true)
	return nil
}
