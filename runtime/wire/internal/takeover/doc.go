// Package takeover puts the wire's proxy into TCP connections between nodes, and takes it out again (docs/adr/0014).
//
// The packets of a link with a fault on requests wait in a kernel queue. At the first one that begins a request, the
// package creates two sockets in the middle of the connection (TCP_REPAIR). Each has the address, port and sequence
// numbers of one end, and talks to the other. Neither end notices, whether its connection is new or old. After the
// fault, the two sockets disappear, and the ends talk to each other again.
package takeover
