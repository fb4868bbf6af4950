package experiment

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/stored"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
	"github.com/ddsctl/ddsctl/scenarios/judge/recovery"
)

// The files of one side in a round.
const (
	figuresSuffix   = ".json"
	snapshotsSuffix = ".jsonl"
)

// evidence is the folder with the measurements of one run of an experiment. It is made to be shared, so the logs are in
// another folder. Each round is written when it ends, so a command that is killed leaves those that it has played.
type evidence struct {
	dir    string // no other run has it; the first file creates it
	latest string // the link to the last run that has ended
}

// newEvidence returns the folder for a run of an experiment of a project. faults are those of the command line.
func newEvidence(project, name string, faults []string) *evidence {
	subject := cmp.Or(strings.Join(faults, " "), name)
	return &evidence{
		dir:    filepath.Join(stored.Experiments(), stored.NewName(project+" "+subject, time.Now())),
		latest: filepath.Join(stored.Experiments(), stored.Name(project+" "+name)),
	}
}

// amongLogs returns the path in the private logs that corresponds to one in the evidence.
func amongLogs(path string) string {
	return filepath.Join(stored.Logs(), strings.TrimPrefix(path, stored.Experiments()))
}

// logFile returns the log of the side whose files in the evidence have this prefix.
func logFile(prefix string) string { return amongLogs(prefix) + ".log" }

// markLatest makes the link lead to this run, if it has any evidence. The link is a convenience, so errors are ignored.
func (e *evidence) markLatest() {
	if exists(amongLogs(e.dir)) { // a run that has failed to start has nothing else
		_ = os.MkdirAll(e.dir, 0o700)
	}
	if !exists(e.dir) {
		return
	}

	if info, err := os.Lstat(e.latest); err == nil && info.IsDir() { // an older ddsctl kept its only run there
		_ = os.Rename(e.latest, filepath.Join(stored.Experiments(), stored.NewName(info.Name(), info.ModTime())))
	}
	_ = atomicfile.Point(e.latest, filepath.Base(e.dir))
}

// sideNames begin the names of the files of the control and of the working tree.
var sideNames = [...]string{"before", "after"}

func roundFolder(number int) string { return fmt.Sprintf("round-%02d", number) }

// prefix returns how the paths of a side's files begin. The control is side 0.
func (e *evidence) prefix(number, side int) string {
	return filepath.Join(e.dir, roundFolder(number), sideNames[side])
}

// setAside renames the folders of a round that does not count, and that is the nth of those.
func (e *evidence) setAside(number, nth int) (err error) {
	for _, dir := range []string{e.dir, amongLogs(e.dir)} {
		if from := filepath.Join(dir, roundFolder(number)); exists(from) {
			err = errors.Join(err, os.Rename(from, filepath.Join(dir, fmt.Sprintf("not-counted-%d", nth))))
		}
	}
	return err
}

// sentence says where the evidence is, or returns "" if there is none. deciding are indexes of rounds.
func (e *evidence) sentence(deciding []int) string {
	if !exists(e.dir) {
		return ""
	}

	text := fmt.Sprintf("the logs are in %s\nthe measurements of each round are in %s",
		quote.Path(amongLogs(e.dir)), quote.Path(e.dir))
	var folders []string
	for _, i := range deciding {
		folders = append(folders, roundFolder(i+1))
	}
	if len(folders) > 0 {
		text += "; the verdict rests on " + strings.Join(folders, ", ")
	}
	return text
}

func (r report) nameEvidence(con *console.Console) {
	for _, e := range r.Experiments {
		if e.evidence != "" {
			con.Say("\n%s", e.evidence)
		}
	}
}

// roundFigures is what one side has measured in a round.
type roundFigures struct {
	// Problem is why the round proves nothing, or "".
	Problem string `json:"problem,omitempty"`
	// Healthy and Fault are the trials without and with the fault. Their times select the Snapshots and the log lines.
	Healthy    *trialFigures      `json:"healthy,omitempty"`
	Fault      *trialFigures      `json:"fault,omitempty"`
	Recovery   *recovery.Result   `json:"recovery,omitempty"`
	Invariants []invariantFigures `json:"invariants,omitempty"`
}

type trialFigures struct {
	experiment.Trial

	Slowest float64 `json:"slowest_seconds"`
}

type invariantFigures struct {
	Text     string `json:"text"`
	Holds    bool   `json:"holds"`
	Measured string `json:"measured,omitempty"`
	// Problem is why it could not be measured, or "".
	Problem string `json:"problem,omitempty"`
}

func trialFiguresOf(r rounds.Round) *trialFigures {
	r.Trial.Replies = nil // they may contain personal data
	return &trialFigures{r.Trial, r.Slowest}
}

func roundFiguresOf(p rounds.Plan, r rounds.Round) roundFigures {
	if r.Healthy == nil { // it has ended before the fault
		return roundFigures{Problem: r.Problem(), Healthy: trialFiguresOf(r)}
	}

	f := roundFigures{
		Problem: r.Problem(), Healthy: trialFiguresOf(*r.Healthy), Fault: trialFiguresOf(r), Recovery: &r.Recovery,
	}
	for k, reading := range r.Invariants {
		i := invariantFigures{Text: p.Invariants[k].Name, Holds: reading.Excess == 0, Measured: reading.Measured}
		if reading.Err != nil {
			i.Holds, i.Problem = false, reading.Err.Error()
		}
		f.Invariants = append(f.Invariants, i)
	}
	return f
}

// saveMeasurements writes the figures and the Snapshots of one side in a round.
func saveMeasurements(prefix string, p rounds.Plan, r rounds.Round, seen []telemetry.Snapshot,
	hide func(string) string,
) error {
	err := workspace.WritePrivate(prefix+figuresSuffix, hide, func(w io.Writer) error {
		encoder := json.NewEncoder(w)
		encoder.SetIndent("", "  ")
		return encoder.Encode(roundFiguresOf(p, r))
	})
	if err != nil {
		return err
	}

	return workspace.WritePrivate(prefix+snapshotsSuffix, hide, func(w io.Writer) error {
		for _, s := range seen {
			s.Exchanges, s.ExchangesOmitted = nil, 0 // they are many, and their names may contain personal data
			if err := telemetry.Write(w, s); err != nil {
				return err
			}
		}
		return nil
	})
}
