package launch

// A fence only sees addresses, but users know the names of their providers.

import (
	"context"
	"net"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

const (
	// lookupTimeout limits the lookups for one container.
	lookupTimeout = 2 * time.Second
	// maxLookups limits their number.
	maxLookups = 50
)

// Resolver looks up host names, like net.Resolver.
type Resolver interface {
	LookupNetIP(ctx context.Context, network, host string) ([]netip.Addr, error)
}

// describer is an engine that knows the settings of a container.
type describer interface {
	Made(ctx context.Context, id string) (types.ServiceConfig, error)
}

const domainName = `((?:[a-z0-9-]+\.)+[a-z][a-z0-9-]*)`

// Only a word that is certainly a host is looked up, because any other one could be a secret.
var (
	hostOfURL    = lazyre.New(`(?i)://(?:[^\s"']*@)?` + domainName + `(?::\d+)?(?:[/?#,;\s"']|$)`)
	hostVariable = lazyre.New(`(?i)(?:^|[_.])(?:host|hostname|server|broker|addr|address|endpoint|relay)s?$`)
	hostInList   = lazyre.New(`(?i)^` + domainName + `(?::\d+)?$`)
)

// configuredHosts returns the sorted domain names in the variables and the command of a service.
func configuredHosts(service types.ServiceConfig) (hosts []string) {
	texts := slices.Concat(service.Entrypoint, service.Command)
	for name, value := range service.Environment {
		if value == nil {
			continue
		}
		texts = append(texts, *value)
		if !hostVariable.MatchString(name) {
			continue
		}
		for word := range strings.SplitSeq(*value, ",") {
			if match := hostInList.FindStringSubmatch(strings.TrimSpace(word)); match != nil {
				hosts = append(hosts, strings.ToLower(match[1]))
			}
		}
	}

	for _, text := range texts {
		for _, match := range hostOfURL.FindAllStringSubmatch(text, -1) {
			hosts = append(hosts, strings.ToLower(match[1]))
		}
	}
	slices.Sort(hosts)
	return slices.Compact(hosts)
}

// addressBook has the names of addresses. An address with several names has the name "", because a node may have asked
// for any of them.
type addressBook map[netip.Addr]string

func (b addressBook) add(address netip.Addr, name string) {
	address = address.Unmap()
	if known, ok := b[address]; ok && known != name {
		name = ""
	}
	b[address] = name
}

// namesOf returns a function that finds the name by which a container knows an address, or "". It reads the hosts file
// first, and only looks up the hosts in the container's settings if that file lacks an address.
func (l *Launcher) namesOf(ctx context.Context, id string) func(netip.Addr) string {
	listed := l.hostsFile(ctx, id)
	configured := sync.OnceValue(func() addressBook { return l.lookUpHosts(ctx, id) })

	return func(address netip.Addr) string {
		if name, ok := listed[address]; ok {
			return name
		}
		return configured()[address]
	}
}

// hostsFile returns the names in a container's hosts file.
func (l *Launcher) hostsFile(ctx context.Context, id string) addressBook {
	var file []byte
	if e, ok := l.engine.(fencer); ok {
		file, _ = e.ReadFile(ctx, id, "/etc/hosts") // without it, the addresses are shown
	}

	book := addressBook{}
	for line := range strings.Lines(string(file)) {
		words := strings.Fields(line)
		if len(words) < 2 {
			continue
		}
		if address, err := netip.ParseAddr(words[0]); err == nil {
			book.add(address, words[1])
		}
	}
	return book
}

// lookUpHosts returns the addresses that the hosts in a container's settings have now.
func (l *Launcher) lookUpHosts(ctx context.Context, id string) addressBook {
	e, ok := l.engine.(describer)
	if !ok {
		return nil
	}
	service, _ := e.Made(ctx, id) // without it, the addresses are shown
	hosts := configuredHosts(service)
	hosts = hosts[:min(len(hosts), maxLookups)]

	resolver := l.options.Resolver
	if resolver == nil {
		resolver = net.DefaultResolver
	}
	ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()

	found := make([][]netip.Addr, len(hosts))
	var lookups sync.WaitGroup
	for i, host := range hosts {
		lookups.Go(func() { found[i], _ = resolver.LookupNetIP(ctx, "ip", host) })
	}
	lookups.Wait()

	book := addressBook{}
	for i, host := range hosts {
		for _, address := range found[i] {
			book.add(address, host)
		}
	}
	return book
}
