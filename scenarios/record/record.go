// Package record defines the record of a scenario's run: its steps, measurements and results in one value. It is stored
// as JSON. Reports read it, and it can be compared or judged again without a lab. A Store keeps each record in a folder
// with its report.
package record

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/figure"
	"github.com/ddsctl/ddsctl/scenarios/history"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// Version is the version of the format that Encode writes.
const Version = 1

// Record is one run of a scenario. Times are since Start.
type Record struct {
	Version  int    `json:"version"`
	Scenario string `json:"scenario"` // slug, or file name without its extension
	Title    string `json:"title,omitempty"`
	Summary  string `json:"summary,omitempty"`
	Lab      string `json:"lab"`
	Project  string `json:"project"`
	Variant  string `json:"variant,omitempty"` // variant of the lab, "" for the default one
	Design   string `json:"design,omitempty"`  // name of the run's entry in compare
	Seed     uint64 `json:"seed"`

	Start time.Time `json:"start"`
	End   time.Time `json:"end"`

	// Command repeats the run, and Script is the text of its scenario file. Workloads is the traffic at the start of the
	// run, without secrets. Older records do not have them.
	Command   string          `json:"command,omitempty"`
	Script    string          `json:"script,omitempty"`
	Workloads []workload.Spec `json:"workloads,omitempty"`

	// Report is the text that ddsctl traffic run printed, and Totals are its figures. Scenarios have neither.
	Report string              `json:"report,omitempty"`
	Totals []telemetry.Traffic `json:"totals,omitempty"`

	// Debriefing explains an incident. The Steps are then its timeline.
	Debriefing []Paragraph `json:"debriefing,omitempty"`

	Environment  Environment     `json:"environment"`
	Phases       []Phase         `json:"phases"`
	Steps        []Step          `json:"steps"`
	Faults       []Fault         `json:"faults"`
	Expectations []expect.Result `json:"expectations"`
	Histories    []History       `json:"histories,omitempty"`
	Figures      []figure.Figure `json:"figures,omitempty"`
	// Verdict is Fails if any result is Fails, otherwise Unknown if any is Unknown, and otherwise Holds.
	Verdict expect.Verdict `json:"verdict"`
	// Interrupted is set if the run was stopped early. The record then contains the results up to that time.
	Interrupted bool   `json:"interrupted,omitempty"`
	Error       string `json:"error,omitempty"` // why the run stopped early, or what has disturbed it
	// Unrecovered says what was still wrong with the lab after the run's faults were healed. It changes no verdict.
	Unrecovered string `json:"unrecovered,omitempty"`
	// Refused are the connections to the outside that the private copy has tried to open.
	Refused egress.Refusals `json:"refused_connections,omitempty"`
	// ComparedWith has the folder names of the earlier runs of the same comparison. They are beside this run's folder.
	ComparedWith []string `json:"compared_with,omitempty"`

	// Snapshots is the last field, so that decodeHead can stop before it.
	Snapshots []telemetry.Snapshot `json:"snapshots"`
}

// SetTraffic sets Workloads, with the default values of all settings and without secrets.
func (r *Record) SetTraffic(specs []workload.Spec) {
	r.Workloads = nil
	for _, spec := range specs {
		r.Workloads = append(r.Workloads, spec.WithDefaults().Redacted())
	}
}

// Paragraph is a part of a debriefing, in plain text.
type Paragraph struct {
	Heading string `json:"heading"`
	Text    string `json:"text"`
	Diff    string `json:"diff,omitempty"` // the changed lines of files
}

// Environment describes the machine of the run.
type Environment struct {
	Ddsctl  string `json:"ddsctl,omitempty"`
	Engine  string `json:"engine,omitempty"`
	Kernel  string `json:"kernel,omitempty"`
	OS      string `json:"os,omitempty"`
	Arch    string `json:"arch,omitempty"`
	CPUs    int    `json:"cpus,omitempty"`
	Memory  int64  `json:"memory_bytes,omitempty"`
	Network string `json:"network,omitempty"` // mechanism for faults on links
}

// Phase is a named part of the run.
type Phase struct {
	Name  string        `json:"name"`
	Start time.Duration `json:"start_ns"`
	End   time.Duration `json:"end_ns"`
}

