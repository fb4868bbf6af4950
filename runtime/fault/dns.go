package fault

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

const kindDNS = "dns"

// dns delays or fails the name lookups of a node. A program beside the node answers them in place of the engine's name server.
type dns struct{ companion }

var dnsRole = companion{role: "resolver", capabilities: []string{"NET_BIND_SERVICE"}}

// failures are the values of --fail.
var failures = []string{"nxdomain", "servfail", "timeout"}

func (dns) Help() Help {
	return Help{Name: kindDNS, On: OnNodes, Summary: "delay or fail the name lookups (DNS) of a node",
		Params: []Param{
			{Name: "delay", Usage: "delay of each answer, such as 2s"},
			{Name: "fail", Usage: "how lookups fail: nxdomain (no such name), servfail (server error) or timeout (no answer)"},
			{Name: "name", Usage: "only names that match this wildcard, such as 'redis*' (default: all)"},
		},
		Presets: [][]string{{"--delay", "2s"}, {"--fail", "servfail"}, {"--fail", "timeout"}},
		Example: "dns web --fail servfail --for 30s"}
}

func (dns) Traits() Traits { return Traits{Effect: "name lookups on NODE are slow or fail"} }

// words returns the delay and the arguments that describe the fault.
func (d dns) words(p Params) (delay time.Duration, words []string, err error) {
	if delay, err = p.duration("delay", 0); err != nil {
		return 0, nil, err
	}
	if delay > wire.MaxDelay {
		return 0, nil, fmt.Errorf("dns: delay %v is longer than %v", delay, wire.MaxDelay)
	}
	fail, name := p["fail"], p["name"]
	switch {
	case delay == 0 && fail == "":
		return 0, nil, hint.Wrap(errors.New("dns needs --delay or --fail"), "for example: ddsctl fault inject %s", d.Help().Example)
	case fail != "" && !slices.Contains(failures, fail):
		return 0, nil, fmt.Errorf("dns: --fail %q must be one of %s", fail, strings.Join(failures, ", "))
	case strings.ContainsAny(name, "[]\\ /"):
		return 0, nil, fmt.Errorf("dns: --name %q must be a name, in which * stands for any characters and ? for one", name)
	}
	words = []string{"--delay", delay.String()}
	if fail != "" {
		words = append(words, "--fail", fail)
	}
	if name != "" {
		words = append(words, "--name", strings.ToLower(name))
	}
	return delay, words, nil
}

func (d dns) validate(p Params) error {
	_, _, err := d.words(p)
	return err
}

func (dns) Before(node engine.Detail, _ Params, standing []Standing) (Before, error) {
	return dnsRole.before(kindDNS, node, standing)
}

func (d dns) Apply(ctx context.Context, e Engine, node engine.Detail, p Params, before Before, _ []Standing) error {
	_, words, err := d.words(p)
	if err != nil {
		return err
	}
	return dnsRole.start(ctx, e, node, before.For, words)
}

// observe looks up a name beside the node.
func (d dns) observe(ctx context.Context, e Engine, node engine.Detail, p Params, _ Before) wire.Verdict {
	delay, words, err := d.words(p)
	if err != nil {
		return wire.Unknown
	}
	return dnsRole.observe(ctx, e, node, delay, words)
}
