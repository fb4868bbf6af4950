package proxy

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"unicode"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// matches reports whether a request has the rule's operation.
func (r *Rule) matches(q request) bool {
	counts := r.fault.Nth > 0 || r.fault.First > 0
	if counts && reqkind.IsBackground(q.operation) && !r.namesCheck(q.operation) {
		return false // a health check would use up the few requests that the user wants to break
	}
	if q.setsUp && (counts || r.fault.Action == wire.ActionDuplicate) && !r.namesSetUp() {
		return false // so would a handshake, and repeating it has no effect
	}
	switch {
	case r.operation == nil, r.operation.Matches(q.operation):
		return true
	case q.query != "" && strings.Contains(r.fault.Operation, "?"):
		return r.operation.Matches(q.operation + q.query)
	}
	byName := r.byName && q.name != "" && r.operation.Matches(q.name)
	return byName || q.detailed != "" && r.operation.Matches(q.detailed)
}

// namesSetUp reports whether the rule's operation would ask for a handshake that it matches, instead of for everything.
func (r *Rule) namesSetUp() bool { return r.operation != nil && !r.operation.Matches("other request") }

// namesCheck reports whether the rule's operation asks for a health check, instead of including it by a wildcard.
func (r *Rule) namesCheck(check string) bool {
	if r.operation == nil {
		return false
	}
	words := strings.FieldsFunc(r.fault.Operation, func(c rune) bool { return !unicode.IsLetter(c) })
	sibling := check[:strings.LastIndexByte(strings.TrimSuffix(check, "/"), '/')+1] + "other"
	return slices.ContainsFunc(words, reqkind.IsBackground) || !r.operation.Matches(sibling)
}

// whyForeign returns the reason why no request in a protocol can have the rule's operation, or "". The caller holds the
// mutex.
func (r *Rule) whyForeign(name string) string {
	if r.operation == nil || !r.oneServer {
		return ""
	}
	why, known := r.foreign[name]
	if !known {
		if advice := r.adviceFor(name); advice != "" {
			why = fmt.Sprintf("no request on this link can have the operation %q: %s", r.fault.Operation, advice)
		}
		if r.foreign == nil {
			r.foreign = map[string]string{}
		}
		r.foreign[name] = why
	}
	return why
}

// adviceFor describes the operations of a protocol if the rule's cannot be one of them. Otherwise it returns "".
// HTTP and gRPC count as one protocol, because many servers have both.
func (r *Rule) adviceFor(name string) string {
	pattern := r.fault.Operation
	first, rest, _ := strings.Cut(strings.ToUpper(pattern), " ")
	switch name {
	case "postgresql", "mysql":
		if !r.canBeSQL() {
			return "in SQL, it is the verb of a statement, with or without its table, such as COMMIT or 'INSERT orders'"
		}
	case "redis":
		if strings.Contains(first, "/") || first != http.MethodGet && slices.Contains(methods, first) {
			return "in Redis, it is a command, such as SET"
		}
	default:
		address, _, _ := strings.Cut(pattern, "?")
		hasPath := strings.ContainsAny(pattern, "/*") && (rest == "" || strings.ContainsAny(rest[:1], "/*{"))
		if first != http.MethodConnect && (!hasPath || strings.Contains(address, "://")) {
			return "it is a method and a path, such as 'GET /search', or in gRPC a method such as shop.Cart/Add"
		}
	}
	return ""
}

// canBeSQL reports whether the rule's operation can be a verb, or a verb and a table.
func (r *Rule) canBeSQL() bool {
	verb, table, _ := strings.Cut(r.fault.Operation, " ")
	pattern := reqkind.CompilePattern(verb)
	hasTable := func(v string) bool { return pattern.Matches(v) && protocol.UnseenName(v) != "" }
	oneTable := !strings.Contains(table, " ") || strings.HasPrefix(table, "(")
	verbs := protocol.Verbs()
	return slices.ContainsFunc(verbs, r.operation.Matches) || oneTable && slices.ContainsFunc(verbs, hasTable)
}

var methods = []string{
	http.MethodGet, http.MethodHead, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete,
}
