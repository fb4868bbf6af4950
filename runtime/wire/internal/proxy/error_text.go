package proxy

// This file has the messages of the servers' own errors. Frameworks such as Laravel recognize an error by its words.

// injected marks the message of an error without a body.
const injected = "injected by ddsctl"

// errorText returns the message of the hit's error, given the server's own, or "".
func (h *hit) errorText(own string) string {
	switch {
	case h.fault.Body != "":
		return h.fault.Body
	case own != "":
		return own + " (" + injected + ")"
	}
	return injected
}

// mysqlErrors are by their number. An error without an SQLSTATE has HY000.
var mysqlErrors = map[string]struct{ state, text string }{
	mysqlDeadlock: {"40001", "Deadlock found when trying to get lock; try restarting transaction"},

	"1020": {"", "Record has changed since last read in table 'unknown'"},
	"1040": {"08004", "Too many connections"},
	"1053": {"08S01", "Server shutdown in progress"},
	"1062": {"23000", "Duplicate entry 'unknown' for key 'PRIMARY'"},
	"1180": {"", "Got error 149 during COMMIT"},
	"1205": {"", "Lock wait timeout exceeded; try restarting transaction"},
	"1290": {"", "The MySQL server is running with the --read-only option so it cannot execute this statement"},
	"1317": {"70100", "Query execution was interrupted"},
	"1451": {"23000", "Cannot delete or update a parent row: a foreign key constraint fails"},
	"1452": {"23000", "Cannot add or update a child row: a foreign key constraint fails"},
	"1969": {"70100", "Query execution was interrupted (max_statement_time exceeded)"},
	"3024": {"", "Query execution was interrupted, maximum statement execution time exceeded"},
}

// postgresErrors are by their SQLSTATE.
var postgresErrors = map[string]string{
	deadlock: "deadlock detected",
	"23505":  `duplicate key value violates unique constraint "unknown"`,
	"25006":  "cannot execute this statement in a read-only transaction",
	"40001":  "could not serialize access due to concurrent update",
	"53300":  "sorry, too many clients already",
	"55P03":  "canceling statement due to lock timeout",
	"57014":  "canceling statement due to statement timeout",
	"57P01":  "terminating connection due to administrator command",
}

// redisErrors are by their first word.
var redisErrors = map[string]string{
	"BUSY":        "Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.",
	"CLUSTERDOWN": "The cluster is down",
	"LOADING":     "Redis is loading the dataset in memory",
	"MASTERDOWN":  "Link with MASTER is down and replica-serve-stale-data is set to 'no'.",
	"NOSCRIPT":    "No matching script. Please use EVAL.",
	"OOM":         "command not allowed when used memory > 'maxmemory'.",
	"READONLY":    "You can't write against a read only replica.",
	"TRYAGAIN":    "Multiple keys request during rehashing of slot",
}
