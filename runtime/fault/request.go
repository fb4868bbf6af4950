package fault

import (
	"maps"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// request breaks single requests on a link, while the other link faults affect packets.
type request struct{}

func (request) Help() Help {
	return Help{
		Name: "request", On: OnLinks,
		Summary: "break single requests on a link: answer with an error, hold, repeat, or lose or split the response",
		Params: []Param{
			{Name: "action", Required: true,
				Usage: "error, hold-request, hold-response, lose-response, duplicate or pieces"},
			{Name: "operation", FaultEach: true,
				Usage: "only this operation, such as 'POST /charge' or 'INSERT orders'; * is any text"},
			{Name: "nth", Usage: "only the Nth such request from now on"},
			{Name: "first", Usage: "only the first N such requests from now on"},
			{Name: "probability", Usage: "only this share of such requests, such as 10%"},
			{Name: "status",
				Usage: "status of an error (default: 503; gRPC UNAVAILABLE, Redis ERR, PostgreSQL 40P01, MySQL 1213)"},
			{Name: "body", Usage: "body or message of an error"},
			{Name: "retry-after", Usage: "header Retry-After of an HTTP error, such as 2s"},
			{Name: "delay", Usage: "time of a hold (default: until healed), or between two pieces (default: 10ms)"},
			{Name: "then", Usage: "how a hold or the pieces end: deliver (the default), or drop to break the call"},
			onNetwork,
			{Name: "port", Usage: "only requests to this port, such as 6379 or 80,8080", List: true},
		},
		Presets: [][]string{
			{"--action", wire.ActionError}, {"--action", wire.ActionLoseResponse}, {"--action", wire.ActionDuplicate},
			{"--action", wire.ActionHoldResponse},
		},
		Example: "request 'twemproxy->redis-2' --action lose-response --operation SET --first 1",
	}
}

func (request) Traits() Traits {
	return Traits{Scope: ScopeRequests, AltersData: true, Effect: "some requests LINK go wrong"}
}

func (request) Faults(targets []string, p Params) ([]wire.Fault, error) {
	r := &wire.RequestFault{
		Action:    p["action"],
		Operation: strings.TrimSpace(p["operation"]),
		Status:    strings.ToUpper(strings.TrimSpace(p["status"])),
		Body:      p["body"],
		Drop:      p["then"] == "drop",
	}
	if then := p["then"]; then != "" && then != "deliver" && !r.Drop {
		return nil, p.wrong("then", "deliver or drop")
	}
	f := wire.Fault{Kind: wire.Request, Request: r}
	var err error
	if r.Nth, err = p.requests("nth"); err != nil {
		return nil, err
	}
	if r.First, err = p.requests("first"); err != nil {
		return nil, err
	}
	if f.Probability, err = p.probability("probability", 0); err != nil {
		return nil, err
	}
	if f.Delay, err = p.duration("delay", 0); err != nil {
		return nil, err
	}
	retryAfter, err := p.duration("retry-after", 0)
	if err != nil {
		return nil, err
	}
	if retryAfter%time.Second != 0 {
		return nil, p.wrong("retry-after", "whole seconds, such as 2s")
	}
	r.RetryAfter = int(retryAfter / time.Second)
	p = maps.Clone(p)
	delete(p, "first") // other link faults count connections with it
	return each(targets, f, p)
}

// requests parses a number of requests. It returns 0 if the parameter is missing.
func (p Params) requests(name string) (int, error) {
	if p[name] == "" {
		return 0, nil
	}
	n, err := strconv.Atoi(p[name])
	if err != nil || n <= 0 {
		return 0, p.wrong(name, "a number of requests, such as 3")
	}
	return n, nil
}
