package model

import "cmp"

// callers contains the services that call each service. Calls between peers lead no further, so they are left out.
type callers map[string][]string

func (c callers) add(service string, calls []Call) {
	for _, call := range calls {
		if call.Peers {
			continue
		}
		for _, to := range call.To {
			c[to] = append(c[to], service)
		}
	}
}

// upstream returns a service, and those whose requests lead to it.
func (c callers) upstream(service string) map[string]bool {
	found := map[string]bool{service: true}
	for queue := []string{service}; len(queue) > 0; queue = queue[1:] {
		for _, caller := range c[queue[0]] {
			if !found[caller] {
				found[caller] = true
				queue = append(queue, caller)
			}
		}
	}
	return found
}

// maxFanOut is how many calls one request may cause in a derived model, unless the lab has more services than that.
const maxFanOut = 200

// limitFanOut keeps a request from following every path through shared dependencies, whose number grows exponentially.
// A service with assumed behaviour that would exceed the limit calls one of its dependencies for each request.
func (m *Model) limitFanOut() {
	f := fanOut{model: m, limit: max(maxFanOut, len(m.Services)), known: map[string]int{}}
	for name := range m.Services {
		f.of(name)
	}
}

type fanOut struct {
	model *Model
	limit int
	known map[string]int
}

// of returns the highest number of calls that a request to a service causes, including itself, after limiting it.
func (f fanOut) of(name string) int {
	if calls, known := f.known[name]; known {
		return calls
	}

	s := f.model.Services[name]
	calls := f.sum(s.Calls)
	if calls > f.limit && len(s.Calls) > 1 && s.Work.Source == Assumed {
		var others []string
		for _, call := range s.Calls {
			others = append(others, call.To...)
		}
		s.Calls = []Call{{To: others}}
		s.Lacks = cmp.Or(s.Lacks, "the calls to several dependencies for one request")
		f.model.Services[name] = s
		calls = f.sum(s.Calls)
	}

	f.known[name] = min(calls, f.limit+1) // declared calls could overflow
	return f.known[name]
}

func (f fanOut) sum(calls []Call) int {
	total := 1
	for _, call := range calls {
		if call.Peers {
			total += len(call.To)
			continue
		}

		most := 0
		for _, to := range call.To {
			most = max(most, f.of(to))
		}
		total += most
	}
	return total
}
