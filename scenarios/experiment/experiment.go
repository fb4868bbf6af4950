// Package experiment runs the experiments that a lab declares, and compares their results.
//
// A trial is one failure against one design. Each trial of an experiment starts from the same state, and is measured
// for the same time, with the code that measures verdicts. A Table compares each trial with that of the control: in the
// experiment's figure, in its price, in what it says must remain true, and in guardrails.
package experiment

import (
	"cmp"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
)

const defaultWindow = 10 * time.Second

// Window returns the length of each measurement of an experiment.
func Window(e format.Experiment) time.Duration { return cmp.Or(e.Window.Std(), defaultWindow) }

// Design is a design that an experiment compares.
type Design struct {
	format.Candidate

	// Spared is set for the healthy control of an experiment without a fix. Its trial leaves out the failure.
	Spared bool
}

// Claim returns what the experiment says that the design should do, such as "help and cost more".
func (d Design) Claim(e format.Experiment) string {
	claim := strings.ReplaceAll(string(d.Should), "-", " ")
	switch {
	case e.Price == nil || d.Costs == "":
		return claim
	case d.Costs == format.CostSame:
		return claim + " and cost the same"
	}
	return claim + " and cost " + string(d.Costs)
}

// Designs returns the designs of an experiment, starting with the control.
func Designs(e format.Experiment) (designs []Design) {
	for _, c := range e.Designs {
		designs = append(designs, Design{Candidate: c})
	}
	if designs != nil {
		return designs
	}

	return []Design{
		{Label: "healthy", Spared: true},
		{Label: e.Label, Should: format.EffectHarm},
	}
}

// Placebo is the name of the trial in which the control has only had its nodes restarted.
const Placebo = "placebo"

// PlaceboDesign says what is expected of the placebo.
func PlaceboDesign() Design {
	return Design{Label: Placebo, Should: format.EffectNone, Costs: format.CostSame}
}

// Trial is one failure against one design.
type Trial struct {
	// Design is the name of the trial's row.
	Design string `json:"design"`
	// Scaled names the services whose number of nodes differs from the design's, such as web=4.
	Scaled string `json:"scaled,omitempty"`
	Spared bool   `json:"spared,omitempty"`
	// Base is the row of the design that an edit has started from, or "". The trial is compared with that one, too.
	Base string `json:"base,omitempty"`

	// The steps start at Began, the window is from From to To, and the result is known at Ended. Each is zero
	// until it is known.
	Began time.Time `json:"began,omitzero"`
	From  time.Time `json:"from,omitzero"`
	To    time.Time `json:"to,omitzero"`
	Ended time.Time `json:"ended,omitzero"`

	// Faults are the IDs of the failure's own faults.
	Faults []string `json:"faults,omitempty"`
	// Spoilt is what has disturbed the trial, or "".
	Spoilt string `json:"spoilt,omitempty"`
	// Printed is the number that the experiment's command has printed.
	Printed *float64 `json:"printed,omitempty"`
	// Growing is true if the command has printed "at least" before the number.
	Growing bool `json:"growing,omitempty"`
	// Counts is the figure as it was shown while the trial ran.
	Counts []Count `json:"counts,omitempty"`
	// Replies are some responses of each workload that reads over HTTP.
	Replies map[string][]response.Reply `json:"replies,omitempty"`
	// Pricing is the measurement of the price. It is nil until that has begun.
	Pricing *Pricing `json:"pricing,omitempty"`
	Result

	// Paired is true if the control runs at the same time, so that a busy machine slows down both.
	Paired bool `json:"-"`
	// Healthy is a trial of the same design without the failure, or nil. Its harms count as this trial's.
	Healthy *Trial `json:"-"`
	// Wait is what the trial is waiting for, or nil. Repeats is how often it has been started again.
	Wait    *Wait `json:"-"`
	Repeats int   `json:"-"`
	// Left describes the faults and rates that the trial has left in the lab.
	Left string `json:"-"`
	// Seen are the Snapshots from the trial's preparation to its end.
	Seen []telemetry.Snapshot `json:"-"`
}

// Pricing is the part of a trial in which the price is measured: its window again, or a second phase. Its fields are
// those of a Trial. A Pricing that was reported is never changed.
type Pricing struct {
	Began   time.Time `json:"began,omitzero"`
	From    time.Time `json:"from,omitzero"`
	To      time.Time `json:"to,omitzero"`
	Faults  []string  `json:"faults,omitempty"`
	Printed *float64  `json:"printed,omitempty"`
	Growing bool      `json:"growing,omitempty"`
	// Problem is why a step or the command has failed, or what has disturbed the measurement. Otherwise it is "".
	Problem string `json:"problem,omitempty"`
}

// Count is the figure of a running trial at one time.
type Count struct {
	Time  time.Time `json:"time"`
	Value float64   `json:"value"`
}

// Result is what a trial has measured.
type Result struct {
	Value float64 `json:"value"`
	// Total is the measurement of the figure's total, or 0 if there is none.
	Total float64 `json:"total,omitempty"`
	// AtLeast is true if the value was still growing when the measurement ended.
	AtLeast bool `json:"at_least,omitempty"`
	// ClientLimit is true if a limit of ddsctl's client has delayed or dropped requests that the value is about.
	ClientLimit bool `json:"client_limit,omitempty"`
	// Noise is how far chance can have moved the value.
	Noise float64 `json:"noise"`
	// Requests is the number of requests that were due in the window, of which Failed have failed.
	Requests uint64 `json:"requests"`
	Failed   uint64 `json:"failed"`
	// Problem is why the trial proves nothing, or "".
	Problem string `json:"problem,omitempty"`

	// Service is what users have got in the window. It is nil if the trial was disturbed, or is of an earlier version.
	Service *Service `json:"service,omitempty"`
	// Onset is what they have got from the first step until the window. It is nil if there is no such time, or if the
	// failure was in place already.
	Onset *Service `json:"onset,omitempty"`
	// Checks are the results for the experiment's requirements, followed by those of its price.
	Checks []Check `json:"checks,omitempty"`
	// Price is the result for the experiment's price, or nil. It has a Service if it comes from a second phase.
	Price *Result `json:"price,omitempty"`
}

// Done reports whether the trial has ended.
func (t Trial) Done() bool { return !t.Ended.IsZero() }

// Valid reports whether the trial has ended with a measurement.
func (t Trial) Valid() bool { return t.Done() && t.Problem == "" }

// WasBusy reports whether a figure is missing because the machine was busy.
func (t Trial) WasBusy() bool { return t.Problem == hostload.Mark || t.priceProblem() == hostload.Mark }

func (t Trial) hasPrice() bool { return t.priceProblem() == "" }

func (t Trial) priceProblem() string {
	if t.Price == nil {
		return "it was not measured"
	}
	return t.Price.Problem
}

// Row returns the name of the trial's row. A design that the user has scaled gets one of its own.
func (t Trial) Row() string {
	if t.Scaled == "" {
		return t.Design
	}
	return t.Design + ", " + t.Scaled
}

// At returns a finished trial as it was at a time.
func (t Trial) At(now time.Time) Trial {
	if !now.Before(t.Ended) {
		return t
	}

	counts := t.Counts
	t.Ended, t.Result, t.Counts = time.Time{}, Result{}, nil
	for _, c := range counts {
		if !c.Time.After(now) {
			t.Counts = append(t.Counts, c)
		}
	}
	return t
}
