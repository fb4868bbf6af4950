package track

import (
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// route is a telemetry.Route whose pattern has been compiled.
type route struct {
	telemetry.Route
	pattern *regexp.Regexp
}

var wildcards = strings.NewReplacer(`\*`, `.*`, `\{id\}`, `[^/]*`)

func compile(r telemetry.Route) route {
	pattern := wildcards.Replace(regexp.QuoteMeta(strings.ToValidUTF8(r.Operation, "?")))
	if strings.HasPrefix(r.Operation, "/") {
		pattern = `\S+ ` + pattern // any method
	}
	return route{r, regexp.MustCompile("^" + pattern + "$")}
}

// Declare replaces what the project says about its requests. It applies to those that are sent from now on.
func (t *Tracker) Declare(routes []telemetry.Route) {
	t.routes = nil
	for _, r := range routes {
		t.routes = append(t.routes, compile(r))
	}
}

// declare applies the routes to a request to a node.
func (t *Tracker) declare(r *request, node string) {
	for _, route := range t.routes {
		if !route.Reaches(node) || !route.pattern.MatchString(r.operation) {
			continue
		}
		if route.Waits {
			r.blocking = true
		}
		if route.Limit > 0 {
			r.limit = route.Limit
		}
		r.expected = slices.Concat(r.expected, route.Expected)
	}
}
