package wire

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// Request is the kind of the fault on requests. Fault.Request describes it.
const Request Kind = "request"

// The actions of a fault on requests.
const (
	ActionError        = "error"         // answers without passing the request on
	ActionHoldRequest  = "hold-request"  // holds the request for Fault.Delay, or until the fault is healed
	ActionHoldResponse = "hold-response" // the same for the response
	ActionLoseResponse = "lose-response" // waits for the whole response, and breaks the call instead of passing it on
	ActionDuplicate    = "duplicate"     // delivers the request twice; the caller gets the second response
	ActionPieces       = "pieces"        // delivers the response in growing pieces, with Fault.Delay between them
)

var actions = []string{
	ActionError, ActionHoldRequest, ActionHoldResponse, ActionLoseResponse, ActionDuplicate, ActionPieces,
}

// maxErrorBody is the size limit of RequestFault.Body.
const maxErrorBody = 8 << 10

// RequestFault describes which requests a fault affects, and how. Of the Fault's other fields, Probability (0 means
// all), Delay, Network and Ports apply.
type RequestFault struct {
	Action string `json:"action"`
	// Operation selects requests by their name in `ddsctl tap`. * stands for any text, and {name} for one segment of a
	// path. It can also be a telemetry.Exchange.Name, such as "SELECT orders". "" selects all.
	Operation string `json:"operation,omitempty"`
	// Nth selects only the request with this number, and First those up to this number. They count the requests with
	// the Operation since the injection, from 1.
	Nth   int `json:"nth,omitempty"`
	First int `json:"first,omitempty"`
	// Status and Body are the answer of ActionError. The default status is 503, UNAVAILABLE, ERR, 40P01 or 1213.
	Status string `json:"status,omitempty"`
	Body   string `json:"body,omitempty"`
	// RetryAfter is the header Retry-After of an HTTP error, in seconds. 0 leaves it out.
	RetryAfter int `json:"retry_after,omitempty"`
	// Drop ends a hold by breaking the call, instead of delivering what was held. It lets pieces break off.
	Drop bool `json:"drop,omitempty"`
}

// Hits is what a fault on requests has done since its injection.
type Hits struct {
	Seen   int    `json:"seen,omitempty"`   // requests on its links, selected or not
	Count  int    `json:"count,omitempty"`  // requests that it affected
	Held   int    `json:"held,omitempty"`   // requests or responses that it holds now
	Caller string `json:"caller,omitempty"` // the node that sent the last affected request
	// Refused is the reason why the fault cannot affect the traffic on its links. It is "" after the first hit.
	Refused string `json:"refused,omitempty"`
}

// Check returns the reason why the action is impossible in a protocol, which has its name in `ddsctl tap`, or nil.
func (r RequestFault) Check(name string) error {
	switch name {
	case "http", "redis":
	case "http2", "grpc":
		if r.Action == ActionPieces && r.Drop {
			return errors.New("pieces cannot break off in HTTP/2: use lose-response")
		}
	case "postgresql", "mysql":
		if r.Action == ActionDuplicate {
			database := map[string]string{"postgresql": "PostgreSQL", "mysql": "MySQL"}[name]
			return fmt.Errorf("the action %s does not work with %s: use lose-response or a hold", r.Action, database)
		}
	case telemetry.ProtocolTLS:
		return errors.New("the link is encrypted with TLS, so its requests cannot be read: use reset, delay or cut")
	default:
		if name == telemetry.ProtocolUnknown {
			name = "an unknown protocol"
		}
		const readable = "HTTP, gRPC, Redis, PostgreSQL or MySQL"
		return fmt.Errorf("the link speaks %s, not %s: use reset, delay or cut", name, readable)
	}
	_, isGRPC := protocol.GRPCCode(r.Status)
	switch {
	case r.RetryAfter > 0 && !strings.HasPrefix(name, "http") && !isHTTPStatus(r.Status):
		return fmt.Errorf("the link speaks %s, which has no header Retry-After: leave out --retry-after", name)
	case r.Status == "":
	case name == "redis" && !isErrorWord(r.Status):
		return fmt.Errorf("%s is not an error of Redis: use a --status such as LOADING", r.Status)
	case name == "postgresql" && !isSQLState(r.Status):
		return fmt.Errorf("%s is not an SQLSTATE of PostgreSQL: use a --status such as 40001", r.Status)
	case name == "mysql" && !isMySQLError(r.Status):
		return fmt.Errorf("%s is not the number of an error of MySQL's server: use a --status such as 1205", r.Status)
	case name == "grpc" && !isGRPC && !isHTTPStatus(r.Status):
		return fmt.Errorf("%s is not a status of gRPC: use a --status such as UNAVAILABLE", r.Status)
	case strings.HasPrefix(name, "http") && !isHTTPStatus(r.Status):
		return fmt.Errorf("%s is not a status of HTTP: use a --status such as 503", r.Status)
	}
	return nil
}

