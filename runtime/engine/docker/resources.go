package docker

import (
	"maps"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/moby/moby/api/types/blkiodev"
	"github.com/moby/moby/api/types/container"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// qualifiedDevice matches a device of the Container Device Interface, such as nvidia.com/gpu=all.
var qualifiedDevice = lazyre.New(`^[[:alnum:]][\w.-]*/[[:alnum:]][\w.-]*=`)

// resources returns the service's limits. `deploy.resources` applies if the short keys are not set.
func resources(s types.ServiceConfig) container.Resources {
	r := container.Resources{
		CPUShares: s.CPUShares, CPUPeriod: s.CPUPeriod, CPUQuota: s.CPUQuota, CPURealtimePeriod: s.CPURTPeriod,
		CPURealtimeRuntime: s.CPURTRuntime, CpusetCpus: s.CPUSet, NanoCPUs: int64(float64(s.CPUS) * 1e9), CgroupParent: s.CgroupParent,
		Memory: int64(s.MemLimit), MemoryReservation: int64(s.MemReservation), MemorySwap: int64(s.MemSwapLimit),
		DeviceCgroupRules: s.DeviceCgroupRules,
	}
	if s.PidsLimit != 0 {
		limit := s.PidsLimit
		r.PidsLimit = &limit
	}
	if s.MemSwappiness != 0 {
		swappiness := int64(s.MemSwappiness)
		r.MemorySwappiness = &swappiness
	}
	if s.OomKillDisable {
		disable := true
		r.OomKillDisable = &disable
	}
	if s.Deploy != nil {
		if limits := s.Deploy.Resources.Limits; limits != nil {
			if r.NanoCPUs == 0 {
				r.NanoCPUs = int64(float64(limits.NanoCPUs) * 1e9)
			}
			if r.Memory == 0 {
				r.Memory = int64(limits.MemoryBytes)
			}
			if r.PidsLimit == nil && limits.Pids != 0 {
				pids := limits.Pids
				r.PidsLimit = &pids
			}
		}
		if reservations := s.Deploy.Resources.Reservations; reservations != nil && r.MemoryReservation == 0 {
			r.MemoryReservation = int64(reservations.MemoryBytes)
		}
	}
	limitDisks(&r, s.BlkioConfig)
	r.DeviceRequests = deviceRequests(s)
	for _, d := range s.Devices {
		if qualifiedDevice.MatchString(d.Source) {
			r.DeviceRequests = append(r.DeviceRequests, container.DeviceRequest{Driver: "cdi", DeviceIDs: []string{d.Source}})
			continue
		}
		r.Devices = append(r.Devices, container.DeviceMapping{PathOnHost: d.Source, PathInContainer: d.Target, CgroupPermissions: d.Permissions})
	}
	r.Ulimits = ulimits(s.Ulimits)
	return r
}

func ulimits(limits map[string]*types.UlimitsConfig) (list []*container.Ulimit) {
	for _, name := range slices.Sorted(maps.Keys(limits)) {
		u := limits[name]
		soft, hard := u.Soft, u.Hard
		if u.Single != 0 {
			soft, hard = u.Single, u.Single
		}
		list = append(list, &container.Ulimit{Name: name, Soft: int64(soft), Hard: int64(hard)})
	}
	return list
}

// deviceRequests returns the GPUs and other devices that the engine chooses.
func deviceRequests(s types.ServiceConfig) []container.DeviceRequest {
	wanted := slices.Clone(s.Gpus)
	for i := range wanted {
		wanted[i].Capabilities = append(slices.Clone(wanted[i].Capabilities), "gpu")
	}
	if s.Deploy != nil && s.Deploy.Resources.Reservations != nil {
		wanted = append(wanted, s.Deploy.Resources.Reservations.Devices...)
	}
	var requests []container.DeviceRequest
	for _, d := range wanted {
		requests = append(requests, container.DeviceRequest{Driver: d.Driver, Count: int(d.Count), DeviceIDs: d.IDs,
			Capabilities: [][]string{d.Capabilities}, Options: d.Options})
	}
	return requests
}

func limitDisks(r *container.Resources, limits *types.BlkioConfig) {
	if limits == nil {
		return
	}
	r.BlkioWeight = limits.Weight
	for _, d := range limits.WeightDevice {
		r.BlkioWeightDevice = append(r.BlkioWeightDevice, &blkiodev.WeightDevice{Path: d.Path, Weight: d.Weight})
	}
	throttled := func(devices []types.ThrottleDevice) (list []*blkiodev.ThrottleDevice) {
		for _, d := range devices {
			list = append(list, &blkiodev.ThrottleDevice{Path: d.Path, Rate: uint64(d.Rate)})
		}
		return list
	}
	r.BlkioDeviceReadBps, r.BlkioDeviceWriteBps = throttled(limits.DeviceReadBps), throttled(limits.DeviceWriteBps)
	r.BlkioDeviceReadIOps, r.BlkioDeviceWriteIOps = throttled(limits.DeviceReadIOps), throttled(limits.DeviceWriteIOps)
}
