package sandbox

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/egress"
)

// The files with the hosts of Allow and of Declare.
const (
	allowedFile  = "allowed-hosts"
	declaredFile = "declared-hosts"
)

// bridgeKey is the network that replaces the engine's default bridge.
const bridgeKey = "ddsctl-bridge"

// Allow lets all copies in the sandbox reach these hosts too. Call it before the first one is opened.
func (s Sandbox) Allow(hosts []string) error { return s.saveHosts(allowedFile, hosts) }

// Declare is like Allow, but the hosts replace those that each copy's own files declare.
func (s Sandbox) Declare(hosts []string) error { return s.saveHosts(declaredFile, hosts) }

func (s Sandbox) saveHosts(file string, hosts []string) error {
	if err := os.WriteFile(s.Path(file), []byte(strings.Join(hosts, "\n")), 0o600); err != nil {
		return fmt.Errorf("save the allowed hosts: %w", err)
	}
	return nil
}

// hostsIn returns the hosts of saveHosts, or the fallback if there is no such file.
func (s Sandbox) hostsIn(file string, fallback []string) ([]string, error) {
	text, err := os.ReadFile(s.Path(file))
	if errors.Is(err, fs.ErrNotExist) {
		return fallback, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the allowed hosts: %w", err)
	}
	return strings.Fields(string(text)), nil
}

// Close marks a copy as closed to the outside, except for the hosts that its files declare and those of Allow. It
// refuses a copy that could then reach a subnet that it has left.
func (s Sandbox) Close(project *types.Project, declared []string) error {
	declared, err := s.hostsIn(declaredFile, declared)
	if err != nil {
		return err
	}
	allowed, err := s.hostsIn(allowedFile, nil)
	if err != nil {
		return err
	}
	if err := egress.Close(project, slices.Concat(declared, allowed)); err != nil {
		return err
	}

	hosts, closed := egress.Allowed(project)
	if closed {
		keepLogsLocal(project)
	}

	for old := range s.Moved() {
		if !closed || slices.ContainsFunc(hosts, func(h egress.Host) bool { return h.Subnet.Overlaps(old) }) {
			cause := errors.New("its allowed hosts include that subnet, so ddsctl could not see whether it calls it")
			return egress.Moved([]string{old.String()}, cause)
		}
	}
	return nil
}

// keepLogsLocal replaces logging drivers with which the engine itself would send a copy's logs to another host.
func keepLogsLocal(project *types.Project) {
	local := []string{"", "json-file", "local", "none"}
	for name, service := range project.Services {
		if service.Logging != nil && !slices.Contains(local, service.Logging.Driver) {
			service.Logging = &types.LoggingConfig{Driver: "json-file"}
			project.Services[name] = service
		}
	}
}

// ownNetworks replaces each network with a new one. On a shared one, the copy would get the original's requests.
func (s Sandbox) ownNetworks(project *types.Project) (notes []string) {
	leaveDefaultBridge(project)

	for key, network := range project.Networks {
		if network.External {
			notes = append(notes, "the copy has its own network in place of "+network.Name)
		}

		network.Name, network.External = project.Name+"_"+key, false
		delete(network.DriverOpts, "com.docker.network.bridge.name")
		project.Networks[key] = network
	}
	return notes
}

// leaveDefaultBridge moves services from `network_mode: bridge`, which all projects share, to a network of the copy.
func leaveDefaultBridge(project *types.Project) {
	for name, service := range project.Services {
		if service.NetworkMode != "bridge" {
			continue
		}
		service.NetworkMode, service.Networks = "", map[string]*types.ServiceNetworkConfig{bridgeKey: nil}
		project.Services[name] = service

		if project.Networks == nil {
			project.Networks = types.Networks{}
		}
		project.Networks[bridgeKey] = types.NetworkConfig{}
	}
}