func isHTTPStatus(text string) bool {
	status, err := strconv.Atoi(text)
	return err == nil && len(text) == 3 && status >= http.StatusOK && status < 600
}

func isErrorWord(text string) bool {
	return len(text) <= 32 && strings.Trim(text, "ABCDEFGHIJKLMNOPQRSTUVWXYZ_") == ""
}

// isSQLState reports whether a text is a code such as 40P01: five digits and letters, at least one of them a digit.
func isSQLState(text string) bool {
	return len(text) == 5 && strings.ContainsAny(text, "0123456789") &&
		strings.Trim(text, "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ") == ""
}

// isMySQLError reports whether a text is the number of a server's error. Those from 2000 to 2999 belong to clients.
func isMySQLError(text string) bool {
	return len(text) == 4 && strings.Trim(text, "0123456789") == "" && text[0] != '0' && text[0] != '2'
}

func (r RequestFault) holds() bool {
	return r.Action == ActionHoldRequest || r.Action == ActionHoldResponse
}

func (f Fault) validateRequest() error {
	r := f.Request
	if r == nil {
		r = &RequestFault{}
	}
	if !slices.Contains(actions, r.Action) {
		err := fmt.Errorf("request: unknown action %q", r.Action)
		return hint.Wrap(err, "--action is one of %s", strings.Join(actions, ", "))
	}
	ends := slices.Concat(f.From, f.To)
	switch {
	case len(f.Sets) > 0:
		return hint.Wrap(errors.New("request: the target is a partition"), "name a link, such as 'api->payments'")
	case slices.Contains(ends, Host) || slices.Contains(ends, Outside):
		return hint.Wrap(errors.New("request: the fault works only between two nodes, not with host or outside"),
			"use the link from the traffic client, such as 'client->web', or reset, delay or cut")
	case !(f.Probability >= 0 && f.Probability <= 1):
		return fmt.Errorf("request: probability %v is not between 0 and 1", f.Probability)
	case r.Nth < 0 || r.First < 0:
		return errors.New("request: a negative number of requests")
	case r.Nth > 0 && r.First > 0:
		return errors.New("request: use either --nth or --first")
	case f.Connections > 0 || f.First > 0 || f.After > 0:
		return errors.New("request: the fault selects requests, not connections")
	case len(r.Operation) > 256 || strings.ContainsFunc(r.Operation, unicode.IsControl):
		return errors.New("request: --operation must be a short line, such as 'POST /charge'")
	}
	return f.validateAction()
}

func (f Fault) validateAction() error {
	r := f.Request
	switch {
	case r.Action != ActionError && r.Status+r.Body != "":
		return fmt.Errorf("request: --status and --body need --action error, not %s", r.Action)
	case r.RetryAfter < 0 || r.RetryAfter > 0 && r.Action != ActionError:
		return errors.New("request: --retry-after needs --action error, and a time that is not negative")
	case !isHTTPStatus(r.Status) && !isErrorWord(r.Status) && !isSQLState(r.Status) && !isMySQLError(r.Status):
		return hint.Wrap(fmt.Errorf("request: %q is not a status", r.Status),
			"use a number from 200 to 599 for HTTP, a word such as UNAVAILABLE for gRPC and LOADING for Redis, "+
				"or a code such as 40001 for PostgreSQL and 1205 for MySQL")
	case len(r.Body) > maxErrorBody:
		return fmt.Errorf("request: --body has %d bytes, and the limit is %d", len(r.Body), maxErrorBody)
	case r.Drop && !r.holds() && r.Action != ActionPieces:
		return fmt.Errorf("request: --then needs --action hold-request, hold-response or pieces, not %s", r.Action)
	case f.Delay > 0 && !r.holds() && r.Action != ActionPieces:
		return fmt.Errorf("request: --delay needs --action hold-request, hold-response or pieces, not %s", r.Action)
	}
	return nil
}

// requestStrength describes a fault on requests, such as "error 503, POST /charge, request 2".
func (f Fault) requestStrength() string {
	r := f.Request
	if r == nil {
		return ""
	}
	words := []string{strings.TrimSpace(r.Action + " " + r.Status)}
	if f.Delay > 0 {
		words[0] += " " + f.Delay.String()
	}
	if r.RetryAfter > 0 {
		words = append(words, fmt.Sprintf("retry after %ds", r.RetryAfter))
	}
	if r.Drop {
		words = append(words, "then drop")
	}
	if r.Operation != "" {
		words = append(words, r.Operation)
	}
	if r.Nth > 0 {
		words = append(words, fmt.Sprintf("request %d", r.Nth))
	}
	if r.First > 0 {
		words = append(words, fmt.Sprintf("first %d", r.First))
	}
	if f.Probability > 0 {
		words = append(words, percent(f.Probability))
	}
	return strings.Join(words, ", ")
}
