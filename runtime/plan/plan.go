// Package plan compares the desired state of a lab with the actual one and returns the steps between them.
//
// It is pure: it reads no files and calls no engine. runtime/lifecycle executes the plans.
//
//	desired, err := plan.Want(plan.Spec{Lab: "sharded-redis", Project: project})
//	steps, err := plan.Make(desired, actual, plan.Options{})
//	fmt.Println(steps) // "create network lab_default", ...
package plan

import (
	"fmt"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/ready"
)

// Kind is the kind of a step.
type Kind string

// The kinds of steps.
const (
	CreateNetwork   Kind = "create network"
	RemoveNetwork   Kind = "remove network"
	CreateVolume    Kind = "create volume"
	RemoveVolume    Kind = "remove volume"
	RecordOptions   Kind = "record options in volume" // see engine.State.RevisionOf
	CreateContainer Kind = "create container"
	StartContainer  Kind = "start container"
	StopContainer   Kind = "stop container"
	ResumeContainer Kind = "resume container"
	RemoveContainer Kind = "remove container" // stops it first if it is running
	WaitReady       Kind = "wait"
)

// Step is a single operation. Index is its position in Plan.Steps, and After contains the indexes of the steps that
// must be finished first.
type Step struct {
	Index int
	Kind  Kind
	// Object is the name of the step's object. ID is its ID in the engine, or "" if the plan creates it.
	Object, ID string
	Service    string
	Number     int
	After      []int
	// Reason explains the step briefly if it is not obvious.
	Reason string
	// Grace is the grace period for stopping the container. nil means the container's own.
	Grace *time.Duration
	// Running reports whether the container of a StopContainer or RemoveContainer step is running.
	Running bool
	// Keeps contains the anonymous volumes that must outlive the step's container. If there are none, a RemoveContainer
	// step also deletes the volumes in Deletes.
	Keeps, Deletes []string
	// Replaces contains the earlier revisions, which a RecordOptions step removes.
	Replaces []string

	Network   *engine.NetworkSpec   // CreateNetwork
	Volume    *engine.VolumeSpec    // CreateVolume, RecordOptions
	Container *engine.ContainerSpec // CreateContainer, StartContainer, WaitReady
	Joins     []Join                // CreateContainer, WaitReady: the containers whose namespaces it shares
	Probes    []ready.Probe         // WaitReady
	OneShot   bool                  // WaitReady: until it exits with 0
	Ends      bool                  // WaitReady: an exit with 0 is its expected end
	Optional  bool                  // a failure is a warning
	Restarts  bool                  // WaitReady: an exit is not final
	// Revive reports whether the container of a WaitReady step was already running before, so that it may be started
	// once more if it exits: a killed command may have asked the engine to stop it.
	Revive bool
}

// Join is a namespace of another container: ID if that container already exists, otherwise the Container that the plan
// creates.
type Join struct {
	Share
	Container, ID string
}

// Changes reports whether the step changes anything in the engine.
func (s Step) Changes() bool { return s.Kind != WaitReady }

// String describes the step.
func (s Step) String() string {
	text := string(s.Kind) + " " + s.Object
	if s.Kind == WaitReady {
		text = "wait until " + s.Object + " is ready"
		if s.OneShot {
			text = "wait until " + s.Object + " is done"
		}
	}
	if s.Reason != "" {
		text += " (" + s.Reason + ")"
	}
	return text
}

// Change is the overall effect of a plan on a container, a network or a volume.
type Change string

// The changes.
const (
	Created   Change = "created"
	Recreated Change = "recreated"
	Started   Change = "started"
	Restarted Change = "restarted"
	Resumed   Change = "resumed"
	Removed   Change = "removed"
	Unchanged Change = "unchanged"
)

// Outcome is the effect of the plan on one object, with the reason.
type Outcome struct {
	Kind    string `json:"kind"` // engine.KindContainer, ...
	Name    string `json:"name"`
	Service string `json:"service,omitempty"`
	Change  Change `json:"change"`
	Reason  string `json:"reason,omitempty"`
}

// Plan contains the steps, in an order in which they could be executed one by one, and their outcomes.
type Plan struct {
	Steps    []Step
	Outcomes []Outcome
	Warnings []string
}

// Empty reports whether the plan changes nothing. It may still contain steps that wait.
func (p Plan) Empty() bool {
	for _, s := range p.Steps {
		if s.Changes() {
			return false
		}
	}
	return true
}

// String returns one line for each step that changes something, and for each volume that is deleted with a container.
func (p Plan) String() string {
	var b strings.Builder
	for _, s := range p.Steps {
		if s.Changes() {
			fmt.Fprintln(&b, s)
		}
		for _, name := range s.Deletes {
			fmt.Fprintf(&b, "%s %s (anonymous, in %s)\n", RemoveVolume, name, s.Object)
		}
	}
	return b.String()
}

func (p *Plan) add(s Step) int {
	s.Index = len(p.Steps)
	p.Steps = append(p.Steps, s)
	return s.Index
}

func (p *Plan) outcome(kind, name, service string, change Change, reason string) {
	p.Outcomes = append(p.Outcomes, Outcome{kind, name, service, change, reason})
}
