package copies

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"

	"github.com/ddsctl/ddsctl/labs/origin"
	"github.com/ddsctl/ddsctl/lib/filetree"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/owner"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// filesProject is the project of the containers that work on a sandbox's files. Like a copy, it has the sandbox's
// suffix, so it is removed with the copies.
const filesProject = "ddsctl-files"

// The paths of a job's mounts.
const (
	fromPath = "/from"
	toPath   = "/to"
)

// runner is an engine that runs a single command in a new container. A cluster is none.
type runner interface {
	supply.Engine
	RunContainer(ctx context.Context, spec engine.ContainerSpec, stdout, stderr io.Writer) (int, error)
}

// runAsRoot does a job in a short-lived container without a network, where it can read and write the files of all
// users in some mounts. show is only called for a copy.
func runAsRoot(ctx context.Context, e Engine, box sandbox.Sandbox, mounts []engine.Mount, j job, show func(Progress)) (
	filetree.Report, error,
) {
	containers, ok := e.(runner)
	if !ok {
		return nil, errors.New("that is not supported in a cluster")
	}
	images := supply.New(containers, supply.Options{Address: e.Address()})
	release, err := images.Hold(ctx)
	if err != nil {
		return nil, err
	}
	defer release()
	ids, err := images.Ensure(ctx, []supply.Request{{Ref: helper.DefaultImage}}, nil)
	if err != nil {
		return nil, err
	}

	spec, err := containerFor(box, j)
	if err != nil {
		return nil, err
	}
	spec.Service.Image, spec.Mounts = ids[helper.DefaultImage], mounts

	r, err := runJob(ctx, containers, spec, show)
	if err != nil { // it may go on, and keep its volumes from being removed
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), removalTimeout)
		defer cancel()
		_ = e.RemoveContainer(ctx, spec.Name) // it is also removed with its sandbox
		return nil, err
	}
	return r.Report, r.err()
}

func containerFor(box sandbox.Sandbox, j job) (spec engine.ContainerSpec, err error) {
	text, err := json.Marshal(j)
	if err != nil {
		return spec, err
	}
	if spec.Labels, err = labelsIn(box); err != nil {
		return spec, err
	}

	spec.Name, spec.NetworkMode = box.Name(filesProject)+"-"+strings.ToLower(rand.Text()[:8]), "none"
	spec.Labels[engine.LabelService] = "files"

	s := &spec.Service
	s.Command, s.User, s.ReadOnly = []string{"node", "files", string(text)}, "0:0", true
	s.CapDrop, s.CapAdd = []string{"ALL"}, []string{"CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "SETFCAP"}
	s.SecurityOpt = []string{"no-new-privileges:true"}
	return spec, nil
}

// labelsIn returns the labels of an object that is removed with a sandbox, but belongs to none of its copies.
func labelsIn(box sandbox.Sandbox) (map[string]string, error) {
	options, err := origin.Asked{Sandbox: box.Path()}.Words()
	return owner.Current().Mark(map[string]string{
		engine.LabelProject: box.Name(filesProject), engine.LabelLab: filesProject, engine.LabelOptions: options,
	}), err
}

// runJob runs the container of a job, and returns the result that it has printed.
func runJob(ctx context.Context, e runner, spec engine.ContainerSpec, show func(Progress)) (*result, error) {
	var r *result
	var reading sync.WaitGroup
	output, stdout := io.Pipe()
	reading.Go(func() {
		for messages := json.NewDecoder(output); ; {
			var m message
			if err := messages.Decode(&m); err != nil {
				_ = output.CloseWithError(err)
				return
			}

			r = m.Result
			if m.Progress != nil {
				show(*m.Progress)
			}
		}
	})

	var complaints strings.Builder
	code, err := e.RunContainer(ctx, spec, stdout, &complaints)
	_ = stdout.Close()
	reading.Wait()

	if err == nil && r == nil {
		first, _, _ := strings.Cut(complaints.String(), "\n")
		err = fmt.Errorf("the container %s exited with code %d before it had finished: %q", spec.Name, code, first)
	}
	return r, err
}
