package incident

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/tui/act"
)

// debriefing explains a case that is over.
type debriefing struct {
	*session
	ended    time.Time
	parts    []part
	timeline []moment
}

type part struct {
	heading, text string
	diff          string // the changed lines of files, or ""
}

// maxMoments limits the timeline in the terminal. The page has all of them.
const maxMoments = 24

func (s *session) debrief(ended time.Time) debriefing {
	d := debriefing{session: s, ended: ended}
	first, changes := s.firstSign(), s.changes()
	cause, beginning := s.origin()
	cause = strings.TrimSpace(s.Cause) + " " + cause
	moments := []moment{{s.injected, beginning}, first,
		{s.posed, "you are paged: " + s.complaints(s.posed, complaining)}}
	if !s.gone.IsZero() {
		cause += fmt.Sprintf(", for only %s", s.Lasts.Std())
		moments = append(moments, moment{s.gone, "the fault is gone"})
	}
	if s.Decoy != nil {
		cause += fmt.Sprintf(". A second one, `%s`, would have done no harm alone", strings.Join(s.Decoy, " "))
	}
	d.timeline = inOrder(slices.Concat(moments, s.noted(), changes, s.effects(changes)))
	sign := fmt.Sprintf("After %.0f s: %s.", first.at.Sub(s.injected).Seconds(), first.text)
	d.parts = []part{{heading: "The cause", text: cause + "."}, {heading: "The first sign", text: sign}}
	if !s.Generated {
		d.parts = append(d.parts, part{heading: "How to tell", text: s.Sign.Text + commands(s.Sign.Run)})
	}
	if s.Remedy != nil {
		d.parts = append(d.parts, s.remedies()...)
	}
	if lab := s.Lesson(); lab != "" {
		d.parts = append(d.parts, part{heading: "The pattern", text: fmt.Sprintf("`ddsctl learn %s` teaches it.", lab)})
	}
	return d
}

// origin returns what has started the case: as a sentence without its full stop, and for the timeline.
func (s *session) origin() (sentence, entry string) {
	switch {
	case s.Change != nil:
		return fmt.Sprintf("That was `%s`, %q", s.Solution(), s.Change.Text), "the changes are deployed"
	case s.Message != nil:
		return fmt.Sprintf("The answer was `%s`", s.Solution()), "the message is sent"
	}
	words := strings.Join(s.Fault, " ")
	return "The fault was `" + words + "`", "the fault begins: " + words
}

// commands returns command lines as the continuation of a sentence.
func commands(all ...[]string) string {
	var lines []string
	for _, args := range all {
		if len(args) > 0 {
			lines = append(lines, "`"+act.Command(args)+"`")
		}
	}
	if len(lines) == 0 {
		return ""
	}
	return " Try " + strings.Join(lines, ", then ") + "."
}

// clock formats a duration as minutes and seconds.
func clock(d time.Duration) string {
	seconds := int(d.Round(time.Second).Seconds())
	return fmt.Sprintf("%d:%02d", seconds/60, seconds%60)
}

func (d debriefing) markdown() string {
	var b strings.Builder
	fmt.Fprintf(&b, "## Debriefing: %s\n\n", d.exercise.Title)
	for _, p := range d.parts {
		fmt.Fprintf(&b, "**%s.** %s\n\n", p.heading, strings.Join(strings.Fields(p.text), " "))
		if p.diff != "" {
			fmt.Fprintf(&b, "```diff\n%s```\n\n", p.diff)
		}
	}
	for i, m := range d.timeline {
		switch left := len(d.timeline) - maxMoments; {
		case i < maxMoments/2 || i >= maxMoments/2+left:
			fmt.Fprintf(&b, "- `%s` %s\n", clock(m.at.Sub(d.injected)), m.text)
		case i == maxMoments/2:
			fmt.Fprintf(&b, "- … %d more\n", left)
		}
	}
	return b.String()
}

// save keeps the debriefing as the record of a run, from which `scenario report` makes a page. It returns the name of the run.
func (d debriefing) save(result string) (string, error) {
	snapshots := d.seen.Since(d.healthy.Time.Add(-restTime))
	start := snapshots[0].Time
	since := func(t time.Time) time.Duration { return t.Sub(start) }
	r := record.Record{Version: record.Version, Scenario: d.Progress(), Title: fmt.Sprintf("Debriefing: %s in %s", d.exercise.Title, d.Lab),
		Summary: result, Lab: d.Lab, Project: d.project, Variant: d.Variant, Seed: d.Seed,
		Start: start, End: d.ended, Command: d.again,
		Environment: d.environment, Snapshots: snapshots, Verdict: expect.Fails,
		Phases: []record.Phase{{Name: "healthy", End: since(d.injected)}, {Name: "incident", Start: since(d.injected), End: since(d.ended)}}}
	if d.outcome.Solved {
		r.Verdict = expect.Holds
	}
	for _, p := range d.parts {
		text := strings.ReplaceAll(p.text, "`", "")
		r.Debriefing = append(r.Debriefing, record.Paragraph{Heading: p.heading, Text: text, Diff: p.diff})
	}
	for _, m := range d.timeline {
		r.Steps = append(r.Steps, record.Step{Phase: "incident", Kind: "note", Text: m.text, State: record.Done, At: since(m.at)})
	}
	for i, f := range d.faults {
		end := d.ended
		if i == 0 && !d.gone.IsZero() {
			end = d.gone
		}
		r.Faults = append(r.Faults, record.Fault{ID: f.ID, Kind: f.Kind, Target: f.Target, Detail: f.Detail, Start: since(d.injected), End: since(end), Verified: f.Verified})
	}
	r.Faults = append(r.Faults, record.FaultSpans(start, d.ended, snapshots)...)
	folder, err := record.NewStore("").Create(r.Scenario, start)
	if err != nil {
		return "", err
	}
	return r.Scenario + "/" + filepath.Base(folder.Path), folder.Save(r)
}