// The states of a step.
const (
	Done    = "done"
	Failed  = "failed"  // was tried, but failed
	Skipped = "skipped" // its condition was not met in time, or its result is unknown
)

// Step is a step of the scenario.
type Step struct {
	Name  string        `json:"name,omitempty"`
	Phase string        `json:"phase"`
	Kind  string        `json:"kind"` // fault, heal, run, traffic, scale, wait
	Text  string        `json:"text"` // description of the step
	State string        `json:"state"`
	At    time.Duration `json:"at_ns"`
	Took  time.Duration `json:"took_ns"`
	// When is the condition that the step waited for, or "" if it had none.
	When   string `json:"when,omitempty"`
	Error  string `json:"error,omitempty"`
	Output string `json:"output,omitempty"` // end of the output of a command
	// Fault is the ID of the fault that the step injected.
	Fault string `json:"fault,omitempty"`
}

// Fault is a fault that was active during the run.
type Fault struct {
	ID       string        `json:"id"`
	Kind     string        `json:"kind"`
	Target   string        `json:"target"`
	Detail   string        `json:"detail,omitempty"`
	Start    time.Duration `json:"start_ns"`
	End      time.Duration `json:"end_ns"`
	Verified string        `json:"verified"` // yes, no, unknown
}

// Label returns a short description of the fault.
func (f Fault) Label() string {
	label := f.Kind + " " + f.Target
	if f.Detail != "" {
		label += " " + f.Detail
	}
	return label
}

// History is a history that clients recorded during the run, with the result of its check.
type History struct {
	Name          string         `json:"name"`
	Target        string         `json:"target,omitempty"`
	Result        history.Result `json:"result"`
	File          string         `json:"file,omitempty"`          // file with the events, next to the record
	Visualization string         `json:"visualization,omitempty"` // HTML page, next to the record
}

// Duration returns the length of the run.
func (r Record) Duration() time.Duration { return r.End.Sub(r.Start) }

// Run returns the record in the form that expectations are judged on.
func (r Record) Run() expect.Run {
	run := expect.Run{Start: r.Start, End: r.End, Snapshots: r.Snapshots, Totals: r.Totals,
		Phases: map[string]expect.Span{}, Steps: map[string]time.Time{}}
	for _, p := range r.Phases {
		run.Phases[p.Name] = expect.Span{Start: r.Start.Add(p.Start), End: r.Start.Add(p.End)}
	}
	for _, s := range r.Steps {
		if s.Name != "" && s.State == Done {
			// A step takes effect when it ends.
			run.Steps[s.Name] = r.Start.Add(s.At + s.Took)
		}
	}
	return run
}

// Judge judges the expectations over the record, and sets Expectations and Verdict. An expectation is unknown if a busy
// machine can have changed its verdict.
func (r *Record) Judge(expectations []expect.Expectation) {
	run := r.Run()
	r.Expectations = nil
	for _, e := range expectations {
		result := e.Judge(run)
		during := observe.Recorded(r.Snapshots).Between(r.Start.Add(result.From), r.Start.Add(result.To))
		if waits := hostload.Of(during); e.InDoubt(result, waits) {
			result.Verdict, result.Why, result.Busy = expect.Unknown, waits.Warning(), true
		}
		r.Expectations = append(r.Expectations, result)
	}
	r.Conclude()
}

// Spoil makes the results unknown that a disturbance can have changed. A history's violation stands, because it shows
// a flaw whatever has brought it about.
func (r *Record) Spoil(since time.Time, why string) {
	at := since.Sub(r.Start)
	for i, e := range r.Expectations {
		if e.To > at {
			r.Expectations[i].Verdict, r.Expectations[i].Why = expect.Unknown, why
		}
	}
	for i, s := range r.Steps {
		if s.State == Failed && s.At+s.Took > at {
			r.Steps[i].State = Skipped
		}
	}
	for i := range r.Histories {
		if h := &r.Histories[i].Result; h.Verdict == expect.Holds {
			h.Verdict, h.Why = expect.Unknown, append(h.Why, why)
		}
	}

	r.Error = cmp.Or(r.Error, "the run proves nothing: "+why)
	r.Conclude()
}

