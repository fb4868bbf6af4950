package work

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Call is one kind of request from one service to another. Services that can do each other's work share one name.
type Call struct {
	From string `json:"from"`
	To   string `json:"to"`
	// Name is the operation with its table or key, such as "SELECT jobs". It is "" for all calls on the link.
	Name string `json:"call,omitempty"`
}

// Link returns the Call that stands for all calls between the same services.
func (c Call) Link() Call { return Call{From: c.From, To: c.To} }

// IsLink reports whether c stands for all calls between its services.
func (c Call) IsLink() bool { return c.Name == "" }

func (c Call) String() string {
	if c.IsLink() {
		return c.From + " -> " + c.To
	}
	return c.From + " -> " + c.To + " (" + c.Name + ")"
}

// Compare orders calls by name. A link comes before its single calls.
func (c Call) Compare(other Call) int {
	return cmp.Or(cmp.Compare(c.From, other.From), cmp.Compare(c.To, other.To), cmp.Compare(c.Name, other.Name))
}

// The commands with which a client opens, tests and resets a connection, or brackets other commands.
var (
	sqlSession = []string{
		"BEGIN", "START", "COMMIT", "END", "ROLLBACK", "SET", "RESET", "SHOW", "USE", "DISCARD", "DEALLOCATE", "QUERY",
	}
	sessionCommands = map[string][]string{
		"postgresql": sqlSession,
		"mysql":      sqlSession,
		"redis":      {"HELLO", "AUTH", "CLIENT", "SELECT", "COMMAND", "INFO", "READONLY", "CLUSTER", "ECHO", "QUIT"},
		"kafka":      {"APIVERSIONS", "METADATA", "FINDCOORDINATOR", "JOINGROUP", "SYNCGROUP"},
	}
)

// isWork reports whether a request is more than a health check, a keep-alive or the upkeep of a connection.
func isWork(e telemetry.Exchange) bool {
	command, _, _ := strings.Cut(strings.ToUpper(e.Operation), " ")
	isSession := slices.Contains(sessionCommands[e.Protocol], command) || strings.HasSuffix(e.Name, "(no table)")
	return !isSession && !reqkind.IsBackground(e.Operation)
}

// isUnnamed reports whether the name of a request was sent before the link was read, as that of a prepared statement.
func isUnnamed(e telemetry.Exchange) bool {
	return e.Operation == "EXECUTE" || strings.HasSuffix(e.Name, "(unknown table)") ||
		reqkind.NeedsReconnect(e.Operation)
}

// nameOf returns the name of a request, or "" if it has none.
func nameOf(e telemetry.Exchange) string {
	if isUnnamed(e) || reqkind.IsOpaque(e.Protocol) || e.Operation == "connect" {
		return ""
	}
	return cmp.Or(e.Name, e.Operation)
}

// The sizes of TCP packets without data, in bytes.
const (
	ackSize = 52
	synSize = 60
)

// carriesData reports whether a link has carried more than acknowledgements, keep-alive probes and attempts to connect
// since an earlier Snapshot.
func carriesData(earlier, l telemetry.Link) bool {
	sent, replies := rise(earlier.Forward, l.Forward), rise(earlier.Backward, l.Backward)
	if l.Protocol == "udp" {
		return sent.Packets > 0
	}
	if l.Protocol != "tcp" || replies.Packets == 0 {
		return false
	}

	hasReply := replies.Bytes > ackSize*(replies.Packets-1)+synSize
	isAccepted := sent.Bytes > synSize*sent.Packets && replies.Bytes >= ackSize*replies.Packets // a reset is smaller
	return hasReply || isAccepted
}

// rise returns by how much the counters of a flow have risen. One that has started again has not.
func rise(earlier, now telemetry.LinkFlow) telemetry.LinkFlow {
	return telemetry.LinkFlow{
		Packets: now.Packets - min(earlier.Packets, now.Packets), Bytes: now.Bytes - min(earlier.Bytes, now.Bytes),
	}
}
