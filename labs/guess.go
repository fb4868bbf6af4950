package labs

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/internal/base/text/quote"
	"github.com/ddsctl/ddsctl/labs/compose"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// CopyForGuess copies the folder of a Compose project, given by its folder or file, and renames the Compose file to the
// name that labs use. InitFromCompose can then turn the copy into a lab. CopyForGuess returns the names of the files.
// It copies nothing if the project cannot become a lab.
func CopyForGuess(ctx context.Context, project, dir string, options Options) ([]string, error) {
	folder, name := composeFile(project)
	usual := name == "" || slices.Contains(compose.Names(), name)
	if usual {
		if _, err := os.Lstat(filepath.Join(folder, FormatFile)); err == nil {
			return nil, hint.Wrap(fmt.Errorf("%s already has a %s", folder, FormatFile),
				"it is already a lab; copy it with: ddsctl lab init %s %s", quote.Path(folder), quote.Path(dir))
		}
	}
	ref := filepath.Clean(folder) + string(filepath.Separator)
	options.plain = true
	if _, err := Open(ctx, ref+name, options); err != nil {
		return nil, err
	}
	files, err := Init(ctx, ref, dir)
	if err != nil || usual {
		return files, err
	}
	rename := func(from, to string) error {
		err := os.Rename(filepath.Join(dir, from), filepath.Join(dir, to))
		if err == nil {
			files[slices.Index(files, from)] = to
		}
		return err
	}
	// The folder also contains another project, perhaps a lab. Only the one that the user named is copied under this
	// name.
	for _, taken := range append(compose.Names(), FormatFile) {
		if slices.Contains(files, taken) {
			if err := rename(taken, taken+".other"); err != nil {
				return files, fmt.Errorf("replace %s: %w", name, err)
			}
		}
	}
	if err := rename(name, compose.Names()[0]); err != nil {
		return files, fmt.Errorf("rename %s for the lab: %w", name, err)
	}
	return files, nil
}

// composeFile splits a path into the project's folder and its file. The file is "" if the project has one of the usual
// names.
func composeFile(project string) (folder, file string) {
	if info, err := os.Stat(project); err == nil && !info.IsDir() {
		return filepath.Dir(project), filepath.Base(project)
	}
	return project, ""
}

// InitFromCompose writes a lab.yaml next to the Compose file of a project, which is given by its folder or its file. It
// guesses kinds, links, addresses and traffic from images, ports, depends_on and environment. Each guess has a comment
// with its source. It returns the name of the file, and never changes an existing lab.yaml.
func InitFromCompose(ctx context.Context, project string, options Options) (string, error) {
	dir, given := composeFile(project)
	if given != "" && !slices.Contains(compose.Names(), given) {
		return "", hint.Wrap(fmt.Errorf("%s: the Compose file of a lab must be called %s", project, compose.Names()[0]), "add the name of a new folder to create a copy in which the file has that name")
	}
	name := filepath.Join(dir, FormatFile)
	if _, err := os.Lstat(name); !errors.Is(err, fs.ErrNotExist) {
		if err != nil {
			return "", err
		}
		return "", hint.Wrap(fmt.Errorf("%s already exists", name), "nothing was written; move the file away to create a new one")
	}
	lab, err := Open(ctx, filepath.Clean(dir)+string(filepath.Separator), options)
	if err != nil {
		return "", err
	}
	text := Guess(lab)
	guessed, err := format.Decode(name, text)
	if err == nil {
		err = guessed.CheckNames(lab.composeServices())
	}
	if err != nil { // this would be a bug: no file is better than a wrong one
		return "", fmt.Errorf("create a lab.yaml for %s: %w", dir, err)
	}
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if err != nil {
		return "", fmt.Errorf("write the lab.yaml: %w", err)
	}
	if _, err := file.Write(text); err != nil {
		return "", errors.Join(fmt.Errorf("write the lab.yaml: %w", err), file.Close(), os.Remove(name))
	}
	return name, file.Close()
}

