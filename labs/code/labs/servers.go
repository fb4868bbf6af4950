package labs

import (
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/internal/guess"
)

// Server is a way to call a service from the lab's own networks.
type Server struct {
	Service string
	Kind    string // the component, or "" for a page
	Host    string // the service's name, or that of the service whose network it uses
	Port    uint16 // 0 if it is unknown
	Scheme  string // "" if it is unknown
	Path    string
	Label   string // describes the path
}

// Address returns HOST:PORT.
func (s Server) Address() string { return net.JoinHostPort(s.Host, strconv.Itoa(int(s.Port))) }

// Servers returns the addresses of lab.yaml, and then one Server for each service that has nodes.
func (l *Lab) Servers() []Server {
	var servers []Server
	if l.Format != nil {
		for _, u := range l.Format.URLs {
			if s, ok := l.server(u.Service); ok {
				s.Port, s.Scheme, s.Path, s.Label = u.Port, u.Scheme, u.Path, u.Label
				if strings.HasPrefix(u.Scheme, "http") { // a sidecar may serve the page
					s.Kind = ""
				}
				servers = append(servers, s)
			}
		}
	}

	links := l.Links()
	for _, name := range l.Project.ServiceNames() {
		s, ok := l.server(name)
		isListed := func(other Server) bool { return other.Service == name && other.Kind == s.Kind }
		if !ok || slices.ContainsFunc(servers, isListed) {
			continue
		}
		s.Port, s.Scheme = guess.Listener(l.Project, l.kindOf, name, links)
		if !l.Plain() { // an author declares the pages that are worth a request
			s.Scheme = ""
		}
		servers = append(servers, s)
	}

	// Services without a known port come last: they may be jobs that have ended.
	slices.SortStableFunc(servers, func(a, b Server) int { return int(min(b.Port, 1)) - int(min(a.Port, 1)) })
	return servers
}

// server returns a Server without a port, and false if the service has no name on the lab's networks.
func (l *Lab) server(name string) (Server, bool) {
	service, exists := l.Project.Services[name]
	s := Server{Service: name, Kind: l.kindOf(name), Host: name}
	provider, shares := strings.CutPrefix(service.NetworkMode, "service:")
	if shares {
		s.Host = provider
	}

	onLabNetwork := shares || service.NetworkMode == ""
	return s, exists && onLabNetwork && service.GetScale() > 0
}
