// Package guess derives what a lab.yaml would say from a Compose project.
package guess

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// Format returns a lab.yaml for a Compose project. kindOf returns the component that a service runs, such as redis.
func Format(title string, project *types.Project, kindOf func(service string) string) []byte {
	g := &guesser{project: project, kindOf: kindOf}
	g.line("# Generated from the Compose file. Check it, change it, and then run: ddsctl lab lint .")
	g.line("version: 1")
	g.line("title: %s", strconv.Quote(title))
	g.line("# pattern: the pattern that the lab demonstrates")
	g.line("# summary: a summary in one sentence")
	g.services()
	g.links()
	g.workloads()
	g.urls()
	return []byte(g.text.String())
}

type guesser struct {
	project *types.Project
	kindOf  func(service string) string
	text    strings.Builder
	hosts   map[string]string // services by their further names; see serviceOf
}

func (g *guesser) line(format string, args ...any) { fmt.Fprintf(&g.text, format+"\n", args...) }

func (g *guesser) names() []string { return g.project.ServiceNames() }

// usualPorts contains the default ports of components.
var usualPorts = map[string]uint16{
	"redis": 6379, "memcached": 11211, "mysql": 3306, "postgres": 5432, "etcd": 2379, "kafka": 9092, "nginx": 80,
	"httpd": 80, "haproxy": 80, "varnish": 80, "caddy": 80, "traefik": 80, "prometheus": 9090, "grafana": 3000,
	"mongo": 27017, "rabbitmq": 5672, "elasticsearch": 9200, "twemproxy": 22121,
}

// schemes contains the URL schemes of components that the traffic client supports.
var schemes = map[string]string{
	"redis": "redis", "twemproxy": "redis", "memcached": "memcache", "nginx": "http", "httpd": "http",
	"haproxy": "http", "varnish": "http", "caddy": "http", "traefik": "http", "prometheus": "http",
	"grafana": "http", "etcd": "etcd", "elasticsearch": "http",
}

// ports returns the ports of a service that appear in the Compose file.
func (g *guesser) ports(name string) []uint16 {
	s := g.project.Services[name]
	var ports []uint16
	for _, p := range s.Ports {
		if p.Protocol != "udp" {
			ports = append(ports, uint16(p.Target))
		}
	}
	for _, e := range s.Expose {
		if n, err := strconv.ParseUint(strings.TrimSuffix(e, "/tcp"), 10, 16); err == nil {
			ports = append(ports, uint16(n))
		}
	}
	if usual := usualPorts[g.kindOf(name)]; usual != 0 && len(ports) == 0 {
		ports = append(ports, usual)
	}
	slices.Sort(ports)
	return slices.Compact(ports)
}

// scheme returns the probable protocol of a service's port.
func (g *guesser) scheme(name string, port uint16) string {
	kind := g.kindOf(name)
	scheme, known := schemes[kind]
	if (!known || scheme == "http") && (port == 443 || port == 8443) {
		return "https"
	}
	if known {
		return scheme
	}
	if usualPorts[kind] != 0 { // a known component that the traffic client does not support
		return ""
	}
	switch port {
	case 80, 3000, 4000, 5000, 8000, 8080, 8081, 8888, 9090:
		return "http"
	}
	return ""
}

// Listener returns the main port of a service and its probable protocol, or zero values. The usual port of its
// component comes before other ports that links and the Compose file name.
func Listener(
	project *types.Project, kindOf func(service string) string, name string, links []format.Link,
) (port uint16, scheme string) {
	g := &guesser{project: project, kindOf: kindOf}
	var ports []uint16
	for _, link := range links {
		if link.To == name && link.Port != 0 && link.Protocol != "udp" {
			ports = append(ports, link.Port)
		}
	}
	ports = append(ports, g.ports(name)...)

	usual := usualPorts[kindOf(name)]
	hasSidecar := slices.ContainsFunc(g.names(), func(other string) bool { // the ports may be that one's
		return project.Services[other].NetworkMode == "service:"+name
	})
	switch {
	case usual != 0 && (hasSidecar || slices.Contains(ports, usual)):
		port = usual
	case len(ports) > 0:
		port = ports[0]
	default:
		return 0, ""
	}
	return port, g.scheme(name, port)
}

var kindWord = lazyre.New(`^[a-z][a-z0-9-]*$`)

