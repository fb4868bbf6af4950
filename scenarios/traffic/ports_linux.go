package traffic

import (
	"fmt"
	"os"
	"path/filepath"
)

// noPortsTo returns the address to which a program on this machine, in a container or not, has used up its ports, or "".
// It sees into containers only if ddsctl runs as root.
func noPortsTo() string {
	low, high := uint64(32768), uint64(60999)
	if text, err := os.ReadFile("/proc/sys/net/ipv4/ip_local_port_range"); err == nil {
		_, _ = fmt.Sscan(string(text), &low, &high)
	}
	namespaces, _ := filepath.Glob("/proc/[0-9]*/ns/net")
	seen := map[string]bool{}
	for _, path := range append([]string{"/proc/self/ns/net"}, namespaces...) {
		namespace, err := os.Readlink(path)
		if err != nil || seen[namespace] { // a process that has ended, or that belongs to another user
			continue
		}
		seen[namespace] = true
		for _, name := range []string{"tcp", "tcp6"} {
			table, err := os.Open(filepath.Join(path, "../../net", name))
			if err != nil {
				continue
			}
			remote, ports := portsUsed(table, low, high)
			_ = table.Close()
			if uint64(ports) > (high-low+1)*9/10 {
				return remote
			}
		}
	}
	return ""
}
