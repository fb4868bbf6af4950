package workload

import "strings"

// OperationKind is what a request does.
type OperationKind string

// The kinds of operations. Operations returns those that a protocol supports.
const (
	Read      OperationKind = "read"      // get a key
	Write     OperationKind = "write"     // set a key to a value
	Delete    OperationKind = "delete"    // remove a key
	Increment OperationKind = "increment" // add one to a key
	Ping      OperationKind = "ping"      // check that the server responds
	Command   OperationKind = "command"   // a Redis command, as a list of words
	Request   OperationKind = "request"   // an HTTP request
	Statement OperationKind = "statement" // an SQL statement
	Produce   OperationKind = "produce"   // append a record to a topic
	Consume   OperationKind = "consume"   // consume the next records of a topic, starting at its beginning
	Connect   OperationKind = "connect"   // open a connection and close it
	Echo      OperationKind = "echo"      // send a value and expect the same bytes back
)

// Operation is one kind of request in a mix, or a step. Path, Headers, Body, Command and Statement can contain the
// placeholders `{key}` for the key, `{number}` for the key's number, `{value}` for a value and `{uuid}` for a random UUID,
// the columns of the workload's CSV file, captured values, and `${NAME}` for an environment variable.
type Operation struct {
	// Operation is the kind of operation.
	Operation OperationKind `json:"operation" yaml:"operation,omitempty" jsonschema:"enum=read,enum=write,enum=delete,enum=increment,enum=ping,enum=command,enum=request,enum=statement,enum=produce,enum=consume,enum=connect,enum=echo"`
	// Weight is how often the operation is chosen, relative to the sum of all weights. Default: 1.
	Weight float64 `json:"weight,omitempty" yaml:"weight,omitempty" jsonschema:"minimum=0"`
	// Method is the HTTP method. Default: GET, or POST if there is a body.
	Method string `json:"method,omitempty" yaml:"method,omitempty"`
	// Path is the HTTP path with its query. In a step, it can start with a captured address on the same target, such as
	// `{location}`. Default: the target's.
	Path string `json:"path,omitempty" yaml:"path,omitempty"`
	// Headers are HTTP headers.
	Headers map[string]string `json:"headers,omitempty" yaml:"headers,omitempty"`
	// Body is the HTTP body, or the value of a Kafka record, which is `{value}` by default.
	Body string `json:"body,omitempty" yaml:"body,omitempty"`
	// ExpectStatus are the HTTP statuses of a successful response. Default: every status below 400.
	ExpectStatus []int `json:"expect_status,omitempty" yaml:"expect_status,omitempty" jsonschema:"minimum=100,maximum=599"`
	// ExpectBody is a text that must occur in the HTTP response. Otherwise the request counts as an error of the kind body.
	// It can contain placeholders, whose values are not escaped.
	ExpectBody string `json:"expect_body,omitempty" yaml:"expect_body,omitempty"`
	// Capture takes values from the response of a step, as placeholders for later steps. Each name has a source:
	// json.PATH (such as json.items.0.id), html.NAME (an input field or a meta element), header.NAME or cookie.NAME.
	Capture map[string]string `json:"capture,omitempty" yaml:"capture,omitempty"`
	// Prepare marks a step, such as a login, that only prepares the later ones. `ddsctl explore --calls` sends it for
	// each user, but does not break its calls. Such steps come first.
	Prepare bool `json:"prepare,omitempty" yaml:"prepare,omitempty"`
	// Command is a Redis command, such as [HSET, "{key}", field, "{value}"].
	Command []string `json:"command,omitempty" yaml:"command,omitempty"`
	// Statement is an SQL statement. `{key}`, `{number}` and `{value}` are passed as parameters, so do not put them in
	// quotes.
	Statement string `json:"statement,omitempty" yaml:"statement,omitempty"`
	// Topic is the Kafka topic. Default: the target's path.
	Topic string `json:"topic,omitempty" yaml:"topic,omitempty"`
	// Acks is how many Kafka replicas must acknowledge a record: all, leader or none. Default: all.
	Acks string `json:"acks,omitempty" yaml:"acks,omitempty" jsonschema:"enum=all,enum=leader,enum=none"`
	// Serializable lets any etcd member answer a read, possibly with an old value.
	Serializable bool `json:"serializable,omitempty" yaml:"serializable,omitempty"`
}

// Label returns a short text that tells the operation apart from the others of a mix, such as `POST /order`. It
// contains no secrets.
func (o Operation) Label() string {
	o = Spec{Mix: []Operation{{Operation: o.Operation, Method: o.Method, Path: o.Path, Command: o.Command, Statement: o.Statement, Topic: o.Topic}}}.Redacted().Mix[0]
	text := string(o.Operation)
	switch o.Operation {
	case Request:
		text = strings.TrimSpace(o.Method + " " + o.Path)
	case Command:
		text = strings.Join(o.Command, " ")
	case Statement:
		text = strings.Join(strings.Fields(o.Statement), " ")
	case Produce, Consume:
		text = strings.TrimSpace(text + " " + o.Topic)
	default:
	}
	if runes := []rune(text); len(runes) > maxLabel {
		text = string(runes[:maxLabel-3]) + "..."
	}
	return text
}

const maxLabel = 60

// Placeholders are the names that can be used in braces in an operation's texts and in a target's path.
func Placeholders() []string { return []string{"key", "number", "value", uuid} }

// Operations returns the operations that a protocol supports, or nil for an unknown protocol.
func Operations(protocol Protocol) []OperationKind {
	switch protocol {
	case HTTP, HTTP2:
		return []OperationKind{Request}
	case Redis:
		return []OperationKind{Read, Write, Delete, Increment, Ping, Command}
	case Memcached:
		return []OperationKind{Read, Write, Delete, Increment, Ping}
	case MySQL, Postgres:
		return []OperationKind{Statement, Ping}
	case Etcd:
		return []OperationKind{Read, Write, Delete}
	case Kafka:
		return []OperationKind{Produce, Consume}
	case TCP:
		return []OperationKind{Connect, Echo}
	}
	return nil
}

func defaultMix(protocol Protocol) []Operation {
	switch protocol {
	case HTTP, HTTP2:
		return []Operation{{Operation: Request}}
	case Redis, Memcached, Etcd:
		return []Operation{{Operation: Read, Weight: 9}, {Operation: Write, Weight: 1}}
	case MySQL, Postgres:
		return []Operation{{Operation: Ping}}
	case Kafka:
		return []Operation{{Operation: Produce}}
	case TCP:
		return []Operation{{Operation: Connect}}
	}
	return nil
}
