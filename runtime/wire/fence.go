package wire

import (
	"crypto/sha256"
	"encoding/base32"
	"net/netip"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/egress"
)

// FenceAction is what `ddsctl node fence` does with a fence: the rules that close a private copy (ADR 16).
type FenceAction string

// The actions.
const (
	FenceClose  FenceAction = "close" // creates the rules, or replaces them and keeps their counters
	FenceRead   FenceAction = "read"
	FenceRemove FenceAction = "remove"
)

// FenceAsk is the argument of `ddsctl node fence`, as JSON.
type FenceAsk struct {
	Action  FenceAction   `json:"action"`
	Project string        `json:"project"`
	Allowed []egress.Host `json:"allowed,omitempty"`
}

// FenceReply is the output of `ddsctl node fence`, as JSON.
type FenceReply struct {
	Unresolved []string  `json:"unresolved,omitempty"` // allowed names that have no address
	Refused    []Refused `json:"refused,omitempty"`
}

// Refused is a counter of a fence.
type Refused struct {
	From     netip.Addr `json:"from"`
	TTL      uint8      `json:"ttl"` // with which the packets were sent
	To       netip.Addr `json:"to"`
	Port     uint16     `json:"port"`
	Protocol string     `json:"protocol"`
	Count    uint64     `json:"count"`
}

// FencePrefix returns what the names of a closed project's bridges begin with. Its fence applies to all of these, so
// it can exist before them.
func FencePrefix(project string) string { return "br-" + shortHash(project, 7) }

// FencedBridge returns the name for the bridge of a closed project's network. It has the maximum length of 15 bytes.
func FencedBridge(project, network string) string {
	return FencePrefix(project) + shortHash(network, 5)
}

// shortHash returns a hash whose first letter is no hexadecimal digit, unlike those in the names of Docker's bridges.
func shortHash(text string, length int) string {
	sum := sha256.Sum256([]byte(text))
	return "x" + strings.ToLower(base32.StdEncoding.EncodeToString(sum[:]))[:length-1]
}
