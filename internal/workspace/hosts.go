package workspace

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/spelling"
)

// HostsOf returns the names by which a lab's containers reach each other, sorted and in lower case.
func HostsOf(lab *labs.Lab) (hosts []string) {
	for name, service := range lab.Project.Services {
		hosts = append(hosts, name, service.ContainerName, service.Hostname)
		for _, network := range service.Networks {
			if network != nil {
				hosts = append(hosts, network.Aliases...)
			}
		}
		for number := 1; number <= service.GetScale() && service.GetScale() > 1; number++ {
			hosts = append(hosts, fmt.Sprintf("%s-%d", name, number))
		}
	}

	hosts = strings.Fields(strings.ToLower(strings.Join(hosts, " ")))
	slices.Sort(hosts)
	return slices.Compact(hosts)
}

// UnknownHost returns the error for a name that is not among the hosts of a lab.
func UnknownHost(lab, host string, hosts []string) error {
	if near := spelling.Nearest(host, hosts); near != "" {
		return fmt.Errorf("%s has no service %q; did you mean %q?", lab, host, near)
	}
	return fmt.Errorf("%s has no service %q", lab, host)
}

// MisspeltHosts returns a warning for each target whose host is nearly one of the lab's. Any other host may be outside
// the lab. lab can be nil.
func MisspeltHosts(lab *labs.Lab, targets []string) (warnings []string) {
	if lab == nil {
		return nil
	}

	hosts := HostsOf(lab)
	for _, text := range targets {
		target, err := workload.ParseTarget(text)
		host := strings.ToLower(target.Host)
		isReplica := slices.Contains(hosts, strings.TrimSuffix(strings.TrimRight(host, "0123456789"), "-"))
		if err == nil && !slices.Contains(hosts, host) && !isReplica && spelling.Nearest(host, hosts) != "" {
			warnings = append(warnings, UnknownHost(lab.Slug, host, hosts).Error())
		}
	}
	return warnings
}
