package copies

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

const (
	// minCPUShare is the fraction of one core that a container must get. It gets at least half of one while each core
	// has one other task.
	minCPUShare = 0.4
	// cpuSamples is how many samples in a row must be too low. Other work that ends sooner does no harm.
	cpuSamples      = 20
	cpuSampleLength = time.Second
	// minPreemption is the time between two readings of the clock from which something else has had the core.
	minPreemption = 500 * time.Microsecond
)

// LacksCPU reports whether other work leaves so little CPU time to containers that no measurement would count. It
// measures in a container, because the engine may run on another machine, and because the kernel divides CPU time among
// groups of processes. That takes one sample on an idle machine. In a cluster, it reports false.
func LacksCPU(ctx context.Context, e Engine, box sandbox.Sandbox, show func(engine.ImageProgress)) (bool, error) {
	containers, ok := e.(runner)
	if !ok {
		return false, nil
	}
	spec, err := containerFor(box, "cpu-share")
	if err != nil {
		return false, err
	}

	var share float64
	err = withImage(ctx, containers, spec, show, func(spec engine.ContainerSpec) error {
		var printed, complaints strings.Builder
		code, err := containers.RunContainer(ctx, spec, &printed, &complaints)
		if err != nil {
			return err
		}
		if share, err = strconv.ParseFloat(strings.TrimSpace(printed.String()), 64); err != nil {
			return unfinished(spec, code, complaints.String())
		}
		return nil
	})
	if err != nil {
		return false, fmt.Errorf("measure the machine's load: %w", err)
	}
	return share < minCPUShare, nil
}

// CPUShare is the program in the container of LacksCPU. It keeps one core busy, and returns the fraction of the time in
// which it ran: in the first sample that is high enough, or else in the last one. now is time.Now.
func CPUShare(ctx context.Context, now func() time.Time) (share float64) {
	for range cpuSamples {
		if share = sampleCPU(now); share >= minCPUShare || ctx.Err() != nil {
			break
		}
	}
	return share
}

func sampleCPU(now func() time.Time) (share float64) {
	var ran time.Duration
	began := now()
	last := began
	for last.Sub(began) < cpuSampleLength {
		next := now()
		if step := next.Sub(last); step < minPreemption {
			ran += step
		}
		last = next
	}
	return ran.Seconds() / last.Sub(began).Seconds()
}
