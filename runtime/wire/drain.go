package wire

import (
	"fmt"
	"time"
)

// This file defines how a wire takes its proxy out of a project's connections before it is removed.

// MethodDrain heals the faults on links, and streams an Event for each connection that cannot be handed back at once.
// It ends when no connection passes through the wire any more. Its argument is an Ask.
const MethodDrain = "wire.drain"

// DrainAsk is the argument of Method.
type DrainAsk struct {
	Limit time.Duration `json:"limit_ns"` // how long busy connections are awaited
}

// DrainFate is what happens to a connection.
type DrainFate string

// The fates. An awaited connection gets another Event only if it is reset.
const (
	Awaited      DrainFate = "awaited"
	ResetAltered DrainFate = "altered" // a fault has changed its bytes, so its ends cannot talk to each other directly
	ResetBusy    DrainFate = "busy"    // it was still busy at the limit
)

// DrainEvent is the fate of a connection from a caller to a server.
type DrainEvent struct {
	From     string    `json:"from"`
	FromPort uint16    `json:"from_port"`
	To       string    `json:"to"`
	ToPort   uint16    `json:"to_port"`
	Fate     DrainFate `json:"fate"`
}

// Connection names the connection, such as "app:41234 → db:3306".
func (e DrainEvent) Connection() string {
	return fmt.Sprintf("%s:%d → %s:%d", e.From, e.FromPort, e.To, e.ToPort)
}
