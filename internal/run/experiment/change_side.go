package experiment

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/extension"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/scenarios/copies"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/live"
)

// sideCopy starts a private copy of the revision or of the working tree for each round. Its sandbox removes what an
// interruption leaves.
type sideCopy struct {
	change

	ws         *workspace.Workspace // prints to said, because both sides start at the same time
	said       *sideOutput
	ref, label string
	version    copies.Version
	checkout   sandbox.Sandbox // has the files of the revision

	data       *copies.Data // what each start gets a copy of, or nil
	starts     int
	measured   int
	firstBuild time.Duration
	refused    egress.Refusals // of all finished rounds; those of a start that has failed are in its error instead

	now runningCopy
	// unsaved saves the measurements of the copy that was disconnected last. It is nil once they are saved.
	unsaved func(rounds.Round) error
}

// runningCopy is the copy of the current round. Its pointers are nil until the start has got that far.
type runningCopy struct {
	prefix string // of its files in the evidence
	up     *workspace.Ensured
	lab    *live.Lab
	seen   *observe.Buffer

	isUnused bool // tryStart has left it for the first round
}

// secrets returns those of the copy's files, workloads and containers.
func (c runningCopy) secrets(ctx context.Context) *redact.Filter {
	if c.lab == nil {
		return c.up.Secrets()
	}
	return redact.Join(c.up.Secrets(), c.lab.Secrets(ctx))
}

// newSide returns a side in the sandbox of a workspace. Close the side's own workspace afterwards.
func (c change) newSide(inside *workspace.Workspace, ref, label string) *sideCopy {
	said := &sideOutput{}
	ws := workspace.New(inside.Config, console.Nested(said))
	return &sideCopy{change: c, ws: ws, said: said, ref: ref, label: label}
}

func (s *sideCopy) name() string            { return s.label }
func (s *sideCopy) building() time.Duration { return s.firstBuild }
func (s *sideCopy) messages() string        { return s.said.take() }

func (s *sideCopy) start(ctx context.Context, prefix string, tell func(string)) (r rounds.Round, err error) {
	if s.now.isUnused {
		s.now.prefix, s.now.isUnused = prefix, false
		return r, nil
	}

	if err := s.connect(ctx, prefix, tell); err != nil {
		return r, err
	}
	return s.player(tell).Serve(ctx)
}

// connect starts a new copy, and begins to observe it.
func (s *sideCopy) connect(ctx context.Context, prefix string, tell func(string)) (err error) {
	s.now = runningCopy{prefix: prefix}
	if s.now.up, err = s.ensure(ctx, tell); err != nil {
		return err
	}
	if s.now.lab, err = s.ws.OpenLive(ctx, s.now.up.Lab); err != nil {
		return fmt.Errorf("connect to %s: %w", s.label, err)
	}

	hidden := s.now.secrets(ctx)
	s.now.seen = rounds.Watch(context.WithoutCancel(ctx), s.now.lab, hidden.Values) // finish closes it
	return s.now.lab.CheckMove(ctx)
}

// ensure starts the copy's containers. After an error, the copy is nil unless its programs have failed.
func (s *sideCopy) ensure(ctx context.Context, tell func(string)) (*workspace.Ensured, error) {
	request := s.request(s.ref)
	request.WorkloadInputs, request.Data, request.LogFile = s.after, s.data, logFile(s.now.prefix)
	request.Adjust = func(lab *labs.Lab) {
		lab.Format = cmp.Or(lab.Format, &format.Lab{})
		lab.Format.Workloads = s.workloads()
		restoreBuilds(lab.Project, s.version.Project)
	}

	tell("starting")
	s.said.showWith(tell)
	up, err := s.ws.Ensure(ctx, request)
	s.said.showWith(nil)
	if err != nil {
		if !launch.IsOwnFailure(err) {
			up = nil
		}
		return up, afterRemoval(s.checkout, fmt.Errorf("start %s: %w", s.label, err))
	}

	s.starts++
	if s.starts == 1 {
		s.firstBuild = up.Building
	} else {
		s.said.take() // it repeats the first start
		s.ws.Warn(up.Result.Warnings...)
	}
	return up, nil
}

