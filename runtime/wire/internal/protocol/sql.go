package protocol

import (
	"bytes"
	"errors"
	"maps"
	"slices"
)

var errEncrypted = errors.New("the connection continues encrypted or compressed")

// MaxStatement is the number of bytes of a statement in which its verb and its table are searched. The lists of columns
// that object mappers write are long.
const MaxStatement = 8 << 10

// maxPrepared is the number of prepared statements that a connection remembers.
const maxPrepared = 256

// verb is the operation of an SQL request: an index of verbs, so that it can never be other text of a statement.
type verb uint8

const (
	verbExecute verb = iota // also a statement that was prepared before reading began
	verbQuery               // a statement without a known verb
	verbConnect
	verbPrepare
	verbWith
	verbSelect // from here to verbMerge: the verbs that can follow WITH
	_
	_
	_
	verbMerge
)

var verbs = [...]string{
	Unnamed, "QUERY", "connect", "PREPARE", "WITH", "SELECT", "INSERT", "UPDATE", "DELETE", "MERGE",
	"BEGIN", "COMMIT", "ROLLBACK", "START", "END", "ABORT", "SAVEPOINT", "RELEASE", "SET", "RESET", "SHOW", "USE", "CALL",
	"DO", "REPLACE", "UPSERT", "VALUES", "TABLE", "COPY", "LOAD", "DECLARE", "FETCH", "MOVE", "CLOSE", "DEALLOCATE",
	"DISCARD", "LISTEN", "UNLISTEN", "NOTIFY", "LOCK", "UNLOCK", "CREATE", "ALTER", "DROP", "RENAME", "TRUNCATE", "COMMENT",
	"GRANT", "REVOKE", "EXPLAIN", "DESCRIBE", "ANALYZE", "VACUUM", "OPTIMIZE", "REINDEX", "REFRESH", "CHECKPOINT", "FLUSH",
	"KILL", "STOP", "CHANGE", "XA",
}

func (v verb) String() string { return verbs[v] }

// Verbs returns the operations that SQL requests can have.
func Verbs() []string { return slices.AppendSeq(slices.Clone(verbs[:]), maps.Values(mysqlCommands)) }

// Unnamed is the operation of a statement that was prepared before reading began.
const Unnamed = "EXECUTE"

func verbOfWord(word []byte) verb {
	for v, name := range verbs {
		if sameWord(word, name) && verb(v) != verbConnect {
			return verb(v)
		}
	}
	return verbQuery
}

// dialect selects the syntax of comments.
type dialect bool

const postgresDialect, mysqlDialect dialect = false, true

// verb returns the verb of the statement that text begins. After WITH, it is that of the main statement.
func (d dialect) verb(text []byte) verb {
	v, _ := d.cutVerb(text)
	return v
}

// cutVerb also returns what follows the verb.
func (d dialect) cutVerb(text []byte) (v verb, rest []byte) {
	token, text := d.token(text)
	for string(token) == "(" {
		token, text = d.token(text)
	}
	if inner := d.afterSettings(token, text); inner != nil {
		return d.cutVerb(inner)
	}
	if first := verbOfWord(token); first != verbWith {
		return first, text
	}
	for depth, closed := 0, false; len(token) > 0; {
		token, text = d.token(text)
		switch string(token) {
		case "(":
			depth++
		case ")":
			depth--
		default:
			if closed && depth == 0 && len(text) > 0 {
				if v := verbOfWord(token); verbSelect <= v && v <= verbMerge {
					return v, text
				}
			}
		}
		closed = string(token) == ")"
	}
	return verbWith, nil
}

// afterSettings returns the statement in MariaDB's SET STATEMENT ... FOR, or nil. Clients use it for a timeout.
func (d dialect) afterSettings(first, text []byte) []byte {
	if d != mysqlDialect || !sameWord(first, "SET") {
		return nil
	}
	token, text := d.token(text)
	if !sameWord(token, "STATEMENT") {
		return nil
	}
	for token != nil && !sameWord(token, "FOR") {
		token, text = d.token(text)
	}
	return text
}

// token returns the next word, quoted text or symbol. It returns nothing if the end of a quoted text is uncertain.
func (d dialect) token(text []byte) (token, rest []byte) {
	text = d.skipBlanks(text)
	if len(text) == 0 {
		return nil, nil
	}
	end := 1
	switch c := text[0]; {
	case c == '\'' || c == '"' || c == '`':
		end = bytes.IndexByte(text[1:], c) + 2
		if end == 1 || text[end-2] == '\\' { // a setting of the server decides whether that is an escape
			return nil, nil
		}
	case c == '$' && (len(text) == 1 || !isDigit(text[1])):
		return nil, nil
	case isWordByte(c):
		for end < len(text) && isWordByte(text[end]) {
			end++
		}
	}
	return text[:end], text[end:]
}

func isWordByte(c byte) bool { return isLetter(c) || isDigit(c) || c == '_' || c == '$' || c >= 0x80 }

// skipBlanks returns what follows white space and comments.
func (d dialect) skipBlanks(text []byte) []byte {
	for len(text) > 0 {
		switch {
		case text[0] <= ' ':
			text = text[1:]
		case beginsWith(text, "--"), d == mysqlDialect && text[0] == '#':
			_, text = cutAt(text, '\n')
		case d == mysqlDialect && beginsWith(text, "/*!"): // the server executes its content
			text = bytes.TrimLeft(text[3:], "0123456789")
		case beginsWith(text, "/*"):
			text = d.skipComment(text[2:])
		default:
			return text
		}
	}
	return nil
}

func (d dialect) skipComment(text []byte) []byte {
	for depth := 1; depth > 0 && len(text) > 0; {
		switch {
		case beginsWith(text, "*/"):
			depth, text = depth-1, text[2:]
		case d == postgresDialect && beginsWith(text, "/*"):
			depth, text = depth+1, text[2:]
		default:
			text = text[1:]
		}
	}
	return text
}

// looksLikeSQL reports whether text can be the beginning of a statement. Later bytes may be binary literals.
func looksLikeSQL(text []byte) bool {
	return consistsOf(text[:min(len(text), 12)], func(c byte) bool { return c >= ' ' || '\t' <= c && c <= '\r' })
}

// prepared contains a connection's prepared statements. An unknown one has verbExecute.
type prepared map[uint32]statement

// Statements are the names of a connection's prepared statements. The zero value has none.
type Statements struct{ known prepared }

// Preparer is a Parser whose knowledge of prepared statements can go to another Parser of the same connection.
type Preparer interface {
	Statements() Statements
	Learn(Statements)
}

// Rejoiner is a Parser that can be told that the server has answered all earlier requests.
type Rejoiner interface {
	// Rejoin forgets the open requests, except the one that the client is sending. The server's next bytes begin a
	// message, which is no greeting.
	Rejoin()
}

func (p prepared) add(id uint32, s statement) {
	if _, known := p[id]; !known && len(p) == maxPrepared {
		for other := range p {
			delete(p, other)
			break
		}
	}
	p[id] = s
}
