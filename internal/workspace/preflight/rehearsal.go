// Package preflight tries inside the engine what the first start of a lab needs: the base image from its registry, disk
// space, Debian's mirror, a new network and a published port. It removes its containers and its network. The base image
// stays for the first lab, because a second pull would count against the registry's limit.
package preflight

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"

	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/doctor"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// The names of the checks.
const (
	checkBase     = "base image"
	checkRegistry = "registry"
	checkDisk     = "disk"
	checkMirror   = "Debian mirror"
	checkNetwork  = "new network"
	checkPort     = "published port"
)

// Run returns the result of each check. An error means that something could not be removed afterwards.
func Run(ctx context.Context, e Engine, show func(engine.ImageProgress)) ([]doctor.Result, error) {
	base, registry, err := provideBase(ctx, e, show)
	s := newSite(e)
	const noBase = "it needs the base image"
	disk, mirror, port := skipped(checkDisk, noBase), skipped(checkMirror, noBase), skipped(checkPort, noBase)
	if errors.Is(err, diagnosis.FullDisk) {
		disk = doctor.Result{Check: checkDisk, State: doctor.Failed, Text: diagnosis.FullDisk.Text}
	}
	var building sync.WaitGroup
	if err == nil {
		building.Go(func() { disk, mirror = s.tryBuild(ctx) })
	}
	network := passed(checkNetwork, "the engine has free addresses for a lab")
	if refused := s.createNetwork(ctx); refused != nil {
		network, port = problem(checkNetwork, doctor.Failed, refused), skipped(checkPort, "it needs a new network")
	} else if err == nil {
		port = s.tryPort(ctx)
	}
	building.Wait()
	return []doctor.Result{base, registry, disk, mirror, network, port}, s.remove(ctx)
}

// provideBase gets the base image as a first start does.
func provideBase(
	ctx context.Context, e Engine, show func(engine.ImageProgress),
) (base, registry doctor.Result, err error) {
	puller := &pullRecorder{Engine: e}
	images := supply.New(puller, supply.Options{Address: e.Address()})
	base = passed(checkBase, supply.Base+" is available")
	if _, err = images.Ensure(ctx, []supply.Request{{Ref: supply.Base}}, show); err != nil {
		base = problem(checkBase, doctor.Failed, err)
	}
	return base, puller.result(), err
}

// pullRecorder is an engine that remembers how its last pull went.
type pullRecorder struct {
	Engine
	asked bool
	err   error
}

func (p *pullRecorder) PullImage(ctx context.Context, ref string, progress func(engine.ImageProgress)) error {
	p.asked, p.err = true, nil
	err := p.Engine.PullImage(ctx, ref, func(step engine.ImageProgress) {
		if step.Text == diagnosis.ExpiredLogin.Text {
			p.err = diagnosis.ExpiredLogin.Explain(errors.New("the image was pulled without it"))
		}
		progress(step)
	})
	switch {
	case err != nil && ctx.Err() != nil:
		p.err = context.Cause(ctx)
	case err != nil:
		p.err = diagnosis.Registry(err)
	}
	return err
}

// result is never worse than a warning, because the base image may have another source.
func (p *pullRecorder) result() doctor.Result {
	switch {
	case !p.asked:
		return skipped(checkRegistry, "not asked, because nothing had to be pulled")
	case errors.Is(p.err, diagnosis.FullDisk):
		return skipped(checkRegistry, "it needs disk space")
	case p.err != nil:
		return problem(checkRegistry, doctor.Warning, p.err)
	}
	return passed(checkRegistry, "pulled "+supply.Base)
}

// Explain measures the engine's disk after a failed build, and adds the result to the error if the disk is full. The
// messages of apt are then often about signatures or downloads. It returns all other errors as they are.
func Explain(ctx context.Context, client any, err error) error {
	e, ok := client.(Engine)
	if !ok || ctx.Err() != nil || !mayHideFullDisk(err) {
		return err
	}
	s := newSite(e)
	defer func() { _ = s.remove(ctx) }() // `ddsctl doctor --fix` finds what is left
	if _, _, found := s.startBuilder(ctx); errors.Is(found, diagnosis.FullDisk) {
		return diagnosis.FullDisk.Explain(fmt.Errorf("%w: %w", found, err))
	}
	return err
}

func mayHideFullDisk(err error) bool {
	_, ofBuild := errors.AsType[supply.BuildError](err)
	return ofBuild && !errors.Is(err, diagnosis.FullDisk)
}

func passed(check, text string) doctor.Result {
	return doctor.Result{Check: check, State: doctor.OK, Text: text}
}

func skipped(check, why string) doctor.Result {
	return doctor.Result{Check: check, State: doctor.Skipped, Text: why}
}

func problem(check string, state doctor.State, err error) doctor.Result {
	text := strings.Join(strings.Fields(err.Error()), " ") // it is a cell of a table
	return doctor.Result{Check: check, State: state, Text: text, Next: doctor.NextStep(err)}
}
