package workbench

import (
	"net"
	"runtime"
	"strings"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/ready"
)

// Waiter returns what waits for a restarted node. It connects directly if the engine is on this machine.
func Waiter(e workspace.Engine) *ready.Waiter {
	var options ready.Options
	if runtime.GOOS == "linux" && strings.HasPrefix(e.Address(), "unix://") {
		options.Dialer = &net.Dialer{}
	}
	return ready.New(e, options)
}