// Draw measures the figures over the record, and sets Figures.
func (r *Record) Draw(specs []figure.Spec) error {
	r.Figures = nil
	for _, s := range specs {
		f, err := figure.Of(s, r.Run())
		if err != nil {
			return fmt.Errorf("draw %q: %w", s.Title, err)
		}
		r.Figures = append(r.Figures, f)
	}
	return nil
}

// Conclude sets Verdict to the worst result.
func (r *Record) Conclude() {
	worst := expect.Holds
	take := func(v expect.Verdict) {
		if v == expect.Fails || (v == expect.Unknown && worst == expect.Holds) {
			worst = v
		}
	}
	for _, e := range r.Expectations {
		take(e.Verdict)
	}
	for _, h := range r.Histories {
		take(h.Result.Verdict)
	}
	for _, s := range r.Steps {
		switch s.State {
		case Failed:
			take(expect.Fails)
		case Skipped:
			take(expect.Unknown)
		}
	}
	if r.Interrupted || r.Error != "" {
		take(expect.Unknown)
	}
	r.Verdict = worst
}

// FaultSpans finds the times of all faults in Snapshots. Reports thereby include faults that were injected by hand.
func FaultSpans(start, end time.Time, snapshots []telemetry.Snapshot) []Fault {
	index := map[string]int{}
	var all []Fault
	for _, s := range snapshots {
		standing := map[string]bool{}
		for _, f := range s.Faults {
			standing[f.ID] = true
			i, known := index[f.ID]
			if !known {
				i = len(all)
				index[f.ID] = i
				all = append(all, Fault{ID: f.ID, Kind: f.Kind, Target: f.Target, Detail: f.Detail, Start: max(0, f.Start.Sub(start)), End: -1, Verified: f.Verified})
			}
			if all[i].Verified != "yes" && f.Verified != "" { // one verified effect is enough
				all[i].Verified = f.Verified
			}
		}
		for id, i := range index {
			if !standing[id] && all[i].End < 0 {
				all[i].End = s.Time.Sub(start)
			}
		}
	}
	for i := range all {
		if all[i].End < 0 {
			all[i].End = end.Sub(start)
		}
	}
	slices.SortStableFunc(all, func(a, b Fault) int { return cmp.Compare(a.Start, b.Start) })
	return all
}

// Encode writes the record as JSON.
func (r Record) Encode(w io.Writer) error {
	r.Version = Version
	return json.NewEncoder(w).Encode(r)
}

// Decode reads a record.
func Decode(in io.Reader) (Record, error) {
	var r Record
	if err := json.NewDecoder(in).Decode(&r); err != nil {
		return r, fmt.Errorf("read the record of a run: %w", err)
	}
	if r.Version != Version {
		return r, fmt.Errorf("read the record of a run: it has version %d, but this ddsctl supports version %d", r.Version, Version)
	}
	return r, nil
}

// decodeHead reads a record without its Snapshots, which are nearly all of it.
func decodeHead(in io.Reader) (Record, error) {
	head, err := withoutSnapshots(json.NewDecoder(in))
	if err != nil {
		return Record{}, fmt.Errorf("read the record of a run: %w", err)
	}
	return Decode(bytes.NewReader(head))
}

// withoutSnapshots returns the other keys of a record as a JSON object.
func withoutSnapshots(in *json.Decoder) ([]byte, error) {
	if start, err := in.Token(); start != json.Delim('{') {
		return nil, cmp.Or(err, errors.New("it is not a JSON object"))
	}

	head := map[string]json.RawMessage{}
	for in.More() {
		key, err := in.Token()
		if err != nil {
			return nil, err
		}
		if key == "snapshots" && head["verdict"] != nil { // otherwise another program has reordered the keys
			return json.Marshal(head)
		}

		var value json.RawMessage
		if err := in.Decode(&value); err != nil {
			return nil, err
		}
		if key != "snapshots" {
			head[fmt.Sprint(key)] = value
		}
	}

	if _, err := in.Token(); err != nil { // the closing brace
		return nil, err
	}
	return json.Marshal(head)
}
