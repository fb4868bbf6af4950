package dash

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/curriculum"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/lib/zstdfile"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
	"github.com/ddsctl/ddsctl/tui"
	"github.com/ddsctl/ddsctl/tui/record"
)

// recorded is a recording, with what `ddsctl lab test` has noted in it.
type recorded struct {
	record.Recording
	file   io.ReadCloser
	lesson recording.Recording
	tried  *experiment.Recorded // nil unless it is the recording of an experiment
}

// readRecording reads the file only once, because it may be a pipe. It reads the recording of a lesson or an experiment
// at once, because their results need all Snapshots.
func readRecording(ctx context.Context, name string, open func(string) (io.ReadCloser, error)) (r recorded, err error) {
	if r.file, err = open(name); err != nil {
		return r, fmt.Errorf("open the recording: %w", err)
	}

	var noted []byte
	r.Recording, err = record.Open(r.file, func(line []byte) bool {
		hasNotes := recording.HasNotes(line)
		if hasNotes {
			noted = append(append(noted, line...), '\n')
		}
		return hasNotes
	})
	if err != nil {
		_ = r.file.Close()
		return r, fmt.Errorf("%s: %w", name, err)
	}

	if r.Cast == nil {
		r.lesson = recording.WithNotes(r.Snapshots, noted)
		r.tried = r.lesson.Tried(r.declared(ctx))
	}
	return r, nil
}

// close stops reading. It warns if the file is cut off, and returns any other reason why the replay has ended early.
func (r recorded) close(con *console.Console, name string) error {
	end := r.Close()
	_ = r.file.Close()

	switch {
	case end.Cut:
		con.Warn(fmt.Sprintf("%s is cut off in line %d, which is left out", name, end.Line))
	case end.Err != nil:
		return fmt.Errorf("%s: %w", name, end.Err)
	}
	return nil
}

// declared returns the recorded experiment as the file or else the catalogue declares it, or nil if there is none.
func (r recorded) declared(ctx context.Context) *experiment.Declared {
	_, name := r.lesson.Trials()
	if name == "" || r.lesson.Experiment != nil {
		return r.lesson.Experiment
	}

	lab, err := workspace.Read(ctx, r.Snapshots[0].Lab)
	if err != nil {
		return nil
	}
	return experiment.Declare(lab.Format, name)
}

// steps returns the steps of the recorded lesson, if there is one. If the file describes neither its lab's steps nor
// its views, they are those of the catalogue.
func (r recorded) steps(ctx context.Context) []moment.Played {
	declared := r.lesson.Steps
	if declared == nil && r.Views == nil && len(r.lesson.Notes) > 0 {
		if lab, err := workspace.Read(ctx, r.Snapshots[0].Lab); err == nil {
			declared = builtin.StepsOf(ctx, lab)
		}
	}
	return r.lesson.Played(declared)
}

// source returns the Snapshots of a length of time at a speed. 0 means all of them, and without pauses.
func (r recorded) source(steps []moment.Played, length time.Duration, speed float64) tui.Source {
	replay := record.Replay{Tape: r.Tape, For: length, Speed: speed, Wait: record.Sleep}
	if r.Tape == nil {
		replay.Recorded = r.Snapshots
	}
	return tui.Recording{Replay: replay, Steps: steps, Tried: r.tried}
}

// openRecording opens a file or, if there is no such file, the embedded recording of the lab with that name.
func openRecording(name string) (io.ReadCloser, error) {
	info, err := os.Stat(name)
	isFile := err == nil && !info.IsDir()
	if !isFile && builtin.Has(name) {
		return builtin.Open(name)
	}
	return zstdfile.Open(name, userfile.Recording)
}

// dashOrRecording opens the dashboard. If there is no engine, it offers to replay the lab instead.
func dashOrRecording(
	ctx context.Context, ws *workspace.Workspace, o dashOptions, execute Executor, args []string,
) error {
	failure := dash(ctx, ws, o, execute, args)
	o.replay = cmp.Or(strings.Join(args, ""), ws.DefaultLab, curriculum.FirstLab)
	if o.snapshot != "" || o.record != "" || !builtin.CanReplace(ws.Console, failure, o.replay) {
		return failure
	}

	if err := builtin.Offer(ctx, ws.Console, failure, o.replay); err != nil {
		return err
	}
	o.open = func(slug string) (io.ReadCloser, error) { return builtin.OpenFirstExperiment(ctx, slug) }
	if err := dash(ctx, ws, o, execute, nil); err != nil {
		return err
	}

	ws.Say("that was a recording. To predict its results, run `ddsctl learn %s`.", o.replay)
	ws.Say("`ddsctl dash LAB` plays another lab of `ddsctl lab list`.")
	ws.Say(builtin.ForLiveLabs)
	return nil
}
