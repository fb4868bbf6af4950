// Package script reads scenario files. A scenario is a timeline of traffic and faults on a lab, with expectations:
//
//	version: 1
//	title: A shard is lost
//	lab: sharded-redis
//	phases:
//	  - {name: steady, for: 10s}
//	  - name: loss
//	    for: 10s
//	    steps:
//	      - {name: kill, inject: [kill, redis-2]}
//	  - name: recovery
//	    for: 10s
//	    steps:
//	      - {name: heal, heal: all}
//	expect:
//	  - p99 < 50ms during steady
//	  - errors > 15% between kill and heal
//	  - errors < 0.1% after heal within 5s
//
// Files are read strictly. Every error has a file, line and column. This includes expectations that do not compile or
// that use unknown phases or steps.
package script

import (
	_ "embed"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/figure"
	"github.com/ddsctl/ddsctl/scenarios/history/drive"
)

// Version is the version of the format that this package reads.
const Version = 1

// Scenario is the contents of a scenario file.
type Scenario struct {
	// Version is the version of this format: 1.
	Version int `json:"version" yaml:"version" jsonschema:"required,enum=1"`
	// Title is the title of the scenario.
	Title string `json:"title" yaml:"title" jsonschema:"required,minLength=1"`
	// Summary explains in one or two sentences what the scenario shows.
	Summary string `json:"summary,omitempty" yaml:"summary,omitempty"`
	// Lab is the lab for the scenario: the name of a lab in the catalogue, or a folder relative to this file.
	Lab string `json:"lab" yaml:"lab" jsonschema:"required,minLength=1"`
	// Variant is the variant of the lab. Default: the one that is running, or else the lab without a variant.
	Variant string `json:"variant,omitempty" yaml:"variant,omitempty"`
	// Seed determines random choices: random targets, and the seeds of workloads without one. Default: 1.
	Seed uint64 `json:"seed,omitempty" yaml:"seed,omitempty"`
	// Workloads replace the lab's own traffic.
	Workloads []workload.Spec `json:"workloads,omitempty" yaml:"workloads,omitempty"`
	// Settle is how long all nodes must be ready without faults before the first phase starts. Default: 2s.
	Settle workload.Duration `json:"settle,omitempty" yaml:"settle,omitempty"`
	// Phases are the parts of the run, one after another.
	Phases []Phase `json:"phases" yaml:"phases" jsonschema:"required"`
	// Histories are recorded by separate clients during the run, and checked after it.
	Histories []drive.Spec `json:"histories,omitempty" yaml:"histories,omitempty"`
	// Expect lists the expectations, in the language of expectations.
	Expect []string `json:"expect,omitempty" yaml:"expect,omitempty" names:"expectation"`
	// Figures draw values that are measured in several phases against the parameter in which the phases differ.
	Figures []figure.Spec `json:"figures,omitempty" yaml:"figures,omitempty"`
	// Compare runs the scenario once for each entry, and shows the runs side by side in the report.
	Compare []Compare `json:"compare,omitempty" yaml:"compare,omitempty"`

	places       *strict.Places
	expectations []expect.Expectation
}

// Phase is a named part of the run.
type Phase struct {
	// Name is the name of the phase in expectations.
	Name string `json:"name" yaml:"name" jsonschema:"required,pattern=^[a-z][a-z0-9_-]*$"`
	// For is the length of the phase.
	For workload.Duration `json:"for" yaml:"for" jsonschema:"required"`
	// Until ends the phase early when this condition is met.
	Until string `json:"until,omitempty" yaml:"until,omitempty" names:"condition"`
	// Traffic changes workloads when the phase starts.
	Traffic []Traffic `json:"traffic,omitempty" yaml:"traffic,omitempty"`
	// Steps are carried out during the phase, in the order of the file.
	Steps []Step `json:"steps,omitempty" yaml:"steps,omitempty"`
}

