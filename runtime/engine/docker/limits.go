package docker

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"strings"

	"github.com/containerd/errdefs"
	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/client"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// cpuPeriod is the kernel's default period for a CPU quota, in microseconds.
const cpuPeriod = 100_000

// minQuota is the kernel's lowest CPU quota, in microseconds. A limit that would need less gets a longer period.
const minQuota = 1000

// unlimited is the highest memory limit of the kernel, in whole pages.
const unlimited = math.MaxInt64 / 4096 * 4096

// anySwap allows any amount of swap.
const anySwap = -1

// UpdateContainer changes the limits of a container, running or not. They survive a restart.
func (c *Client) UpdateContainer(ctx context.Context, id string, r engine.Resources) error {
	resources := container.Resources{PidsLimit: r.PidsLimit}
	if r.PidsLimit != nil && *r.PidsLimit == 0 {
		none := int64(-1)
		resources.PidsLimit = &none
	}
	if r.NanoCPUs != nil {
		if err := c.limitCPUs(ctx, id, *r.NanoCPUs, &resources); err != nil {
			return err
		}
	}
	if r.MemoryBytes != nil {
		if resources.Memory = *r.MemoryBytes; resources.Memory == 0 {
			resources.Memory = unlimited // for the API, zero means "no change", and the minimum is 6 MB
		}
		resources.MemorySwap = anySwap
		if *r.MemoryBytes > 0 && r.SwapBytes != nil && *r.SwapBytes != anySwap {
			resources.MemorySwap = *r.MemoryBytes + *r.SwapBytes // the API limits their sum
		} else if err := c.liftSwapLimit(ctx, id); err != nil {
			return err
		}
	}
	_, err := c.api.ContainerUpdate(ctx, id, client.ContainerUpdateOptions{Resources: &resources})
	if errdefs.IsNotFound(err) && strings.HasSuffix(err.Error(), "Not Found") { // the API does not have this call
		return hint.Wrap(fmt.Errorf("change the limits of container %s: %w by this engine", short(id), errors.ErrUnsupported),
			"Podman before 5 cannot change the limits of a container that runs; the faults cpu and memory need Docker, or a later Podman")
	}
	return c.wrap(err, "change the limits of container %s", short(id))
}

// liftSwapLimit lets a container swap any amount at once. The engine only stores anySwap for the next start, and until
// then the kernel would refuse a memory limit above the old sum of memory and swap.
func (c *Client) liftSwapLimit(ctx context.Context, id string) error {
	inspected, err := c.api.ContainerInspect(ctx, id, client.ContainerInspectOptions{})
	if err != nil {
		return c.wrap(err, "inspect container %s", short(id))
	}
	host := inspected.Container.HostConfig
	if host == nil || swapOf(host.Memory, host.MemorySwap) == anySwap {
		return nil
	}
	lifted := container.Resources{Memory: host.Memory, MemorySwap: unlimited}
	_, err = c.api.ContainerUpdate(ctx, id, client.ContainerUpdateOptions{Resources: &lifted})
	return c.wrap(err, "change the limits of container %s", short(id))
}

// swapOf returns the swap that a container may use, from its limits for memory and for the sum of both.
func swapOf(memory, sum int64) int64 {
	switch {
	case memory == 0 || sum < 0:
		return anySwap
	case sum == 0: // the engine's default
		return memory
	}
	return sum - memory
}

// limitCPUs sets a CPU limit in the form that the container already has, because an engine refuses to change from CPUs to a quota or back.
// A container without a limit gets a quota, which can be removed again with -1. A number of CPUs cannot: for the API, zero means "no change", and
// a quota of -1 beside it lasts only until the next start. "No limit" is then written as all of the engine's CPUs.
func (c *Client) limitCPUs(ctx context.Context, id string, nano int64, into *container.Resources) error {
	inspected, err := c.api.ContainerInspect(ctx, id, client.ContainerInspectOptions{})
	if err != nil {
		return c.wrap(err, "inspect container %s", short(id))
	}
	if host := inspected.Container.HostConfig; host != nil && takesQuota(host) {
		into.CPUQuota, into.CPUPeriod = quotaFor(nano, host.Resources)
		return nil
	}
	if nano > 0 && nano*cpuPeriod/1e9 < minQuota {
		err := fmt.Errorf("limit container %s to less than 0.01 cores: %w", short(id), errors.ErrUnsupported)
		return hint.Wrap(err, "use at least 0.01, or remove `cpus` from the service in compose.yaml")
	}
	into.NanoCPUs = nano
	if nano == 0 {
		all, err := c.allCPUs(ctx)
		if err != nil {
			return err
		}
		into.NanoCPUs = all
	}
	return nil
}

// takesQuota reports whether a container's CPU limit is changed as a quota. Podman reports a limit in both forms, but
// ignores a new number of CPUs.
func takesQuota(host *container.HostConfig) bool { return host.NanoCPUs <= 0 || host.CPUQuota > 0 }

// quotaFor returns the quota and the period for a CPU limit. A period of 0 leaves the container's own unchanged.
func quotaFor(nano int64, has container.Resources) (quota, period int64) {
	usual := cmp.Or(has.CPUPeriod, cpuPeriod)
	if lengthened := has.CPUQuota == minQuota && usual > cpuPeriod; lengthened {
		usual, period = cpuPeriod, cpuPeriod
	}
	quota = nano * usual / 1e9
	switch {
	case nano == 0:
		return -1, period
	case quota < minQuota:
		return minQuota, (minQuota*1e9 + nano - 1) / nano // rounded up, so that the limit is not exceeded
	}
	return quota, period
}

// lacksCPULimits reports whether the engine says that it cannot limit the CPU time of a container.
func (c *Client) lacksCPULimits(ctx context.Context) bool {
	info, err := c.systemInfo(ctx) // the next call reports an engine that does not respond
	return err == nil && !info.CPUCfsQuota
}

// allCPUs returns the engine's number of CPUs, in billionths.
func (c *Client) allCPUs(ctx context.Context) (int64, error) {
	info, err := c.systemInfo(ctx)
	if err != nil {
		return 0, c.wrap(err, "ask the engine how many CPUs it has")
	}
	return int64(info.NCPU) * 1e9, nil
}

// limits returns a container's limits in billionths of a CPU and in bytes, or 0 for no limit. A limit of all CPUs counts as none.
func (c *Client) limits(ctx context.Context, host *container.HostConfig) (nanoCPUs, memory int64, err error) {
	nanoCPUs, memory = max(0, host.NanoCPUs), max(0, host.Memory) // Podman reports a lifted limit as negative
	if memory >= unlimited {
		memory = 0
	}
	if nanoCPUs == 0 && host.CPUQuota > 0 {
		period := host.CPUPeriod
		if period == 0 {
			period = cpuPeriod
		}
		nanoCPUs = host.CPUQuota * 1e9 / period
	}
	if nanoCPUs >= 1e9 {
		all, err := c.allCPUs(ctx)
		if err != nil {
			return 0, 0, err
		}
		if nanoCPUs >= all {
			nanoCPUs = 0
		}
	}
	return nanoCPUs, memory, nil
}
