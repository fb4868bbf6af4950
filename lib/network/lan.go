package network

import (
	"net"
	"os"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// This file finds the addresses at which others in the same room can reach this machine.

// LANAddresses returns the addresses of this machine, the best one for other machines first. It leaves out all those of
// loopback devices, on which WSL puts one that looks like a network's.
func LANAddresses() []net.IP {
	devices, _ := net.Interfaces() // without any, only this machine can connect
	return addressesOf(devices, (*net.Interface).Addrs)
}

// virtual matches the devices of container engines and virtual machines.
var virtual = lazyre.New(`(?i)^(docker|br-|bridge|podman|cni|virbr|veth|vmnet|vmware|vbox|virtualbox)`)

// addressesOf returns the IPv4 and then the IPv6 addresses of connected network cards, and then those of VPNs.
func addressesOf(devices []net.Interface, list func(*net.Interface) ([]net.Addr, error)) []net.IP {
	var four, six, tunnels []net.IP
	for _, d := range devices {
		if d.Flags&net.FlagLoopback != 0 || d.Flags&net.FlagRunning == 0 || virtual.MatchString(d.Name) {
			continue
		}

		addresses, _ := list(&d) // the next device may do
		for _, a := range addresses {
			switch network, ok := a.(*net.IPNet); {
			case !ok || !network.IP.IsGlobalUnicast():
			case d.Flags&net.FlagPointToPoint != 0:
				tunnels = append(tunnels, network.IP)
			case network.IP.To4() != nil:
				four = append(four, network.IP)
			default:
				six = append(six, network.IP)
			}
		}
	}
	return slices.Concat(four, six, tunnels)
}

// LANWarning returns why other machines may not reach any of the Addresses, with the remedy, or "".
func LANWarning() string {
	kernel, _ := os.ReadFile("/proc/sys/kernel/osrelease") // only Linux has it
	return warningFor(string(kernel), os.Getenv("WSL_DISTRO_NAME"))
}

// warningFor needs both signs of WSL, because sudo drops the variable, and a custom kernel can have any name.
func warningFor(kernel, distribution string) string {
	if distribution == "" && !strings.Contains(strings.ToLower(kernel), "microsoft") {
		return ""
	}
	return "WSL hides this address. Use a tunnel and `--url`, or `networkingMode=mirrored` in `.wslconfig` " +
		"and an open firewall. That mode can hide a lab's ports."
}
