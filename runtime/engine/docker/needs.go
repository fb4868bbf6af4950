package docker

import (
	"fmt"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/moby/moby/client/pkg/versions"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// checkVersion returns an error if the container has a setting that an engine with this API version would silently ignore.
func checkVersion(spec engine.ContainerSpec, api string) error {
	s := spec.Service
	network := func(has func(a engine.Attachment) bool) bool { return slices.ContainsFunc(spec.Networks, has) }
	volume := func(has func(v types.ServiceVolumeConfig) bool) bool { return slices.ContainsFunc(s.Volumes, has) }
	for _, need := range []struct {
		used                bool
		key, since, release string
	}{
		{len(s.Annotations) > 0, "annotations", "1.43", "24"},
		{network(func(a engine.Attachment) bool { return a.MACAddress != "" }), "mac_address", "1.44", "25"},
		{volume(func(v types.ServiceVolumeConfig) bool {
			return v.Bind != nil && (v.Bind.Recursive == "writable" || v.Bind.Recursive == "readonly")
		}), "volumes.bind.recursive", "1.44", "25"},
		{volume(func(v types.ServiceVolumeConfig) bool { return v.Volume != nil && v.Volume.Subpath != "" }),
			"volumes.volume.subpath", subpathsSince, "26"},
		{network(func(a engine.Attachment) bool { return a.GatewayPriority != 0 }), "networks.gw_priority", "1.48", "28"},
		{network(func(a engine.Attachment) bool { return a.Interface != "" }), "networks.interface_name", "1.49", "28.1"},
		{s.Umask != nil, "umask", "1.56", "29.8"},
	} {
		if need.used && versions.LessThan(strings.TrimPrefix(api, "v"), need.since) {
			return hint.Wrap(fmt.Errorf("%s needs Docker %s (API %s), and this engine has API %s", need.key, need.release, need.since, api),
				"update the engine, or remove %s from service %s", need.key, s.Name)
		}
	}
	return nil
}