func (g *guesser) services() {
	g.line("\nservices:")
	for _, name := range g.names() {
		s := g.project.Services[name]
		g.line("  %s:", name)
		kind := g.kindOf(name)
		switch {
		case !kindWord.MatchString(kind):
			kind = "service"
			g.line("    kind: %s", kind)
		case slices.Contains(component.Kinds(), kind):
			g.line("    kind: %s # from the image %s; ddsctl reads its statistics", kind, s.Image)
		default:
			g.line("    kind: %s # from the image %s", kind, s.Image)
		}
		g.line("    # role: what the service does: cache, store, worker, ...")
		isUnchecked := s.HealthCheck == nil || s.HealthCheck.Disable
		if ports := g.ports(name); len(ports) > 0 && isUnchecked && s.NetworkMode == "" {
			g.line("    # It has no healthcheck, so it counts as ready when it accepts connections.")
			g.line("    # ready: [{tcp: %d}]", ports[0])
		}
	}
}

// Link is a guessed link, with the reason for the guess.
type Link struct {
	format.Link
	Why string
	// Shared is set if the only reason is a block of addresses that many services get, whether they use them or not.
	Shared bool
}

// Links returns the links that published ports, the environment, commands and depends_on suggest.
func Links(project *types.Project, kindOf func(service string) string) []Link {
	g := &guesser{project: project, kindOf: kindOf}
	var links []Link
	index := map[[2]string]int{}
	add := func(link Link) {
		ends := [2]string{link.From, link.To}
		switch i, seen := index[ends]; {
		case link.From == link.To:
		case seen:
			links[i].Shared = links[i].Shared && link.Shared
		default:
			index[ends], links = len(links), append(links, link)
		}
	}

	for _, name := range g.names() {
		if ports := g.project.Services[name].Ports; len(ports) > 0 {
			link := format.Link{From: format.HostName, To: name, Port: uint16(ports[0].Target)}
			if ports[0].Protocol == "udp" {
				link.Protocol = "udp"
			}
			add(Link{Link: link, Why: "the service publishes a port"})
		}
	}
	for _, name := range g.names() {
		if int64(len(links)) > userfile.Links.Max() { // the project will be refused
			break
		}
		s := g.project.Services[name]
		for _, link := range g.environmentLinks(name) {
			add(link)
		}
		for _, word := range slices.Concat(s.Entrypoint, s.Command) {
			for _, to := range g.mentioned(word) {
				if to.explicit {
					add(Link{From: name, To: to.service, Port: to.port, Why: "named in its command"})
				}
			}
		}
		for _, other := range slices.Sorted(maps.Keys(s.DependsOn)) {
			if _, in := g.project.Services[other]; in && s.NetworkMode != "service:"+other {
				link := format.Link{From: name, To: other}
				if ports := g.ports(other); len(ports) == 1 {
					link.Port = ports[0]
				}
				add(Link{Link: link, Why: "from depends_on"})
			}
		}
	}
	return links
}

// minSharedAddresses is the number of variables from which addresses are a block. A database and a cache in a common
// .env file are not one.
const minSharedAddresses = 5

// environmentLinks returns the links to the services that a service's variables name. A variable that the named service
// has too is not meant for one caller: it is part of a shared block, if there are enough of that kind.
func (g *guesser) environmentLinks(name string) (links []Link) {
	environment, common := g.project.Services[name].Environment, map[string]bool{}
	for _, variable := range slices.Sorted(maps.Keys(environment)) {
		value := environment[variable]
		if value == nil {
			continue
		}
		for _, to := range g.mentioned(*value) {
			if !to.explicit && namesAccount.MatchString(variable) {
				continue
			}
			own := g.project.Services[to.service].Environment[variable]
			shared := own != nil && *own == *value
			if shared {
				common[variable] = true
			}
			link := format.Link{From: name, To: to.service, Port: to.port}
			links = append(links, Link{Link: link, Why: "named in " + variable, Shared: shared})
		}
	}

	if len(common) < minSharedAddresses {
		for i := range links {
			links[i].Shared = false
		}
	}
	return links
}

func (g *guesser) links() {
	links := Links(g.project, g.kindOf)
	if len(links) == 0 {
		g.line("\n# links: [{from: one, to: another, port: 80}]")
		return
	}
	g.line("\nlinks:")
	for _, l := range links {
		port := ""
		if l.Port != 0 {
			port = fmt.Sprintf(", port: %d", l.Port)
		}
		if l.Protocol != "" {
			port += ", protocol: " + l.Protocol
		}
		g.line("  - {from: %s, to: %s%s} # %s", l.From, l.To, port, l.Why)
	}
}

