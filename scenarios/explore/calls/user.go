package calls

import (
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
)

// Response is what the user of an action gets.
type Response struct {
	// Status is that of the user's last request, such as 503. Without one, it is ok, timeout or no response.
	Status  string  `json:"status"`
	Seconds float64 `json:"seconds"`
	// Failure is why the workload counts the action as failed, or "".
	Failure string `json:"failure,omitempty"`
	// Type and Bytes describe the body of an HTTP response.
	Type  string `json:"type,omitempty"`
	Bytes int    `json:"bytes,omitempty"`
	// Difference is how a success differs from the healthy ones, such as "27 B instead of 14 kB", or "".
	Difference string `json:"difference,omitempty"`
	// Late is true for a success that has taken much longer than the healthy ones.
	Late bool `json:"late,omitempty"`
}

// Words describes the response briefly, such as "503 1.2s" or "200 3.1s late".
func (r Response) Words() string {
	text := r.Status + " " + numfmt.Seconds(r.Seconds)
	if r.Late {
		text += " late"
	}
	if r.Difference != "" {
		text += ", " + r.Difference
	}
	return text
}

// gist describes the response without its time, such as "200 (27 B instead of 14 kB)".
func (r Response) gist() string {
	if r.Difference != "" {
		return r.Status + " (" + r.Difference + ")"
	}
	return r.Status
}

// Failed reports whether there is a response, and it is a failure.
func (r *Response) Failed() bool { return r != nil && r.Failure != "" }

// describe returns the Response for a reply. For other protocols than HTTP, the status comes from the user's requests.
func describe(got response.Reply, d response.Difference, exchanges []telemetry.Exchange, user string) *Response {
	r := &Response{
		Seconds: got.Seconds, Failure: got.Failure, Type: got.Type, Bytes: got.Size, Difference: d.Words(),
		Late: d.Latency != response.OnTime && !d.Failed(),
	}
	for _, e := range exchanges {
		if e.From == user {
			r.Status = e.Status
		}
	}
	answered := r.Status != "" && r.Status != telemetry.StatusUnanswered
	switch {
	case got.Status != 0:
		r.Status = strconv.Itoa(got.Status)
	case got.TimedOut:
		r.Status = "timeout"
	case answered:
	case !got.Failed():
		r.Status = "ok"
	case strings.Contains(r.Failure, "timeout") || strings.Contains(r.Failure, "deadline"):
		r.Status = "timeout"
	default:
		r.Status = "no response"
	}
	return r
}
