// Package sharing finds out whether a container engine sees the files of this machine. An engine in a virtual machine
// only sees the folders that are shared with it, and a remote one sees none. In place of any other folder, it mounts an
// empty one without a word.
package sharing

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// Runner is an engine that can run a container to its end.
type Runner interface {
	RunContainer(ctx context.Context, spec engine.ContainerSpec, stdout, stderr io.Writer) (int, error)
}

// Probe looks at paths from inside a container. The container has to run, because desktop engines only share a folder
// when a container starts.
type Probe struct {
	Engine  Runner
	Address string // of the engine
	Image   string // the ID of ddsctl/node
}

// Engine is a container engine or a cluster.
type Engine interface {
	Address() string
}

// WithProbe calls use, unless the engine is a cluster, which mounts nothing of this machine.
func WithProbe(ctx context.Context, e Engine, use func(Probe)) error {
	containers, ok := e.(interface {
		Runner
		supply.Engine
	})
	if !ok {
		return nil
	}

	supplier := supply.New(containers, supply.Options{Address: e.Address()})
	release, err := supplier.Hold(ctx)
	if err != nil {
		return err
	}
	defer release()

	const node = images.Prefix + images.Node
	ids, err := supplier.Ensure(ctx, []supply.Request{{Ref: node}}, nil)
	if err != nil {
		return err
	}

	use(Probe{Engine: containers, Address: e.Address(), Image: ids[node]})
	return nil
}

// question is a path with some of the files that this machine has there.
type question struct {
	Path   string        `json:"path"`
	Sample []SampledFile `json:"sample"`
	// Sockets asks whether the path is free of sockets instead.
	Sockets bool `json:"sockets,omitempty"`

	kind engine.MountKind // "" for a bind mount
}

// Answer is the program in the Probe's container. It prints a finding for each question.
func Answer(ctx context.Context, w io.Writer, text string) error {
	var questions []question
	if err := json.Unmarshal([]byte(text), &questions); err != nil {
		return fmt.Errorf("read the question: %w", err)
	}

	findings := make([]Finding, len(questions))
	for i, q := range questions {
		if q.Sockets {
			findings[i] = lookForSockets(ctx, q.Path)
		} else {
			findings[i] = Look(q.Path, q.Sample)
		}
	}
	return json.NewEncoder(w).Encode(findings)
}

// ask returns a finding for each question. It creates no folder on the engine's machine.
func (p Probe) ask(ctx context.Context, questions []question) ([]Finding, error) {
	findings, err := p.run(ctx, questions)
	switch {
	case !diagnosis.LacksMountSource(err):
		return findings, err
	case len(questions) == 1:
		return []Finding{Nothing}, nil
	}

	for _, q := range questions { // the engine only names the first path that it lacks
		one, err := p.ask(ctx, []question{q})
		if err != nil {
			return nil, err
		}
		findings = append(findings, one...)
	}
	return findings, nil
}

func (p Probe) run(ctx context.Context, questions []question) (findings []Finding, err error) {
	spec := engine.ContainerSpec{Name: "ddsctl-look-" + strings.ToLower(rand.Text()[:8]), NetworkMode: "none"}
	inside := make([]question, len(questions))
	for i, q := range questions {
		inside[i] = question{Path: "/mounts/" + strconv.Itoa(i), Sample: q.Sample, Sockets: q.Sockets}
		kind := cmp.Or(q.kind, engine.MountBind)
		mount := engine.Mount{Kind: kind, Source: q.Path, Target: inside[i].Path, ReadOnly: true}
		spec.Mounts = append(spec.Mounts, mount)
	}
	text, err := json.Marshal(inside)
	if err != nil {
		return nil, err
	}

	s := &spec.Service
	s.Image, s.Command, s.User = p.Image, []string{"node", "look", string(text)}, "0:0"
	s.CapDrop, s.CapAdd = []string{"ALL"}, []string{"DAC_OVERRIDE"} // for folders that only their owner may read

	var out, said bytes.Buffer
	code, err := p.Engine.RunContainer(ctx, spec, &out, &said)
	if err != nil {
		return nil, err
	}
	if err := json.Unmarshal(out.Bytes(), &findings); err != nil || len(findings) != len(questions) {
		return nil, fmt.Errorf("the check ended with exit code %d: %q", code, strings.TrimSpace(said.String()))
	}
	return findings, nil
}