type mention struct {
	service  string
	port     uint16
	explicit bool // with a port or a scheme
}

// namesAccount matches the variables for a database or a login, which are often called like the service that uses them.
var namesAccount = lazyre.New(`(^|_)(DATABASE|POSTGRES_DB|(DB|DATABASE)_?NAME|USER|USERNAME|PASSWORD)$`)

// host matches words that may be hosts, with an optional scheme and port.
var host = lazyre.New(`([a-z][a-z0-9+.-]*://(?:[^@/\s]*@)?)?([A-Za-z0-9][A-Za-z0-9_.-]*)(?::([0-9]{1,5}))?`)

// serviceOf returns the service that has a name: its own name, its container's name, or an alias on a network.
func (g *guesser) serviceOf(host string) (string, bool) {
	if _, ok := g.project.Services[host]; ok {
		return host, true
	}
	if g.hosts == nil {
		g.hosts = map[string]string{}
		for _, name := range slices.Backward(g.names()) { // the first service with a name keeps it
			s := g.project.Services[name]
			g.hosts[s.ContainerName] = name
			for _, network := range s.Networks {
				if network == nil {
					continue
				}
				for _, alias := range network.Aliases {
					g.hosts[alias] = name
				}
			}
		}
	}
	name, ok := g.hosts[host]
	return name, ok
}

// mentioned returns the services that appear as hosts in a text.
func (g *guesser) mentioned(text string) []mention {
	var found []mention
	for _, m := range host.FindAllStringSubmatch(text, -1) {
		service, ok := g.serviceOf(m[2])
		if !ok {
			continue
		}
		to := mention{service: service, explicit: m[1] != "" || m[3] != ""}
		if n, err := strconv.ParseUint(cmp.Or(m[3], "0"), 10, 16); err == nil {
			to.port = uint16(n)
		}
		if ports := g.ports(service); to.port == 0 && len(ports) == 1 {
			to.port = ports[0]
		}
		if !to.explicit && strings.TrimSpace(text) != m[2] { // a word in a sentence is not a host
			continue
		}
		found = append(found, to)
	}
	return found
}

func (g *guesser) workloads() {
	type target struct {
		name, url string
	}
	var targets []target
	for _, name := range g.names() {
		published := len(g.project.Services[name].Ports) > 0
		for _, port := range g.ports(name) {
			if scheme := g.scheme(name, port); scheme != "" && published && g.project.Services[name].NetworkMode == "" {
				url := fmt.Sprintf("%s://%s:%d", scheme, name, port)
				if strings.HasPrefix(scheme, "http") {
					url += "/"
				}
				targets = append(targets, target{fmt.Sprintf("%s-%d", name, port), url})
			}
		}
	}
	if len(targets) == 0 {
		g.line("\n# workloads: [{name: visitors, target: \"http://SERVICE/\", arrival: {process: poisson, rate: 10}}]")
		return
	}
	g.line("\n# Tests send these requests to a private copy. To send them to the project itself: ddsctl traffic start")
	g.line("workloads:")
	for _, t := range targets {
		g.line("  - name: %s", t.name)
		g.line("    target: %s # the service publishes this port", t.url)
		g.line("    arrival: {process: poisson, rate: 10}")
		if strings.HasPrefix(t.url, "https") {
			g.line("    tls: {insecure: true} # the certificate is not verified; see ca_file and server_name")
		}
		if !strings.HasPrefix(t.url, "http") {
			g.line("    manual: true # users rarely call a database themselves, so tests leave this workload out")
			g.line("    mix: [{operation: read}] # reads do not change data; add {operation: write} if writes are safe")
		}
	}
}

func (g *guesser) urls() {
	var lines []string
	for _, name := range g.names() {
		for _, p := range g.project.Services[name].Ports {
			if p.Protocol == "udp" || p.Published == "" {
				continue
			}
			scheme := g.scheme(name, uint16(p.Target))
			if scheme != "" {
				scheme = ", scheme: " + scheme
			}
			lines = append(lines, fmt.Sprintf("  - {service: %s, port: %d%s}", name, p.Target, scheme))
		}
	}
	if len(lines) > 0 {
		g.line("\nurls:\n%s", strings.Join(slices.Compact(lines), "\n"))
	}
	g.line("\n# try: [{run: a command to try first, about: what it shows}]")
}
