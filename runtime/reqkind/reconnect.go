package reqkind

import "strings"

// This file makes open HTTP/2 connections, such as gRPC channels, reconnect without failing a call.
//
// The operations on a connection that was open before its packets were read have no names, because its headers refer to
// earlier ones. Every fault on requests asks such a connection to reconnect at its next request, so a fault that hits
// nothing is enough.

// NeedsReconnect reports whether an operation, as `ddsctl tap` prints it, has no name because its connection is too
// old.
func NeedsReconnect(operation string) bool { return strings.HasSuffix(operation, "(unknown)") }

// ReconnectFault returns the arguments of `ddsctl fault inject` that make the channels of links such as "api->bank"
// reconnect. Keep reading requests, inject the fault, cause a call on each link, and heal the fault. That call appears
// twice: refused and without a name, and then repeated by its caller. All later calls have names.
func ReconnectFault(links ...string) []string {
	words := append([]string{"request"}, links...)
	return append(words, "--action", "pieces", "--operation", "ddsctl.Reconnect/None")
}
