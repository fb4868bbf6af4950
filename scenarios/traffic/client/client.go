// Package client is the traffic client of a lab: the node that generates its traffic, and the API through which the
// host controls it.
//
// Inside the lab:
//
//	role, err := client.New(client.Options{Workloads: specs})
//	err = control.Serve(ctx, listener, role.Handlers()) // while role.Run(ctx) runs
//
// On the host:
//
//	c := client.Dial(connection) // a *control.Client
//	err = c.Set(ctx, "shop", workload.Change{Rate: &rate})
package client

import (
	"context"
	"encoding/json"
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
)

// The methods of a traffic client, besides telemetry.MethodTraffic. Their arguments and results are those of the
// Client's methods.
const (
	MethodStart   = "traffic.start"
	MethodStop    = "traffic.stop"
	MethodSet     = "traffic.set"
	MethodShow    = "traffic.show"
	MethodMeasure = "traffic.measure"
	MethodRestore = "traffic.restore"
)

// StartAsk is the argument of MethodStart.
type StartAsk struct {
	// Names are workloads of the lab to start. If both Names and Workloads are empty, all workloads start that are
	// neither manual nor running.
	Names []string `json:"names,omitempty"`
	// Workloads are new workloads. A new workload replaces a running one with the same name.
	Workloads []workload.Spec `json:"workloads,omitempty"`
	// Inputs are those of the Workloads, in the same order.
	Inputs []workload.Inputs `json:"inputs,omitempty"`
	// Rows are the digests of the CSV files that were sent in pieces, by the index of their workload.
	Rows map[int]string `json:"rows,omitempty"`
}

// StopAsk is the argument of MethodStop.
type StopAsk struct {
	Names []string `json:"names,omitempty"` // empty for all
	// Withdraw makes the lab's own workloads among them manual, so that MethodRestore does not start them again.
	Withdraw bool `json:"withdraw,omitempty"`
}

// SetAsk is the argument of MethodSet.
type SetAsk struct {
	Name   string          `json:"name,omitempty"` // "" for all running workloads
	Change workload.Change `json:"change"`
	// Variables are those of the Change.
	Variables map[string]string `json:"variables,omitempty"`
}

// ShowAsk is the argument of MethodShow.
type ShowAsk struct {
	Series bool `json:"series,omitempty"` // include one point per second in the reports
	Failed bool `json:"failed,omitempty"` // include the first failed responses
	Pieces bool `json:"pieces,omitempty"` // replace large CSV files with their digests
}

// MeasureAsk is the argument of MethodMeasure.
type MeasureAsk struct {
	Names  []string      `json:"names,omitempty"` // empty for all running workloads
	Length time.Duration `json:"length_ns"`
}

// Idle is the state of a workload that has not been started.
const Idle traffic.State = "idle"

// Status describes one workload of a client.
type Status struct {
	Workload workload.Spec `json:"workload"` // including changes since its start, and secrets: print it Redacted
	State    traffic.State `json:"state"`
	// Own reports whether the workload belongs to the lab, as opposed to one that was started later.
	Own    bool            `json:"own"`
	Error  string          `json:"error,omitempty"`  // why the preparations failed
	Report *traffic.Report `json:"report,omitempty"` // since its start, or of the time that Measure waited
	// ArrivalChanged reports whether one of the lab's own workloads runs at a different rate than the lab declares.
	ArrivalChanged bool `json:"arrival_changed,omitempty"`
	// Now is the traffic in the last window, if the workload is running.
	Now *telemetry.Traffic `json:"now,omitempty"`
	// FailedResponses is set by ShowFailed.
	FailedResponses []traffic.FailedResponse `json:"failed_responses,omitempty"`
}

// packedStatus is a Status on its way to the host. It keeps the Inputs of the workload, so that it can be started again.
type packedStatus struct {
	Status
	Inputs workload.Inputs `json:"inputs,omitzero"`
	Rows   string          `json:"rows,omitempty"` // digest of a CSV file that is not in Inputs
}

// Caller is the part of control.Client that the Client uses.
type Caller interface {
	Call(ctx context.Context, method string, args, reply any) error
	Stream(ctx context.Context, method string, args any) iter.Seq2[json.RawMessage, error]
}

// Client controls a lab's traffic client. It is safe for concurrent use.
type Client struct {
	to      Caller
	rows    *rowFiles
	secrets *redact.Filter
}

// Dial returns a Client that uses a connection, usually a *control.Client. The caller still has to close the
// connection.
func Dial(to Caller) *Client { return &Client{to: to, rows: &rowFiles{}, secrets: &redact.Filter{}} }

