package dash

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/live"
	"github.com/ddsctl/ddsctl/tui"
)

// dashHome gives the dashboard access to the catalogue and to the running labs.
type dashHome struct {
	// checkOutputs is called with the files of each lab that the dashboard opens. It may be nil.
	checkOutputs func(inputs ...string) error

	ws       *workspace.Workspace
	interval time.Duration
	past     *dashPast
	isFilmed bool       // the screen goes to a file
	mu       sync.Mutex // the app connects to the engine on first use
	secrets  sync.Map   // the *redact.Filter of each lab that was opened, by its name
}

func (h *dashHome) running(ctx context.Context) ([]workspace.Lab, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.ws.Running(ctx)
}

// first returns the lab to open first: the one given as an argument, or the default one. If it is nil, the dashboard
// opens the picker.
func (h *dashHome) first(ctx context.Context, args []string) (*tui.Session, error) {
	running, err := h.running(ctx)
	if err != nil {
		return nil, err
	}
	if _, ok := workspace.Only(running); !ok && len(args) == 0 {
		return nil, nil
	}
	word := ""
	if len(args) > 0 {
		word = args[0]
	}
	lab, err := h.ws.Find(ctx, word)
	if err != nil {
		return nil, err
	}
	return h.session(ctx, lab, len(running) > 1)
}

// offers reports whether the dashboard can offer to start a lab that is not running: it is in the catalogue, the engine
// responds, and there is a terminal.
func (h *dashHome) offers(ctx context.Context, name string) bool {
	if _, ok := console.Terminal(h.ws.Stdout); !ok {
		return false
	}
	if lab, _ := h.ws.Lookup(ctx, name); lab.Condition == workspace.Foreign {
		return false
	}
	entries, err := h.Entries(ctx)
	return err == nil && slices.ContainsFunc(entries, func(e tui.Entry) bool { return e.Slug == name })
}

// Entries returns the labs of the catalogue, and running labs that come from elsewhere.
func (h *dashHome) Entries(ctx context.Context) ([]tui.Entry, error) {
	catalogue, err := handout.Catalogue()
	if err != nil {
		return nil, err
	}
	running, err := h.running(ctx)
	var entries []tui.Entry
	for _, e := range catalogue {
		entry := tui.Entry{Slug: e.Slug, Title: e.Title, Chapter: e.SecondEdition, Book: format.ChapterWords(e.Chapter, e.SecondEdition), Pattern: e.Pattern, Summary: e.Summary}
		entry.Names = e.Names()
		for _, lab := range running {
			if lab.Slug == e.Slug && (lab.Source == labs.SourceCatalogue || lab.Source == e.Path) {
				entry.Running = append(entry.Running, lab.Name)
			}
		}
		entries = append(entries, entry)
	}
	for _, lab := range running {
		if !slices.ContainsFunc(entries, func(e tui.Entry) bool { return slices.Contains(e.Running, lab.Name) }) {
			entries = append(entries, tui.Entry{Title: lab.Source, Running: []string{lab.Name}})
		}
	}
	return entries, err
}

// Open opens a running lab.
func (h *dashHome) Open(ctx context.Context, project string) (*tui.Session, error) {
	running, err := h.running(ctx)
	if err != nil {
		return nil, err
	}
	lab, err := h.ws.Find(ctx, project)
	if err != nil {
		return nil, err
	}
	return h.session(ctx, lab, len(running) > 1)
}

func (h *dashHome) session(ctx context.Context, lab workspace.Lab, named bool) (*tui.Session, error) {
	lab.Opened = cmp.Or(lab.Opened, h.ws.Adjusted.Of(lab.Name))
	handle, err := h.ws.OpenLive(ctx, lab)
	if err != nil {
		return nil, err
	}
	if handle.Definition != nil && h.checkOutputs != nil {
		if err := h.checkOutputs(handle.Definition.InputFiles()...); err != nil {
			return nil, errors.Join(err, handle.Close())
		}
	}
	handle.SetInterval(h.interval)
	client, err := h.ws.Engine(ctx)
	if err != nil {
		return nil, errors.Join(err, handle.Close())
	}
	secrets := handle.Secrets(ctx)
	h.secrets.Store(lab.Name, secrets)
	s := &tui.Session{Project: lab.Name, Lab: lab.Slug, Source: h.sourceOf(ctx, lab, handle),
		Logs: dashLogs{client, lab, secrets, handle.Items() != nil, h.isFilmed}, Close: handle.Close, Named: named}
	if own := handle.Definition; own != nil && own.Guide() != "" {
		s.Guide = grader.GuideSoFar(own, progress.New("", nil))
		if lab.Asked().FreePorts { // the commands in the guide have to reach this lab
			s.Guide = workspace.AtFreePorts(ctx, own, []format.Try{{Run: s.Guide}}, h.ws.AddressesOf(ctx, lab))[0].Run
		}
		s.Lesson = dashLesson{h.ws.WithLab(lab.Name), h.ws.Console}
	}
	s.Views, s.Outcome, s.Items = handle.Views(), handle.Outcome(), handle.Items()
	s.Past = h.past.of(lab.Name, lab.State.Containers, time.Now())
	s.HasShell = func(ctx context.Context, id string) (bool, error) { return workspace.HasShell(ctx, client, id) }
	s.Study = dashStudy{h.ws.WithLab(lab.Name), lab.Slug}
	return s, nil
}

// dashRequests is the number of single requests per second that the dashboard keeps. It is enough for every request of a
// retry storm, and limits the time for decoding them, their memory and the size of recordings.
const dashRequests = 400

// dashSource returns the Snapshots of a lab with single requests.
type dashSource struct {
	tui.OnlySnapshots
	lab *live.Lab
}

// Snapshots follows the lab.
func (s dashSource) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for snapshot, err := range s.lab.PromptTapWithViews(ctx, telemetry.Tap{Limit: dashRequests}) {
			if !yield(withTester(snapshot), err) {
				return
			}
		}
	}
}

// addFromCatalogue adds the guide, the code and the summary to the replay of a catalogue lab. If it has no views, it
// gets the lab's views and outcome.
func addFromCatalogue(ctx context.Context, replay *tui.Session) {
	lab, err := workspace.Read(ctx, replay.Lab)
	if err != nil {
		return
	}
	replay.Guide, replay.Code = grader.GuideSoFar(lab, progress.New("", nil)), trylist.CodeOf(lab)
	if lab.Format == nil {
		return
	}

	replay.About = trylist.About(lab.Format)
	if replay.Views == nil {
		replay.Views, replay.Outcome = lab.Format.Views, lab.Format.Outcome
	}
}
