package reqkind

import (
	"slices"
	"strings"
)

// This file guesses from the name of an operation whether it changes data. A sweep of calls orders its tries by this
// guess, and compares the writes that it finds, so a wrong guess can add or hide a finding.

var (
	httpWrites = []string{"POST", "PUT", "PATCH", "DELETE"}
	sqlWrites  = []string{"INSERT", "UPDATE", "DELETE", "REPLACE", "MERGE", "COMMIT", "CALL", "COPY"}
	// commandWrites are parts of the commands of Redis and memcached, such as PUSH in LPUSH.
	commandWrites = []string{
		"SET", "ADD", "PUSH", "POP", "MOVE", "DEL", "UNLINK", "REM", "INCR", "DECR", "EXPIRE", "APPEND", "TRIM", "EXEC",
		"EVAL", "FCALL", "PUBLISH", "XACK", "CLAIM", "XREADGROUP", "CAS", "REPLACE", "RENAME", "STORE",
	}
	// methodReads are the beginnings of the gRPC methods that usually only read.
	methodReads = []string{
		"Get", "BatchGet", "List", "Search", "Find", "Query", "Read", "Fetch", "Lookup", "Describe", "Check", "Count",
		"Range", "Watch",
	}
)

// Writes reports whether an operation probably changes data. The names are those of `ddsctl tap`.
func Writes(protocol, operation string) bool {
	if IsBackground(operation) {
		return false
	}
	verb, _, _ := strings.Cut(strings.ToUpper(operation), " ")
	switch protocol {
	case "http", "http2":
		return slices.Contains(httpWrites, verb)
	case "postgresql", "mysql":
		return slices.Contains(sqlWrites, verb)
	case "redis", "memcached":
		return slices.ContainsFunc(commandWrites, func(part string) bool { return strings.Contains(verb, part) })
	case "grpc":
		method := operation[strings.LastIndexByte(operation, '/')+1:]
		return !slices.ContainsFunc(methodReads, func(start string) bool { return strings.HasPrefix(method, start) })
	case "kafka":
		return verb == "PRODUCE"
	}
	return false
}