// Step is an action. It has exactly one key besides name, at, when, within and invariant.
type Step struct {
	// Name is the name for the time of the step in expectations.
	Name string `json:"name,omitempty" yaml:"name,omitempty" jsonschema:"pattern=^[a-z][a-z0-9_-]*$"`
	// At is the time of the step, since the start of the phase. Default: immediately after the previous step.
	At workload.Duration `json:"at,omitempty" yaml:"at,omitempty"`
	// When is a condition to wait for, such as errors > 5% for 3s.
	When string `json:"when,omitempty" yaml:"when,omitempty" names:"condition"`
	// Within is the timeout of when. After it, the step is skipped, and the verdict of the run is at best unknown.
	// Default: the end of the phase. It is also the timeout of until and await (default: 1m). Without when, it is how
	// long a command is repeated until it has the expected result.
	Within workload.Duration `json:"within,omitempty" yaml:"within,omitempty"`
	// Inject contains the arguments of `ddsctl fault inject`, such as [kill, redis-2]. With --random, the run's seed
	// determines the target.
	Inject []string `json:"inject,omitempty" yaml:"inject,omitempty" names:"fault"`
	// Heal is all or true, or the name of the step whose faults are healed.
	Heal string `json:"heal,omitempty" yaml:"heal,omitempty" jsonschema:"oneof_type=string;boolean"`
	// Traffic changes a workload.
	Traffic *Traffic `json:"traffic,omitempty" yaml:"traffic,omitempty"`
	// Scale changes the number of nodes of services.
	Scale map[string]int `json:"scale,omitempty" yaml:"scale,omitempty" names:"service"`
	// Run runs a command in a node.
	Run *Command `json:"run,omitempty" yaml:"run,omitempty"`
	// Invariant names what the command of run checks, such as: no order is charged twice. The first step with this text
	// only measures, and later ones fail if the result has become worse.
	Invariant string `json:"invariant,omitempty" yaml:"invariant,omitempty"`
	// Wait is a time to wait.
	Wait workload.Duration `json:"wait,omitempty" yaml:"wait,omitempty"`
	// Until is a condition to wait for, such as errors < 1% for 3s. The step fails if it is not met in time.
	Until string `json:"until,omitempty" yaml:"until,omitempty" names:"condition"`
	// Send lets one more user of a workload act, also if it is paused. The step does not wait for the response.
	Send *format.Send `json:"send,omitempty" yaml:"send,omitempty"`
	// Await waits until the latest fault on requests has hit one (hit) or holds one (held), or until all requests of
	// send have ended (response). In later faults, {caller} stands for the node whose request was hit.
	// success is like response, but fails if one of the requests has failed. usual learns what users get until
	// the first fault, and afterwards fails if they get less, or if a node has exited. answer accepts an error, but
	// fails if a user gets no response in time, or a misleading one. whole is like answer, but also fails if a
	// success is shorter than usual.
	Await string `json:"await,omitempty" yaml:"await,omitempty" jsonschema:"enum=hit,enum=held,enum=response,enum=success,enum=usual,enum=answer,enum=whole"` //nolint:lll // a tag cannot be wrapped
	// MaxHits makes a step with await: hit fail if the fault has hit more requests than this.
	MaxHits int `json:"max_hits,omitempty" yaml:"max_hits,omitempty" jsonschema:"minimum=1"`
	// Release heals the faults on requests, so that held requests and responses go on. Other faults stay.
	Release bool `json:"release,omitempty" yaml:"release,omitempty"`
}

// Traffic changes a running workload.
type Traffic struct {
	// Workload is the name of the workload. Default: all workloads.
	Workload string `json:"workload,omitempty" yaml:"workload,omitempty" names:"workload"`
	// Rate is the new rate in requests per second.
	Rate *float64 `json:"rate,omitempty" yaml:"rate,omitempty" jsonschema:"minimum=0"`
	// Arrival is the new arrival process.
	Arrival *workload.Arrival `json:"arrival,omitempty" yaml:"arrival,omitempty"`
	// Pause pauses the workload if it is true, and resumes it if it is false.
	Pause *bool `json:"pause,omitempty" yaml:"pause,omitempty"`
	// Keys replaces the distribution of keys.
	Keys *workload.Keys `json:"keys,omitempty" yaml:"keys,omitempty"`
	// Mix replaces the mix of operations.
	Mix []workload.Operation `json:"mix,omitempty" yaml:"mix,omitempty"`

	variables map[string]string // of Mix
}

// Change returns the change for the traffic client.
func (t Traffic) Change() workload.Change {
	return workload.Change{Rate: t.Rate, Arrival: t.Arrival, Pause: t.Pause, Mix: t.Mix, Keys: t.Keys, Variables: t.variables}
}

// Command is a command that runs in a node. It has the fields of format.Command, and converts to it.
type Command struct {
	// Node is the name of the node, such as redis-1.
	Node string `json:"node" yaml:"node" jsonschema:"required" names:"target"`
	// Run is the command with its arguments. It does not run in a shell.
	Run []string `json:"run" yaml:"run" jsonschema:"required"`
	// User is the user that runs the command. Default: the container's user.
	User string `json:"user,omitempty" yaml:"user,omitempty"`
	// Timeout is the maximum duration of the command. Default: 10s.
	Timeout workload.Duration `json:"timeout,omitempty" yaml:"timeout,omitempty"`
	// Exit is the expected exit code. Default: 0.
	Exit int `json:"exit,omitempty" yaml:"exit,omitempty" jsonschema:"minimum=0,maximum=255"`
	// Match is a regular expression (RE2) that the output must match. With number, its first group is the number.
	Match string `json:"match,omitempty" yaml:"match,omitempty"`
	// Number is the range in which the output, a number, must be.
	Number *format.Range `json:"number,omitempty" yaml:"number,omitempty"`
}

// Compare is one of several runs to compare.
type Compare struct {
	// Name is the name of the run in the report.
	Name string `json:"name" yaml:"name" jsonschema:"required,minLength=1"`
	// Variant is the variant of the lab.
	Variant string `json:"variant,omitempty" yaml:"variant,omitempty"`
	// Expect lists expectations for this run, in addition to those for all runs.
	Expect []string `json:"expect,omitempty" yaml:"expect,omitempty" names:"expectation"`
}

// comments contains the doc comments of the format's types; `go test ./scenarios/script -update` rewrites them.
//
//go:embed comments.json
var comments []byte

// SchemaID is the identifier of the schema.
const SchemaID = "https://ddsctl.dev/schema/scenario.json"

// Schema returns the JSON Schema of a scenario file, for editors.
func Schema() ([]byte, error) { return strict.Schema(&Scenario{}, SchemaID, "a scenario", comments) }

//go:generate go test -run ^TestTheCommentsAreThoseOfTheTypes$ . -update
