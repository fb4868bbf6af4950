package replay

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/tui"
)

// Experiments returns the experiments of all labs in the catalogue.
func Experiments(ctx context.Context) ([]Subject, error) {
	lessons, err := Subjects()
	if err != nil {
		return nil, err
	}

	var all []Subject
	for _, s := range slices.DeleteFunc(lessons, func(s Subject) bool { return !s.IsLesson() }) {
		lab, err := s.Open(ctx)
		if err != nil {
			return nil, err
		}
		if len(lab.Format.Experiments) == 0 {
			return nil, fmt.Errorf("%s has no experiment: declare one in its lab.yaml", s.Lab)
		}

		for _, e := range lab.Format.Experiments {
			all = append(all, Subject{Lab: s.Lab, Dir: s.Dir, Experiment: e.Name})
		}
	}
	return all, nil
}

// Declared returns the subject's experiment as it is declared now, with its lab.
func (s Subject) Declared(ctx context.Context) (*experiment.Declared, *format.Lab, error) {
	lab, err := s.Open(ctx)
	if err != nil {
		return nil, nil, err
	}

	declared := experiment.Declare(lab.Format, s.Experiment)
	if declared == nil {
		return nil, nil, fmt.Errorf("%s has no experiment %q", s.Lab, s.Experiment)
	}
	return declared, lab.Format, nil
}

// experiment judges each trial again from its Snapshots, and compares it with the control.
func (j *Judgement) experiment(e format.Experiment, r recording.Recording) {
	recorded, _ := r.Trials()
	designs := experiment.Designs(e)
	designs = slices.Insert(designs, 1, experiment.PlaceboDesign())
	if len(recorded) != len(designs) {
		j.mistake("%s: %d trials were recorded instead of %d", e.Name, len(recorded), len(designs))
		return
	}

	title := experiment.Title(e)
	if e.Price != nil {
		title += ", and " + e.Price.Figure
	}
	j.say("%s: %s", e.Label, title)

	var control experiment.Trial
	for i, d := range designs {
		trial := recorded[i].Trial
		trial.Seen = recorded[i].Basis
		trial.Result = experiment.Judge(e, trial)
		if i == 0 {
			control = trial
		}

		verdict := experiment.Weigh(e, control, trial)
		words := cmp.Or(trial.Problem, verdict.String())
		if i == 0 {
			words = cmp.Or(trial.Problem, "the control")
		}
		j.say("  %-24s %s  %s", d.Label, figuresOf(e, trial), words)

		confirmed, _ := experiment.Confirms(e, d, control, trial)
		switch {
		case i == 0 && !trial.Valid():
			j.mistake("%s: the control has no result: %s", e.Name, trial.Problem)
		case i > 0 && !confirmed:
			j.mistake("%s: %q should %s, but its trial says: %s", e.Name, d.Label, d.Claim(e), words)
		}
	}
}

// figuresOf returns the columns of a trial's figures.
func figuresOf(e format.Experiment, t experiment.Trial) string {
	text := fmt.Sprintf("%10s", t.Text(e))
	if t.Price != nil {
		text += fmt.Sprintf(" %10s", t.Price.Text(experiment.PriceOf(e)))
	}
	return text
}

// experimentTranscript returns the trials of a recording, and the dashboard after the last one.
func (s Subject) experimentTranscript(ctx context.Context, r recording.Recording, j Judgement) (Transcript, error) {
	t := Transcript{Text: "# Trials\n\n" + strings.Join(j.Lines, "\n") + "\n"}
	declared, lab, err := s.Declared(ctx)
	if err != nil {
		return t, err
	}
	source := tui.Recording{Recorded: r.Snapshots, Tried: r.Tried(declared)}
	if source.Tried == nil {
		return t, errors.New("the recording has other designs than the experiment")
	}

	frame := Frame{Title: "After the last trial", Seen: r.Snapshots, Width: 80, Height: 24}
	o := tui.Options{Session: &tui.Session{Project: s.Lab, Lab: s.Lab, Replay: true, Source: source}}
	o.Session.Views, o.Session.Outcome = lab.Views, lab.Outcome
	canvas, _, err := tui.Still(ctx, o, frame.Width, frame.Height, len(r.Snapshots))
	if err != nil {
		return t, err
	}
	t.add(s, frame, canvas)
	return t, nil
}

// thinTrials keeps about one Snapshot per second, from shortly before each trial to its end.
func thinTrials(r *recording.Recording) {
	const leadIn, spacing = 4 * time.Second, 900 * time.Millisecond
	r.Experiment = nil // a replay uses that of the catalogue, which can be reworded without a new recording

	var kept []telemetry.Snapshot
	for _, n := range slices.Backward(r.Notes) {
		if n.Trial == nil || n.Trial.Design == experiment.Placebo {
			continue
		}

		for _, s := range slices.Backward(r.Snapshots) {
			switch last := len(kept) - 1; {
			case s.Time.After(n.Trial.Ended) || s.Time.Before(n.Trial.Began.Add(-leadIn)):
			case last >= 0 && kept[last].Time.Sub(s.Time) < spacing:
				kept[last].Events = slices.Concat(s.Events, kept[last].Events)
			default:
				kept = append(kept, s)
			}
		}
		n.Trial.Ended = n.Trial.Ended.Truncate(time.Millisecond) // as the times of its Snapshots will be
	}

	slices.Reverse(kept)
	r.Snapshots = kept
}
