package main

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

var topologyRows = []row{
	{name: "lab export --format svg, layers", usual: 10, unit: "services", prepare: exporting((*input).layeredProject)},
	{name: "lab export --format svg, shared addresses", usual: 10, unit: "services",
		prepare: exporting((*input).sharedAddresses)},
	{name: "dash, a frame", usual: 10, unit: "services", prepare: func(in *input) (command, error) {
		c := command{args: words("dash --replay shop.jsonl --snapshot - --size 140x42"), shows: "topology"}
		return c, in.recording(in.size, 20)
	}},
	{name: "dash --replay, its start", usual: 3, unit: "minutes", prepare: replaying("--after 5s")},
	{name: "dash --replay, to its end", usual: 3, unit: "minutes", prepare: replaying("")},
}

func exporting(project func(*input) error) func(*input) (command, error) {
	return func(in *input) (command, error) {
		return command{args: words("lab export shop --format svg"), shows: "<svg"}, project(in)
	}
}

func replaying(options string) func(*input) (command, error) {
	return func(in *input) (command, error) {
		const services, perMinute = 8, 120
		c := command{args: words("dash --replay shop.jsonl --snapshot - %s", options), shows: "topology"}
		return c, in.recording(services, in.size*perMinute)
	}
}

// sharedAddresses writes the folder shop, in which each service gets the addresses of all services.
func (in *input) sharedAddresses() error {
	var addresses, services strings.Builder
	for i := range in.size {
		fmt.Fprintf(&addresses, "  S%d_URL: redis://s%d:6379\n", i, i)
		fmt.Fprintf(&services, "  s%d: {image: ddsctl/redis, environment: *addresses}\n", i)
	}
	const compose = "x-addresses: &addresses\n%sservices:\n%s"
	return in.write("shop/compose.yaml", fmt.Sprintf(compose, &addresses, &services))
}

// recording writes shop.jsonl, with Snapshots of services that each call three others.
func (in *input) recording(services, snapshots int) error {
	const calls = 3
	s := telemetry.Snapshot{Time: time.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC), Lab: "shop", Project: "shop"}
	name := func(i int) string { return fmt.Sprintf("s%04dx", i) } // names that end in a number would be folded
	for i := range services {
		s.Nodes = append(s.Nodes, telemetry.Node{Name: name(i), Service: name(i), Phase: engine.PhaseRunning})
		others := in.random.Perm(services)[:min(calls, services)]
		for to := range services {
			if to != i && slices.Contains(others, to) {
				s.Links = append(s.Links, telemetry.Link{From: name(i), To: name(to), Port: 80, Observed: true})
			}
		}
	}

	var lines strings.Builder
	for range snapshots {
		s.Time = s.Time.Add(time.Second / 2)
		for i := range s.Links {
			s.Links[i].Forward.BytesPerSecond = 1000 * in.random.Float64()
			s.Links[i].Requests = &telemetry.Requests{Protocol: "http", Rate: 10 * in.random.Float64()}
		}
		if err := json.NewEncoder(&lines).Encode(s); err != nil {
			return err
		}
	}
	return in.write("shop.jsonl", lines.String())
}
