//go:build linux

package agent

import (
	"log/slog"
	"net/netip"

	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/capture"
)

// LoopbackHandlers returns the only method of a helper that has joined the network namespace of several nodes: it
// reports the requests on the loopback interface. All ends have the same name, because the addresses do not tell the
// nodes apart.
func LoopbackHandlers(log *slog.Logger) control.Handlers {
	const name = "loopback"
	engineDNS := netip.AddrFrom4([4]byte{127, 0, 0, 11})
	reader := capture.NewReader(log)
	reader.SetScope(capture.Scope{Loopback: true, Names: func(_, server netip.AddrPort) (from, to string, ok bool) {
		return name, name, server.Addr() != engineDNS
	}})
	return control.Handlers{linkreport.Method: control.Stream(reader.Stream)}
}