// Guess returns a lab.yaml for a Compose project without one.
func Guess(lab *Lab) []byte {
	g := &guesser{lab: lab}
	g.line("# Generated from the Compose file. Check it, change it, and then run: ddsctl lab lint .")
	g.line("version: 1")
	g.line("title: %s", strconv.Quote(lab.Slug))
	g.line("# pattern: the pattern that the lab demonstrates")
	g.line("# summary: a summary in one sentence")
	g.services()
	g.links()
	g.workloads()
	g.urls()
	return []byte(g.text.String())
}

type guesser struct {
	lab   *Lab
	text  strings.Builder
	hosts map[string]string // services by their further names; see serviceOf
}

func (g *guesser) line(format string, args ...any) { fmt.Fprintf(&g.text, format+"\n", args...) }

func (g *guesser) names() []string { return g.lab.Project.ServiceNames() }

// usualPorts contains the default ports of components.
var usualPorts = map[string]uint16{
	"redis": 6379, "memcached": 11211, "mysql": 3306, "postgres": 5432, "etcd": 2379, "kafka": 9092, "nginx": 80, "httpd": 80, "haproxy": 80,
	"varnish": 80, "caddy": 80, "traefik": 80, "prometheus": 9090, "grafana": 3000, "mongo": 27017, "rabbitmq": 5672, "elasticsearch": 9200,
	"twemproxy": 22121,
}

// schemes contains the URL schemes of components that the traffic client supports.
var schemes = map[string]string{
	"redis": "redis", "twemproxy": "redis", "memcached": "memcache", "nginx": "http", "httpd": "http", "haproxy": "http", "varnish": "http", "caddy": "http",
	"traefik": "http", "prometheus": "http", "grafana": "http", "etcd": "etcd", "elasticsearch": "http",
}

// ports returns the ports of a service that appear in the Compose file.
func (g *guesser) ports(name string) []uint16 {
	s := g.lab.Project.Services[name]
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
	if usual := usualPorts[g.lab.Service(name).Kind]; usual != 0 && len(ports) == 0 {
		ports = append(ports, usual)
	}
	slices.Sort(ports)
	return slices.Compact(ports)
}

