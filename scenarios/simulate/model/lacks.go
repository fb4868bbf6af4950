package model

import (
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// mechanism is something that decides the responses of a component, and that no model describes.
type mechanism struct {
	kind string
	// setting matches a configuration that turns the mechanism on. If it is nil, the component always has it.
	setting *lazyre.Regexp
	name    string
}

// unsimulated lists the mechanisms of the known components that a simulation does not have.
var unsimulated = []mechanism{
	{kind: "answers", name: "the search of an index in parts"},
	{kind: "cache-aside", name: "the cache"},
	{kind: "functions", name: "the functions and their cold starts"},
	{kind: "haproxy", setting: directive("use_backend"), name: "the routing rules"},
	{kind: "haproxy", setting: directive(`balance\s+leastconn`), name: "the balancing by least connections"},
	{kind: "model", name: "the batches and the loading of the model"},
	{kind: "nginx", setting: directive("proxy_cache"), name: "the cache"},
	{kind: "nginx", setting: directive("split_clients|hash"), name: "the routing rules"},
	{kind: "search", name: "the fan-out, the reading time and the stragglers"},
	{kind: "service-broker", name: "service discovery"},
	{kind: "varnish", name: "the cache and the rate limits"},
}

// directive matches a line of a configuration that begins with one of the words.
func directive(words string) *lazyre.Regexp { return lazyre.New(`(?m)^\s*(?:` + words + `)\s`) }

// lacks returns what the model of a component with these settings leaves out, or "" if nothing is known to be missing.
func lacks(kind, settings string) string {
	for _, m := range unsimulated {
		if m.kind == kind && (m.setting == nil || m.setting.MatchString(settings)) {
			return m.name
		}
	}
	return ""
}
