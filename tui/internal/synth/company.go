package synth

import (
	"fmt"
	"strings"
)

var departments = strings.Fields(`accounts ads audit billing cart catalog checkout coupons currency email fraud gateway
	images inventory ledger loyalty orders payments pricing profiles ratings reports returns reviews search sessions
	shipping tax users wishlist`)

// Company is a project whose services have names of their own. Each of them calls as many others as used, and expects
// links to as many as expected. All of them get requests from a client, through the first one.
func Company(services, used, expected int) Shape {
	s := Shape{Lab: "company", Services: []Service{{Name: "client", Kind: "client", Role: "client", Replicas: 1}}}
	for i := range services {
		name := departments[i%len(departments)]
		if round := i / len(departments); round > 0 {
			name = fmt.Sprintf("%s-%c", name, 'a'+round)
		}
		s.Services = append(s.Services, Service{Name: name, Kind: "node", Replicas: 1})
	}

	all := s.Services[1:]
	s.Calls = []Call{{From: "client", To: all[0].Name, Port: 8080}}
	for i, from := range all {
		for k := 1; k <= min(max(used, expected), services-1); k++ {
			to := (i + k) % services
			silent := k > used || to < i // requests must not go round in circles
			if !silent || k <= expected {
				s.Calls = append(s.Calls, Call{From: from.Name, To: all[to].Name, Port: 8080, Silent: silent})
			}
		}
	}
	s.Workloads = []Workload{{
		Name: "all", Client: "client", Entry: all[0].Name, Target: "http://" + all[0].Name + "/", Protocol: "http",
		Rate: 300, Latency: 0.02,
	}}
	return s
}