// Start starts new workloads. A new workload replaces a running one with the same name.
func (c *Client) Start(ctx context.Context, specs ...workload.Spec) ([]Status, error) {
	if len(specs) == 0 {
		return nil, nil
	}
	ask, err := c.pack(ctx, specs)
	if err != nil {
		return nil, err
	}
	return c.start(ctx, ask)
}

// pack returns the argument for workloads. It sends large CSV files ahead.
func (c *Client) pack(ctx context.Context, specs []workload.Spec) (StartAsk, error) {
	for _, spec := range specs {
		spec.AddSecrets(c.secrets)
	}

	ask := StartAsk{Workloads: specs, Rows: map[int]string{}}
	hasInputs := func(s workload.Spec) bool { return s.Inputs.CSV != "" || len(s.Inputs.Variables) > 0 }
	if !slices.ContainsFunc(specs, hasInputs) {
		return ask, nil
	}
	for i, spec := range specs {
		if len(spec.Inputs.CSV) > pieceSize {
			digest, err := c.putRows(ctx, spec.Inputs.CSV)
			if err != nil {
				return ask, err
			}
			ask.Rows[i] = digest
			spec.Inputs.CSV = ""
		}
		ask.Inputs = append(ask.Inputs, spec.Inputs)
	}
	return ask, nil
}

// StartOwn starts workloads of the lab by name, such as manual ones or ones that were stopped. Without names, it starts
// all workloads that are neither manual nor running.
func (c *Client) StartOwn(ctx context.Context, names ...string) ([]Status, error) {
	return c.start(ctx, StartAsk{Names: names})
}

func (c *Client) start(ctx context.Context, ask StartAsk) ([]Status, error) {
	return c.statuses(ctx, MethodStart, ask)
}

// Stop stops the named workloads, or all without names, and returns their final status.
func (c *Client) Stop(ctx context.Context, names ...string) ([]Status, error) {
	return c.statuses(ctx, MethodStop, StopAsk{Names: names})
}

// Withdraw is like Stop, but Restore does not start the workloads again.
func (c *Client) Withdraw(ctx context.Context, names ...string) ([]Status, error) {
	return c.statuses(ctx, MethodStop, StopAsk{Names: names, Withdraw: true})
}

// Set changes a running workload, or all of them if name is empty.
func (c *Client) Set(ctx context.Context, name string, change workload.Change) ([]Status, error) {
	change.WithMix(workload.Spec{}).AddSecrets(c.secrets)
	return c.statuses(ctx, MethodSet, SetAsk{Name: name, Change: change, Variables: change.Variables})
}

// Show returns every workload with its report, sorted by name. If series is set, the reports include one point per
// second.
func (c *Client) Show(ctx context.Context, series bool) ([]Status, error) {
	return c.show(ctx, ShowAsk{Series: series})
}

// ShowFailed is like Show with series, and also returns the first failed responses of each kind.
func (c *Client) ShowFailed(ctx context.Context) ([]Status, error) {
	return c.show(ctx, ShowAsk{Series: true, Failed: true})
}

func (c *Client) show(ctx context.Context, ask ShowAsk) ([]Status, error) {
	var packed []packedStatus
	ask.Pieces = true
	if err := c.to.Call(ctx, MethodShow, ask, &packed); err != nil {
		return nil, err
	}
	all := make([]Status, len(packed))
	for i, p := range packed {
		if p.Rows != "" {
			var err error
			if p.Inputs.CSV, err = c.getRows(ctx, p.Rows); err != nil {
				return nil, err
			}
		}
		all[i] = p.Status
		all[i].Workload.Inputs = p.Inputs
		all[i].Workload.AddSecrets(c.secrets)
	}
	return c.filtered(all), nil
}

// Measure waits for about the given time. It returns the named workloads, or all running ones, with reports of that time only.
func (c *Client) Measure(ctx context.Context, length time.Duration, names ...string) ([]Status, error) {
	return c.statuses(ctx, MethodMeasure, MeasureAsk{Names: names, Length: length})
}

// Restore restores the lab's own traffic to what it was when the lab started.
func (c *Client) Restore(ctx context.Context) error { return c.to.Call(ctx, MethodRestore, nil, nil) }

// Watch yields the traffic of every running workload, about twice a second, until the caller leaves the loop.
func (c *Client) Watch(ctx context.Context) iter.Seq2[[]telemetry.Traffic, error] {
	return func(yield func([]telemetry.Traffic, error) bool) {
		for item, err := range c.to.Stream(ctx, telemetry.MethodTraffic, nil) {
			var all []telemetry.Traffic
			if err == nil {
				if err = json.Unmarshal(item, &all); err != nil {
					err = fmt.Errorf("traffic: %w", err)
				}
			}
			if !yield(all, err) || err != nil {
				return
			}
		}
	}
}
