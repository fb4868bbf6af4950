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

	"github.com/ddsctl/ddsctl/labs/code/origin"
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
	Address() string
	RemoveContainer(ctx context.Context, id string) error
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
	text, err := json.Marshal(j)
	if err != nil {
		return nil, err
	}
	spec, err := containerFor(box, "files", string(text))
	if err != nil {
		return nil, err
	}
	spec.Mounts, spec.Service.User = mounts, "0:0"
	spec.Service.CapAdd = []string{"CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "SETFCAP"}

	var r *result
	err = withImage(ctx, containers, spec, nil, func(spec engine.ContainerSpec) (err error) {
		r, err = runJob(ctx, containers, spec, show)
		return err
	})
	if err != nil {
		return nil, err
	}
	return r.Report, r.err()
}

// withImage calls run with a container that has ddsctl's own image. show may be nil.
func withImage(ctx context.Context, e runner, spec engine.ContainerSpec, show func(engine.ImageProgress),
	run func(engine.ContainerSpec) error,
) error {
	images := supply.New(e, supply.Options{Address: e.Address()})
	release, err := images.Hold(ctx)
	if err != nil {
		return err
	}
	defer release()
	ids, err := images.Ensure(ctx, []supply.Request{{Ref: helper.DefaultImage}}, show)
	if err != nil {
		return err
	}

	spec.Service.Image = ids[helper.DefaultImage]
	if err = run(spec); err != nil { // it may go on, and keep its volumes from being removed
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), removalTimeout)
		defer cancel()
		_ = e.RemoveContainer(ctx, spec.Name) // it is also removed with its sandbox
	}
	return err
}

// containerFor returns a container without a network or capabilities that runs a role of `ddsctl node`.
func containerFor(box sandbox.Sandbox, role string, args ...string) (spec engine.ContainerSpec, err error) {
	if spec.Labels, err = labelsIn(box); err != nil {
		return spec, err
	}

	spec.Name, spec.NetworkMode = box.Name(filesProject)+"-"+strings.ToLower(rand.Text()[:8]), "none"
	spec.Labels[engine.LabelService] = role

	s := &spec.Service
	s.Command, s.ReadOnly = append([]string{"node", role}, args...), true
	s.CapDrop, s.SecurityOpt = []string{"ALL"}, []string{"no-new-privileges:true"}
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
		err = unfinished(spec, code, complaints.String())
	}
	return r, err
}

// unfinished returns the error for a container that has exited without printing its result.
func unfinished(spec engine.ContainerSpec, code int, complaints string) error {
	first, _, _ := strings.Cut(complaints, "\n")
	return fmt.Errorf("the container %s exited with code %d before it had finished: %q", spec.Name, code, first)
}
