package protocol

import (
	"bytes"
	"slices"
	"unicode/utf8"
)

// This file names SQL statements. A name has only a verb and an identifier, so it contains no value.

// statement is what is kept of an SQL statement.
type statement struct {
	verb verb
	name string // as in Request.Name
	// parameters is their number in a prepared statement of MySQL.
	parameters uint16
	idempotent bool // as in Request
}

func (s statement) request() Request {
	return Request{Operation: s.verb.String(), Name: s.name, Idempotent: s.idempotent}
}

// These stand in for the table, so that the name differs from the bare verb, which selects all tables.
const (
	noTable      = "(no table)"
	unknownTable = "(unknown table)"
)

const maxIdentifier = 64

var (
	// tableAfterFrom and tableFirst are the verbs whose statements have a table, or a procedure.
	tableAfterFrom = wordSet("SELECT DELETE")
	tableFirst     = wordSet("INSERT UPDATE MERGE REPLACE UPSERT TRUNCATE COPY LOCK CALL")
	// modifiers can stand before the table.
	modifiers = []string{"INTO", "LOW_PRIORITY", "HIGH_PRIORITY", "DELAYED", "IGNORE", "ONLY", "TABLE", "TABLES"}
)

// UnseenName returns the name of a statement of which only the verb is known.
func UnseenName(verb string) string {
	if tableAfterFrom[verb] == "" && tableFirst[verb] == "" {
		return ""
	}
	return verb + " " + unknownTable
}

// statement describes the statement that text begins.
func (d dialect) statement(text []byte) statement {
	v, rest := d.cutVerb(text)
	var table []byte
	switch {
	case tableFirst[v.String()] != "":
		table = d.identifier(rest)
	case tableAfterFrom[v.String()] != "":
		var certain bool
		table, certain = d.tableAfterFrom(rest)
		if whole := len(text) < MaxStatement-2*maxIdentifier; table == nil && certain && whole {
			return statement{verb: v, name: v.String() + " " + d.withoutTable(rest)}
		}
	}
	if table == nil {
		return statement{verb: v, name: UnseenName(v.String())}
	}
	return statement{verb: v, name: v.String() + " " + string(table), idempotent: d.isIdempotent(v, rest)}
}

// isIdempotent reports whether a statement is an UPDATE or an upsert that computes no column from its old value. text
// follows the verb.
func (d dialect) isIdempotent(v verb, text []byte) bool {
	assigns := v.String() == "UPDATE"
	if !assigns && v.String() != "INSERT" {
		return false
	}
	var column, previous []byte
	readsColumn := false
	for token, rest := d.token(text); token != nil && string(token) != ";"; token, rest = d.token(rest) {
		switch {
		case !assigns:
			assigns = sameWord(token, "UPDATE") && !sameWord(previous, "FOR")
		case sameWord(token, "WHERE"):
			return true
		case string(token) == "=":
			column, readsColumn = previous, false
		case bytes.EqualFold(token, column):
			readsColumn = true
		case readsColumn && bytes.ContainsAny(token[:1], "+-*/|"):
			return false
		}
		previous = token
	}
	return assigns
}

// withoutTable describes what follows SELECT if there is no FROM: by its function, as in SELECT get_lock('a').
func (d dialect) withoutTable(text []byte) string {
	function, rest := d.cutIdentifier(text)
	if next, _ := d.token(rest); function != nil && string(next) == "(" {
		return string(bytes.ToLower(function)) + "()"
	}
	return noTable
}

// tableAfterFrom returns the first table of the main query, or else that of the first subquery. certain is false if a
// part of the text could not be read.
func (d dialect) tableAfterFrom(text []byte) (table []byte, certain bool) {
	queries := append(make([]bool, 0, 16), true) // by depth; in other parentheses, as of EXTRACT, FROM has no table
	certain = true
	for previous := []byte(nil); len(d.skipBlanks(text)) > 0; {
		var token []byte
		token, text = d.token(text)
		depth := len(queries) - 1
		switch {
		case token == nil:
			return table, false
		case string(token) == ";":
			return table, certain
		case string(token) == "(":
			queries = append(queries, false)
		case string(token) == ")":
			queries = queries[:max(1, depth)]
		case sameWord(token, "SELECT"):
			queries[depth] = true
		case sameWord(token, "FROM") && queries[depth] && !sameWord(previous, "DISTINCT"):
			found := d.identifier(text)
			if found != nil && depth == 0 {
				return found, true
			}
			if table == nil {
				table, certain = found, false
			}
		}
		previous = token
	}
	return table, certain
}

// identifier returns the name of the table that text begins with, after any modifiers, or nil.
func (d dialect) identifier(text []byte) []byte {
	for {
		token, rest := d.token(text)
		if !slices.ContainsFunc(modifiers, func(word string) bool { return sameWord(token, word) }) {
			name, _ := d.cutIdentifier(text)
			return name
		}
		text = rest
	}
}

// cutIdentifier returns the name that text begins with, without quotes and schema, or nil.
func (d dialect) cutIdentifier(text []byte) (name, rest []byte) {
	for {
		name, rest = d.token(text)
		next, afterDot := d.token(rest)
		if string(next) != "." {
			break
		}
		text = afterDot
	}
	name = bytes.Trim(name, "\"`")
	plain := consistsOf(name, isWordByte) && !isDigit(name[0]) && name[0] != '$' && utf8.Valid(name)
	if !plain || len(name) > maxIdentifier {
		return nil, nil
	}
	return name, rest
}

// later describes the statements that follow the first one in the text of a query.
func (d dialect) later(text []byte) (requests []Request) {
	if bytes.IndexByte(text, ';') < 0 {
		return nil
	}
	const maxLater = 16
	for len(text) > 0 && len(requests) < maxLater {
		var token []byte
		if token, text = d.token(text); string(token) == ";" && len(d.skipBlanks(text)) > 0 {
			requests = append(requests, d.statement(text).request())
		}
	}
	return requests
}

// query describes a query, which may have several statements.
func (d dialect) query(text []byte) Request {
	r := d.statement(text).request()
	r.Later = d.later(text)
	return r
}
