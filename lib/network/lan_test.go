package network

import (
	"fmt"
	"net"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheRoomGetsTheAddressOfTheWiFi(t *testing.T) {
	devices := []net.Interface{
		{Name: "lo", Flags: net.FlagRunning | net.FlagLoopback},
		{Name: "eth0"},
		{Name: "docker0", Flags: net.FlagRunning},
		{Name: "tun0", Flags: net.FlagRunning | net.FlagPointToPoint},
		{Name: "wlan0", Flags: net.FlagRunning},
	}
	assigned := map[string][]string{
		"lo":      {"127.0.0.1", "10.255.255.254"}, // as under WSL 2
		"eth0":    {"192.0.2.1"},
		"docker0": {"192.0.2.2"},
		"tun0":    {"192.0.2.3"},
		"wlan0":   {"fe80::7", "2001:db8::7", "192.0.2.7"},
	}
	list := func(d *net.Interface) (all []net.Addr, _ error) {
		for _, text := range assigned[d.Name] {
			all = append(all, &net.IPNet{IP: net.ParseIP(text)})
		}
		return all, nil
	}

	assert.Equal(t, "[192.0.2.7 2001:db8::7 192.0.2.3]", fmt.Sprint(addressesOf(devices, list)))
	assert.Empty(t, addressesOf(devices[:3], list))
}

func TestOnlyWSLGetsAWarning(t *testing.T) {
	assert.Contains(t, warningFor("5.15.167.4-microsoft-standard-WSL2\n", ""), "networkingMode=mirrored")
	assert.Regexp(t, "networkingMode=mirrored.*firewall.*hide a lab's ports", warningFor("6.6.0-custom\n", "Ubuntu"))
	assert.Empty(t, warningFor("6.8.0-1021-azure\n", ""))
}
