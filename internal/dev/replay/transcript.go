package replay

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// The header and the footer are nearly the same in all frames, so only the transcripts of these subjects have them.
var (
	// withHeader has a subject for each kind of figure.
	withHeader = []string{
		"sharded-redis", "sharded-redis.experiment-dead-shard", // nodes, faults, traffic and the design
		"alerting",                           // nodes that are not ready
		"prometheus-adapter",                 // unsent requests
		"concurrent-updates",                 // lost updates
		"etcd-leases",                        // the owners of a lock
		"kafka-pubsub",                       // the lag of consumers
		"queue-autoscaling.experiment-burst", // a backlog and its oldest item
	}
	withFooter = []string{"sharded-redis", "sharded-redis.experiment-dead-shard"}
)

// Transcript is what today's code makes of a recording.
type Transcript struct {
	// Text has its verdicts, its marks, and frames of the dashboard.
	Text   string
	Frames []Frame
	// Screens has each frame as TextOf returns it, with the header and the footer.
	Screens []string
}

// TranscriptFile returns the path of the file with the expected text of the Transcript.
func (s Subject) TranscriptFile() string { return filepath.Join(Folder, s.Name()+".txt") }

// Transcript draws a judged recording. Frames show the clock, so the caller must have set time.Local to UTC.
func (s Subject) Transcript(ctx context.Context, r recording.Recording, judged Judgement) (Transcript, error) {
	if s.Experiment != "" {
		return s.experimentTranscript(ctx, r, judged)
	}

	t := Transcript{Text: fmt.Sprintf("# Verdicts\n\n%s\n\n# Marks\n\n", strings.Join(judged.Lines, "\n"))}
	for _, mark := range MarksIn(withVerdicts(r.Snapshots)) {
		t.Text += mark.String() + "\n"
	}

	frames, err := s.Frames(ctx, r)
	if err != nil {
		return t, err
	}
	for _, frame := range frames {
		canvas, _, err := frame.Draw(ctx, s.Lab)
		if err != nil {
			return t, fmt.Errorf("draw the frame %q: %w", frame.Title, err)
		}
		t.add(s, frame, canvas)
	}
	return t, nil
}

// add appends a drawn frame of a subject.
func (t *Transcript) add(s Subject, frame Frame, canvas *cell.Canvas) {
	lines := LabLines(canvas, &cell.Palette{Plain: true})
	t.Frames = append(t.Frames, frame)
	t.Screens = append(t.Screens, frame.captioned(lines))

	hasFooter := len(lines) == frame.Height // that of a lesson has gone with its text
	if hasFooter && !slices.Contains(withFooter, s.Name()) {
		lines = lines[:len(lines)-1]
	}
	if !slices.Contains(withHeader, s.Name()) {
		lines = lines[1:]
	}
	t.Text += frame.captioned(lines)
}
