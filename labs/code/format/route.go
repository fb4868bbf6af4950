package format

import (
	"fmt"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// Route describes requests that would look slow or failed on a link, although they are neither.
type Route struct {
	// To is the service that receives the requests. Default: any.
	To string `json:"to,omitempty" yaml:"to,omitempty" names:"service,strict"`
	// Operation is the operation as `ddsctl tap` shows it, such as GET /reports/{id}. A * stands for any text, and a
	// path alone for all methods.
	Operation string `json:"operation" yaml:"operation" jsonschema:"required,minLength=1"`
	// Waits means that the server holds the requests on purpose. They have no latency, and do not time out.
	Waits bool `json:"waits,omitempty" yaml:"waits,omitempty"`
	// Limit is the longest time for which the server holds a request that waits. Default: no limit.
	Limit workload.Duration `json:"limit,omitempty" yaml:"limit,omitempty"`
	// ExpectStatus are statuses that are no failures, as `ddsctl tap` shows them: 503, 23505, WRONGTYPE, UNAVAILABLE.
	ExpectStatus []RouteStatus `json:"expect_status,omitempty" yaml:"expect_status,omitempty"`
}

// RouteStatus is the status of a response in the terms of its protocol: a number or a word.
type RouteStatus string

// UnmarshalText reads a number or a word.
func (s *RouteStatus) UnmarshalText(text []byte) error {
	if len(text) == 0 || strings.ContainsAny(string(text), ",*") {
		return fmt.Errorf("%q is not one status, such as 503 or UNAVAILABLE", text)
	}
	*s = RouteStatus(text)
	return nil
}

// Schema allows numbers and words.
func (RouteStatus) Schema() string {
	return `{"oneOf": [{"type": "integer"}, {"type": "string", "pattern": "^[^,*]+$"}]}`
}

func (c *check) routes(routes []Route) {
	for i, r := range routes {
		at := fmt.Sprintf("routes[%d]", i)
		c.duration(strict.Join(at, "limit"), r.Limit, time.Millisecond, 24*time.Hour)
		switch {
		case strings.Contains(r.Operation, "?"):
			c.add(strict.Join(at, "operation"), "an operation has no query string: remove it from the ? on")
		case r.Limit != 0 && !r.Waits:
			c.add(strict.Join(at, "limit"), "only a route that waits has a limit: add waits: true")
		case !r.Waits && len(r.ExpectStatus) == 0:
			c.add(at, "a route needs waits: true or expect_status")
		}
	}
}