// restoreBuilds makes a copy build all images that its original can build. Other private copies run the existing image
// of a service with pull_policy: never, which would be the same on both sides.
func restoreBuilds(copied, original *types.Project) {
	for name, service := range copied.Services {
		if build := original.Services[name].Build; build != nil && service.Build == nil {
			service.Build = build
			copied.Services[name] = extension.WithOwnTag(service, "copy")
		}
	}
}

func (s *sideCopy) player(tell func(string)) rounds.Player {
	return rounds.Player{Plan: s.Plan, Label: s.label, Lab: s.now.lab, Seen: s.now.seen, Tell: tell}
}

// measureHealthy also finds a mistake in an invariant, in the first round. Only the working tree must have what its
// invariants read.
func (s *sideCopy) measureHealthy(ctx context.Context, tell func(string)) (rounds.Round, error) {
	r, err := s.player(tell).Healthy(ctx)
	if err != nil || r.Problem() != "" {
		return r, err
	}

	s.measured++
	if s.measured == 1 && s.label == workingTree {
		err = s.player(tell).RequireInvariants(ctx)
	}
	return r, err
}

func (s *sideCopy) playFault(ctx context.Context, healthy rounds.Round, tell func(string)) (rounds.Round, error) {
	return s.player(tell).Play(ctx, healthy)
}

func (s *sideCopy) finish(ctx context.Context, r rounds.Round, tell func(string)) error {
	defer s.save(r)
	return s.remove(ctx, tell)
}

func (s *sideCopy) save(r rounds.Round) {
	if s.unsaved == nil {
		return
	}
	if err := s.unsaved(r); err != nil {
		s.ws.Warn(fmt.Sprintf("the measurements could not be saved: %v", err))
	}
	s.unsaved = nil
}

func (s *sideCopy) remove(ctx context.Context, tell func(string)) error {
	up := s.now.up
	if up == nil {
		return nil
	}

	err := s.disconnect(ctx, tell)
	if ctx.Err() != nil {
		return err
	}
	tell("removing the copy")
	return errors.Join(err, up.Discard(ctx))
}

// disconnect keeps the logs of the running copy, and forgets the copy. Call save afterwards.
func (s *sideCopy) disconnect(ctx context.Context, tell func(string)) (err error) {
	now := s.now
	s.now = runningCopy{}

	tell("saving its logs")
	var reading sync.WaitGroup
	var refused egress.Refusals
	var unread error
	hidden := now.secrets(ctx)
	if now.lab != nil {
		reading.Go(func() { refused, unread = s.ws.Refused(ctx, now.up.Lab.Name) })
		now.seen.Close()
		s.unsaved = func(r rounds.Round) error {
			return saveMeasurements(now.prefix, s.Plan, r, now.seen.Since(time.Time{}), hidden.Values)
		}
		err = now.lab.Close()
	}
	now.up.SaveLog(ctx, logFile(now.prefix), hidden)
	reading.Wait()

	s.refused = egress.Sum(s.refused, refused)
	return errors.Join(err, unread, refused.Check(nil))
}

// explainUnhealthy describes why a side has not been measured without the fault.
func explainUnhealthy(label string, healthy rounds.Round) string {
	t := healthy.Trial
	if kinds := period.ErrorKinds(t.Seen); t.Began.IsZero() && len(kinds) > 0 {
		return fmt.Sprintf("Even without the fault, %s fails its requests (%s). Check the target's port and path, "+
			"and whether the project sometimes fails to start.", label, strings.Join(kinds, ", "))
	}
	return fmt.Sprintf("Without the fault, %s has no result: %s.", label, healthy.Problem())
}

// sideOutput collects what a side prints, and passes its progress on. It is safe for concurrent use.
type sideOutput struct {
	mu   sync.Mutex
	text strings.Builder
	show func(string) // nil if nothing shows the progress
}

func (o *sideOutput) Write(p []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.text.Write(p)
}

// Status makes it an output.Status.
func (o *sideOutput) Status(doing activity.Activity) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.show != nil {
		o.show(cmp.Or(doing.Brief, doing.Text))
	}
}

func (o *sideOutput) showWith(show func(string)) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.show = show
}

// take returns the text without its last line end, and forgets it.
func (o *sideOutput) take() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	defer o.text.Reset()
	return strings.TrimSuffix(o.text.String(), "\n")
}
