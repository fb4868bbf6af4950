package reqkind

import "strings"

// This file recognizes the requests that do no work for users: health checks, metrics and heartbeats.

var names = []string{
	"health", "healthz", "healthy", "healthcheck", "ready", "readyz", "readiness", "livez", "liveness", "metrics",
	"probing", "ping", "heartbeat", "leasekeepalive",
}

// IsBackground reports whether an operation checks on a server or keeps a session alive, instead of asking for work.
func IsBackground(operation string) bool {
	operation = strings.TrimSuffix(operation, "/")
	last := operation[strings.LastIndexByte(operation, '/')+1:]
	for _, name := range names {
		if len(last) == len(name) && strings.EqualFold(last, name) {
			return true
		}
	}
	return strings.HasSuffix(operation, "Health/Check")
}
