package workload

import (
	"cmp"
	"fmt"
	"strings"
)

// Describe returns what the workload sends, such as "20 requests per second to http://web/: POST /orders". It contains
// no secrets.
func (s Spec) Describe() string {
	s = s.Redacted()
	text := "requests to " + strings.Join(s.Target, ", ")
	if s.Arrival.Rate > 0 {
		text = fmt.Sprintf("%g requests per second to %s", s.Arrival.Rate, strings.Join(s.Target, ", "))
	}

	var operations []string
	for _, o := range s.Requested() {
		operations = append(operations, o.describe())
	}
	switch {
	case len(s.Steps) > 0:
		return text + ": " + strings.Join(operations, ", then ")
	case len(s.Mix) > 0:
		return text + ": " + strings.Join(operations, ", ")
	}
	return text
}

func (o Operation) describe() string {
	if o.Operation != "" && o.Operation != Request {
		return o.Label()
	}

	method := "GET"
	if o.Body != "" {
		method = "POST"
	}
	return strings.TrimSpace(cmp.Or(o.Method, method) + " " + o.Path)
}
