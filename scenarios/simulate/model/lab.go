package model

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
	"go.yaml.in/yaml/v4"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// Of returns the model of a lab according to its files: services, links, and the configurations of known components.
// Times that the files do not contain are assumed, and marked as such.
func Of(lab *labs.Lab) *Model {
	m := &Model{Version: Version, Lab: lab.Slug, Variant: new(lab.Variant), Services: map[string]Service{}}
	for _, name := range lab.Project.ServiceNames() {
		config := lab.Project.Services[name]
		kind := lab.Service(name).Kind
		m.Services[name] = Service{Nodes: max(1, config.GetScale()), Work: Work{Source: Assumed, Distribution: Exponential,
			Mean: workload.Duration(cmp.Or(assumed[kind], assumedOther))}}
	}
	links, called := lab.Links(), callers{}
	targets := map[string][]string{}
	for _, link := range links {
		if _, isService := m.Services[link.To]; isService && !slices.Contains(targets[link.From], link.To) {
			targets[link.From] = append(targets[link.From], link.To)
		}
	}

	for _, name := range lab.Project.ServiceNames() {
		s, upstream := m.Services[name], called.upstream(name)
		others := slices.DeleteFunc(targets[name], func(to string) bool { return upstream[to] })
		settings, program := texts(lab, name)
		describe := components[lab.Service(name).Kind]
		if describe == nil {
			describe = anything
		}
		if members := cluster(lab, links, name); len(members) > 0 {
			// Each member asks all others for each request, and needs a majority, which includes itself.
			s.Calls = []Call{{To: members, Choose: All, Enough: (len(members) + 1) / 2, Peers: true}}
		} else {
			describe(&s, others, lab.Project.Services[name], settings)
		}
		if lab.Service(name).Kind == "tier" {
			addPatterns(&s, program)
		}
		s.Lacks = lacks(lab.Service(name).Kind, settings)
		m.Services[name] = s
		called.add(name, s.Calls)
	}

	m.limitFanOut()
	return m
}

// cluster returns the other members of the etcd cluster that a service belongs to.
func cluster(lab *labs.Lab, links []format.Link, name string) []string {
	isEtcd := func(service string) bool { return lab.Service(service).Kind == "etcd" }
	if !isEtcd(name) {
		return nil
	}

	var members []string
	for _, link := range links {
		other := link.To
		if other == name {
			other = link.From
		}
		if (link.From == name || link.To == name) && isEtcd(other) && !slices.Contains(members, other) {
			members = append(members, other)
		}
	}
	return members
}

// texts returns the contents of a service's configs: those in Python, and all others.
func texts(lab *labs.Lab, service string) (settings, program string) {
	for _, c := range lab.Project.Services[service].Configs {
		text := string(lab.Contents[plan.ConfigKey(c.Source)])
		if strings.HasSuffix(c.Target, ".py") {
			program += text
		} else {
			settings += text
		}
	}
	return settings, program
}

// components describes the known components: how they choose the nodes to call, and what their configurations contain.
var components = map[string]func(s *Service, others []string, config types.ServiceConfig, text string){
	"twemproxy":  twemproxy,
	"haproxy":    haproxy,
	"nginx":      balancer,
	"dictionary": dictionary,
	"web":        web,
	"tier":       tier,
}

// anything calls each of the other services, one after another.
func anything(s *Service, others []string, _ types.ServiceConfig, _ string) {
	for _, other := range others {
		s.Calls = append(s.Calls, Call{To: []string{other}})
	}
}

// balancer calls one of the other services.
func balancer(s *Service, others []string, _ types.ServiceConfig, _ string) {
	if len(others) > 0 {
		s.Calls = []Call{{To: others}}
	}
}

// twemproxy sends each key to the server that owns it, over one connection per server. If a server is gone, its name
// does not resolve, so twemproxy notices that immediately.
func twemproxy(s *Service, others []string, _ types.ServiceConfig, text string) {
	if len(others) == 0 {
		return
	}
	call := Call{To: others, Choose: Key, Shared: true}
	var pools map[string]struct {
		Hash    string `yaml:"hash"`
		Timeout int    `yaml:"timeout"`
		Eject   bool   `yaml:"auto_eject_hosts"`
		Limit   int    `yaml:"server_failure_limit"`
		Retry   int    `yaml:"server_retry_timeout"`
	}
	if readConfig(text, &pools) == nil && len(pools) == 1 { // without a configuration, the defaults of twemproxy apply
		for _, pool := range pools {
			call.Hash, call.Timeout = pool.Hash, milliseconds(pool.Timeout)
			if pool.Eject { // twemproxy's own defaults
				call.Eject, call.Ejected = cmp.Or(pool.Limit, 2), milliseconds(cmp.Or(pool.Retry, 30_000))
			}
		}
	}
	s.Calls = []Call{call}
}

func milliseconds(n int) workload.Duration {
	return workload.Duration(time.Duration(n) * time.Millisecond)
}

