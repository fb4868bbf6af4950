// Package ddstest breaks containers and their links in Go tests, and measures the effect. No address has to change.
//
//	system := ddstest.Attach(t, network.Name) // or ddstest.Start(t, "testdata/shop")
//	system.Traffic("http://api:8080/orders", 20)
//	heal := system.Inject("cut api->db")
//	system.Expect("errors > 90%", 30*time.Second)
//	heal()
//	system.Expect("errors < 1% for 2s", 30*time.Second)
//
// Every function ends the test with t.Fatal if it fails, so call them from the test's goroutine. When the test ends, all
// faults are healed and everything that the package started is removed.
//
// The package needs a container engine, which it finds as the docker command does, but no installed ddsctl. The first
// test on a machine pulls or builds the Linux program for ddsctl's two helper containers, which can take a few minutes.
// DDSCTL_NODE_BINARY names a static Linux build to use instead.
package ddstest

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/shellword"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine/docker"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/live"
	"github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

// System is a set of running containers, its nodes. Start and Attach return one.
type System struct {
	t      testing.TB
	ctx    context.Context // unlike t.Context, it is still usable in the test's own cleanups
	engine *docker.Client
	lab    *live.Lab

	keepers sync.WaitGroup
}

// Inject injects a fault, in the words of `ddsctl fault inject` without the name of a lab:
//
//	cut api->db
//	delay api->db --delay 200ms
//	kill db --for 5s
//	request api->payments --action lose-response --operation 'POST /charge' --first 1
//
// The fault is active when Inject returns, until heal is called, its time is up, or the test ends. For a fault on
// requests, heal fails the test if the traffic has shown that it cannot work, for example because of TLS.
func (s *System) Inject(words string) (heal func()) {
	s.t.Helper()
	spec, err := parseFault(words)
	s.must("inject "+words, err)
	s.must("inject "+words, helper.Configure(s.ctx, s.engine, s.lab.Project)) // the test may have started more containers
	faults, err := s.lab.Inject(s.ctx, spec)
	s.must("inject "+words, err)
	var ids []string
	for _, f := range faults {
		ids = append(ids, f.ID)
		s.t.Logf("ddstest: injected %s %s", f.Kind, f.Target)
	}
	return func() {
		s.t.Helper()
		healed, err := s.lab.Injector().Heal(s.ctx, ids...)
		s.must("heal "+words, err)
		s.must("inject "+words, refusal(healed))
		s.t.Logf("ddstest: healed %s", words)
	}
}

func parseFault(line string) (fault.Spec, error) {
	words, err := shellword.Split(line)
	if err != nil {
		return fault.Spec{}, err
	}
	return fault.Parse(words)
}

// Hits returns the number of requests that the active faults on requests have affected so far. Check it, because a test
// whose fault has hit nothing proves nothing.
func (s *System) Hits() int {
	s.t.Helper()
	faults, err := s.lab.Faults(s.ctx)
	s.must("list the faults", err)
	s.must("count the hits", refusal(faults))
	hits := 0
	for _, f := range faults {
		hits += f.Hits
	}
	return hits
}

// refusal returns the reason why one of the faults cannot affect its traffic, or nil.
func refusal(faults []telemetry.Fault) error {
	for _, f := range faults {
		if f.Refused != "" {
			return fmt.Errorf("the fault %s %s has no effect: %s", f.Kind, f.Target, f.Refused)
		}
	}
	return nil
}

// Traffic sends rate requests per second to a URL such as http://api:8080/orders or redis://cache:6379, from a node named
// client, until the test ends. The label for its figures is the host, as in errors{workload=api}; the second one for a
// host is api-2. For other kinds of workloads, use Start with a lab.yaml.
func (s *System) Traffic(target string, rate float64) {
	s.t.Helper()
	const action = "start traffic"
	parsed, err := url.Parse(target)
	if err != nil || parsed.Hostname() == "" || !(rate > 0) {
		s.must(action, errors.New("it needs a URL such as http://api:8080/, and a rate above 0"))
	}
	sender, err := s.lab.Traffic(s.ctx)
	s.must(action, err)
	known, err := sender.Show(s.ctx, false)
	s.must(action, err)
	name := parsed.Hostname()
	for n := 2; slices.ContainsFunc(known, func(w client.Status) bool { return w.Workload.Name == name }); n++ {
		name = fmt.Sprintf("%s-%d", parsed.Hostname(), n)
	}
	s.must(action, s.lab.StartTraffic(s.ctx, workload.Spec{Name: name, Target: workload.Targets{target}, Arrival: workload.Arrival{Rate: rate}}))
	s.must(action, s.lab.CheckMove(s.ctx))
}

// Address returns the HOST:PORT at which the test reaches a published TCP port of a node. It may change when the node
// restarts.
func (s *System) Address(node string, port int) string {
	s.t.Helper()
	action := fmt.Sprintf("find the address of %s:%d", node, port)
	c, err := s.lab.Node(s.ctx, node)
	s.must(action, err)
	for _, p := range c.Ports {
		if int(p.Container) != port || p.Protocol != "tcp" {
			continue
		}
		host := "127.0.0.1"
		if p.HostIP.IsValid() && !p.HostIP.IsUnspecified() {
			host = p.HostIP.String()
		} else if remote, err := url.Parse(s.engine.Address()); err == nil && remote.Scheme != "npipe" && remote.Hostname() != "" {
			host = remote.Hostname()
		}
		return net.JoinHostPort(host, strconv.Itoa(int(p.Host)))
	}
	s.must(action, hint.Wrap(errors.New("the port is not published, or the node is not running"), "list it under `ports` in the Compose file"))
	return ""
}

// must ends the test if err is not nil.
func (s *System) must(action string, err error) {
	s.t.Helper()
	if err != nil {
		if cause := context.Cause(s.ctx); cause != nil {
			err = cause
		}
		s.t.Fatal(describe(action, err))
	}
}

// describe returns the message for an error, with its next step.
func describe(action string, err error) string {
	text := fmt.Sprintf("ddstest: %s: %v", action, err)
	if next := hint.Of(err); next != "" {
		text += "\n" + next
	}
	return text
}

// keeperAgain is the pause after an error of a keeper.
const keeperAgain = 500 * time.Millisecond

// keep does what the background process of `ddsctl fault inject` does: until ctx ends or no fault is left, it heals
// faults when they expire, and lets faults on links follow their nodes to new addresses.
func (s *System) keep(ctx context.Context) {
	s.keepers.Go(func() {
		for reported := false; ; reported = true {
			err := s.lab.Keep(ctx)
			if err == nil || ctx.Err() != nil {
				return
			}
			if !reported {
				s.t.Log(describe("faults may not expire in time", err))
			}
			if stoppable.Sleep(ctx, keeperAgain) != nil {
				return
			}
		}
	})
}
