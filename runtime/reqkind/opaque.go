package reqkind

// This file names the protocols of connections whose content cannot be read.

// The protocols.
const (
	TLS             = "tls"
	UnknownProtocol = "unknown"
)

// IsOpaque reports whether a protocol is one of them.
func IsOpaque(protocol string) bool { return protocol == TLS || protocol == UnknownProtocol }