// haproxy distributes requests in turn. It sends a limited number at a time to each server, and lets the others wait.
func haproxy(s *Service, others []string, _ types.ServiceConfig, text string) {
	if len(others) == 0 {
		return
	}
	call := Call{To: others, Timeout: span(text, `timeout\s+server`), Wait: span(text, `timeout\s+queue`), Connect: span(text, `timeout\s+connect`),
		Connections: number(text, `(?:default-server|server\S*)\s.*\bmaxconn`), Retries: number(text, `retries`)}
	if call.Connections == 0 {
		call.Wait = 0
	}
	if regexp.MustCompile(`(?m)^\s*balance\s+(hash|uri|source|hdr)`).MatchString(text) {
		call.Choose = Key
	}
	if regexp.MustCompile(`(?m)^\s*default-server\s(.*\s)?check\b`).MatchString(text) {
		every := cmp.Or(span(text, `default-server\s.*\binter`), workload.Duration(2*time.Second))
		call.Checked = every * workload.Duration(cmp.Or(number(text, `default-server\s.*\bfall`), 3))
	}
	// A circuit breaker: the server is down after some errors in a row, until enough health checks succeed.
	if limit := number(text, `server\s.*\berror-limit`); limit > 0 && strings.Contains(text, "on-error mark-down") {
		every := cmp.Or(span(text, `server\s.*\binter`), workload.Duration(2*time.Second))
		call.Eject, call.Ejected = limit, every*workload.Duration(cmp.Or(number(text, `server\s.*\brise`), 2))
	}
	s.Calls = []Call{call}
}

// after returns the word that follows the given words in a line that is not a comment.
func after(text, words string) string {
	if m := regexp.MustCompile(`(?m)^\s*` + words + `\s+(\S+)`).FindStringSubmatch(text); m != nil {
		return m[1]
	}
	return ""
}

func number(text, words string) int {
	n, _ := strconv.Atoi(after(text, words)) // 0 if it is not configured
	return n
}

// span parses a time in HAProxy's format: milliseconds if there is no unit.
func span(text, words string) workload.Duration {
	word := after(text, words)
	if n, err := strconv.Atoi(word); err == nil {
		return milliseconds(n)
	}
	d, _ := workload.ParseDuration(word) // 0 if it is not configured
	return d
}

// flag returns the value of a flag in a service's command, or "" if it has none.
func flag(config types.ServiceConfig, name string) string {
	if i := slices.Index(config.Command, name); i >= 0 && i+1 < len(config.Command) {
		return config.Command[i+1]
	}
	return ""
}

// web has its response time and its number of concurrent requests in its command.
func web(s *Service, others []string, config types.ServiceConfig, text string) {
	if latency, err := workload.ParseDuration(flag(config, "--latency")); err == nil {
		s.Work = Work{Source: Declared, Mean: latency}
		if slices.Contains(config.Command, "--exponential") {
			s.Work.Distribution = Exponential
		}
	}
	s.Workers, _ = strconv.Atoi(flag(config, "--workers")) // 0 if it is not configured: no limit
	anything(s, others, config, text)
}

// dictionary is like web, and also needs time to load its words.
func dictionary(s *Service, others []string, config types.ServiceConfig, text string) {
	web(s, others, config, text)
	s.Start, _ = workload.ParseDuration(flag(config, "--load")) // 0 if it is not configured: ready immediately
}

// tier has its work and its calls in its configuration.
func tier(s *Service, others []string, config types.ServiceConfig, text string) {
	var c struct {
		Work     workload.Duration `yaml:"work"`
		Workers  int               `yaml:"workers"`
		Blocking bool              `yaml:"blocking"`
		Queue    int               `yaml:"queue"`
		Least    workload.Duration `yaml:"min_remaining"`
		Calls    []struct {
			URL      string            `yaml:"url"`
			Path     string            `yaml:"path"`
			Timeout  workload.Duration `yaml:"timeout"`
			Attempts int               `yaml:"attempts"`
			Backoff  workload.Duration `yaml:"backoff"`
			Budget   float64           `yaml:"budget"`
			Deadline bool              `yaml:"deadline"`
			Limit    int               `yaml:"limit"`
			Optional bool              `yaml:"optional"`
		} `yaml:"calls"`
	}
	if readConfig(text, &c) != nil {
		anything(s, others, config, text)
		return
	}
	s.Work, s.Workers, s.Blocking, s.Queue, s.MinRemaining = Work{Source: Declared, Mean: c.Work}, c.Workers, c.Blocking, c.Queue, c.Least
	for _, call := range c.Calls {
		target, err := workload.ParseTarget(call.URL)
		if err != nil || !slices.Contains(others, target.Host) {
			continue
		}
		made := Call{To: []string{target.Host}, Path: call.Path, Timeout: cmp.Or(call.Timeout, workload.Duration(time.Second)), Deadline: call.Deadline, Attempts: call.Attempts,
			Backoff: call.Backoff, Budget: call.Budget, Optional: call.Optional}
		if call.Limit > 0 {
			made.limit(call.Limit)
		}
		s.Calls = append(s.Calls, made)
	}
}

// Service returns the service that a workload's target refers to, and false if the model does not have it.
func (m *Model) Service(target string) (string, bool) {
	parsed, err := workload.ParseTarget(target)
	if err != nil {
		return "", false
	}
	_, ok := m.Services[parsed.Host]
	return parsed.Host, ok
}

// readConfig decodes the configuration of a service, which is a file of the lab.
func readConfig(text string, into any) error {
	if err := strict.Check("the configuration", []byte(text), userfile.Compose); err != nil {
		return err
	}
	return yaml.Unmarshal([]byte(text), into)
}