// scheme returns the probable protocol of a service's port.
func (g *guesser) scheme(name string, port uint16) string {
	kind := g.lab.Service(name).Kind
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

var kindWord = regexp.MustCompile(`^[a-z][a-z0-9-]*$`)

func (g *guesser) services() {
	readers := component.Readers()
	g.line("\nservices:")
	for _, name := range g.names() {
		s := g.lab.Project.Services[name]
		g.line("  %s:", name)
		kind := g.lab.Service(name).Kind
		switch _, read := readers[kind]; {
		case !kindWord.MatchString(kind):
			kind = "service"
			g.line("    kind: %s", kind)
		case read:
			g.line("    kind: %s # from the image %s; ddsctl reads its statistics", kind, s.Image)
		default:
			g.line("    kind: %s # from the image %s", kind, s.Image)
		}
		g.line("    # role: what the service does: cache, store, worker, ...")
		if ports := g.ports(name); len(ports) > 0 && (s.HealthCheck == nil || s.HealthCheck.Disable) && s.NetworkMode == "" {
			g.line("    # It has no healthcheck, so it counts as ready when it accepts connections.")
			g.line("    # ready: [{tcp: %d}]", ports[0])
		}
	}
}

// FoundLink is a link with its source.
type FoundLink struct {
	format.Link
	Why string `json:"why"`
}

// FoundLinks returns the links of Links with their sources: lab.yaml, or published ports, the environment, commands and
// depends_on.
func (l *Lab) FoundLinks() []FoundLink {
	if l.Format == nil || len(l.Format.Links) == 0 {
		return l.guessLinks()
	}
	found := make([]FoundLink, len(l.Format.Links))
	for i, link := range l.Format.Links {
		found[i] = FoundLink{link, "from " + FormatFile}
	}
	return found
}

func (l *Lab) guessLinks() []FoundLink {
	g := &guesser{lab: l}
	var links []FoundLink
	seen := map[[2]string]bool{}
	add := func(link format.Link, why string) {
		ends := [2]string{link.From, link.To}
		if link.From == link.To || seen[ends] {
			return
		}
		seen[ends] = true
		links = append(links, FoundLink{link, why})
	}
	for _, name := range g.names() {
		if ports := g.lab.Project.Services[name].Ports; len(ports) > 0 {
			link := format.Link{From: format.HostName, To: name, Port: uint16(ports[0].Target)}
			if ports[0].Protocol == "udp" {
				link.Protocol = "udp"
			}
			add(link, "the service publishes a port")
		}
	}
	for _, name := range g.names() {
		s := g.lab.Project.Services[name]
		for _, variable := range slices.Sorted(maps.Keys(s.Environment)) {
			if value := s.Environment[variable]; value != nil {
				for _, to := range g.mentioned(*value) {
					if to.explicit || !namesAccount.MatchString(variable) {
						add(format.Link{From: name, To: to.service, Port: to.port}, "named in "+variable)
					}
				}
			}
		}
		for _, word := range slices.Concat(s.Entrypoint, s.Command) {
			for _, to := range g.mentioned(word) {
				if to.explicit {
					add(format.Link{From: name, To: to.service, Port: to.port}, "named in its command")
				}
			}
		}
		for _, other := range slices.Sorted(maps.Keys(s.DependsOn)) {
			if _, in := g.lab.Project.Services[other]; in && s.NetworkMode != "service:"+other {
				link := format.Link{From: name, To: other}
				if ports := g.ports(other); len(ports) == 1 {
					link.Port = ports[0]
				}
				add(link, "from depends_on")
			}
		}
	}
	return links
}

func (g *guesser) links() {
	links := g.lab.guessLinks()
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
var namesAccount = regexp.MustCompile(`(^|_)(DATABASE|POSTGRES_DB|(DB|DATABASE)_?NAME|USER|USERNAME|PASSWORD)$`)

// host matches words that may be hosts, with an optional scheme and port.
var host = regexp.MustCompile(`([a-z][a-z0-9+.-]*://(?:[^@/\s]*@)?)?([A-Za-z0-9][A-Za-z0-9_.-]*)(?::([0-9]{1,5}))?`)

// serviceOf returns the service that has a name: its own name, its container's name, or an alias on a network.
func (g *guesser) serviceOf(host string) (string, bool) {
	if _, ok := g.lab.Project.Services[host]; ok {
		return host, true
	}
	if g.hosts == nil {
		g.hosts = map[string]string{}
		for _, name := range slices.Backward(g.names()) { // the first service with a name keeps it
			s := g.lab.Project.Services[name]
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
		published := len(g.lab.Project.Services[name].Ports) > 0
		for _, port := range g.ports(name) {
			if scheme := g.scheme(name, port); scheme != "" && published && g.lab.Project.Services[name].NetworkMode == "" {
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
	g.line("\n# Start a workload with: ddsctl traffic start. Without manual, it starts with the lab.")
	g.line("workloads:")
	for _, t := range targets {
		g.line("  - name: %s", t.name)
		g.line("    target: %s # the service publishes this port", t.url)
		g.line("    manual: true")
		g.line("    arrival: {process: poisson, rate: 10}")
		if strings.HasPrefix(t.url, "https") {
			g.line("    tls: {insecure: true} # the certificate is not verified; see ca_file and server_name")
		}
		if !strings.HasPrefix(t.url, "http") {
			g.line("    mix: [{operation: read}] # reads do not change data; add {operation: write} if writes are safe")
		}
	}
}

func (g *guesser) urls() {
	var lines []string
	for _, name := range g.names() {
		for _, p := range g.lab.Project.Services[name].Ports {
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
